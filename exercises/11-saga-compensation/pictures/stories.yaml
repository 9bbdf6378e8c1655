# The titles and captions of this lesson's figures.

goes-on-after-a-crash:
  title: After a crash, the coordinator just asks again
  scenes:
    0 client starts: >
      **Log first.** The coordinator records that the saga has begun, and asks for the book. Its key, `order-1/1`, means order 1, step 1.
    2 crashes: >
      **It crashes.** Its log can't say whether the book was reserved, so it asks again, with the same key.
    4 reserves the book: >
      **Two requests, one book.** Inventory executes the first, and recognizes the second by its key.
    6 asks the payment: >
      **The saga carries on.** The coordinator logs each step as it's confirmed, and finally tells the client.
  notes:
    4: reserves
    5: knows the key
    11: ""

asks-everybody-at-once:
  title: Without waiting, the charge can come first
  scenes:
    0 client starts: >
      **All three requests go out together.** The coordinator waits for none of the replies.
    2 charges 4200: >
      **The charge arrives first.** Ann has paid for a book that may not be in stock.
  labels:
    reserve order-1/1: reserve
    charge order-1/2: charge
    ship order-1/3: ship
    charge done: ""

compensates-forward:
  title: The book is back on sale while Ann is still charged
  scenes:
    0 client starts: >
      **Two steps succeed.** The book is reserved, and Ann pays.
    5 asks the shipping: >
      **Shipping rejects the order,** so the saga has to abort.
    7 an abort record: >
      **The first step is undone first.** The shop has Ann's money, but no longer holds a book for her.
  labels:
    reserve order-1/1: reserve
    charge order-1/2: charge
    ship order-1/3: ship
    release order-1/1: release
    reserve done: done
    charge done: done
    ship refused: refused
    release done: ""

begins-before-it-logs:
  title: A saga that isn't on disk is forgotten
  scenes:
    0 client starts: >
      **The book is reserved,** but the coordinator's `begin` record is still in a buffer in memory.
    3 crashes: >
      **A crash erases the record.** The coordinator restarts with an empty log and nothing to do. The book stays
      reserved forever.
  spans:
    inventory 2-: reserved
  lanes: [client, coordinator, inventory]

takes-silence-for-a-no:
  title: A timeout isn't a rejection
  scenes:
    0 client starts: >
      **The step succeeds.** Inventory reserves the book, but its reply is slow.
    3 times out: >
      **The coordinator assumes a failure.** It tells the client that nothing is left of the order, while the book is
      still reserved.
  spans:
    inventory 2-: reserved
  notes:
    3: times out
    4: ""
  lanes: [client, coordinator, inventory]

key-without-a-saga:
  title: With the same key, a new order looks like a retry
  scenes:
    0 client starts: >
      **Two orders, one key.** Each has its own coordinator, and both use the key `reserve book`.
    3 reserves the book: >
      **Only one book is reserved.** Inventory takes the second request for a retry, and replies `done` without doing
      anything.
    end: >
      **Neither coordinator notices.** The other steps go the same way. Both clients hear `completed`, and one parcel
      ships.
  labels:
    reserve reserve book: reserve book
    reserve done: done
  ending: wrong
  lanes: [coordinator, inventory, coordinator-2]
  skip: [6-7, 9-16]

compensates-past-the-pivot:
  title: After the pivot, it's too late to compensate
  scenes:
    0 client starts: >
      **The pivot succeeds.** The book is reserved, and Ann has paid. This plan has no refund.
    5 asks the shipping: >
      **Shipping is busy.** It would take the order a little later.
    7 an abort record: >
      **The coordinator aborts instead.** It retries `release` until the book that Ann has paid for is back on sale.
  labels:
    reserve order-1/1: reserve
    charge order-1/2: charge
    ship order-1/3: ship
    release order-1/1: release
    reserve done: done
    charge done: done
    ship busy: busy
    release busy: busy
    release done: ""
  notes:
    4: the pivot
    10: retries

forgets-the-step-under-way:
  title: The log doesn't show the step in progress
  scenes:
    0 client starts: >
      **The book is reserved,** but the coordinator hasn't heard so yet.
    3 crashes: >
      **Recovery finds no finished step.** It undoes nothing, and reports the saga as compensated.
  spans:
    inventory 2-: reserved
  notes:
    5: ""
  lanes: [client, coordinator, inventory]

key-without-a-step:
  title: Two steps with one key count as one
  scenes:
    0 client starts: >
      **The book is reserved** under the key `order-1`.
    3 reserve the lamp: >
      **The lamp has the same key,** so inventory just repeats its `done`.
    5 asks the payment: >
      **Ann is charged,** although no lamp is reserved.
  notes:
    2: reserves
    4: does nothing

# The figures of docs/COMPARISON.md.

compare-no-fault:
  title: "A saga commits one step at a time"
  scenes:
    0 client starts: >
      **Inventory reserves the book,** and commits. Other orders can already see that it's taken.
    3 asks the payment: >
      **Payment charges the card,** and commits too. Neither service holds a lock while it waits for the other.
  notes: { 2: commits, 4: commits, 6: "" }
  labels: { reserve order-1/1: reserve, charge order-1/2: charge }

compare-refusal:
  title: "A saga has to compensate"
  scenes:
    0 client starts: >
      **Inventory reserves the book,** and commits. Other orders can already see that it's taken.
    3 asks the payment: >
      **Payment rejects the charge.** It's too late to roll the reservation back.
    5 release the reservation: >
      **A second transaction releases the book.** Meanwhile, another customer may have found it sold out.
  notes: { 2: commits, 6: compensates, 8: "" }
  labels: { reserve order-1/1: reserve, charge order-1/2: charge, release order-1/1: release }

compare-crash:
  title: "A saga stops halfway, without locks"
  scenes:
    0 client starts: >
      **Inventory reserves the book,** and commits. Other orders can already see that it's taken.
    3 crashes: >
      **The coordinator crashes** just before the reply arrives.
    end: >
      **The order waits** until the coordinator restarts and reads its log. The book stays reserved and unpaid, but both
      services are free to handle other orders.
  notes: { 2: commits }
  ending: stuck
  labels: { reserve order-1/1: reserve }

compare-partition:
  title: "A saga retries until it gets a reply"
  scenes:
    0 client starts: >
      **Inventory reserves the book,** and commits. Other orders can already see that it's taken.
    3 asks the payment: >
      **Payment charges the card,** but it's cut off before its reply arrives.
    6 times out: >
      **The order waits.** The coordinator can't tell whether the card was charged, so it retries with the same
      idempotency key.
  notes: { 2: commits, 4: commits, 6: "" }
  ending: stuck
  labels: { reserve order-1/1: reserve, charge order-1/2: charge }
