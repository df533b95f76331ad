import { SelarasError } from "../errors";
import { type Answer, deliveriesOf, Grant, type Source } from "./grant";
import { answersOf, type Channels, Receiver } from "./receiver";
import { now, sleep, within } from "../support/time";
import { nextTurn } from "../support/timers";
import { UnwrittenAcks } from "./unwritten-acks";

/** The most messages in one grant. */
export const POLL_MAX = 100;
/** A result with this many messages shows a backlog, where throughput counts for more than latency. */
const BULK_MESSAGES = 10;
/** Keeps a node that answers at once without messages from being asked in a tight loop. */
const EMPTY_MS = 100;
/** A queue that a node has not refused within this time counts as accepted. */
const ACCEPTED_MS = 5000;
const LEAVING_MS = 2500;

/** A worker, as its dispatcher sees it. */
export interface Member {
  readonly consumer: Source;
  /** How many messages it can take now, if the pool has the slots. */
  room(): number;
  /** @param isOfBacklog whether more messages were ready than the grant could take */
  take(answer: Answer, isOfBacklog: boolean): void;
  /** Notes that the cluster has no objection to it. */
  accepted(): void;
}

/** Turns the free slots of one pool into credit, and hands the messages to its workers. A plain worker has its own. */
export class Dispatcher {
  readonly acks = new UnwrittenAcks();
  /** False for the pool of a plain worker. */
  isShared = false;
  /** Whether a node has accepted the token for any of its queues. */
  hasBeenServed = false;
  private readonly members = new Map<Source, Member>();
  private consumers: readonly Source[] = [];
  private busySlots = 0;
  private grants = 0;
  private hasBacklog = false;
  private hasGrown = false;
  private receiver?: Receiver;
  private open?: { readonly grant: Grant; readonly handedOut: Promise<unknown> };
  private wake = () => {};

  /** @param size the messages that one slot takes, which is more than one only for a batch worker */
  constructor(
    private readonly channels: Channels,
    readonly slots: number,
    private readonly size = 1,
  ) {}

  has(queue: string): boolean {
    return this.consumers.some((it) => it.queue === queue);
  }

  add(member: Member): void {
    this.members.set(member.consumer, member);
    this.hasGrown = true;
    this.consumers = [...this.members.keys()];
    if (this.receiver) return this.changed(member);
    this.receiver = new Receiver(this.channels);
    void Promise.resolve().then(() => this.run()); // workers that are started together share the first grant
  }

  /** Returns when the member gets no more messages, or else has a grant to withdraw. */
  async remove({ consumer }: Member): Promise<void> {
    this.members.delete(consumer);
    this.consumers = [...this.members.keys()];
    if (!this.members.size) this.receiver?.closing.abort();
    this.wake();
    const { open } = this;
    if (!open?.grant.limits.has(consumer)) return;
    open.grant.end();
    if (!(await within(LEAVING_MS, open.handedOut))) consumer.noteLost(open.grant);
  }

  occupy(): void {
    this.busySlots++;
  }

  release(member: Member): void {
    this.busySlots--;
    this.changed(member);
  }

  /** Notes that the member may have room again. An open grant that skips it is replaced, and a standing one raised. */
  changed(member: Member): void {
    const grant = this.open?.grant;
    if (grant?.limits.size && !grant.limits.has(member.consumer) && member.room()) grant.end();
    grant?.raise(Math.min(member.room(), POLL_MAX));
    this.wake();
  }

  /** Returns the fields with which an acknowledgement carries the next grant, if that is still unsent. */
  credit(): object | undefined {
    return this.open && this.receiver?.carry(this.open.grant);
  }

  private async run(): Promise<void> {
    while (this.members.size) {
      if (this.busySlots && this.busySlots < this.slots) await nextTurn(); // handlers that end now share the grant
      if (this.receiver!.closing.signal.aborted) {
        this.receiver!.leave();
        this.receiver = new Receiver(this.channels);
      }
      const grant = this.nextGrant();
      if (grant) await this.spend(grant);
      else if (this.members.size) await new Promise<void>((resolve) => (this.wake = resolve));
    }
    this.receiver!.leave();
    this.receiver = undefined;
  }

  private nextGrant(): Grant | undefined {
    const free = Math.min((this.slots - this.busySlots) * this.size, POLL_MAX);
    const limits = new Map<Source, number>();
    let wanted = 0;
    for (const [consumer, member] of free > 0 ? this.members : []) {
      const limit = Math.min(member.room(), free);
      if (limit > 0) limits.set(consumer, limit);
      wanted += limit;
    }
    const { pool, closing } = this.receiver!;
    // A full pool names its new queues in a grant that skips them all, so that the console knows their consumer.
    if (!wanted && !(this.isShared && this.hasGrown && this.members.size)) return undefined;
    this.hasGrown = false;
    const max = wanted ? Math.min(free, wanted) : 1;
    const concurrency = this.isShared ? this.slots : undefined;
    return new Grant(pool, ++this.grants, max, this.consumers, limits, closing.signal, concurrency);
  }

  private async spend(grant: Grant): Promise<void> {
    const began = now();
    const members = new Map([...grant.limits.keys()].map((it) => [it, this.members.get(it)!]));
    // A short list takes a whole slot, and a single slot is spent by any result.
    if (!this.isShared && this.size === 1 && this.slots > 1) {
      grant.onResult = (result) => {
        grant.nextLease = result.next_lease;
        grant.received += result.responses[0]!.pushed!;
        this.handOut(grant, members, answersOf(grant, result));
        members.forEach((it) => this.changed(it));
      };
    }
    const handedOut = this.receiver!.receive(grant).then((answers) => {
      this.open = undefined;
      return this.handOut(grant, members, answers);
    });
    this.open = { grant, handedOut };
    if (!this.hasBacklog) this.acks.hurry(); // they can carry this grant
    if ((await handedOut) && !grant.isEnding) await sleep(began + EMPTY_MS - now(), grant.closing).catch(() => {});
  }

  /** Returns whether the queues had nothing to say. */
  private handOut(grant: Grant, members: Map<Source, Member>, answers: Answer[]): boolean {
    if (grant.heldMs >= ACCEPTED_MS) members.forEach((it) => it.accepted());
    this.hasBeenServed ||= answers.length ? answers.some((it) => "polled" in it) : !grant.isEnding;
    const count = answers.reduce((sum, it) => sum + ("polled" in it ? deliveriesOf(it.polled).length : 0), 0);
    this.hasBacklog = count >= BULK_MESSAGES;
    for (const answer of answers) {
      const isLost =
        "failure" in answer && (!(answer.failure instanceof SelarasError) || answer.failure.mayHaveBeenApplied);
      if (isLost) answer.consumer.noteLost(grant);
      members.get(answer.consumer)!.take(answer, (count === grant.max && count > 1) || grant.received === grant.max);
    }
    return members.size > 0 && !count && answers.every((it) => "polled" in it && !it.polled.standby);
  }
}
