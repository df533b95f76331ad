import assert from "node:assert/strict";
import { test } from "node:test";
import { context, trace } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { CONSUME, delivery, EMPTY, eventually, SEND, standIn, stored } from "./stand-in.mjs";

const TRACE = { traceparent: "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", tracestate: "a=b" };
const OWN = "00-1af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00";

test("a trace goes on from a message to its sends, and no further", async (t) => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  const polls = [delivery(0, TRACE), delivery(0), delivery(1, TRACE), EMPTY];
  const { client, bodies } = await standIn(t, { [CONSUME]: polls, [SEND]: [stored()] });
  const start = trace.setSpanContext(context.active(), {
    traceId: "2".repeat(32),
    spanId: "2".repeat(16),
    traceFlags: 1,
  });
  context.with(start, () => client.worker("q", ({ body }) => client.send("q", 1, body ? { traceparent: OWN } : {})));
  await eventually(() => bodies(SEND).length === 3);
  assert.deepEqual(
    bodies(SEND).map((it) => [it.traceparent, it.tracestate]),
    [Object.values(TRACE), [undefined, undefined], [OWN, undefined]],
  );
});

test("an invalid trace context never makes a send fail", async (t) => {
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  const { client, bodies } = await standIn(t, { [SEND]: [stored()] });
  const [, traceId, spanId] = OWN.split("-");
  for (const serialize of [() => "sentry.url=x,a=b,c=d=e", () => `a=b,c=${"x".repeat(600)}`, assert.fail]) {
    const span = trace.setSpanContext(context.active(), { traceId, spanId, traceFlags: 0, traceState: { serialize } });
    await context.with(span, () => client.send("q", 1));
  }
  await client.send("q", 1, { traceparent: "00-0-0-00", tracestate: "a=b" });
  const sent = bodies(SEND).map((it) => [it.traceparent, it.tracestate].join());
  assert.deepEqual(sent, [`${OWN},a=b`, `${OWN},a=b`, ",", ","]);
});
