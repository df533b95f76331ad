// Turns the push frames of a link into the messages that a response has over HTTP.
import { parse } from "../support/json";

const TYPES_IN_JSON = ["boolean", "byte", "short", "int", "long"];

export type Push = { readonly receipt: string } & Record<string, unknown>;

/** The fields of a frame, which are read in their order. */
export interface Fields {
  readonly number: () => number;
  readonly text: () => string;
  readonly list: <T>(entry: () => T) => T[];
  readonly hasMore: () => boolean;
}

export function readPush(fields: Fields): Push {
  const optional = () => fields.text() || undefined;
  return {
    message_id: fields.text(),
    receipt: fields.text(),
    deliveries: fields.number(),
    key: optional(),
    priority: fields.number(),
    expires_at: fields.number() * 2 ** 32 + (fields.number() >>> 0) || undefined,
    traceparent: optional(),
    tracestate: optional(),
    properties: Object.fromEntries(fields.list(() => [fields.text(), propertyOf(fields.text(), fields.text())])),
    message: parse(fields.text()),
    name: optional(),
    job_id: fields.hasMore() ? optional() : undefined,
  };
}

function propertyOf(type: string, value: string): unknown {
  if (TYPES_IN_JSON.includes(type)) return parse(value);
  return type === "string" ? value : { type, value };
}

/** Adds the messages to the body of their response. */
export function addMessages(body: object, pushes: readonly Push[]): void {
  if (!pushes.length) return;
  const { checkpoints = [] } = body as { checkpoints?: Push[] };
  const byReceipt = new Map(checkpoints.map((it) => [it.receipt, it]));
  Object.assign(body, { messages: pushes.map((it) => Object.assign(it, byReceipt.get(it.receipt))) });
}
