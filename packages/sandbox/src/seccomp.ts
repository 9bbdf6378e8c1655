/**
 * The seccomp-BPF filter of level A: a denylist of system calls that no protocol needs and that could help code escape.
 */

// Classic BPF opcodes: BPF_LD|BPF_W|BPF_ABS, BPF_JEQ, BPF_JGE, BPF_JSET and BPF_RET.
const load = 0x20;
const ifEqual = 0x15;
const ifAtLeast = 0x35;
const ifAnySet = 0x45;
const ret = 0x06;
// Offsets in `struct seccomp_data`.
const callOffset = 0;
const architectureOffset = 4;
const firstArgumentOffset = 16;
const allow = 0x7fff0000;
const returnErrno = 0x00050000;
const kill = 0x80000000;
const EPERM = 1;
const ENOSYS = 38;
const CLONE_THREAD = 0x10000;
const cloneNumbers = { x64: 56, arm64: 220 };
const clone3 = 435;
/** The x32 ABI of x86-64 repeats the other calls under numbers from this one on. */
const x32SyscallBit = 0x40000000;

const auditNumbers = { x64: 0xc000003e, arm64: 0xc00000b7 };

/** True if the numbers of this machine's system calls are known. */
export function canFilter(): boolean {
  return process.platform === "linux" && process.arch in auditNumbers;
}

/**
 * Assembles the filter in the binary format that bubblewrap reads.
 * @throws Error on an unsupported architecture
 */
export function seccompFilter(architecture = process.arch): Uint8Array {
  if (architecture !== "x64" && architecture !== "arm64")
    throw new Error(`there is no system call filter for ${architecture}, so level A isn't available`);
  const deniedNumbers = Object.values(deniedCalls).flatMap((pair) => pair[architecture === "x64" ? 0 : 1] ?? []);
  return assemble([
    [load, 0, 0, architectureOffset],
    [ifEqual, 1, 0, auditNumbers[architecture]],
    [ret, 0, 0, kill],
    [load, 0, 0, callOffset],
    ...denyIf(ifAtLeast, x32SyscallBit, EPERM),
    // A filter can't read the flags of clone3. With ENOSYS, libc falls back to clone, whose flags it can.
    ...denyIf(ifEqual, clone3, ENOSYS),
    ...deniedNumbers.flatMap((call) => denyIf(ifEqual, call, EPERM)),
    // Node.js may start threads, but not processes.
    [ifEqual, 0, 3, cloneNumbers[architecture]],
    [load, 0, 0, firstArgumentOffset],
    [ifAnySet, 1, 0, CLONE_THREAD],
    [ret, 0, 0, returnErrno | EPERM],
    [ret, 0, 0, allow],
  ]);
}

/** A `struct sock_filter`: opcode, jump if true, jump if false, operand. */
type Instruction = readonly [number, number, number, number];

function denyIf(test: number, operand: number, errno: number): Instruction[] {
  return [
    [test, 0, 1, operand],
    [ret, 0, 0, returnErrno | errno],
  ];
}

function assemble(program: readonly Instruction[]): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(8 * program.length));
  for (const [index, [code, jumpIfTrue, jumpIfFalse, operand]] of program.entries()) {
    bytes.setUint16(8 * index, code, true);
    bytes.setUint8(8 * index + 2, jumpIfTrue);
    bytes.setUint8(8 * index + 3, jumpIfFalse);
    bytes.setUint32(8 * index + 4, operand >>> 0, true);
  }
  return new Uint8Array(bytes.buffer);
}

/** The calls that are denied whatever their arguments, with their numbers on x64 and arm64, if they exist there. */
const deniedCalls: Readonly<Record<string, readonly [number | undefined, number | undefined]>> = {
  // Communication with other processes and machines.
  socket: [41, 198],
  socketpair: [53, 199],
  connect: [42, 203],
  accept: [43, 202],
  accept4: [288, 242],
  bind: [49, 200],
  listen: [50, 201],
  shmget: [29, 194],
  shmat: [30, 196],
  shmctl: [31, 195],
  semget: [64, 190],
  semop: [65, 193],
  semctl: [66, 191],
  msgget: [68, 186],
  msgsnd: [69, 189],
  msgrcv: [70, 188],
  msgctl: [71, 187],
  mq_open: [240, 180],
  mq_unlink: [241, 181],
  // Other processes.
  fork: [57, undefined],
  vfork: [58, undefined],
  execveat: [322, 281],
  ptrace: [101, 117],
  kcmp: [312, 272],
  process_vm_readv: [310, 270],
  process_vm_writev: [311, 271],
  pidfd_open: [434, 434],
  pidfd_getfd: [438, 438],
  // Namespaces, mounts and file handles.
  unshare: [272, 97],
  setns: [308, 268],
  mount: [165, 40],
  umount2: [166, 39],
  pivot_root: [155, 41],
  chroot: [161, 51],
  open_tree: [428, 428],
  move_mount: [429, 429],
  fsopen: [430, 430],
  fsconfig: [431, 431],
  fsmount: [432, 432],
  fspick: [433, 433],
  mount_setattr: [442, 442],
  name_to_handle_at: [303, 264],
  open_by_handle_at: [304, 265],
  fanotify_init: [300, 262],
  memfd_create: [319, 279],
  // The kernel itself.
  bpf: [321, 280],
  perf_event_open: [298, 241],
  userfaultfd: [323, 282],
  io_uring_setup: [425, 425],
  io_uring_enter: [426, 426],
  io_uring_register: [427, 427],
  add_key: [248, 217],
  request_key: [249, 218],
  keyctl: [250, 219],
  init_module: [175, 105],
  finit_module: [313, 273],
  delete_module: [176, 106],
  kexec_load: [246, 104],
  kexec_file_load: [320, 294],
  personality: [135, 92],
  syslog: [103, 116],
  acct: [163, 89],
  quotactl: [179, 60],
  reboot: [169, 142],
  swapon: [167, 224],
  swapoff: [168, 225],
  settimeofday: [164, 170],
  clock_settime: [227, 112],
  adjtimex: [159, 171],
  clock_adjtime: [305, 266],
  sethostname: [170, 161],
  setdomainname: [171, 162],
  iopl: [172, undefined],
  ioperm: [173, undefined],
  modify_ldt: [154, undefined],
};
