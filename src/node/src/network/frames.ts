// The frames of the link protocol, as docs/reference/link.md specifies them.
import { type Fields, type Push, readPush } from "./pushes";
import type { RawResponse } from "./response";

export const LINK_PROTOCOL = "selaras.v1";

const [WELCOME, ASK, CANCEL, PUSH, REPLY, PART, LAST_PART, END_OF_WAIT, NOTE] = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const HEAD_BYTES = 5;
/** The list of contents and the credit, which are zero, and the features. */
const ASK_TAIL_BYTES = 12;
/** The feature with which the results of a subscription may overtake each other. */
const INTERLEAVES = 2;
const MAX_PENDING_BYTES = 256 << 20;
const PUSH_OVERHEAD_BYTES = 512;

/** The status 0 means that the request was not executed, and has to be sent over HTTP. */
export interface Reply extends RawResponse {
  readonly id: number;
  readonly isLeaving: boolean;
}

export interface Note {
  readonly id: number;
  readonly note: string;
  readonly pushes: Push[];
}

export interface Welcome {
  readonly operations: string[];
}

export type Frame = Reply | Note | Welcome;

export function askFrame(id: number, ...fields: [method: string, path: string, authorization: string, body: string]) {
  const frame = frameOf(ASK, id, fields, ASK_TAIL_BYTES);
  if (fields[1] === "/receive") frame.writeInt32BE(INTERLEAVES, frame.length - 4);
  return frame;
}

export const noteFrame = (id: number, json: string) => frameOf(NOTE, id, [json]);
export const cancelFrame = (id: number) => frameOf(CANCEL, id, []);
export const endOfWaitFrame = (id: number) => frameOf(END_OF_WAIT, id, []);

function frameOf(type: number, id: number, fields: string[], tailBytes = 0): Buffer {
  const frame = Buffer.allocUnsafe(fields.reduce((sum, it) => sum + 4 + Buffer.byteLength(it), HEAD_BYTES + tailBytes));
  frame[0] = type;
  let at = frame.writeInt32BE(id, 1);
  for (const field of fields) {
    const length = frame.write(field, at + 4);
    at = frame.writeUInt32BE(length, at) + length;
  }
  return frame.fill(0, at);
}

/**
 * Decodes the frames from a node. It reassembles those that arrive in parts, and keeps the pushes of a call for its
 * next note. Throws if a frame is malformed.
 */
export class FrameReader {
  private readonly parts = new Map<number, Buffer[]>();
  private readonly pushed = new Map<number, { pushes: Push[]; bytes: number }>();
  private pendingBytes = 0;

  /** Parts can have ids of their own, so it looks at the frames that they begin. */
  hasBegun(id: number): boolean {
    const isOwn = (parts: Buffer[]) => Buffer.concat(parts, HEAD_BYTES).readInt32BE(1) === id;
    return this.pushed.has(id) || [...this.parts.values()].some(isOwn);
  }

  /** Returns nothing for a push, or if more parts follow. */
  read(message: Buffer): Frame | undefined {
    const frame = message[0] === PART || message[0] === LAST_PART ? this.join(message) : message;
    if (!frame) return undefined;
    const fields = fieldsOf(frame);
    const id = fields.number();
    const kept = this.pushed.get(id) ?? { pushes: [], bytes: 0 };
    if (frame[0] !== PUSH) {
      this.pushed.delete(id);
      this.count(-kept.bytes);
      return decode(frame[0], id, fields, kept.pushes);
    }
    this.count(frame.length + PUSH_OVERHEAD_BYTES);
    kept.bytes += frame.length + PUSH_OVERHEAD_BYTES;
    kept.pushes.push(readPush(fields));
    this.pushed.set(id, kept);
    return undefined;
  }

  private join(part: Buffer): Buffer | undefined {
    const id = part.readInt32BE(1);
    const parts = this.parts.get(id) ?? [];
    parts.push(part.subarray(HEAD_BYTES));
    this.parts.set(id, parts);
    this.count(part.length);
    if (part[0] === PART) return undefined;
    const whole = Buffer.concat(parts);
    this.parts.delete(id);
    this.count(-whole.length - parts.length * HEAD_BYTES);
    return whole;
  }

  private count(bytes: number): void {
    if ((this.pendingBytes += bytes) > MAX_PENDING_BYTES) throw new Error("the unfinished responses are too large");
  }
}

function fieldsOf(frame: Buffer): Fields {
  let at = 1;
  const number = () => frame.readInt32BE((at += 4) - 4);
  const length = () => {
    const count = number();
    if (count < 0 || at + count > frame.length) throw new Error("a link frame is shorter than its fields");
    return count;
  };
  return {
    number,
    text: () => {
      const bytes = length();
      return frame.toString("utf8", at, (at += bytes));
    },
    list: (entry) => Array.from({ length: length() }, entry),
    hasMore: () => at < frame.length,
  };
}

function decode(type: number | undefined, id: number, { number, text, list }: Fields, pushes: Push[]): Frame {
  if (type === NOTE) return { id, note: text(), pushes };
  if (type === WELCOME) return { operations: list(text) };
  if (type !== REPLY) throw new Error(`a link frame has the unexpected type ${type}`);
  return { id, status: number(), retryAfterSeconds: Number(text()) || 0, isLeaving: !!number(), text: text() };
}
