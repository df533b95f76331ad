// The client side of RFC 6455, as far as a link needs it. The WebSocket client of Node.js can neither set a CA
// certificate nor let the process exit while it is open.
import { createHash, randomBytes, randomInt } from "node:crypto";

export const BINARY = 2;
export const CLOSE = 8;
export const PING = 9;
export const PONG = 10;

const CONTINUATION = 0;
const FINAL = 0x80;
const MASKED = 0x80;
const SHORT_LENGTH = 126;
const LONG_LENGTH = 127;
const ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

/** The limit for what a node sends. It splits longer frames. */
const MAX_MESSAGE_BYTES = 0xffff;

/** Returns the headers of an opening handshake, and a check for those of its response. */
export function handshake(protocol: string) {
  const key = randomBytes(16).toString("base64");
  const accept = createHash("sha1").update(`${key}${ACCEPT_SUFFIX}`).digest("base64");
  return {
    headers:
      "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
      `Sec-WebSocket-Key: ${key}\r\nSec-WebSocket-Protocol: ${protocol}\r\n`,
    isAccepted: (header: (name: string) => string | undefined) =>
      header("sec-websocket-accept") === accept &&
      header("sec-websocket-protocol") === protocol &&
      !header("sec-websocket-extensions"),
  };
}

export function encodeMessage(opcode: number, payload: Buffer): Buffer {
  const maskAt = payload.length < SHORT_LENGTH ? 2 : payload.length <= 0xffff ? 4 : 10;
  const message = Buffer.allocUnsafe(maskAt + 4 + payload.length);
  message[0] = FINAL | opcode;
  message[1] = MASKED | (maskAt === 10 ? LONG_LENGTH : Math.min(payload.length, SHORT_LENGTH));
  if (maskAt === 4) message.writeUInt16BE(payload.length, 2);
  if (maskAt === 10) message.writeBigUInt64BE(BigInt(payload.length), 2);
  message.writeUInt32BE(randomInt(2 ** 32), maskAt);
  for (let i = 0; i < payload.length; i++) message[maskAt + 4 + i] = payload[i]! ^ message[maskAt + (i & 3)]!;
  return message;
}

/** Splits the bytes from a server into messages. Throws if they violate the protocol. */
export class MessageReader {
  private unread?: Buffer;
  /** The start of a message that a proxy has fragmented. */
  private begun?: Buffer;

  constructor(private readonly onMessage: (opcode: number, payload: Buffer) => void) {}

  add(chunk: Buffer): void {
    const data = this.unread ? Buffer.concat([this.unread, chunk]) : chunk;
    let at = 0;
    while (at + 2 <= data.length) {
      const length = data[at + 1]!;
      if (length > SHORT_LENGTH) throw new Error("a WebSocket frame is masked or too long");
      const start = at + (length < SHORT_LENGTH ? 2 : 4);
      if (start > data.length) break;
      const end = start + (length < SHORT_LENGTH ? length : data.readUInt16BE(at + 2));
      if (end > data.length) break;
      this.addFrame(data[at]! & ~FINAL, data[at]! >= FINAL, data.subarray(start, end));
      at = end;
    }
    this.unread = at < data.length ? data.subarray(at) : undefined;
  }

  private addFrame(opcode: number, isFinal: boolean, payload: Buffer): void {
    const isControl = opcode >= CLOSE && opcode <= PONG && isFinal && payload.length < SHORT_LENGTH;
    if (isControl) return this.onMessage(opcode, payload);
    if (opcode !== (this.begun ? CONTINUATION : BINARY)) throw new Error("a WebSocket frame has an unexpected type");
    const message = this.begun ? Buffer.concat([this.begun, payload]) : payload;
    if (message.length > MAX_MESSAGE_BYTES) throw new Error("a WebSocket message is too long");
    this.begun = isFinal ? undefined : message;
    if (isFinal) this.onMessage(BINARY, message);
  }
}
