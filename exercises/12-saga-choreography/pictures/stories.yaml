# The titles and captions of this lesson's figures.

an-order-is-sent:
  title: Each service's event sets off the next step
  scenes:
    0 customer starts: >
      **An order is placed.** Inventory subscribes to that event, so it reserves the item, and publishes
      `stockReserved`.
    3 receives stockReserved: >
      **Payment reacts.** It charges the customer, and publishes `paymentTaken`. It doesn't know who is listening.
    5 receives paymentTaken: >
      **Shipping finishes the job.** Its event tells the customer. Nobody has given a single command.
  notes:
    2: reserves
    4: charges
    6: ships
    8: ""

ships-what-is-reserved:
  title: Two subscribers to one event race each other
  scenes:
    0 customer starts: >
      **The item is reserved,** and inventory says so.
    3 receives stockReserved: >
      **Payment and shipping both subscribe.** Shipping gets the event first, and sends an item that nobody has paid
      for.
  notes:
    2: reserves
    4: ships
  labels:
    orderShipped: ""

keeps-the-reservation:
  title: A rejection undoes nothing by itself
  scenes:
    0 customer starts: >
      **The item is reserved.** That step has committed.
    3 receives stockReserved: >
      **The customer can't pay,** so payment publishes `paymentRefused`.
    6 receives paymentRefused: >
      **Inventory does nothing.** The item stays reserved, and the customer never hears back.
  spans:
    inventory 2-: reserved
  lanes: [customer, bus, inventory, payment]

reserves-twice:
  title: One order, delivered twice, takes two items
  scenes:
    0 customer starts: >
      **The customer orders once,** but the event is duplicated on its way to inventory.
    3 a duplicate: >
      **Inventory acts on both.** It reserves two items for one order.
  notes:
    3: reserves
    4: reserves again
  labels:
    stockReserved: ""
  lanes: [customer, bus, inventory]

stores-then-publishes:
  title: The change is stored, but its event is lost
  scenes:
    0 customer starts: >
      **Inventory crashes halfway.** It has stored the reservation, but hasn't published `stockReserved`.
    3 restarts: >
      **Redelivery doesn't help.** Inventory finds the order in its log, and ignores the duplicate. Payment never hears
      of it.
  notes:
    2: reserves
    5: ignores it
  lanes: [customer, bus, inventory, payment]

everybody-cancels:
  title: One service compensates while the next goes on
  scenes:
    0 customer starts: >
      **The customer orders, and cancels.** Both events are in flight at once.
    3 reserves the stock: >
      **The order arrives first.** Inventory reserves the item, and its event heads for payment.
    5 releases the stock: >
      **The saga runs both ways.** Inventory sees the cancellation and releases the item. Then payment charges for it.
  notes:
    3: reserves
    5: releases
    6: charges
  labels:
    stockReleased: ""
    paymentTaken: ""
  keepOrder: true
  lanes: [customer, bus, inventory, payment]

hears-itself:
  title: An event that triggers itself never stops
  scenes:
    0 customer starts: >
      **The order fails.** The customer can't pay, so inventory releases the item.
    7 receives stockReleased: >
      **Inventory hears its own event,** and publishes it again, and again.
  lanes: [inventory, bus, payment]

# The figures of docs/COMPARISON.md.

compare-refusal:
  title: "Choreography: each service reacts"
  scenes:
    0 customer starts: >
      **Inventory sees the order,** reserves the book, and publishes an event that says so.
    3 receives stockReserved: >
      **Payment rejects the charge.** It publishes that, without knowing who listens.
    5 receives paymentRefused: >
      **Inventory knows what to do.** It subscribes to payment's failures, and releases the book. No service has a
      record of the whole order.
  notes: { 2: reserves, 6: releases, 8: "" }
  lanes: [customer, bus, inventory, payment]
