/** Keeps the messages of each link in the order of sending, with a duplicate right behind its original. */
import type { MessageInFlight } from "@workbook/harness/internal";

interface Entry {
  readonly message: MessageInFlight;
  readonly arrivalMs: number;
}

export class FifoLinks {
  private readonly queues = new Map<string, Entry[]>();
  private readonly held: ReadonlySet<MessageInFlight>;

  /** @param held the messages to nodes that are down, which keep their places */
  constructor(held: ReadonlySet<MessageInFlight>) {
    this.held = held;
  }

  /** Queues a message, and returns its time of arrival, which is no earlier than that of the message ahead of it. */
  enqueue(message: MessageInFlight, earliestMs: number): number {
    const queue = this.queueOf(message);
    const arrivalMs = Math.max(earliestMs, queue.at(-1)?.arrivalMs ?? 0);
    queue.push({ message, arrivalMs });
    return arrivalMs;
  }

  /** Queues a duplicate right behind its original. In a replay, later messages may be in the queue already. */
  addCopy(original: MessageInFlight, copy: MessageInFlight): void {
    const queue = this.queueOf(original);
    const index = queue.findIndex(({ message }) => message === original);
    queue.splice(index + 1, 0, { ...queue[index]!, message: copy });
  }

  /** Returns whether no message is ahead of this one. */
  isNext(message: MessageInFlight): boolean {
    return this.queueOf(message)[0]?.message === message;
  }

  private queueOf({ from, to }: MessageInFlight): Entry[] {
    const link = `${from.index} ${to.index}`;
    const queue = this.queues.get(link) ?? [];
    this.queues.set(link, queue);

    // Messages that have arrived or are lost for good no longer block the link.
    while (queue[0]?.message.gone && !this.held.has(queue[0].message)) queue.shift();
    return queue;
  }
}
