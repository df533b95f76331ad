import { type Connection, NoResponse, TIMED_OUT } from "./connection";
import type { Connections } from "./connections";
import type { Patience } from "./exchange";
import { LINK_PROTOCOL } from "./frames";
import { Link } from "./link";
import { after, backoff, now, within } from "../support/time";
import { clearTimeout, setImmediate } from "../support/timers";
import { handshake } from "./websocket";

/** Long, since giving up a slow handshake only makes a busy node begin another. */
const OPENING_MS = 10_000;
/** The time for the first detour. Each further one gets a quarter more. */
const DETOUR_MS = 1000;
const FIRST_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 60_000;
/** If so many links in a row break without carrying anything, something on the way cannot handle them. */
const USELESS_MAX = 3;

/** Opens the link to one node. All calls share the attempt and wait for it, unless links have been refused. */
export class LinkOpener {
  private current?: Link;
  private opening?: Promise<void>;
  private readonly handshakes = new Set<Connection>();
  /** Why the latest attempt has not reached the node. */
  private failure?: NoResponse;
  private failures = 0;
  /** How often a link was refused. While this is positive, calls use HTTP and attempts run in the background. */
  private refusals = 0;
  private readonly gateway = { requestMaxBytes: Infinity };
  private useless = 0;
  private pausedUntil = -Infinity;

  /** @param isOnly whether the client has no other address, so that this one may be a load balancer's */
  constructor(
    private readonly connections: Connections,
    private readonly isOnly: boolean,
  ) {}

  get link(): Link | undefined {
    if (this.current?.isStale) this.current.retire();
    return this.current;
  }

  /** Returns nothing if calls have to use HTTP. Throws NoResponse if the node is not reached in time. */
  async get(token: string | undefined, patience: Patience, signal?: AbortSignal): Promise<Link | undefined> {
    if (this.link) return this.link;
    if (now() >= this.pausedUntil) this.opening ??= this.open(token).finally(() => (this.opening = undefined));
    const opening = this.refusals ? undefined : this.opening;
    let waitMs = opening ? patience.first(false) : 0;
    while (waitMs > 0 && !(await within(waitMs, opening!, signal)) && !signal?.aborted)
      waitMs = patience.more("unsent");
    signal?.throwIfAborted();
    if (this.current || this.refusals) return this.current;
    const { message = TIMED_OUT, isUntrusted } = (!this.opening && this.failure) || {};
    throw new NoResponse(message, false, isUntrusted);
  }

  close(): void {
    this.endHandshakes("closed");
    this.current?.retire();
  }

  private async open(token: string | undefined): Promise<void> {
    try {
      const attempt = this.attempt(token, OPENING_MS, this.failure?.wasSent === true);
      const link = await (this.isOnly && !this.refusals ? this.withDetours(attempt, token) : attempt);
      [this.current, this.failure, this.failures] = [link?.isRetired ? undefined : link, undefined, 0];
      if (link) this.refusals = 0;
      else this.noteRefusal();
    } catch (failure) {
      this.failure = failure instanceof NoResponse ? failure : new NoResponse(String(failure), false);
      if (this.refusals) this.noteRefusal();
      else if (this.failure.message !== "closed") this.pausedUntil = now() + backoff(this.failures++);
    } finally {
      this.endHandshakes(TIMED_OUT);
    }
  }

  /**
   * A load balancer may have given the attempt to a silent node, which looks like a slow one. So the attempt stays
   * open, while one further connection at a time tries to get to another node.
   */
  private withDetours(attempt: Promise<Link | undefined>, token: string | undefined): Promise<Link | undefined> {
    let timer: NodeJS.Timeout;
    return new Promise<Link | undefined>((resolve, reject) => {
      const detour = (limitMs: number) => {
        this.attempt(token, limitMs, true).then(resolve, () => {});
        timer = after(limitMs * (1 + Math.random() / 10), () => detour(1.25 * limitMs)).unref();
      };
      timer = after(DETOUR_MS, () => detour(DETOUR_MS)).unref();
      attempt.then(resolve, reject);
    }).finally(() => clearTimeout(timer));
  }

  /**
   * Returns nothing if the link is refused.
   *
   * @param probes whether to make a plain request first, which tells a gateway that drops upgrades from a silent node
   */
  private async attempt(token: string | undefined, limitMs: number, probes: boolean): Promise<Link | undefined> {
    const connection = this.refusals ? this.connections.spare() : this.connections.take();
    // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
    const expire = () => this.handshakes.has(connection) && connection.fail(TIMED_OUT);
    const limit = after(limitMs, () => setImmediate(expire)).unref();
    let speaksHttp = false;
    this.handshakes.add(connection);
    try {
      if (probes) {
        await connection.exchange({ method: "GET", path: "/health/live", token });
        speaksHttp = true;
        if (!connection.isUsable) return undefined;
      }
      return await this.upgrade(connection, token);
    } catch (failure) {
      if (!speaksHttp) throw failure;
    } finally {
      clearTimeout(limit);
      this.handshakes.delete(connection);
    }
  }

  private async upgrade(connection: Connection, token: string | undefined): Promise<Link | undefined> {
    const { headers, isAccepted } = handshake(LINK_PROTOCOL);
    const response = await connection.exchange({ method: "GET", path: "/link", token }, headers);
    if (response.status !== 101) return void this.connections.keep(connection);
    if (!isAccepted((name) => response.header(name))) return void connection.fail("closed");
    const link: Link = new Link(connection.release(response.rest), !!token, this.isOnly, this.gateway, () =>
      this.retired(link),
    );
    await link.welcome;
    return link;
  }

  private retired(link: Link): void {
    if (link !== this.current) return;
    this.current = undefined;
    if (!link.isBroken) return;
    this.connections.closeIdle(); // what has ended the link has probably ended these too
    this.useless = link.hasCarried ? 0 : this.useless + 1;
    if (this.useless >= USELESS_MAX) this.noteRefusal(this.useless);
  }

  private noteRefusal(refusals = this.refusals + 1): void {
    this.refusals = refusals;
    const pauseMs = Math.min(FIRST_PAUSE_MS * 2 ** (refusals - 1), MAX_PAUSE_MS);
    this.pausedUntil = now() + pauseMs * (0.7 + 0.3 * Math.random());
  }

  private endHandshakes(why: string): void {
    for (const connection of this.handshakes) connection.fail(why);
  }
}
