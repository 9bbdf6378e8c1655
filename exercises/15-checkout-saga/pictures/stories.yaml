# The titles and captions of this lesson's figures.

a-book-is-sold:
  title: Three local transactions make one sale
  scenes:
    0 customer starts: >
      **Reserve.** The orchestrator logs the order. Inventory sets the book aside, which a `release` could undo.
    3 charging: >
      **Charge.** Payment takes Ann's $42, which a `refund` could undo.
    5 asks the shipping: >
      **Ship.** Nothing can undo this step, so it comes last. Only then is Ann told `completed`.
  notes:
    8: ""
  labels:
    reserve book: reserve
    reserve done: done
    charge done: done
    ship done: done

ships-first:
  title: The parcel leaves before the money arrives
  scenes:
    0 customer starts: >
      **The book is reserved.** So far, everything can be undone.
    3 charging: >
      **Charge and ship go out together.** Shipping is faster. If Ann can't pay, the shop has lost a book.
  labels:
    reserve book: reserve
    reserve done: done
    ship done: ""

ships-anywhere:
  title: Shipping accepts a parcel that it can't deliver
  scenes:
    0 customer starts: >
      **The order is reserved and paid for.** But the carrier doesn't serve Ann's address, and only shipping knows that.
    5 asks the shipping: >
      **Shipping doesn't check.** Ann is told `completed`, and waits for a parcel that can't arrive.
  notes:
    8: ""
  labels:
    reserve book: reserve
    reserve done: done
    charge done: done
    ship done: done
  ending: wrong

forgets-to-refund:
  title: The book goes back, but the money doesn't
  scenes:
    0 customer starts: >
      **Two steps commit.** The order holds a book, and Ann's $42.
    5 asks the shipping: >
      **Shipping rejects the address.** Both steps have to be undone.
    7 releasing: >
      **Only the book is released.** The order is canceled, and the shop keeps the money.
  notes:
    10: ""
  labels:
    reserve book: reserve
    reserve done: done
    charge done: done
    ship refused: refused
    release book: release
    release done: done
  spans:
    payment 4-: holds $42
  ending: wrong

cancels-before-it-is-undone:
  title: The log says that it's over, with a release still owed
  scenes:
    0 customer starts: >
      **The customer can't pay,** so the book has to be released.
    5 then crashes: >
      **The order is logged as canceled,** and the orchestrator crashes before it sends `release`.
    6 restarts: >
      **Recovery sees a finished order.** It tells the customer, and the book stays reserved forever.
  spans:
    inventory 2-: reserved
  notes:
    7: ""
  labels:
    reserve book: reserve
    reserve done: done
    charge refused: refused
  lanes: [customers, orchestrator, inventory, payment]

ships-on-a-timeout:
  title: Silence from payment doesn't mean that Ann has paid
  scenes:
    0 customer starts: >
      **The charge is slow.** The book is reserved, but payment hasn't received its command yet.
    4 timer fires: >
      **The orchestrator hopes for the best.** The parcel ships, although the charge may still be rejected.
  notes:
    4: times out
  labels:
    reserve book: reserve
    reserve done: done
    ship done: ""

oversells:
  title: The last book is reserved twice
  scenes:
    0 customer starts: >
      **Ann and Ben both order.** The shop has one book, and now two sagas want it.
    3 reserves the book: >
      **Inventory says yes to both.** It doesn't count the first reservation against the second.
  labels:
    "reserve done #1": ""
    "reserve done #2": ""
  values:
    inventory stock/book/reserved: reserved
  lanes: [customers, orchestrator, inventory]

forgets-a-refusal:
  title: A rejected request succeeds the second time
  scenes:
    0 customer starts: >
      **Order 1 gets the last book.** The network duplicates order 2's `reserve`, and delays both copies.
    10 releasing: >
      **Order 2 is rejected** when the first copy arrives. Meanwhile order 1 has failed, and its `release`
      is in flight.
    15 releases the book: >
      **The book comes back,** and the duplicate takes it, for an order that's already canceled. Nobody will
      release it.
  notes:
    12: out of stock
    13: cancels order 2
    15: releases
    16: reserves
  labels:
    "reserve book #1": "reserve #1"
    "reserve book #2": "reserve #2"
    "release book #1": "release #1"
    "reserve done #1": "done #1"
    "reserve refused #2": "refused #2"
  lanes: [orchestrator, inventory]
  skip: [5-9, 17-19]

says-completed-too-early-late-rejection:
  title: An order isn't complete until its pivot succeeds
  scenes:
    0 customer starts: >
      **The order is reserved and paid for,** and `ship` is in flight.
    6 timer fires: >
      **Ann asks again,** and is told `completed`, just as shipping rejects her address.
    10 refunding: >
      **The order is compensated,** and its status changes to `cancelled`.
  notes:
    6: ""
    9: ""
  labels:
    reserve book: reserve
    reserve done: done
    charge done: done
    ship refused: refused
    refund done: done
    release book: release
    release done: done
