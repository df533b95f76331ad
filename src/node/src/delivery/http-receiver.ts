import { NoResponse } from "../network/connection";
import type { Problem } from "../errors";
import { patienceOf } from "../network/exchange";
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
import { now } from "../support/time";
import { setImmediate } from "../support/timers";

const CALLS_MAX = 3;
const LONG_MS = 2000;
const SHORT_MS = 100;
const PATIENCE_MS = 5000;

/**
 * Carries the grants of all pools in a few HTTP calls, where there is no link. The long calls end together, and the
 * last free one is short, so new credit never waits long for a connection.
 */
export class HttpReceiver implements Channel {
  isClosed = false;
  private readonly pools = new Set<number>();
  private readonly waiting = new Set<Offer>();
  private calls = 0;
  private longCalls = 0;
  private deadline = -Infinity;
  private isPlanned = false;

  constructor(private readonly route: Route) {}

  offer(grant: Grant): Promise<Result | undefined> {
    return new Promise((resolve, reject) => {
      const offer = { grant, resolve, reject };
      this.pools.add(grant.pool);
      this.waiting.add(offer);
      grant.onChange = () => this.waiting.delete(offer) && resolve(undefined);
      this.plan();
    });
  }

  drop(pool: number): void {
    if (!this.pools.delete(pool) || this.pools.size) return;
    this.isClosed = true;
    this.route.closed();
  }

  private plan(): void {
    if (!this.isPlanned) setImmediate(() => this.flush());
    this.isPlanned = true;
  }

  private flush(): void {
    this.isPlanned = false;
    if (!this.waiting.size || this.calls >= CALLS_MAX) return;
    const offers = [...this.waiting];
    this.waiting.clear();
    // A call cannot be ended early, so a grant that skips a queue is soon renewed.
    const isLong =
      this.longCalls < CALLS_MAX - 1 && offers.every(({ grant: it }) => it.limits.size === it.consumers.length);
    if (isLong && (!this.longCalls || this.deadline < now())) this.deadline = now() + LONG_MS;
    this.calls++;
    this.longCalls += Number(isLong);
    void this.call(offers, Math.max(isLong ? this.deadline - now() : 0, SHORT_MS)).then(() => {
      this.calls--;
      this.longCalls -= Number(isLong);
      this.plan();
    });
  }

  private async call(offers: Offer[], waitMs: number): Promise<void> {
    const unwanted = new AbortController();
    for (const { grant } of offers) {
      grant.onChange = () => offers.every((it) => it.grant.closing.aborted) && unwanted.abort();
    }
    try {
      const body = JSON.stringify({ credit: offers.map((it) => it.grant.send(waitMs, true)) });
      const results = await this.ask(body, waitMs, unwanted.signal);
      const byPool = new Map(results.map((it) => [it.pool, it]));
      // Each pool gets its own turn, so that its acknowledgements leave before another handler can block the loop.
      for (const { grant, resolve } of offers) setImmediate(resolve, byPool.get(grant.pool));
    } catch (failure) {
      for (const { reject } of offers) reject(failure);
    }
  }

  private async ask(credit: string, waitMs: number, signal: AbortSignal): Promise<Result[]> {
    const { route } = this;
    const { node, token } = route;
    const refusal = (status: number, why: Problem | string) =>
      refusalOf(node, status, why, status < 400 || status >= 500);
    const { status, body } = await node
      .ask({ ...RECEIVE, body: credit, token, waitMs }, patienceOf(waitMs + PATIENCE_MS), signal)
      .catch((failure: Error) => {
        if (!(failure instanceof NoResponse)) throw receiveFailure(node, failure.message, true);
        route.failed();
        if (failure.status) throw refusal(failure.status, failure.message);
        throw receiveFailure(node, failure.message, failure.wasSent, failure);
      });
    if (status >= 300) {
      route.failed({ status, title: body.title });
      throw refusal(status, body);
    }
    if (!Array.isArray(body.results)) throw refusal(status, "the response has no results");
    const results = body.results as Result[];
    for (const it of results.flatMap((result) => result.responses)) {
      if (it.status >= 300) route.failed({ status: it.status, title: it.body.title });
    }
    return results;
  }
}
