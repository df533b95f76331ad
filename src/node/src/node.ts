import http from "node:http";
import https from "node:https";
import { type Problem } from "./errors";
import { parse } from "./json";
import { after, now, onAbort } from "./time";

const CONNECT_MS = 2000;
const IDLE_MS = 20_000;
const PROBE_MS = 3000;
const RESPONSE_MAX_BYTES = 256 << 20;

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: string;
  readonly token?: string;
  /** Whether the call may wait so long that the node is probed meanwhile. */
  readonly waits?: boolean;
}

export interface Response {
  readonly status: number;
  /** A problem only if the status is 300 or more. */
  readonly body: Problem;
  readonly retryAfterMs: number;
}

export const TIMED_OUT = "timed out";

export class NoResponse extends Error {
  constructor(
    why: string,
    readonly wasSent: boolean,
  ) {
    super(why);
  }
}

/** One node of the cluster, and the connections to it. Idle ones do not keep the program alive. */
export class Node {
  readonly address: string;
  private readonly url: URL;
  private readonly agent: http.Agent;
  private heard = -Infinity;
  private probe?: Promise<boolean>;

  constructor(address: string, authority: string | Uint8Array | undefined) {
    const full = address.includes("://") ? address : `http://${address}${/:\d+(\/|$)/.test(address) ? "" : ":8001"}`;
    const url = URL.canParse(full) ? new URL(full) : undefined;
    if (!url || !["http:", "https:"].includes(url.protocol) || url.username || url.search) {
      throw new TypeError("the address of a node must look like host:8001 or https://host:8443");
    }
    this.url = url;
    this.address = url.origin;
    const options = { keepAlive: true, maxFreeSockets: 64, timeout: IDLE_MS };
    const ca = authority === undefined ? undefined : Buffer.from(authority);
    this.agent = url.protocol === "https:" ? new https.Agent({ ...options, ca }) : new http.Agent(options);
  }

  /** Makes one attempt of a call. Throws NoResponse unless the node itself has answered. */
  async ask(request: Request, timeoutMs: number, signal?: AbortSignal): Promise<Response> {
    const [response, text] = await this.exchange(request, timeoutMs, signal);
    const status = response.statusCode ?? 0;
    let body: unknown;
    try {
      body = parse(text);
    } catch {
      // the page of a proxy
    }
    if (typeof body !== "object" || body === null || (status >= 300 && !("title" in body))) {
      throw new NoResponse(`status ${status}, but not from Selaras`, true);
    }
    return { status, body: body as Problem, retryAfterMs: 1000 * (Number(response.headers["retry-after"]) || 0) };
  }

  closeIdle(): void {
    for (const socket of Object.values(this.agent.freeSockets).flat()) socket?.destroy();
  }

  private async exchange(
    request: Request,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<[http.IncomingMessage, string]> {
    signal?.throwIfAborted();
    const outgoing = this.open(request);
    let wasSent = false;
    let fail!: (why: string) => void;
    const exchanged = new Promise<[http.IncomingMessage, string]>((resolve, reject) => {
      fail = (why) => reject(new NoResponse(why, wasSent));
      outgoing.on("error", (error: NodeJS.ErrnoException) => fail(error.message || String(error.code)));
      outgoing.on("response", (response) => {
        read(response).then(
          (text) => resolve([response, text]),
          (error: Error) => fail(error.message),
        );
      });
    });
    outgoing.on("socket", (socket) => {
      if (outgoing.reusedSocket) wasSent = true;
      else socket.once(this.url.protocol === "https:" ? "secureConnect" : "connect", () => (wasSent = true));
    });
    // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
    const timers = [
      after(timeoutMs, () => setImmediate(fail, TIMED_OUT)),
      after(CONNECT_MS, () => setImmediate(() => wasSent || fail(TIMED_OUT))),
    ];
    if (request.waits) {
      const watch = async () => (await this.isAlive()) || fail("the node has fallen silent");
      timers.push(setInterval(() => void watch(), PROBE_MS));
    }
    const forget = onAbort(signal, () => fail("aborted"));
    outgoing.end(request.body);
    try {
      const result = await exchanged;
      this.heard = now();
      return result;
    } catch (failure) {
      outgoing.destroy();
      signal?.throwIfAborted();
      this.closeIdle(); // what has ended this connection has probably ended the idle ones too
      throw failure;
    } finally {
      timers.forEach(clearTimeout);
      forget();
    }
  }

  private open({ method, path, body, token }: Request): http.ClientRequest {
    const headers: http.OutgoingHttpHeaders = { "Content-Type": "application/json" };
    if (body !== undefined) headers["Content-Length"] = Buffer.byteLength(body);
    if (token) headers.Authorization = `Bearer ${token}`;
    const options = { method, headers, agent: this.agent, path: this.url.pathname.replace(/\/+$/, "") + path };
    return (this.url.protocol === "https:" ? https : http).request(this.url, options);
  }

  /** A long wait alone would not notice that its node has stopped answering. */
  private async isAlive(): Promise<boolean> {
    if (now() - this.heard < PROBE_MS / 2) return true;
    this.probe ??= this.exchange({ method: "GET", path: "/health/live" }, PROBE_MS)
      .then(
        () => true,
        () => false,
      )
      .finally(() => (this.probe = undefined));
    return this.probe;
  }
}

async function read(response: http.IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of response as AsyncIterable<Buffer>) {
    size += part.length;
    if (size > RESPONSE_MAX_BYTES) throw new Error("the response is too long");
    parts.push(part);
  }
  return Buffer.concat(parts).toString();
}
