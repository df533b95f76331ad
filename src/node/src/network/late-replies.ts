import { NoResponse } from "./connection";
import type { Exchange } from "./exchange";
import type { RawResponse } from "./response";
import { onAbort } from "../support/time";

/**
 * Lets an attempt on a link succeed even after its call has moved on to another node. Otherwise nodes that are all slow
 * would cost a lease, since each attempt would be cancelled before its response.
 */
export class LateReplies<T> {
  private readonly ending = new AbortController();
  private readonly kept: Exchange[] = [];
  private success?: T;

  /** @param read returns the result of a response, and throws if it has none */
  constructor(private readonly read: (response: RawResponse) => T) {}

  /** Returns the first success. The attempts get a signal that aborts them as soon as there is one. */
  async run(attempts: (signal: AbortSignal) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const forget = onAbort(signal, () => this.ending.abort(signal?.reason));
    try {
      return await attempts(this.ending.signal);
    } catch (failure) {
      if (this.success === undefined) throw failure;
      return this.success;
    } finally {
      forget();
      for (const exchange of this.kept) exchange.fail("the call has ended");
    }
  }

  /** Returns an exchange that its attempt can give up, while the request stays open until the call ends. */
  keep(exchange: Exchange): Exchange {
    let fail!: Exchange["fail"];
    const response = new Promise<RawResponse>((resolve, reject) => {
      exchange.response.then(resolve, reject);
      fail = (why) => {
        this.kept.push(exchange);
        exchange.response.then((it) => this.offer(it)).catch(() => {});
        reject(new NoResponse(why, true));
      };
    });
    return { response, fail };
  }

  private offer(response: RawResponse): void {
    if (response.status < 200 || response.status >= 300) return;
    this.success = this.read(response);
    this.ending.abort();
  }
}
