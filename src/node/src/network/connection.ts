// HTTP/1.1 on a socket. With node:http, a lone send took about 600 µs of processor time instead of 450, and a message of
// a worker with one handler 850 instead of 500.
import net from "node:net";
import tls from "node:tls";
import { lookup } from "./addresses";
import type { Request } from "./exchange";
import { ResponseReader } from "./response";
import { after, now } from "../support/time";
import { clearTimeout, setImmediate } from "../support/timers";

const CONNECT_MS = 2000;
/** Short, because a socket keeps the process alive while it connects, even after unref(). */
const BACKGROUND_CONNECT_MS = 300;
const IDLE_MS = 20_000;
const COMMON_HEADERS = "User-Agent: selaras-node\r\nContent-Type: application/json\r\n";
const TRUST_ADVICE = "check the address, and SELARAS_AUTHORITY or the option authority";

export const TIMED_OUT = "timed out";
export const SILENT = "the node has fallen silent";

export class NoResponse extends Error {
  /** The status of a proxy that has answered instead. */
  status?: number;

  constructor(
    why: string,
    readonly wasSent: boolean,
    readonly isUntrusted = false,
  ) {
    super(why);
  }

  /** Whether a connection has ended under the request, which need not be the fault of the node. */
  get isBreak(): boolean {
    return this.wasSent && !this.status && this.message !== TIMED_OUT && this.message !== SILENT;
  }
}

export interface Address {
  readonly host: string;
  readonly port: number;
  readonly hostHeader: string;
  readonly basePath: string;
  readonly secureContext?: tls.SecureContext;
  /** The latest TLS session, which spares the node most of the next handshake. */
  session?: Buffer;
}

interface Exchange {
  readonly request: string;
  readonly onWritten?: () => void;
  readonly reader: ResponseReader;
  readonly resolve: (response: ResponseReader) => void;
  readonly reject: (failure: NoResponse) => void;
}

/** Makes one exchange at a time. The timeouts of the calls keep the process alive, and the socket does not. */
export class Connection {
  private readonly socket: net.Socket;
  /** Ends the wait for the connection, and later that for the next exchange. */
  private timer: NodeJS.Timeout;
  private isConnected = false;
  private usableUntil = 0;
  private open?: Exchange;

  constructor(
    private readonly target: Address,
    isBackground: boolean,
  ) {
    const { host, port, secureContext, session } = target;
    const servername = net.isIP(host) ? undefined : host;
    this.socket = secureContext
      ? tls.connect({ host, port, lookup, secureContext, servername, session })
      : net.connect({ host, port, lookup });
    this.socket
      .unref()
      .once(secureContext ? "secureConnect" : "connect", () => this.connected())
      .on("session", (it: Buffer) => (target.session = it))
      .on("data", (data: Buffer) => this.read(data))
      .on("end", () => (this.open?.reader.endsWithClose ? this.complete() : this.fail("the connection has ended")))
      .on("error", (error) => this.broke(error))
      .on("close", () => this.fail("the connection has ended"));
    // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
    const expire = () => setImmediate(() => this.socket.connecting && this.fail(TIMED_OUT));
    this.timer = after(isBackground ? BACKGROUND_CONNECT_MS : CONNECT_MS, expire).unref();
  }

  /** Whether it can take another request. */
  get isUsable(): boolean {
    return !this.socket.destroyed && now() < this.usableUntil;
  }

  /** @param upgrade the headers that ask for another protocol */
  exchange(request: Request, upgrade = ""): Promise<ResponseReader> {
    const method = request.method.toUpperCase();
    return new Promise((resolve, reject) => {
      const reader = new ResponseReader(method, !!upgrade);
      const text = encode(this.target, method, request, upgrade);
      this.open = { request: text, onWritten: request.onWritten, reader, resolve, reject };
      if (this.isConnected) this.write(this.open);
    });
  }

  /** Hands the paused socket over after an upgrade, with the bytes that have followed the response. */
  release(rest: Buffer): net.Socket {
    this.socket.removeAllListeners("data");
    if (rest.length) this.socket.unshift(rest);
    return this.socket;
  }

  /** Closes the connection, and lets an open exchange fail for this reason. */
  fail(why: string, isUntrusted = false): void {
    clearTimeout(this.timer);
    this.socket.destroy();
    this.open?.reject(new NoResponse(why, this.isConnected, isUntrusted));
    this.open = undefined;
  }

  private connected(): void {
    clearTimeout(this.timer);
    this.isConnected = true;
    this.socket.setNoDelay().setKeepAlive(true, 1000);
    if (this.open) this.write(this.open);
  }

  private write({ request, onWritten }: Exchange): void {
    clearTimeout(this.timer);
    this.socket.write(request, onWritten && ((failure) => failure || onWritten()));
  }

  private read(data: Buffer): void {
    try {
      if (!this.open) this.fail("the node has answered no request");
      else if (this.open.reader.add(data)) this.complete();
    } catch (failure) {
      this.fail((failure as Error).message);
    }
  }

  private complete(): void {
    const { reader, resolve } = this.open!;
    this.open = undefined;
    if (reader.status === 101) this.socket.pause();
    // a node may refuse a large body before it has read all of it
    else if (reader.isReusable && !this.socket.writableLength) this.rest(reader.keptSeconds * 1000);
    else this.socket.destroy();
    resolve(reader);
  }

  /** Ends before the other side does, since a request that crosses its close has an unknown outcome. */
  private rest(keptMs: number): void {
    const idleMs = Math.min(IDLE_MS, Math.max(keptMs - 1000, keptMs / 2));
    this.usableUntil = now() + idleMs;
    this.timer = after(idleMs, () => this.fail("closed")).unref();
  }

  private broke(error: NodeJS.ErrnoException): void {
    const why = error.message || String(error.code);
    if (!this.isConnected) this.target.session = undefined; // a server may choke on a session that it has forgotten
    const isUntrusted = !this.isConnected && Boolean((this.socket as tls.TLSSocket).authorizationError);
    this.fail(isUntrusted ? `its certificate is not trusted (${why}); ${TRUST_ADVICE}` : why, isUntrusted);
  }
}

function encode({ hostHeader, basePath }: Address, method: string, request: Request, upgrade: string): string {
  const { path, body = "", token } = request;
  const authorization = token ? `Authorization: Bearer ${token}\r\n` : "";
  const length = body || method !== "GET" ? `Content-Length: ${Buffer.byteLength(body)}\r\n` : "";
  const headers = `Host: ${hostHeader}\r\n${COMMON_HEADERS}${upgrade}${authorization}${length}`;
  return `${method} ${basePath}${path} HTTP/1.1\r\n${headers}\r\n${body}`;
}
