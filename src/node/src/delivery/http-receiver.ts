import { NoResponse } from "../network/connection";
import { describe } from "../errors";
import { patienceOf } from "../network/exchange";
import { type Channel, type Grant, type Offer, RECEIVE, receiveFailure, type Result, type Route } from "./grant";
import { meaningOf } from "../transport/step";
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
      grant.onEnd = () => this.waiting.delete(offer) && resolve(undefined);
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
    const { node, token } = this.route;
    const unwanted = new AbortController();
    for (const { grant } of offers) {
      grant.onEnd = () => offers.every((it) => it.grant.closing.aborted) && unwanted.abort();
    }
    try {
      const body = JSON.stringify({ credit: offers.map((it) => it.grant.send(waitMs, true)) });
      const results = await this.resultsOf(
        node.ask({ ...RECEIVE, body, token, waitMs }, patienceOf(waitMs + PATIENCE_MS), unwanted.signal),
      );
      const byPool = new Map(results.map((it) => [it.pool, it]));
      // Each pool gets its own turn, so that its acknowledgements leave before another handler can block the loop.
      for (const { grant, resolve } of offers) setImmediate(resolve, byPool.get(grant.pool));
    } catch (failure) {
      const cause = failure instanceof NoResponse ? failure : undefined;
      const error = receiveFailure(node, (failure as Error).message, cause?.wasSent ?? true, cause);
      for (const { reject } of offers) reject(error);
    }
  }

  private async resultsOf(asked: ReturnType<Route["node"]["ask"]>): Promise<Result[]> {
    const { route } = this;
    const { status, body } = await asked.catch((failure: unknown) => {
      // A gateway that knows only the routes of 0.9 answers with a page of its own.
      if (failure instanceof NoResponse && failure.status && failure.status >= 400 && failure.status < 500) {
        return { status: 404, body: undefined };
      }
      if (failure instanceof NoResponse) route.failed();
      throw failure;
    });
    if (body && (status === 429 || meaningOf(status) !== "decided")) {
      route.failed({ status, title: body.title });
      throw new NoResponse(describe(body), status >= 500);
    }
    const results = body?.results as Result[] | undefined;
    if (!Array.isArray(results)) route.refused(status);
    for (const it of results?.flatMap((result) => result.responses) ?? []) {
      if (it.status >= 300) route.failed({ status: it.status, title: it.body.title });
    }
    return results ?? [];
  }
}
