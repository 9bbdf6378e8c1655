/**
 * A trace lists the steps of a run, each with its effects and the resulting local state. That's enough to draw, replay
 * and check the run. Only the harness creates traces, and node code never sees one. The *adversary* is whatever picks
 * the next event, such as the model checker or the simulator. A *token* is a run encoded as a string, from which it can
 * be replayed.
 */
import * as z from "zod";
import { plainEventNames } from "../model/node-events.ts";
import { anomalySchema } from "./anomaly.ts";
import { labelTableSchema } from "./label-table.ts";

const plain = z.json();
const nodeId = z.string().min(1);
/** The number of a message in its run, counted from 0 in the order of sending; duplicates get their own numbers. */
const messageNumber = z.number().int().nonnegative();

/** The kinds of networks. */
export const networkSchema = z.enum(["multiset", "forgetless"]);
/**
 * A `multiset` network delivers each message once, in any order. A `forgetless` network never removes a message, which
 * models unbounded loss, duplication and reordering.
 */
export type Network = z.infer<typeof networkSchema>;

/** Where a node may crash. */
export const crashCutsSchema = z.enum(["effects", "handlers"]);
/** `effects`: between any two effects. `handlers`: only between handlers, so that each handler is one atomic step. */
export type CrashCuts = z.infer<typeof crashCutsSchema>;

/**
 * A crash inside a step: the number of effects before it, and the number of unforced records that reached stable
 * storage.
 */
const crashInside = z.object({
  afterEffects: z.number().int().nonnegative(),
  survivors: z.number().int().nonnegative(),
});

/** The time of a choice, in milliseconds of virtual time, in timed runs. */
const at = z.number().nonnegative().optional();
/** The seed of the run's random numbers, where runs differ in them. */
const seed = z.number().int().optional();
const crash = crashInside.optional();
const early = z.boolean();
/** The messages to a restarting node that are still in flight. All others arrived while it was down, and are lost. */
const late = z.array(messageNumber).optional();

/** One choice of the adversary. */
export const choiceSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("start"), node: nodeId, seed, at, crash }),
  z.object({ kind: z.literal("deliver"), message: messageNumber, at, crash }),
  z.object({ kind: z.literal("drop"), message: messageNumber, at }),
  z.object({ kind: z.literal("duplicate"), message: messageNumber, at }),
  z.object({ kind: z.literal("timer"), node: nodeId, name: z.string(), early, at, crash }),
  z.object({ kind: z.literal("wake"), node: nodeId, sleep: z.number().int(), early, at, crash }),
  z.object({ kind: z.literal("expire"), node: nodeId, call: z.string(), early, at, crash }),
  z.object({ kind: z.literal("retransmit"), node: nodeId, call: z.string(), early, at }),
  z.object({ kind: z.literal("crash"), node: nodeId, survivors: z.number().int().nonnegative(), at }),
  z.object({ kind: z.literal("restart"), node: nodeId, seed, at, crash, late }),
  z.object({ kind: z.literal("partition"), side: z.array(nodeId), at }),
  z.object({ kind: z.literal("heal"), at }),
  z.object({ kind: z.enum(plainEventNames), node: nodeId, at }),
]);
/** One choice of the adversary: what happens next. */
export type Choice = z.infer<typeof choiceSchema>;

const message = z.object({ type: z.string() }).catchall(plain);
const effectSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("send"), to: nodeId, message }),
  z.object({
    kind: z.literal("call"),
    call: z.string(),
    to: nodeId,
    message,
    timeoutMs: z.number().optional(),
    retry: z.boolean(),
  }),
  z.object({ kind: z.literal("reply"), call: z.string(), to: nodeId, message: plain }),
  z.object({ kind: z.literal("write"), record: plain }),
  z.object({ kind: z.literal("force"), record: plain.optional() }),
  z.object({ kind: z.literal("compact"), records: z.array(plain) }),
  z.object({ kind: z.literal("decide"), decision: z.enum(["commit", "abort"]) }),
  z.object({ kind: z.literal("emit"), observation: plain }),
  z.object({ kind: z.literal("setTimer"), name: z.string(), ms: z.number() }),
  z.object({ kind: z.literal("cancelTimer"), name: z.string() }),
  z.object({ kind: z.literal("sleep"), sleep: z.number().int(), ms: z.number() }),
]);

/** A message of the run, whether it arrived or not. */
export const tracedMessageSchema = z.object({
  number: messageNumber,
  from: nodeId,
  to: nodeId,
  kind: z.enum(["message", "request", "reply"]),
  body: plain,
  /** The index of the step that sent it. */
  sentAt: z.number().int().nonnegative(),
  /** The number of the message that this one duplicates. */
  copyOf: messageNumber.optional(),
});
/** A message of the run, whether it arrived or not. */
export type TracedMessage = z.infer<typeof tracedMessageSchema>;

const pathLineSchema = z.object({
  file: z.string(),
  line: z.number().int().positive(),
  text: z.string(),
  /** False for a line that is only a function's header. */
  ran: z.boolean(),
  /** True for the first line of an outermost function. A path has it if it has any line of that function. */
  startsFunction: z.boolean().optional(),
  /** The values that the line's conditions had. A loop's repetitions are left out. */
  outcomes: z.array(z.boolean()).optional(),
  /** The indexes of the step's effects that the line caused. */
  effects: z.array(z.number().int().nonnegative()).optional(),
  /** True if the node crashed before this line's next effect. */
  isCut: z.boolean().optional(),
});
/** A line of the node's own code that a step reached. @internal */
export type PathLine = z.infer<typeof pathLineSchema>;

/** One step: the adversary's choice, and its consequences. */
export const traceStepSchema = z.object({
  /** What the adversary chose to happen. */
  choice: choiceSchema,
  /** The node that took the step; absent where only the network did. */
  node: nodeId.optional(),
  /** The node's effects, in order; after a crash inside the step, only those before the crash. */
  effects: z.array(effectSchema),
  /** The numbers of the messages sent in this step, in order. */
  sent: z.array(messageNumber),
  /** The numbers of the messages that were lost in this step. */
  lost: z.array(messageNumber),
  /** The node's fields after the step; absent when it is down. */
  fields: z.string().optional(),
  /** The node's log after the step. */
  log: z
    .object({
      /** All of its records, oldest first. */
      records: z.array(plain),
      /** How many of them are on stable storage. */
      forced: z.number().int().nonnegative(),
    })
    .optional(),
  /** Lines that the handler printed. */
  printed: z.array(z.string()),
  /** The rule of the harness that the node broke in this step. */
  failure: z.string().optional(),
  /** Where the step entered the node's own code. Present in replays. */
  code: z
    .object({
      /** The file and line, such as `coordinator.ts:31`. */
      place: z.string(),
      /** The code on that line. */
      text: z.string(),
    })
    .optional(),
  /** The lines of the node's own code that the step ran, in that order. Present in replays. */
  path: z.array(pathLineSchema).optional(),
});
/** One step: the adversary's choice, and its consequences. */
export type TraceStep = z.infer<typeof traceStepSchema>;

/** A violated property, as recorded in a trace. */
export const violationSchema = z.object({
  /** The property's name. */
  property: z.string(),
  /** The property's id, if it has one. */
  id: z.string().optional(),
  /** The error message for the learner. */
  sentence: z.string(),
  /** A stable name for the way in which it was violated. Absent in tokens, and in some stored traces. */
  code: z.string().optional(),
  /** The nodes that are wrong or stuck, if the property says. */
  nodes: z.array(nodeId).readonly().optional(),
  /** The nodes that the message is about, if the property doesn't say which are wrong. */
  subjects: z.array(nodeId).readonly().optional(),
  /** The fields of messages that it is about, such as `deadLetter.history`. */
  fields: z.array(z.string()).readonly().optional(),
  /** The values that go with the code. */
  data: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .readonly()
    .optional(),
  /** The isolation anomaly that the property found. Absent in tokens, and in some stored traces. @internal */
  anomaly: anomalySchema.optional(),
  /**
   * The lines that a learner has changed since `sinceStep` passed, or else since they solved the exercise, each with the
   * indexes of the steps that ran it. Only a run that is about to be shown has this.
   * @internal
   */
  changedCode: z
    .object({
      sinceStep: z.number().optional(),
      lines: z.array(
        pathLineSchema.pick({ file: true, line: true, text: true }).extend({ steps: z.array(z.number()) }),
      ),
    })
    .optional(),
  /** The index of the step at which it broke. */
  step: z.number().int().nonnegative(),
  /** The indexes of the steps that match the pattern of the lesson's broken rule. Absent in tokens. */
  citedSteps: z.array(z.number().int().nonnegative()).readonly().optional(),
  /** Nodes that wait forever, and what each of them waits for, when the violation is one of liveness. */
  waits: z.array(z.object({ node: nodeId, for: z.string() })).optional(),
  /**
   * How a goal was missed: the run is `stuck` without it, it ends with `wrong-data`, or no run reaches it (`unreached`).
   * Absent for other violations, and in some stored traces.
   */
  kind: z.enum(["stuck", "wrong-data", "unreached"]).optional(),
  /**
   * The index of the step after which the run is stuck, if the trace goes on to show what follows. The steps up to it
   * are called the run's *stem*.
   */
  stuckAt: z.number().int().nonnegative().optional(),
  /** In a livelock, the steps from this index to the last one can repeat forever. */
  loopFrom: z.number().int().nonnegative().optional(),
});
/** A violated property, as recorded in a trace. */
export type TraceViolation = z.infer<typeof violationSchema>;

/** The schema of a trace. */
export const traceSchema = z.object({
  /** The format and its version. */
  schema: z.literal("workbook.trace/1"),
  /** The cluster that ran. */
  cluster: z.object({
    /** The name under which it's defined. */
    name: z.string(),
    /** The parameters that it was created with. */
    params: plain,
  }),
  /** The kind of network that carried the messages. */
  network: networkSchema,
  /** Where a node could crash. */
  crashCuts: crashCutsSchema,
  /** The ids of the cluster's nodes. */
  nodes: z.array(nodeId),
  /** Every message that was sent, whether it arrived or not. */
  messages: z.array(tracedMessageSchema),
  /** What happened, in order. */
  steps: z.array(traceStepSchema),
  /** The number of events that are missing after the starts, if only the end of a very long run is kept. */
  omittedEvents: z.number().int().positive().optional(),
  /** The property that the run violates, if any. */
  violation: violationSchema.optional(),
  /** How diagrams word this run. */
  labels: labelTableSchema.optional(),
});
/** The steps of a run, and what is needed to draw and replay them. */
export type Trace = z.infer<typeof traceSchema>;
