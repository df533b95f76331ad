import type { Socket } from "node:net";
import { NoResponse, SILENT } from "./connection";
import type { Exchange, Request } from "./exchange";
import { askFrame, cancelFrame, endOfWaitFrame, FrameReader, noteFrame, type Reply } from "./frames";
import type { Push } from "./pushes";
import { after, now } from "../support/time";
import { clearTimeout, setImmediate } from "../support/timers";
import { BINARY, CLOSE, encodeMessage, MessageReader, PING, PONG } from "./websocket";

/** Outlasts the pauses between bursts, which would otherwise start on a node whose JVM is not warm. */
const IDLE_MS = 300_000;
/** The silence after which an idle link is pinged, and one on which a response is due. */
const PING_MS = 10_000;
const QUIET_MS = 1200;
/** The time for a pong. It is shorter if only a new connection can lead to another node. */
const PONG_MS = 3500;
const PONG_OF_ONLY_MS = 1500;
/** Only a suspended process gets to this, and the node may have dropped its link meanwhile. */
const STALE_MS = 25_000;
/** A link to the only address is replaced after a 503 if it has this age, since another node may do better. */
const REPLACEABLE_MS = 3000;
const CLOSING_MS = 1000;
/** Less than a node accepts, since it also counts cancelled calls for a while. Waits leave the rest to other calls. */
const MAX_CALLS = 1500;
const MAX_WAITS = 1200;
/** A larger request uses HTTP, so that it does not delay the others. */
const MAX_REQUEST_CHARS = 64 << 10;
const LIMITED_REQUEST_BYTES = { least: 1000, most: 30_000 };
const TOO_BIG = 1009;
const NORMAL_CLOSURE = Buffer.of(0x03, 0xe8);

interface OpenCall {
  readonly onNote?: (json: string, pushes: Push[]) => void;
  readonly resolve: (reply: Reply) => void;
  readonly reject: (failure: NoResponse) => void;
}

/** A call that stays open, and in which both sides send notes. */
export interface Dialogue extends Exchange {
  readonly note: (json: string) => void;
  /** Asks for the reply now. */
  readonly end: () => void;
  /** Whether a note or the reply has begun to arrive, and so may hold up the later ones. */
  readonly isReceiving: () => boolean;
}

/**
 * A WebSocket to a node that carries many calls at once. Calls that are written together share a round trip to Redis.
 * Only its pings decide that it is broken, however slow its calls are. A retired link takes no new calls, and closes
 * after the last open one. The timeouts of the calls keep the process alive, and the socket does not.
 */
export class Link {
  /** Is fulfilled when the node has named its operations. */
  readonly welcome: Promise<void>;
  /** Whether it has failed under open calls, and whether any call has got something from it. */
  isBroken = false;
  hasCarried = false;
  private operations = new Set<string>();
  private readonly welcomed = Promise.withResolvers<void>();
  private readonly calls = new Map<number, OpenCall>();
  private readonly frames = new FrameReader();
  private readonly messages = new MessageReader((opcode, payload) => this.received(opcode, payload));
  private state: "opening" | "open" | "retired" | "closed" = "opening";
  private lastUsed = now();
  private lastHeard = now();
  /** When the first request and the first ping were sent, of those since the node was last heard. */
  private asked?: number;
  private pinged?: number;
  private watch?: { readonly due: number; readonly timer: NodeJS.Timeout };
  private readonly replaceableAt = now() + REPLACEABLE_MS * (1 + Math.random() / 2);
  private lastId = 0;

  /**
   * @param hasToken whether the handshake had a token, which the node would apply to a call without one
   * @param isOnly whether the client has no other address
   * @param gateway what the links to this address have learned about a limit on the size of WebSocket frames
   */
  constructor(
    private readonly socket: Socket,
    private readonly hasToken: boolean,
    private readonly isOnly: boolean,
    private readonly gateway: { requestMaxBytes: number },
    private readonly onRetired: () => void,
  ) {
    this.welcome = this.welcomed.promise;
    socket
      .on("data", (data: Buffer) => this.read(data))
      .on("error", (error) => this.fail(error.message))
      .on("end", () => this.fail("the connection has ended"))
      .on("close", () => this.fail("the connection has ended"))
      .resume();
  }

  get isRetired(): boolean {
    return this.state === "retired" || this.state === "closed";
  }

  get isStale(): boolean {
    return now() - this.lastHeard >= STALE_MS;
  }

  /** Returns whether the welcome has named the operation, and the request cannot inherit another token. */
  serves({ method, path, token }: Request): boolean {
    if (!token && this.hasToken) return false;
    const operation = `${method.toUpperCase()} ${path.split("?", 1)[0]}`;
    const last = operation.lastIndexOf("/");
    const withTwoNames = () => `${operation.slice(0, operation.lastIndexOf("/", last - 1))}//`;
    const { operations } = this;
    return operations.has(operation) || operations.has(operation.slice(0, last + 1)) || operations.has(withTwoNames());
  }

  takes(request: Request): boolean {
    const hasCapacity = this.calls.size < (request.waitMs ? MAX_WAITS : MAX_CALLS);
    const endsByItself = request.path !== "/receive";
    const isExact = !request.path.startsWith("/queue/consume/"); // pushes lack property labels
    const limit = this.gateway.requestMaxBytes;
    const fits = isSmall(request) && (limit === Infinity || Buffer.byteLength(request.body ?? "") <= limit);
    return this.state === "open" && hasCapacity && endsByItself && isExact && fits && this.serves(request);
  }

  exchange({ method, path, token, body = "", onWritten }: Request, onNote?: OpenCall["onNote"]): Dialogue {
    const id = (this.lastId = (this.lastId % 0x7fffffff) + 1);
    const ask = askFrame(id, method.toUpperCase(), path, token ? `Bearer ${token}` : "", body);
    const message = encodeMessage(BINARY, ask);
    const response = new Promise<Reply>((resolve, reject) => this.calls.set(id, { onNote, resolve, reject }));
    this.lastUsed = now();
    this.asked ??= this.lastUsed;
    this.planWatch();
    this.write(message, onWritten);
    const send = (frame: Buffer) => void (this.calls.has(id) && this.write(encodeMessage(BINARY, frame)));
    return {
      response,
      fail: (why) => this.cancel(id, why),
      note: (json) => send(noteFrame(id, json)),
      end: () => send(endOfWaitFrame(id)),
      isReceiving: () => this.frames.hasBegun(id),
    };
  }

  retire(): void {
    if (this.state === "closed") return;
    if (this.state !== "retired") this.onRetired();
    this.state = "retired";
    if (!this.calls.size) this.close();
  }

  /** Notes that the node cannot serve a call, which may be so because it is cut off from the others. */
  noteUnavailable(): void {
    if (this.isOnly && now() >= this.replaceableAt) this.retire();
  }

  /** When the next ping or its pong is due. */
  private get due(): number {
    if (this.pinged !== undefined) return this.pinged + (this.isOnly ? PONG_OF_ONLY_MS : PONG_MS);
    if (this.asked !== undefined) return this.asked + QUIET_MS;
    return this.lastHeard + (this.calls.size ? QUIET_MS : PING_MS);
  }

  private planWatch(): void {
    const { due, watch } = this;
    if (this.state === "closed" || (watch && watch.due <= due)) return;
    clearTimeout(watch?.timer);
    // After a blocked event loop, timers run before the sockets are read. So let these have their turn first.
    this.watch = { due, timer: after(due - now(), () => setImmediate(() => this.check())).unref() };
  }

  private check(): void {
    clearTimeout(this.watch?.timer);
    this.watch = undefined;
    if (!this.calls.size && now() - this.lastUsed >= IDLE_MS) return this.retire();
    if (now() >= this.due) {
      if (this.pinged !== undefined) return this.fail(SILENT);
      this.pinged = now();
      this.write(encodeMessage(PING, Buffer.alloc(0)));
    }
    this.planWatch();
  }

  private write(message: Buffer, onWritten?: () => void): void {
    if (this.state !== "closed") this.socket.write(message, onWritten && ((failure) => failure || onWritten()));
  }

  private cancel(id: number, why: string): void {
    const call = this.calls.get(id);
    if (!call) return;
    this.calls.delete(id);
    this.write(encodeMessage(BINARY, cancelFrame(id)));
    call.reject(new NoResponse(why, true));
    if (this.state === "retired") this.retire();
  }

  private read(data: Buffer): void {
    try {
      // what is read after a long silence may have arrived before the process was suspended
      if (this.state === "open" && this.isStale) this.retire();
      this.lastHeard = now();
      this.asked = this.pinged = undefined;
      this.messages.add(data);
      if (this.state !== "opening") this.planWatch();
    } catch (failure) {
      this.fail((failure as Error).message);
      this.socket.destroy();
    }
  }

  private received(opcode: number, payload: Buffer): void {
    if (opcode === CLOSE) this.closedBy(payload.length < 2 ? undefined : payload.readUInt16BE());
    if (opcode === PING && !this.socket.writableNeedDrain) this.write(encodeMessage(PONG, payload));
    const frame = opcode === BINARY ? this.frames.read(payload) : undefined;
    if (!frame) return;
    if ("operations" in frame) return this.opened(frame.operations);
    this.hasCarried = true;
    if ("note" in frame) this.calls.get(frame.id)?.onNote?.(frame.note, frame.pushes);
    else this.replied(frame);
  }

  private closedBy(code: number | undefined): void {
    if (code !== TOO_BIG) return this.fail("the node has closed the link");
    const { least, most } = LIMITED_REQUEST_BYTES;
    this.gateway.requestMaxBytes = Math.max(least, Math.min(this.gateway.requestMaxBytes / 2, most));
    this.fail("a gateway has closed the link, because a frame was too large");
  }

  private opened(operations: string[]): void {
    if (this.state !== "opening") return;
    this.operations = new Set(operations);
    this.state = "open";
    this.welcomed.resolve();
  }

  private replied(reply: Reply): void {
    this.calls.get(reply.id)?.resolve(reply);
    this.calls.delete(reply.id);
    if (reply.status === 503) this.noteUnavailable();
    if (reply.isLeaving || this.state === "retired") this.retire();
  }

  private fail(why: string): void {
    this.isBroken ||= this.calls.size > 0;
    this.welcomed.reject(new NoResponse(why, true));
    for (const call of this.calls.values()) call.reject(new NoResponse(why, true));
    this.calls.clear();
    this.retire();
  }

  /** Sends a close frame, since gateways log an error for a connection that ends without one. */
  private close(): void {
    this.state = "closed";
    clearTimeout(this.watch?.timer);
    if (this.socket.writable) this.socket.end(encodeMessage(CLOSE, NORMAL_CLOSURE));
    after(CLOSING_MS, () => this.socket.destroy()).unref();
  }
}

export function isSmall({ path, body = "", token = "" }: Request): boolean {
  return path.length + body.length + token.length <= MAX_REQUEST_CHARS;
}
