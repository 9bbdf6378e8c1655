a-range-moves:
  title: Copy, freeze, catch up, switch
  scenes:
    0 ann starts: >
      **Bulk copy.** The x accounts are moving from a to b. The source stays open, and Ann deposits 10 into x1 just
      after it has been copied.
    8 The mover receives “done”: >
      **Freeze and catch up.** The source stops serving, and hands over the one row that has changed.
    12 The mover receives “done”: >
      **Switch.** The directory now names b as the owner.
    17 ann begins to add 10 to x1: >
      **The move costs Ann one retry.** Her next deposit is rejected at a, so she looks up the new owner, and goes there.
  lanes: [ann, a, mover, b, directory]
  groups:
    source: [a]
    destination: [b]
  skip: [1, 14-16, 20]
  spans:
    a 9-: not serving
  notes:
    6: ""
    19: looks up x
    23: ""
  labels:
    add x1 @0: add x1
    add x1 @1: add x1
    freeze x @0: freeze x
    swap to b @0: swap to b

skips-the-catch-up:
  title: The copy is out of date before it arrives
  scenes:
    0 ann starts: >
      **The mover copies Ann's 100.**
    4 a receives a request to add x1: >
      **Ann deposits 10,** and the source confirms it.
    6 The mover receives “x0=7919: >
      **The destination takes over** with the old balance.
    11 ann receives the route to b at epoch: >
      **The deposit is lost.** Ann follows the new route, and finds 100.
  lanes: [ann, a, mover, b, directory]
  skip: [1, 10]
  groups:
    source: [a]
    destination: [b]

serves-old-reads:
  title: The old owner answers from old rows
  scenes:
    0 ann starts: >
      **The range moves to b,** at epoch 1. The source is frozen, and still has its rows.
    13 ann receives the route to b at epoch: >
      **Ann deposits 10** at the new owner.
    15 ann receives the balance 110: >
      **Her next read uses the old route.** The source answers it, and her deposit seems to have vanished.
  spans:
    a 7-: frozen
  groups:
    source: [a]
    destination: [b]
  lanes: [ann, a, mover, b]
  skip: [0-5, 8-10, 12]

leaves-the-receipts:
  title: The balance moves, but the receipt doesn't
  scenes:
    0 ann starts: >
      **Ann deposits 10.** The reply never reaches her.
    3 The mover receives the route: >
      **The range moves to b,** with her new balance of 110.
    16 The network loses the balance 110: >
      **Her retry deposits another 10,** because b has never seen this request's id.
  lanes: [ann, a, mover, b]
  skip: [8-15]
  groups:
    source: [a]
    destination: [b]

ignores-the-locks:
  title: A transfer commits after the catch-up
  scenes:
    0 ann starts: >
      **A transfer prepares** to add 10 to x1. The balance stays at 100 for now.
    7 The mover receives “done”: >
      **The mover catches up** after its bulk copy, and finds that no row has changed.
    14 ann receives “prepared”: >
      **The transfer commits on the source.** It's too late for the destination to hear of that.
    19 The directory receives a swap of x: >
      **The 10 is lost.** The route changes to b, where Ann finds 100.
  lanes: [ann, a, mover, b]
  spans:
    a 1-15: x1 locked
  groups:
    source: [a]
    destination: [b]
  skip: [3-6, 13, 17-18]

last-load-wins:
  title: A late bulk copy undoes the catch-up
  scenes:
    0 ann starts: >
      **The bulk copy has Ann's 100,** from before her deposit. The network duplicates it.
    9 The mover receives “done”: >
      **The catch-up brings b to 110.**
    13 b receives “load x0=7919: >
      **The bulk copy arrives again,** and overwrites that. Once b takes over, Ann finds 100.
  lanes: [ann, a, mover, b]
  groups:
    source: [a]
    destination: [b]

stays-frozen:
  title: A dead mover leaves the range frozen
  scenes:
    0 ann starts: >
      **The source freezes** after the bulk copy, and the mover dies.
    9 a receives a request to add x1: >
      **Ann is locked out,** although both shards are healthy. The source rejects her, and the directory keeps sending
      her back there.
  lanes: [directory, ann, a, mover]
  skip: [1-5]
  spans:
    a 7-: frozen
  groups:
    source: [a]

thaws-after-a-lookup:
  title: A lookup doesn't stop a slow swap
  scenes:
    0 ann starts: >
      **The source is frozen,** and the mover's swap is in flight.
    11 a's “x” timer fires early: >
      **The directory replies that the source is still the owner.** Right after that lookup, the swap succeeds.
    14 a receives the route to a at epoch: >
      **It unfreezes, and takes a deposit,** which is deleted along with its rows.
  lanes: [ann, a, directory, mover]
  skip: [1-5, 19]
  spans:
    a 7-14: frozen
  groups:
    source: [a]
  ending: wrong
  notes:
    11: times out

trusts-swapped:
  title: A swap loses to its own duplicate
  scenes:
    0 ann starts: >
      **The swap arrives twice.** The first delivery makes b the owner, so the second fails.
    16 The mover receives the route to b: >
      **The mover hears of the failure first,** and deletes the new owner's rows.
  lanes: [directory, mover, b]
  groups:
    destination: [b]
  ending: wrong
  skip: [0-11, 17, 20-22]
  notes:
    14: succeeds
    15: fails
