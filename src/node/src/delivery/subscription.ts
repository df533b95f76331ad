import { randomUUID } from "node:crypto";
import { describe, type SelarasError } from "../errors";
import {
  type Channel,
  type Grant,
  type Offer,
  RECEIVE,
  receiveFailure,
  refusalOf,
  type Result,
  type Route,
} from "./grant";
import { parse } from "../support/json";
import type { Dialogue, Link } from "../network/link";
import { addMessages, type Push } from "../network/pushes";
import { DECLINED, responseOf } from "../transport/node";
import type { RawResponse } from "../network/response";
import { after, now } from "../support/time";
import { clearInterval, clearTimeout, setImmediate, setInterval } from "../support/timers";

const WAIT_MS = 30_000;
/** A result that is this much later than its grant allows will not come. */
const OVERDUE_MS = 15_000;
const BEAT_MS = 1000;
/** With the time since the previous beat, the node has then been silent for five seconds. */
const UNANSWERED_MS = 4000;
const ENDING_MS = 2000;
/** After this time, a grant that an acknowledgement has carried is sent in a note, since another node ignores it. */
const CARRIED_MS = 20;
/** Keeps a note far below the size at which a node closes the link. */
const NOTE_MAX_CHARS = 128 << 10;

interface OpenOffer extends Offer {
  /** Runs while only an acknowledgement has carried the grant. */
  timer?: NodeJS.Timeout;
}

/** The call on a link through which all pools of a client receive. */
export class Subscription implements Channel {
  isClosed = false;
  private readonly id = randomUUID();
  /** The pools that use it, with the consumers that the node knows for them. */
  private readonly pools = new Map<number, Grant["consumers"] | undefined>();
  private readonly open = new Map<number, OpenOffer>();
  /** What the next notes have to say. */
  private readonly due = new Set<OpenOffer>();
  private readonly ends = new Set<OpenOffer>();
  private readonly drops = new Set<number>();
  private readonly beats = setInterval(() => this.beat(), BEAT_MS).unref();
  private readonly began = now();
  private dialogue?: Dialogue;
  private isPlanned = false;
  private hasHeard = false;
  private ending?: NodeJS.Timeout;
  /** When the first beat was sent, of those since the node was last heard. */
  private unansweredSince = Infinity;

  constructor(
    readonly link: Link,
    private readonly route: Route,
  ) {}

  offer(grant: Grant): Promise<Result | undefined> {
    return new Promise((resolve, reject) => {
      const offer = { grant, resolve, reject };
      if (!this.pools.has(grant.pool)) this.pools.set(grant.pool, undefined);
      this.drops.delete(grant.pool);
      this.open.set(grant.pool, offer);
      grant.onChange = () => (grant.isEnding ? this.end(offer) : this.plan(this.due, offer));
      this.plan(this.due, offer);
    });
  }

  carry(grant: Grant): object | undefined {
    const offer = this.open.get(grant.pool);
    if (offer?.grant !== grant || this.pools.get(grant.pool) !== grant.consumers) return undefined;
    if ((grant.sending && !grant.nextLease) || !this.due.delete(offer)) return undefined;
    offer.timer ??= after(CARRIED_MS, () => this.repeat(offer)).unref();
    return { credit: Object.assign(grant.send(WAIT_MS, false, true), { subscription: this.id }) };
  }

  drop(pool: number): void {
    if (this.pools.get(pool)) this.plan(this.drops, pool);
    if (this.pools.delete(pool) && !this.pools.size) this.leave();
  }

  private end(offer: OpenOffer): void {
    if (!offer.grant.sending) return this.take(offer).resolve(undefined);
    if (offer.timer) this.repeat(offer); // its end must not overtake it
    this.plan(this.ends, offer);
  }

  private repeat(offer: OpenOffer): void {
    clearTimeout(offer.timer);
    offer.timer = undefined;
    this.plan(this.due, offer);
  }

  /** The notes wait for the end of this turn of the event loop, so that an acknowledgement can take a grant along. */
  private plan<T>(list: Set<T>, entry: T): void {
    list.add(entry);
    if (!this.isPlanned) setImmediate(() => this.flush());
    this.isPlanned = true;
  }

  private flush(): void {
    this.isPlanned = false;
    if (this.isClosed) return;
    if (!this.dialogue && this.link.isRetired) return this.leave();
    let [credit, size]: [string[], number] = [[], 0];
    for (const offer of this.due) {
      const { pool, consumers } = offer.grant;
      const json = JSON.stringify(offer.grant.send(WAIT_MS, this.pools.get(pool) !== consumers, !!this.dialogue));
      this.pools.set(pool, consumers);
      this.due.delete(offer);
      credit.push(json);
      if ((size += json.length) < NOTE_MAX_CHARS && this.due.size) continue;
      this.sendCredit(`"credit":[${credit.join()}]`);
      [credit, size] = [[], 0];
    }
    const end = [...this.ends].map(({ grant: { pool, number } }) => ({ pool, number }));
    if (end.length || this.drops.size) this.dialogue?.note(JSON.stringify({ end, drop: [...this.drops] }));
    this.ends.clear();
    this.drops.clear();
  }

  private sendCredit(field: string): void {
    if (this.dialogue) return this.dialogue.note(`{${field}}`);
    const request = { ...RECEIVE, token: this.route.token, body: `{"subscription":"${this.id}",${field}}` };
    this.dialogue = this.link.exchange(request, (json, pushes) => this.noted(json, pushes));
    this.dialogue.response.then((reply) => this.replied(reply)).catch((failure: Error) => this.broke(failure.message));
  }

  private beat(): void {
    if (!this.route.isBest() || this.link.isRetired) return this.leave();
    // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
    if (this.isSilent()) {
      setImmediate(() => this.isSilent() && this.dialogue?.fail("the subscription has fallen silent"));
    }
    this.unansweredSince = Math.min(this.unansweredSince, now());
    this.dialogue?.note("{}");
  }

  /** A large result is a sign of life. If the link stalls in the middle of one, its pings end it. */
  private isSilent(): boolean {
    if (this.dialogue?.isReceiving()) return false;
    const isOverdue = ({ grant }: Offer) => now() - (grant.sending?.time ?? Infinity) > WAIT_MS + OVERDUE_MS;
    return now() - this.unansweredSince >= UNANSWERED_MS || [...this.open.values()].some(isOverdue);
  }

  private noted(json: string, pushes: Push[]): void {
    this.unansweredSince = Infinity;
    this.hasHeard = true;
    const { results = [] } = parse(json) as { results?: Result[] };
    const responses = results.flatMap((it) => it.responses);
    if (responses.reduce((sum, { pushed = 0 }) => sum + pushed, 0) !== pushes.length) {
      return this.dialogue?.fail("a note does not match its pushes");
    }
    for (const { status, body, pushed = 0 } of responses) {
      const own = pushes.splice(0, pushed);
      if (status < 300) addMessages(body, own);
    }
    for (const result of results) {
      const offer = this.open.get(result.pool);
      // Each pool gets its own turn, so that its acknowledgements leave before another handler can block the loop.
      if (offer?.grant.number !== result.number) continue;
      setImmediate(result.next_lease ? offer.grant.onResult! : this.take(offer).resolve, result);
    }
    for (const { status, body } of responses) {
      if (status < 300) continue;
      this.route.failed({ status, title: body.title });
      if (status === 503) this.link.noteUnavailable();
      // A new subscription may have a newer token.
      if (status === 401 || !this.route.isBest() || this.link.isRetired) this.leave();
    }
  }

  /** Ends the subscription cleanly, so that the open grants can be repeated elsewhere without a withdrawal. */
  private leave(): void {
    if (this.isClosed) return;
    this.stop();
    this.expectEnd();
    this.dialogue?.end();
  }

  private expectEnd(): void {
    const expire = () => {
      if (this.dialogue?.isReceiving()) this.expectEnd();
      else setImmediate(() => this.dialogue?.fail("the subscription has not ended in time"));
    };
    this.ending = after(ENDING_MS, expire).unref();
  }

  private replied(reply: RawResponse): void {
    const { node, token } = this.route;
    if (reply.status === DECLINED) return this.finish(receiveFailure(node, "the node has declined it", false));
    const { status, body } = responseOf(reply);
    if (status === 200) {
      // Repeating the grants without a pause could become a tight loop.
      const isEarly = !this.isClosed && now() - this.began < BEAT_MS;
      return isEarly ? this.broke("the node has ended the subscription") : this.finish();
    }
    this.route.failed({ status, title: body.title });
    // A gateway has added the token to the handshake, and will add a newer one to the next.
    const isExpired = status === 401 && !token;
    if (isExpired) this.link.retire();
    // A later refusal may be about any of the queues, or about a token that has been replaced since.
    this.finish(refusalOf(node, status, this.hasHeard || isExpired ? describe(body) : body, true));
  }

  private broke(why: string): void {
    this.route.failed();
    this.finish(receiveFailure(this.route.node, why, true));
  }

  /** Without a failure, the open grants have leased nothing more. They end after the results that came before. */
  private finish(failure?: SelarasError): void {
    this.stop();
    clearTimeout(this.ending);
    for (const offer of this.open.values()) {
      const { resolve, reject } = this.take(offer);
      setImmediate(() => (failure ? reject(failure) : resolve(undefined)));
    }
  }

  private stop(): void {
    if (!this.isClosed) this.route.closed();
    this.isClosed = true;
    clearInterval(this.beats);
    for (const offer of this.open.values()) if (!offer.grant.sending) this.take(offer).resolve(undefined);
  }

  private take(offer: OpenOffer): OpenOffer {
    clearTimeout(offer.timer);
    offer.grant.onChange = undefined;
    this.open.delete(offer.grant.pool);
    this.due.delete(offer);
    this.ends.delete(offer);
    return offer;
  }
}
