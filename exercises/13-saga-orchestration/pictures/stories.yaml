# The titles and captions of this lesson's figures.

an-order-is-completed:
  title: Each event is logged, and leads to the next command
  scenes:
    0 client starts: >
      **Reserving.** The orchestrator logs `begin`, and sends the first command. Until the reply comes, it's free for
      other orders.
    3 reserve done: >
      **Charging.** It logs `reserve done`, and looks up the next state and command.
    5 charge done: >
      **Shipping.** The same happens for `charge done`.
    7 ship done: >
      **Completed.** This state has no command, so the saga is over.
  lanes: [client, orchestrator, inventory, payment, shipping]

commands-all-at-once:
  title: Commands that leave together arrive in any order
  scenes:
    0 client starts: >
      **One event, three commands.** The orchestrator sends them all on `begin`.
    2 charges 4200: >
      **The charge wins the race.** Ann pays before a book is reserved.
  lanes: [client, orchestrator, inventory, payment, shipping]

compensates-forward:
  title: One wrong arrow undoes the steps out of order
  scenes:
    0 client starts: >
      **The saga moves forward.** The book is reserved, and Ann pays.
    5 charge done: >
      **Shipping rejects the order.** There are two steps to undo.
    7 ship refused: >
      **The table picks the wrong one.** The book is released while the shop still has Ann's money.
  labels:
    release done: ""
  lanes: [client, orchestrator, inventory, payment, shipping]

stores-after-commanding:
  title: The command survives the crash, but the saga doesn't
  scenes:
    0 client starts: >
      **Send first, log later.** The orchestrator crashes in between, and inventory reserves the book.
    3 restarts: >
      **The log is empty.** The orchestrator knows of no saga, so the book stays reserved.
  spans:
    inventory 2-: reserved
  lanes: [client, orchestrator, inventory]

gives-up-in-silence:
  title: The orchestrator gives up, and nobody knows
  scenes:
    0 client starts: >
      **The charge fails.** The book is reserved, but payment replies `stumbled`.
    6 timer fires: >
      **Three retries** get the same reply.
    15 charge unanswered: >
      **The orchestrator just stops.** The operator hears nothing, so nobody will ever release the book.
  spans:
    inventory 2-: reserved
  notes:
    6: attempt 2
    9: attempt 3
    12: attempt 4
    15: gives up
  lanes: [inventory, orchestrator, payment, operator]

pauses-always-as-long:
  title: A fixed pause keeps up the pressure
  scenes:
    0 client starts: >
      **Inventory is struggling,** and the first attempt fails.
    4 timer fires: >
      **250 ms later,** the orchestrator tries again.
    7 timer fires: >
      **Another 250 ms, another retry.** With a thousand waiting orders, that pace is 4,000 requests a second.
  notes:
    4: at 255 ms
    7: at 505 ms
  lanes: [client, orchestrator, inventory]

stores-the-way-back-too-late:
  title: A lost event makes the status false
  scenes:
    0 client starts: >
      **The charge is rejected,** with the book already reserved. The client's `inquire` is still in flight.
    5 then crashes: >
      **The book is released,** but the orchestrator crashes before it logs the rejection.
    7 restarts: >
      **The log is out of date.** The client is told `running`, although the order has been undone.
  lanes: [client, orchestrator, inventory, payment]

forces-only-before-a-command:
  title: A crash takes back a status that a client has seen
  scenes:
    0 client starts: >
      **All three steps succeed.** Each event is forced before the next command.
    7 ship done: >
      **The last event isn't forced,** yet the client is told `completed`.
    10 crashes: >
      **A crash erases it,** and the saga is `running` again.
  lanes: [client, orchestrator, inventory, payment, shipping]

rings-for-all:
  title: A shared timer cuts another saga's pause short
  scenes:
    0 client starts: >
      **Order 1 fails twice,** so it should now pause for 500 ms.
    7 run order-2: >
      **Order 2 begins,** and resets the timer to 250 ms.
    11 timer fires: >
      **The timer retries both.** Order 1 has waited only 300 ms.
  notes:
    4: at 255 ms
    7: at 300 ms
    11: at 555 ms
  labels:
    reserve stumbled order-1: stumbled
    reserve stumbled order-2: stumbled
  lanes: [client, orchestrator, inventory]

# The figures of docs/COMPARISON.md.

compare-refusal:
  title: "Orchestration: one node gives commands"
  scenes:
    0 client starts: >
      **The orchestrator logs the order,** and tells inventory to reserve the book.
    3 reserve done: >
      **Payment rejects the charge,** and tells only the orchestrator.
    5 charge refused: >
      **The orchestrator knows what to do.** Inventory releases the book without learning why. One log has the whole
      order, and the client can ask for its status.
  notes: { 2: reserves, 6: releases }
  lanes: [client, orchestrator, inventory, payment]
