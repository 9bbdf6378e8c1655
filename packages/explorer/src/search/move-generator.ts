/**
 * The next-state relation: lists every *move* that can happen next in a state, such as a delivery, a timeout or a
 * crash. This file chooses the moves, and the `writer` (successors.ts) computes the state that each one leads to. Start
 * reading at `emitMoves`.
 *
 * Processes, messages, timers and local states (the state of one process) are integer ids. A *reaction* is the id of
 * what a process does with one input, and `writer.react` emits a move for each way in which that can turn out.
 *
 * Faults have budgets, such as "two crashes". A *slot* identifies the counter in the state that holds what is left of
 * one budget. Two special values can stand in for a slot: `noBudget` means that the move can't happen, and `unbounded`
 * that it's free.
 *
 * Timeouts are assumed to be long compared to the network's delay. So a timer normally fires only in a *quiet* state,
 * in which no message can be delivered and no 0 ms timer is pending. A timer that fires sooner is *early*, which is a
 * fault that is charged to the `timeouts` budget.
 *
 * Two options of the network add special cases:
 * - A *forgetless* network keeps every message forever, and may deliver it any number of times, or never. That covers
 *   loss, duplication and retransmission, so they need no moves of their own.
 * - With `deliverAfterRestart`, the messages in flight to a process that crashes are *held* while it's down. At its
 *   restart, each of them is either lost or *late*, which means that it can still arrive.
 */

import { listLateSets } from "@workbook/harness/internal";
import { FilteringWriter, type SpentFilter } from "../reductions/spent-filter.ts";
import { type Budgets, type Layout, noBudget, Refund, unbounded } from "../state/layout.ts";
import { FifoQueues, ForgetlessSet, type MessageStore, Multiset } from "../state/network.ts";
import type { StateVector } from "../state/state-vector.ts";
import { reactionWords, statuses, unknownReaction } from "./compiled-reactions.ts";
import { eventsByStatus, Kind, type PossibleEvent } from "./move.ts";
import { noMessage, type Successors, SuccessorWriter, type WriterOptions } from "./successors.ts";
import type { Guard, System } from "./system.ts";

const { waiting, up, paused } = statuses;
const noMessages: readonly number[] = [];

// The writer takes a move as (kind, process, operand, early), where the operand is its message, timer or the like.
// These constants name the arguments that would otherwise be a bare 0, true or false.
const noProcess = 0;
const noOperand = 0;
const early = true;
const notEarly = false;

/**
 * Enumerates moves, in an order that depends on the state alone. Its loops are indexed, because V8 allocates iterators
 * until it has optimized the loop.
 */
export class MoveGenerator {
  declare readonly writer: SuccessorWriter;
  /** True once a timer could have fired with nothing to wait for. */
  hasBeenQuiet = false;
  declare private readonly system: System;
  declare private readonly budgets: Budgets;
  declare private readonly layout: Layout;
  declare private readonly isForgetless: boolean;
  declare private readonly inFlight: MessageStore;
  /** The same store, if links are FIFO. */
  declare private readonly queues: FifoQueues | undefined;
  /** The events that may happen to a process, by its status. */
  declare private readonly eventsAt: readonly (readonly PossibleEvent[])[];
  /** The state that is being expanded, and the buffer for its successors. */
  private from!: StateVector;
  private into!: Successors;
  /** The distinct messages in flight, in order. A forgetless network may leave out those that would change nothing. */
  private messages = new Int32Array(64);
  private messageCount = 0;
  /** True if some process isn't up. `findUnstartedProcess` sets it for each state. */
  private hasStoppedProcess = false;
  /** The messages to processes that are down, including duplicates. They aren't among `messages`. */
  private heldMessages = noMessages;

  /** @param spentFilter removes the messages that their receivers will never react to again from each successor */
  constructor(options: Omit<WriterOptions, "inFlight">, spentFilter?: SpentFilter) {
    const { system, budgets, layout, conditions } = options;
    this.system = system;
    this.budgets = budgets;
    this.layout = layout;
    this.isForgetless = conditions.network === "forgetless";

    this.queues = conditions.fifo ? new FifoQueues(layout.messages, system) : undefined;
    const UnorderedStore = this.isForgetless ? ForgetlessSet : Multiset;
    this.inFlight = this.queues ?? new UnorderedStore(layout.messages);
    this.eventsAt = eventsByStatus(budgets);

    const writerOptions = { ...options, inFlight: this.inFlight };
    this.writer = spentFilter ? new FilteringWriter(writerOptions, spentFilter) : new SuccessorWriter(writerOptions);
  }

  /**
   * Writes all successors of a state. If `writer.isComplete` is false afterwards, some reaction wasn't known yet, and
   * the caller must discard them.
   */
  expand(from: StateVector, into: Successors): void {
    const { writer } = this;
    this.from = from;
    this.into = into;
    writer.begin(from, into);

    // The processes start one after the other, before anything else can happen.
    const process = this.findUnstartedProcess();
    if (process >= 0) {
      const reaction = writer.reactions.start(this.local(process));
      writer.react(Kind.start, process, noOperand, notEarly, reaction);
    } else {
      this.emitMoves();
    }
  }

  private emitMoves(): void {
    // Deliveries come first, because they tell us whether the state is quiet.
    this.listMessages();
    const canDeliver = this.emitDeliveries();
    const isQuiet = !canDeliver && !this.hasDeferredWork();

    this.emitTimers(isQuiet);
    if (this.system.countDown) this.emitCountdowns(isQuiet);
    if (!this.isForgetless) {
      this.emitRetransmissions(isQuiet ? notEarly : early);
      // Held messages don't keep a state from being quiet, but a retransmission that doesn't wait for them is early.
      if (isQuiet && this.heldMessages.length > 0) this.emitRetransmissions(early);
      this.emitMessageFaults();
    }

    const mayHaveNodeEvents = this.eventsAt[up]!.length > 0 || this.hasStoppedProcess;
    if (mayHaveNodeEvents) this.emitNodeEvents();
    this.emitPartitions();
  }

  /** Returns whether some process has put work off with a timer of 0 ms. */
  private hasDeferredWork(): boolean {
    for (let process = 0; process < this.layout.processes; process++)
      if (this.writer.reactions.hasDeferredWork(this.local(process))) return true;
    return false;
  }

  // Deliveries.

  /** Fills `messages` and `heldMessages` from the state. */
  private listMessages(): void {
    const { words, length } = this.from;
    // Make room for the worst case: a forgetless network stores a bitset, with up to 32 messages in each integer.
    if (length * 32 > this.messages.length) this.messages = new Int32Array(length * 64);

    const { messages } = this;
    // On a forgetless network, most deliveries are no-ops. They're only needed if the writer records *self-loops*,
    // the moves that lead from a state back to itself.
    const skipsNoOps = this.isForgetless && !this.writer.recordsSelfLoops;
    const totalCount = skipsNoOps ? this.listWithoutNoOps(messages) : this.inFlight.list(words, length, messages);
    const count = this.writer.holdsMessages ? this.setHeldAside(totalCount) : totalCount;

    // Adjacent copies of a message would all give the same moves, so keep only one.
    let distinctCount = 0;
    for (let i = 0; i < count; i++) {
      const isDuplicate = i > 0 && messages[i] === messages[distinctCount - 1];
      if (!isDuplicate) messages[distinctCount++] = messages[i]!;
    }
    this.messageCount = distinctCount;
  }

  /** Moves the held messages from `messages` to `heldMessages`, and returns the number that remain. */
  private setHeldAside(totalCount: number): number {
    const { messages, writer, from } = this;
    let count = 0;
    this.heldMessages = noMessages;
    for (let i = 0; i < totalCount; i++) {
      const message = messages[i]!;
      if (writer.isHeld(from, message)) this.heldMessages = [...this.heldMessages, message];
      else messages[count++] = message;
    }
    return count;
  }

  /**
   * Lists the messages of a forgetless network, except those whose delivery is known to change nothing, and returns
   * their number. It works on the bitset, 32 messages at a time.
   */
  private listWithoutNoOps(into: Int32Array): number {
    const { processes, messages: firstWord } = this.layout;
    const { words, length } = this.from;
    const { noOps } = this.writer.reactions;
    let count = 0;
    for (let at = firstWord; at < length; at++) {
      const word = at - firstWord;
      const inFlightBits = words[at]!;

      // The statistics still count a skipped delivery as a move, if its receiver accepts the message.
      this.into.generatedMoves += bitCount(inFlightBits & noOps.stepsOf(word, words, processes));

      const remainingBits = inFlightBits & ~noOps.of(word, words, processes);
      for (let bits = remainingBits; bits !== 0; bits &= bits - 1) into[count++] = (word << 5) + lowestBit(bits);
    }
    return count;
  }

  /**
   * Delivers each message that can arrive, and returns whether there is one. A forgetless network never runs out of
   * messages, so there, only a delivery that changes something counts.
   */
  private emitDeliveries(): boolean {
    const { system, writer, messages, messageCount } = this;
    const { reactions } = writer;
    const partition = this.from.words[this.layout.partition]!;
    let canDeliver = false;

    for (let i = 0; i < messageCount; i++) {
      if (this.isQueued(i)) continue;

      const message = messages[i]!;
      const process = system.receiver(message);
      const local = this.local(process);
      if (reactions.status(local) !== up || writer.crossesPartition(partition, message)) continue;

      const reaction = reactions.deliver(local, message);
      if (this.isForgetless && this.isNoOp(reaction)) {
        this.recordNoOpDelivery(process, message, reaction);
        continue;
      }

      const consumedMessage = this.isForgetless ? noMessage : message;
      const changesState = writer.react(Kind.deliver, process, message, notEarly, reaction, consumedMessage);
      if (changesState || !this.isForgetless) canDeliver = true;
    }
    return canDeliver;
  }

  /** Returns whether a reaction is known to change nothing. */
  private isNoOp(reaction: number): boolean {
    return reaction !== unknownReaction && this.writer.reactions.code[reaction + reactionWords.isNoOp] === 1;
  }

  /** A delivery that changes nothing has no successor to compute, so it's only counted, and noted as a self-loop. */
  private recordNoOpDelivery(process: number, message: number, reaction: number): void {
    const { writer, into } = this;
    const outcomeCount = writer.reactions.code[reaction + reactionWords.completeCount]!;
    into.generatedMoves += outcomeCount;
    if (writer.recordsSelfLoops && outcomeCount > 0) into.addSelfLoop(Kind.deliver, process, message, notEarly);
  }

  /** Returns whether the i-th message is behind another on its FIFO link. */
  private isQueued(i: number): boolean {
    const { queues, messages } = this;
    return queues !== undefined && i > 0 && queues.linkOf(messages[i - 1]!) === queues.linkOf(messages[i]!);
  }

  // Timers.

  private emitTimers(isQuiet: boolean): void {
    const { reactions } = this.writer;
    for (let process = 0; process < this.layout.processes; process++) {
      const local = this.local(process);
      if (reactions.status(local) === up && reactions.timers(local).length > 0) this.emitTimersOf(process, isQuiet);
    }
  }

  /** Works out what it costs to fire a timer of this process now, and then fires each one that can. */
  private emitTimersOf(process: number, isQuiet: boolean): void {
    const { writer, budgets } = this;
    const { reactions } = writer;
    const local = this.local(process);

    const usualSlot = this.slotOfTimers(process, isQuiet);
    const isFree = usualSlot === unbounded;
    // If the previous timer has already paid for this one (see `refundOf`), nothing is charged again.
    const refund = isFree ? Refund.none : this.refundOf(process);
    const slot = refund === Refund.none ? usualSlot : unbounded;
    const costsFault = slot === noBudget || (slot !== unbounded && budgets.costs[slot] !== 0);
    const isEarly = costsFault || refund === Refund.early;

    // An *immediate* timer, such as `setImmediate`, is never early, so it can fire even when the budget is used up.
    const immediates = reactions.immediates(local);
    const timers = slot === noBudget ? immediates : reactions.timers(local);
    const racesHeldMessages = isQuiet && !isEarly && this.heldMessages.length > 0;

    for (let at = 0; at < timers.length; at++) {
      const timer = timers[at]!;
      if (!this.satisfiesGuard(reactions.guard(timer))) continue;

      const reaction = reactions.expire(local, timer);
      if (racesHeldMessages && !immediates.includes(timer)) {
        this.expireAfterAndBeforeHeld(process, timer, reaction, slot);
      } else if (isFree || (isEarly && immediates.includes(timer))) {
        writer.react(Kind.expire, process, timer, notEarly, reaction);
      } else {
        this.expireAndCharge(process, timer, reaction, slot, isEarly);
      }
    }
  }

  /** The slot to charge if a timer of this process fires now. */
  private slotOfTimers(process: number, isQuiet: boolean): number {
    const { budgets, writer } = this;

    // With nothing to wait for, the timer is on time. That's free, unless the search limits such timeouts too.
    const hasNothingToWaitFor = isQuiet && (this.isForgetless || this.messageCount === 0);
    if (hasNothingToWaitFor) {
      this.hasBeenQuiet = true;
      return writer.availableSlot(budgets.quietTimeouts);
    }

    // The timer would overtake something. If a pause explains that, it isn't a further fault.
    const pauseSlot = writer.availableSlot(this.slotExcusedByPause(process, isQuiet));
    if (pauseSlot !== noBudget) return pauseSlot;

    // Otherwise, it's an early timeout.
    return writer.availableSlot(budgets.timeouts(process));
  }

  /** The slot that counts the timers which may fire because of a pause, or `noBudget` if no pause explains this one. */
  private slotExcusedByPause(process: number, isQuiet: boolean): number {
    const { budgets } = this;
    const overdueSlot = budgets.overdueTimers(process);
    const allowsPauses = overdueSlot !== noBudget;
    if (!allowsPauses) return noBudget;

    // After a pause, the timers that the process had running are *overdue*: their time may have passed meanwhile.
    if (this.countPaused() === 0) return overdueSlot;

    // During a pause, the others may time out once the only messages left are waiting for a paused process.
    return isQuiet ? budgets.pauseTimeouts : noBudget;
  }

  /**
   * A *stale* timer does nothing, like the timeout of a request that has finished, but it has to fire before a later
   * timer can. So that the two together cost only one timeout, firing the stale one earns its process a *refund*, which
   * pays for its next timer. Returns the refund that this process has, which says how the stale timer was charged.
   */
  private refundOf(process: number): number {
    const { refunds } = this.budgets;
    return refunds ? this.from.words[this.layout.budgets + refunds[process]!]! : Refund.none;
  }

  /** Fires a timer and charges it to a slot. If the timer is stale, its process earns a refund. */
  private expireAndCharge(process: number, timer: number, reaction: number, slot: number, isEarly: boolean): void {
    const { writer } = this;
    const earnsRefund = this.budgets.refunds && this.system.isStale?.(this.local(process), timer);
    if (earnsRefund) writer.refund = isEarly ? Refund.early : Refund.overdue;
    writer.react(Kind.expire, process, timer, isEarly, reaction, noMessage, slot);
    writer.refund = Refund.none;
  }

  /** While messages are held for a crashed process, a timer can fire in two ways: after they arrive, or before. */
  private expireAfterAndBeforeHeld(process: number, timer: number, reaction: number, slot: number): void {
    const { writer } = this;

    // On time, the timer has waited for them. They reached their receiver while it was down, so they are lost.
    writer.lostMessages = this.heldMessages;
    writer.react(Kind.expire, process, timer, notEarly, reaction, noMessage, slot);
    writer.lostMessages = noMessages;

    // Early, it overtakes them, and they stay in flight. That takes a refund or the budget for an early timeout.
    const isPaid = this.refundOf(process) === Refund.early;
    const earlySlot = isPaid ? unbounded : writer.availableSlot(this.budgets.timeouts(process));
    if (earlySlot !== noBudget) this.expireAndCharge(process, timer, reaction, earlySlot, early);
  }

  /**
   * A *countdown* is a series of timer firings that amounts to a single timeout, such as "resend five times, then give
   * up". Charging each firing as a fault would exceed any small budget, so these moves charge the series only once.
   */
  private emitCountdowns(isQuiet: boolean): void {
    const { budgets, writer } = this;
    const { reactions } = writer;

    for (let process = 0; process < this.layout.processes; process++) {
      const local = this.local(process);
      if (reactions.status(local) !== up) continue;

      // The process can give up before a reply arrives, for the price of one early timeout.
      const slot = writer.availableSlot(budgets.timeouts(process));
      // Once an early timeout has been paid for, a further poll can come early for free.
      const mayPollEarly = !isQuiet && this.hasSpent(budgets.timeouts(process));
      // Once a loss on a link has been paid for, the resends on that link can be lost for free.
      const hasLostTo = (receiver: number) => this.hasSpent(budgets.drops(process, receiver));
      const mayLoseResends = isQuiet && this.system.initial.some((_, receiver) => hasLostTo(receiver));

      for (const timer of reactions.timers(local)) {
        if (slot !== noBudget)
          writer.react(Kind.expire, process, timer, early, reactions.countDown(local, timer, "late"), noMessage, slot);
        if (mayPollEarly) writer.react(Kind.expire, process, timer, early, reactions.countDown(local, timer, "poll"));
        if (mayLoseResends) this.loseResends(process, timer, hasLostTo);
      }
    }
  }

  /** Emits the countdown in which every resend is lost, provided that each one's link has been charged for a loss. */
  private loseResends(process: number, timer: number, hasLostTo: (receiver: number) => boolean): void {
    const { system, writer } = this;
    const local = this.local(process);
    const firings = system.countDown?.(local, timer, "lost")?.outcomes[0]?.firings ?? [];
    const isAllowed = firings.every(({ lost }) => lost.every((message) => hasLostTo(system.receiver(message))));
    if (!isAllowed) return;

    // These timers fire on time, so held messages are lost too. The move is marked as early all the same, so that the
    // liveness checks treat it as a fault, which can't go on forever.
    writer.lostMessages = this.heldMessages;
    writer.react(Kind.expire, process, timer, early, writer.reactions.countDown(local, timer, "lost"));
    writer.lostMessages = noMessages;
  }

  /** Returns whether a fault has been charged to this slot. */
  private hasSpent(slot: number): boolean {
    return slot >= 0 && this.from.words[this.layout.budgets + slot]! < this.budgets.initial[slot]!;
  }

  private countPaused(): number {
    let count = 0;
    for (let process = 0; process < this.layout.processes; process++)
      if (this.writer.reactions.status(this.local(process)) === paused) count++;
    return count;
  }

  /** A timer's *guard*, if it has one, lists messages that must be in flight for it to fire, and some that mustn't. */
  private satisfiesGuard(guard: Guard | false): boolean {
    if (!guard) return true;

    const { inFlight, from } = this;
    for (const message of guard.present) if (!inFlight.has(from.words, from.length, message)) return false;
    for (const message of guard.absent) if (inFlight.has(from.words, from.length, message)) return false;
    return true;
  }

  // Retransmissions and faults.

  /**
   * A *call* is a request whose sender waits for the reply. This resends the request of each call that retries
   * automatically, once neither the request nor a reply is in flight. Like a timer, that's free unless it's early.
   */
  private emitRetransmissions(isEarly: boolean): void {
    for (let process = 0; process < this.layout.processes; process++) {
      const slot = isEarly ? this.writer.availableSlot(this.budgets.timeouts(process)) : unbounded;
      if (slot === noBudget) continue;

      const retries = this.system.retries(this.local(process));
      for (let at = 0; at < retries.length; at++) {
        const { call, request } = retries[at]!;
        if (this.isInFlight(call)) continue;

        this.writer.spend(slot);
        // On time, the sender has waited for the held messages, so they reached a process that was down and are lost.
        if (!isEarly) for (const message of this.heldMessages) this.inFlight.remove(this.writer.vector, message);
        this.writer.send(this.writer.vector, request);
        this.writer.emit(Kind.retransmit, process, call, isEarly, slot);
      }
    }
  }

  /** Drops or duplicates each message, as far as the budgets allow. */
  private emitMessageFaults(): void {
    const { system, budgets, inFlight, writer } = this;
    for (let i = 0; i < this.messageCount; i++) {
      // On a FIFO link, it's enough to try these faults once the message has reached the head of its queue.
      if (this.isQueued(i)) continue;

      const message = this.messages[i]!;
      const sender = system.sender(message);
      const receiver = system.receiver(message);

      const dropSlot = writer.availableSlot(budgets.drops(sender, receiver));
      if (dropSlot !== noBudget) {
        writer.spend(dropSlot);
        inFlight.remove(writer.vector, message);
        writer.emit(Kind.drop, noProcess, message, notEarly, dropSlot);
      }

      const duplicateSlot = writer.availableSlot(budgets.duplicates(sender, receiver));
      if (duplicateSlot !== noBudget) {
        writer.spend(duplicateSlot);
        const isCopy = true;
        inFlight.insert(writer.vector, message, isCopy);
        writer.emit(Kind.duplicate, noProcess, message, notEarly, duplicateSlot);
      }
    }
  }

  /** The events that happen to processes between their steps, such as crashes and restarts. */
  private emitNodeEvents(): void {
    const { writer } = this;
    for (let process = 0; process < this.layout.processes; process++) {
      const local = this.local(process);
      const events = this.eventsAt[writer.reactions.status(local)]!;
      for (let at = 0; at < events.length; at++) {
        const { kind, slotOf, pause } = events[at]!;
        const slot = writer.availableSlot(slotOf(process));
        if (slot === noBudget) continue;

        if (pause) this.pauseOrResume(kind, process, slot, pause === "begins");
        else if (kind === Kind.restart) this.restart(process, slot);
        else
          writer.react(kind, process, noOperand, notEarly, writer.reactions.applyEvent(local, kind), noMessage, slot);
      }
    }
  }

  private restart(process: number, slot: number): void {
    const { writer } = this;
    const reaction = writer.reactions.start(this.local(process));
    if (this.heldMessages.length > 0) this.restartWithHeld(process, reaction, slot);
    else writer.react(Kind.restart, process, noOperand, notEarly, reaction, noMessage, slot);
  }

  /** Restarts a process once for each way in which its held messages can be lost or late. */
  private restartWithHeld(process: number, reaction: number, slot: number): void {
    const { system, writer, queues } = this;
    const held = this.heldMessages.filter((message) => system.receiver(message) === process);
    // Only the number of late messages matters on a FIFO link, which loses the oldest first, and among equal copies.
    const queueOf = (index: number) => queues?.linkOf(held[index]!) ?? held[index];

    for (const lateIndexes of listLateSets([...held.keys()], queueOf)) {
      const lateListId = system.internLate!(lateIndexes.map((index) => held[index]!));
      writer.lostMessages = held.filter((_, index) => !lateIndexes.includes(index));
      writer.react(Kind.restart, process, lateListId, notEarly, reaction, noMessage, slot);
    }
    writer.lostMessages = noMessages;
  }

  /** Pauses or resumes a process, and updates the counters of the timers that may fire because of a pause. */
  private pauseOrResume(kind: number, process: number, slot: number, isPause: boolean): void {
    const { writer, budgets, layout } = this;
    const { reactions } = writer;
    const reaction = reactions.applyEvent(this.local(process), kind);
    const onlyOutcome = reactions.code[reaction + reactionWords.outcomes]!;

    writer.spend(slot);
    const failure = writer.applyOutcome(writer.vector, process, onlyOutcome);
    this.updateOverdueTimers(process, isPause);

    // Each pause refills the timeouts that the others may have during it. So does the end of the last pause, or else
    // the leftover count would distinguish states that are otherwise equal.
    const { pauseTimeouts } = budgets;
    const refillsTimeouts = pauseTimeouts >= 0 && (isPause || this.countPaused() === 1);
    if (refillsTimeouts) writer.vector.set(layout.budgets + pauseTimeouts, budgets.initial[pauseTimeouts]!);
    writer.emit(kind, process, noOperand, notEarly, slot, failure);
  }

  /**
   * When a process pauses, the timers that it could fire next become overdue. When it pauses or resumes, every other
   * process that isn't paused loses the overdue timers that it had left.
   */
  private updateOverdueTimers(process: number, isPause: boolean): void {
    const { writer, budgets, layout } = this;
    const { reactions } = writer;
    for (let other = 0; other < layout.processes; other++) {
      const at = layout.budgets + budgets.overdueTimers(other);
      const local = this.local(other);
      if (other === process && isPause) writer.vector.set(at, reactions.timers(local).length);
      else if (other !== process && reactions.status(local) !== paused) writer.vector.set(at, 0);
    }
  }

  /**
   * Heals the network partition if there is one, and otherwise tries each way to split the cluster in two. A partition
   * is stored as the bit mask of the processes on one side, and 0 means that there is none.
   */
  private emitPartitions(): void {
    const { layout, budgets, writer } = this;
    if (this.from.words[layout.partition] !== 0) {
      writer.vector.set(layout.partition, 0);
      writer.emit(Kind.heal, noProcess, noOperand, notEarly, unbounded);
      return;
    }

    const slot = writer.availableSlot(budgets.partitions);
    if (slot === noBudget) return;

    // A mask and its complement are the same split, so try only the even masks, which leave out process 0.
    for (let side = 2; side < 1 << layout.processes; side += 2) {
      writer.spend(slot);
      writer.vector.set(layout.partition, side);
      writer.loseUnreachable(writer.vector);
      writer.emit(Kind.partition, noProcess, side, notEarly, slot);
    }
  }

  /** The first process that has never started, or -1. */
  private findUnstartedProcess(): number {
    this.hasStoppedProcess = false;
    for (let process = 0; process < this.layout.processes; process++) {
      const status = this.writer.reactions.status(this.local(process));
      if (status === waiting) return process;
      if (status !== up) this.hasStoppedProcess = true;
    }
    return -1;
  }

  /** The local state of a process, in the state that is being expanded. */
  private local(process: number): number {
    return this.from.words[process]!;
  }

  /** Returns whether the request or a reply of a call is in flight. */
  private isInFlight(call: number): boolean {
    for (let i = 0; i < this.messageCount; i++) if (this.system.concerns(this.messages[i]!) === call) return true;
    return false;
  }
}

/** The index of the lowest bit that is set. */
function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

/** Population count: sums the bits in pairs, then in groups of four, then in bytes. */
function bitCount(word: number): number {
  const pairs = word - ((word >>> 1) & 0x55555555);
  const fours = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((fours + (fours >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
