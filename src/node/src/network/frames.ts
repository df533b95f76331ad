// The frames of the link protocol, as docs/reference/link.md specifies them.
import type { RawResponse } from "./response";

export const LINK_PROTOCOL = "selaras.json.v1";

const [WELCOME, ASK, CANCEL, REPLY, PART, LAST_PART, END_OF_WAIT, NOTE] = [1, 2, 3, 5, 6, 7, 8, 9];
const HEAD_BYTES = 5;
/** The list of contents and the credit, which are zero, and the features. */
const ASK_TAIL_BYTES = 12;
/** The feature with which the results of a subscription may overtake each other. */
const INTERLEAVES = 2;
const MAX_PENDING_BYTES = 256 << 20;

/** The status 0 means that the request was not executed, and has to be sent over HTTP. */
export interface Reply extends RawResponse {
  readonly id: number;
  readonly isLeaving: boolean;
}

export interface Note {
  readonly id: number;
  readonly note: string;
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

/** Decodes the frames from a node, and reassembles those that arrive in parts. Throws if one is malformed. */
export class FrameReader {
  private readonly parts = new Map<number, Buffer[]>();
  private pendingBytes = 0;

  /** Parts can have ids of their own, so it looks at the frames that they begin. */
  hasBegun(id: number): boolean {
    return [...this.parts.values()].some((it) => Buffer.concat(it, HEAD_BYTES).readInt32BE(1) === id);
  }

  /** Returns nothing if more parts follow. */
  read(frame: Buffer): Frame | undefined {
    if (frame[0] !== PART && frame[0] !== LAST_PART) return decode(frame);
    const id = frame.readInt32BE(1);
    const parts = this.parts.get(id) ?? [];
    parts.push(frame.subarray(HEAD_BYTES));
    this.parts.set(id, parts);
    this.pendingBytes += frame.length;
    if (this.pendingBytes > MAX_PENDING_BYTES) throw new Error("the response is too long");
    if (frame[0] === PART) return undefined;
    const whole = Buffer.concat(parts);
    this.parts.delete(id);
    this.pendingBytes -= whole.length + parts.length * HEAD_BYTES;
    return decode(whole);
  }
}

function decode(frame: Buffer): Frame {
  let at = 1;
  const number = () => frame.readInt32BE((at += 4) - 4);
  const text = () => {
    const length = number();
    if (length < 0 || at + length > frame.length) throw new Error("a link frame is shorter than its fields");
    return frame.toString("utf8", at, (at += length));
  };
  const id = number();
  if (frame[0] === NOTE) return { id, note: text() };
  if (frame[0] === WELCOME) return { operations: Array.from({ length: Math.min(number(), frame.length) }, text) };
  if (frame[0] !== REPLY) throw new Error(`a link frame has the unexpected type ${frame[0]}`);
  return {
    id,
    status: number(),
    retryAfterSeconds: Number(text()) || 0,
    isLeaving: !!number(),
    text: text(),
  };
}
