import { createSecureContext } from "node:tls";
import { NoResponse, SILENT, TIMED_OUT } from "../network/connection";
import { Connections } from "../network/connections";
import { type Problem, UnavailableError } from "../errors";
import { type Patience, patienceOf, type Request, type Stage } from "../network/exchange";
import { parse } from "../support/json";
import { isSmall, type Link } from "../network/link";
import { LinkOpener } from "../network/link-opener";
import type { RawResponse } from "../network/response";
import { after, now, onAbort } from "../support/time";
import { clearInterval, clearTimeout, setImmediate, setInterval } from "../support/timers";

const ROLE_MS = 2000;
/** The node of a longer wait over HTTP is probed meanwhile. */
const UNWATCHED_WAIT_MS = 5000;
const PROBE_MS = 3000;
/** The status with which a link returns a request that it has not executed. */
export const DECLINED = 0;

export interface Response {
  readonly status: number;
  /** A problem only if the status is 300 or more. */
  readonly body: Problem;
  readonly retryAfterMs: number;
}

/** What a node says about itself. */
export interface RoleReport {
  readonly master_epoch?: number;
  readonly cpu_percent?: number;
}

/** Returns whether a call has failed at the certificate of a node. */
export function isUntrusted(failure: unknown): failure is UnavailableError {
  return failure instanceof UnavailableError && failure.cause instanceof NoResponse && failure.cause.isUntrusted;
}

/** What answers the attempts of calls. */
export type Endpoint = Pick<Node, "address" | "ask" | "closeIdle"> & Partial<Pick<Node, "link" | "role">>;

/** One node of the cluster, and the connections to it. */
export class Node {
  readonly address: string;
  private readonly links: LinkOpener;
  private readonly connections: Connections;
  private heard = -Infinity;
  private probe?: { readonly isAnswered: Promise<boolean>; readonly ending: AbortController };
  private openWaits = 0;

  /** @param isOnly whether the client has no other address */
  constructor(address: string, authority: string | Uint8Array | undefined, isOnly: boolean) {
    const full = address.includes("://") ? address : `http://${address}${/:\d+(\/|$)/.test(address) ? "" : ":8001"}`;
    const url = URL.canParse(full) ? new URL(full) : undefined;
    if (!url || !["http:", "https:"].includes(url.protocol) || url.username || url.password || url.search) {
      throw new TypeError("the address of a node must look like host:8001 or https://host:8443");
    }
    const hasTls = url.protocol === "https:";
    this.address = url.origin;
    const target = {
      host: url.hostname.replace(/^\[|\]$/g, ""),
      port: Number(url.port || (hasTls ? 443 : 80)),
      hostHeader: url.host,
      basePath: url.pathname.replace(/\/+$/, ""),
      secureContext: hasTls ? createSecureContext({ ca: authority && Buffer.from(authority) }) : undefined,
    };
    this.connections = new Connections(target, () => this.links.link !== undefined);
    this.links = new LinkOpener(this.connections, isOnly);
  }

  /** Makes one attempt of a call. Throws NoResponse unless the node itself has answered. */
  async ask(request: Request, patience: Patience, signal?: AbortSignal): Promise<Response> {
    checkHead(request);
    const opens = !request.isBackground && isSmall(request);
    const open = this.links.link ?? (opens ? await this.link(request.token, patience, signal) : undefined);
    const link = open?.takes(request) ? open : undefined;
    let raw = await this.exchange(request, link, patience, signal);
    if (link && (raw.status === DECLINED || raw.status === 401)) {
      const wasUnauthorized = raw.status === 401;
      raw = await this.exchange(request, undefined, patience, signal);
      // A gateway adds a newer token than it did to the handshake.
      if (wasUnauthorized && raw.status !== 401) link.retire();
    }
    return responseOf(raw);
  }

  /** Waits for the link to open. Returns nothing if calls have to use HTTP. */
  link(token: string | undefined, patience: Patience, signal?: AbortSignal): Promise<Link | undefined> {
    checkToken(token);
    return this.links.get(token, patience, signal);
  }

  /** Returns an empty report after any failure. */
  async role(token: string | undefined): Promise<RoleReport> {
    const request = { method: "GET", path: "/role", token, isUrgent: true, isBackground: true };
    return this.ask(request, patienceOf(ROLE_MS)).then(
      (it) => it.body as RoleReport,
      () => ({}),
    );
  }

  closeIdle(): void {
    this.links.close();
    this.connections.closeIdle();
  }

  private async exchange(
    request: Request,
    link: Link | undefined,
    patience: Patience,
    signal?: AbortSignal,
  ): Promise<RawResponse> {
    signal?.throwIfAborted();
    let isOpen = true;
    let limit: NodeJS.Timeout | undefined;
    const fail = (why: string) => isOpen && exchange.fail(why);
    const limitTo = (ms: number, stage: Stage) => {
      const expire = () => {
        if (!isOpen || limit !== timer) return;
        const moreMs = patience.more(stage);
        if (moreMs > 0) limitTo(moreMs, stage);
        else fail(TIMED_OUT);
      };
      clearTimeout(limit);
      // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
      const timer = (limit = after(ms, () => setImmediate(expire)));
      if (request.isBackground) timer.unref();
    };
    const start = () => limitTo(patience.first(true), link ? "link" : "http");
    const sent = link ? link.exchange(request) : this.connections.exchange(request, start);
    const exchange = link && request.keep ? request.keep(sent) : sent;
    if (link) start();
    else if (!limit) limitTo(patience.first(false), "unsent");
    const watch = async () => (await this.isAlive()) || fail(SILENT);
    const isWatched = !link && (request.waitMs ?? 0) > UNWATCHED_WAIT_MS;
    const watching = isWatched ? setInterval(() => void watch(), PROBE_MS) : undefined;
    if (watching) this.openWaits++;
    const forget = onAbort(signal, () => fail("aborted"));
    try {
      const response = await exchange.response;
      this.heard = now();
      return response;
    } catch (failure) {
      signal?.throwIfAborted();
      // A request that has only waited too long in line says nothing about the node.
      const wasInLine = (failure as Error).message === TIMED_OUT && !(failure as NoResponse).wasSent;
      if (!link && !wasInLine && !request.isBackground) this.connections.dismiss(failure as NoResponse);
      throw failure;
    } finally {
      isOpen = false;
      clearTimeout(limit);
      clearInterval(watching);
      if (watching && !--this.openWaits) this.probe?.ending.abort(); // it would keep the process alive
      forget();
    }
  }

  /** A long wait alone would not notice that its node has stopped answering. */
  private async isAlive(): Promise<boolean> {
    if (now() - this.heard < PROBE_MS / 2) return true;
    if (this.probe) return this.probe.isAnswered;
    const ending = new AbortController();
    // As a wait, it does not stand in line behind slow requests.
    const request = { method: "GET", path: "/health/live", waitMs: PROBE_MS };
    const isAnswered = this.exchange(request, undefined, patienceOf(PROBE_MS), ending.signal)
      .then(
        () => true,
        () => false,
      )
      .finally(() => (this.probe = undefined));
    this.probe = { isAnswered, ending };
    return isAnswered;
  }
}

/** Throws NoResponse unless the node itself has answered. */
export function responseOf({ status, text, retryAfterSeconds }: RawResponse): Response {
  let body: unknown;
  try {
    body = parse(text);
  } catch {
    // the page of a proxy
  }
  if (typeof body !== "object" || body === null || (status >= 300 && !("title" in body))) {
    throw Object.assign(new NoResponse(`status ${status}, but not from Selaras`, true), { status });
  }
  return { status, body: body as Problem, retryAfterMs: 1000 * retryAfterSeconds };
}

/** Refuses what could end a line of the head. */
function checkHead({ method, path, token }: Request): void {
  if (!/^[A-Z]+$/i.test(method)) throw new TypeError(`${JSON.stringify(method)} is no method of HTTP`);
  if (/[^!-~]/.test(path)) throw new TypeError(`the path ${JSON.stringify(path)} must be percent-encoded`);
  checkToken(token);
}

function checkToken(token: string | undefined): void {
  if (token && /[^ -~]/.test(token)) throw new TypeError("the token must be one line of ASCII");
}
