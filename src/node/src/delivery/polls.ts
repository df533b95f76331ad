import { UnavailableError } from "../errors";
import { type Answer, deliveriesOf, type Grant, type Source } from "./grant";
import { now, sleep } from "../support/time";

/** An empty queue rests for this long per queue of at least its priority, which bounds the polls of an idle pool. */
const REST_PER_QUEUE_MS = 25;
const REST_MIN_MS = 200;

interface Turn {
  /** The virtual time of its next message, which each delivery advances by the inverse of the weight. */
  next: number;
  restsUntil: number;
}

/**
 * Spends the credit of one pool with consume calls, for nodes that have no subscriptions. A single queue gets a long
 * poll. Several are asked one at a time without waiting, since long polls would together lease more than the credit.
 */
export class Polls {
  private readonly turns = new WeakMap<Source, Turn>();
  /** The virtual time of each priority. A queue that was empty resumes there, and so saves up no claim. */
  private readonly clocks = new Map<number, number>();

  async spend(grant: Grant): Promise<Answer[]> {
    const ending = new AbortController();
    grant.onEnd = () => ending.abort(new UnavailableError("the poll was cut short", undefined, true));
    if (grant.consumers.length === 1) return [await ask(grant, grant.consumers[0]!, true, ending.signal)];
    const answers: Answer[] = [];
    const order = [...grant.limits.keys()].sort((a, b) => b.priority - a.priority || this.startOf(a) - this.startOf(b));
    for (const consumer of order) {
      if (grant.isEnding) break;
      if (now() < this.turnOf(consumer).restsUntil) continue;
      const answer = await ask(grant, consumer, false, grant.closing);
      answers.push(answer);
      if (!("polled" in answer) || this.account(grant, consumer, deliveriesOf(answer.polled).length)) return answers;
    }
    const soonest = order.reduce((time, it) => Math.min(time, this.turnOf(it).restsUntil), Infinity);
    if (!answers.length) await sleep(soonest - now(), ending.signal).catch(() => {});
    return answers;
  }

  /** Returns whether the queue has delivered. */
  private account(grant: Grant, consumer: Source, messages: number): boolean {
    const turn = this.turnOf(consumer);
    if (messages) {
      this.clocks.set(consumer.priority, this.startOf(consumer));
      turn.next = this.startOf(consumer) + messages / consumer.weight;
    } else {
      const peers = grant.consumers.filter((it) => it.priority >= consumer.priority).length;
      turn.restsUntil = now() + Math.max(REST_MIN_MS, REST_PER_QUEUE_MS * peers);
    }
    return messages > 0;
  }

  private startOf(consumer: Source): number {
    return Math.max(this.turnOf(consumer).next, this.clocks.get(consumer.priority) ?? 0);
  }

  private turnOf(consumer: Source): Turn {
    if (!this.turns.has(consumer)) this.turns.set(consumer, { next: 0, restsUntil: -Infinity });
    return this.turns.get(consumer)!;
  }
}

function ask(grant: Grant, consumer: Source, waits: boolean, signal: AbortSignal): Promise<Answer> {
  return consumer.poll(grant.id, grant.limits.get(consumer)!, waits, signal).then(
    (polled) => ({ consumer, polled }),
    (failure: unknown) => ({ consumer, failure }),
  );
}
