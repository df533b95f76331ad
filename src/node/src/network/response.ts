const HEAD_MAX_BYTES = 64 << 10;
const BODY_MAX_BYTES = 256 << 20;
/** What a chunk takes in memory besides its bytes. */
const CHUNK_BYTES = 128;
const NOTHING = Buffer.alloc(0);

type Expected = "head" | "body" | "chunk size" | "chunk" | "chunk end" | "trailer" | "close" | "nothing";

export interface RawResponse {
  readonly status: number;
  readonly text: string;
  readonly retryAfterSeconds: number;
}

/** Reads one response of HTTP/1.1, as its parts arrive. Throws if they are none. */
export class ResponseReader implements RawResponse {
  status = 0;
  retryAfterSeconds = 0;
  /** Whether its connection can take another request. */
  isReusable = false;
  /** For how long the other side says that it keeps an idle connection. */
  keptSeconds = Infinity;
  private head = "";
  private expected: Expected = "head";
  private unread: Buffer = NOTHING;
  private readonly parts: Buffer[] = [];
  private size = 0;
  /** The bytes that the body or the chunk still lacks. */
  private lacking = 0;

  /** @param mayUpgrade whether the request has asked for another protocol */
  constructor(
    private readonly method: string,
    private readonly mayUpgrade = false,
  ) {}

  /** What has arrived after the response. */
  get rest(): Buffer {
    return this.unread;
  }

  header(name: string): string | undefined {
    return valuesOf(this.head, new RegExp(`^${name}:.*`, "gim"))[0];
  }

  get text(): string {
    return (this.parts.length === 1 ? this.parts[0]! : Buffer.concat(this.parts)).toString();
  }

  /** Whether the end of the connection is the end of the body. */
  get endsWithClose(): boolean {
    return this.expected === "close";
  }

  /** Returns whether the response is complete. */
  add(data: Buffer): boolean {
    this.unread = this.unread.length ? Buffer.concat([this.unread, data]) : data;
    while (this.expected !== "nothing") {
      if (!this.unread.length || !this.step()) return false;
    }
    this.isReusable &&= !this.unread.length;
    return true;
  }

  /** Returns false if more must arrive first. */
  private step(): boolean {
    if (this.expected === "body" || this.expected === "chunk" || this.expected === "close") {
      this.readBody();
      return true;
    }
    if (this.expected === "head" && !"HTTP/1.".startsWith(this.unread.toString("latin1", 0, 7))) {
      throw new Error("the response is no HTTP");
    }
    const text = this.takeUntil(this.expected === "head" ? "\r\n\r\n" : "\r\n");
    if (text === undefined) return false;
    if (this.expected === "head") this.readHead(text.replace(/\r\n[ \t]+/g, " "));
    else this.readLineOfChunks(text);
    return true;
  }

  private takeUntil(end: string): string | undefined {
    const at = this.unread.indexOf(end, 0, "latin1");
    if ((at < 0 ? this.unread.length : at) > HEAD_MAX_BYTES) throw new Error("the response is no HTTP");
    if (at < 0) return undefined;
    const text = this.unread.toString("latin1", 0, at);
    this.unread = this.unread.subarray(at + end.length);
    return text;
  }

  private readHead(head: string): void {
    const [, minor, status] = /^HTTP\/1\.([01]) ([1-9]\d\d)\b/.exec(head) ?? [];
    if (!status || (status === "101" && !this.mayUpgrade)) throw new Error("the response is no HTTP");
    this.status = Number(status);
    this.head = head;
    if (this.status === 101) this.expected = "nothing";
    if (this.status < 200) return; // unless the protocol changes, the final response follows
    this.retryAfterSeconds = Number(/^retry-after:[ \t]*(\d+)[ \t]*$/im.exec(head)?.[1] ?? 0);
    this.keptSeconds = Number(/^keep-alive:.*\btimeout=(\d+)/im.exec(head)?.[1] ?? Infinity);
    this.isReusable = minor === "1" && !/^connection:.*close/im.test(head);
    if (this.method === "HEAD" || this.status === 204 || this.status === 304) this.expected = "nothing";
    else this.expectBody(valuesOf(head, /^transfer-encoding:.*/gim), valuesOf(head, /^content-length:.*/gim));
  }

  /** RFC 9112, section 6.3. If the end of a body is in doubt, its rest could pass for the response to the next call. */
  private expectBody(codings: string[], lengths: string[]): void {
    if (codings.length) {
      if (codings.join().toLowerCase() !== "chunked") throw new Error("the response has an unknown Transfer-Encoding");
      this.expected = "chunk size";
      this.isReusable &&= !lengths.length;
    } else if (lengths.length) {
      this.lacking = Number(lengths[0]);
      const isLength = (it: string) => /^\d+$/.test(it) && Number(it) === this.lacking;
      if (!lengths.every(isLength)) throw new Error("the response has a broken Content-Length");
      this.count(this.lacking);
      this.expected = this.lacking ? "body" : "nothing";
    } else {
      this.lacking = Infinity;
      this.expected = "close";
      this.isReusable = false;
    }
  }

  private readLineOfChunks(line: string): void {
    if (this.expected === "trailer") {
      if (line) this.count(line.length);
      else this.expected = "nothing";
    } else if (this.expected === "chunk end" && !line) {
      this.expected = "chunk size";
    } else if (this.expected === "chunk size" && /^[\da-f]+\s*(;|$)/i.test(line)) {
      this.lacking = parseInt(line, 16);
      this.count(CHUNK_BYTES + line.length + this.lacking);
      this.expected = this.lacking ? "chunk" : "trailer";
    } else {
      throw new Error("the response has a broken chunk");
    }
  }

  private readBody(): void {
    const part = this.unread.subarray(0, Math.min(this.lacking, this.unread.length));
    if (this.expected === "close") this.count(part.length);
    this.parts.push(part);
    this.unread = this.unread.subarray(part.length);
    this.lacking -= part.length;
    if (!this.lacking) this.expected = this.expected === "chunk" ? "chunk end" : "nothing";
  }

  private count(bytes: number): void {
    this.size += bytes;
    if (this.size > BODY_MAX_BYTES) throw new Error("the response is too long");
  }
}

/** Returns the members of the lists in these lines of the head. */
function valuesOf(head: string, lines: RegExp): string[] {
  const values = head.match(lines)?.flatMap((line) => line.slice(line.indexOf(":") + 1).split(",")) ?? [];
  return values.map((it) => it.trim());
}
