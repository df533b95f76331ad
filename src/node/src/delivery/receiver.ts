import { NoResponse } from "../network/connection";
import { ATTEMPT_MS } from "../transport/course";
import { errorOf } from "../errors";
import { patienceOf } from "../network/exchange";
import { type Answer, type Channel, type Grant, RECEIVE, receiveFailure, type Result, type Route } from "./grant";
import { HttpReceiver } from "./http-receiver";
import type { Link } from "../network/link";
import type { Endpoint } from "../transport/node";
import { Subscription } from "./subscription";
import { now } from "../support/time";
import type { Transport } from "../transport/transport";

/** The channels of one client. All pools share one, unless a token function gives them different tokens. */
export class Channels {
  private readonly open = new Map<string, Channel>();
  private pools = 0;

  constructor(private readonly transport: Transport) {}

  newPoolNumber(): number {
    return ++this.pools;
  }

  /** Returns the channel to the best node. */
  async best(signal: AbortSignal): Promise<Channel> {
    const { transport } = this;
    const { router } = transport;
    let node: Endpoint | undefined;
    try {
      const token = await transport.awaitToken(transport.timeoutMs, signal);
      node = router.forMessages();
      const link = await node.link?.(token, patienceOf(ATTEMPT_MS), signal);
      return this.channelTo(node, link?.serves({ ...RECEIVE, token }) ? link : undefined, token);
    } catch (failure) {
      if (!(failure instanceof NoResponse)) throw failure;
      if (node) router.blame(node);
      throw receiveFailure(node ?? router.forMessages(), failure.message, false, failure);
    }
  }

  private channelTo(node: Endpoint, link: Link | undefined, token: string | undefined): Channel {
    const { router } = this.transport;
    router.preferred.refreshIfDue(token);
    const key = `${node.address} ${token}`;
    const known = this.open.get(key);
    if (known && (known instanceof Subscription ? known.link : undefined) === link) return known;
    const route: Route = {
      node,
      token,
      isBest: () => {
        router.preferred.refreshIfDue(token);
        return router.forMessages() === node;
      },
      failed: (response) => (response ? router.refused(node, response.status, response.title) : router.blame(node)),
      closed: () => this.open.get(key) === channel && this.open.delete(key),
    };
    const channel = link ? new Subscription(link, route) : new HttpReceiver(route);
    this.open.set(key, channel);
    return channel;
  }
}

/** Takes the grants of one pool to a node, one at a time, and repeats those that come back unused. */
export class Receiver {
  readonly pool: number;
  readonly closing = new AbortController();
  private channel?: Channel;

  constructor(private readonly channels: Channels) {
    this.pool = channels.newPoolNumber();
  }

  /** Never fails: a failure of the whole grant is one of each of its queues. */
  async receive(grant: Grant): Promise<Answer[]> {
    try {
      while (!grant.isEnding && !grant.nextLease) {
        const channel = await this.channels.best(grant.closing);
        if (grant.isEnding) break;
        if (channel !== this.channel) this.leave();
        if (channel.isClosed) continue;
        this.channel = channel;
        const result = await channel
          .offer(grant)
          .finally(() => (grant.heldMs += now() - (grant.sending?.time ?? now())));
        if (result) return answersOf(grant, result);
        grant.sending = grant.onChange = undefined;
      }
      return [];
    } catch (failure) {
      return [...grant.limits.keys()].map((consumer) => ({ consumer, failure }));
    }
  }

  carry(grant: Grant): object | undefined {
    return this.channel?.carry?.(grant);
  }

  leave(): void {
    this.channel?.drop(this.pool);
    this.channel = undefined;
  }
}

export function answersOf(grant: Grant, { responses, waited_ms: waitedMs }: Result): Answer[] {
  return responses.flatMap(({ queue, status, body, retry_after: seconds = 0 }): Answer | [] => {
    const consumer = grant.consumers.find((it) => it.queue === queue);
    if (!consumer || !grant.limits.has(consumer)) return [];
    if (status < 300) return { consumer, polled: grant.sending!.stamp(body, waitedMs) };
    return { consumer, failure: errorOf(body, status >= 500), retryAfterMs: 1000 * seconds };
  });
}
