one-order:
  title: An order, and its receipt
  scenes:
    0 customer starts: >
      **The customer orders.** This is order 1, and a retry would carry the same number.
    1 shop receives order 1: >
      **The shop ships,** and remembers the number.
    2 customer receives the receipt for order 1: >
      **The receipt arrives.** Only now does the customer know that it needn't retry.

forgets-what-it-shipped:
  title: One order, two parcels
  scenes:
    0 customer starts: >
      **The customer orders once,** but the network duplicates the message.
    2 shop receives order 1: >
      **The shop ships the order,** and keeps no record of it.
    3 shop receives order 1 from the customer again: >
      **The order ships again.** To this shop, the second message looks like a new order.

answers-only-once:
  title: A shop that ignores retries keeps them coming
  scenes:
    0 customer starts: >
      **The receipt is lost.** The order has shipped, but the customer can't know that.
    3 customer's “patience” timer fires: >
      **The customer retries.** The shop recognizes the duplicate, and says nothing.
    5 customer's “patience” timer fires: >
      **And so on, forever.** Only a receipt would stop the retries, and the shop never sends another.
  notes: { 3: times out, 5: times out }

repeats-a-finished-order:
  title: A forgotten timer retries a finished order
  scenes:
    0 customer starts: >
      **Two orders go through.** Each sets the customer's timer, and each gets its receipt.
    5 customer's “patience” timer fires: >
      **The timer is still running.** It fires, and the customer sends order 2 again, although it has the receipt.
  notes: { 5: times out }
