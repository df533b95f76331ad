import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import { test } from "node:test";
import { FakeSelaras } from "selaras/testing";
import { clientOf } from "./linked-node.mjs";
import { startQueueNode } from "./queue-node.mjs";
import { eventually } from "./stand-in.mjs";

const tenant = new AsyncLocalStorage();
const fake = (onSend = (to) => ({ tenant: tenant.getStore(), to })) => new FakeSelaras({ interceptors: [{ onSend }] });

test("every way of sending adds the caller's context", async () => {
  const client = fake();
  const ways = {
    "a/send": (to) => client.send(to, 1),
    sendAll: (to) => client.sendAll(to, [{ body: 1 }]),
    publish: (to) => client.publish(to, 1),
    reply: (replyTo) => client.reply({ properties: { replyTo } }, 1),
    submit: (to) => client.submit(to, 1),
    submitAll: (to) => client.submitAll(to, [{ body: 1 }]),
    part: (to) => client.join({ queue: "joins" }, (join) => join.submit(to, 1)),
    lastStep: (then) => client.join({ then }, () => {}),
  };
  await Promise.all(Object.entries(ways).map(([name, send]) => tenant.run(name, send, name)));
  assert.equal(client.sent.length, Object.keys(ways).length);
  for (const { topic, queue = topic, properties } of client.sent)
    assert.deepEqual(properties, { tenant: queue, to: queue });
});

test("the sender's own properties win, and missing values are skipped", async () => {
  const client = fake();
  await client.send("q", 1, { properties: { to: "own" } });
  assert.deepEqual(client.sent[0].properties, { to: "own" });
});

test("a join that is repeated in another context has the same parts", async () => {
  const client = fake();
  const run = () => client.join({ queue: "q", joinId: "j" }, (join) => join.submit("q", 1));
  await tenant.run("first", run);
  await tenant.run("second", run);
  assert.equal(client.sent[0].jobId, client.sent[1].jobId);
});

test("an interceptor that would lose the context is refused", async () => {
  assert.throws(() => new FakeSelaras({ interceptors: [{ onsend() {} }] }), /onSend, around or both/);
  for (const onSend of [async () => ({}), () => new Map()])
    await assert.rejects(fake(onSend).send("q", 1), /plain object/);
});

test("a context does not reach the next handler, even if it is never left", async (t) => {
  const [node, seen] = [await startQueueNode(t), []];
  const outer = { around: ({ body }, next) => (body && tenant.enterWith(body), next()) };
  const inner = { around: (_, next) => (seen.push(tenant.getStore()), next()) };
  node.queues.add("q", "acme", "");
  const pool = clientOf(t, [node], { interceptors: [outer, inner] }).pool({ concurrency: 2 });
  pool.worker("q", () => void seen.push(tenant.getStore()));
  await eventually(() => node.queues.acked.length === 2);
  assert.deepEqual(seen, ["acme", "acme", undefined, undefined]);
});

test("a failure is logged and emitted in the context of its job, where a listener can stop the worker", async (t) => {
  const [node, seen] = [await startQueueNode(t), []];
  const interceptors = [{ around: ({ body }, next) => tenant.run(body, next) }];
  const logger = { warn: (line) => line.includes("broken") && seen.push(tenant.getStore()) };
  node.queues.add("q", "acme");
  const worker = clientOf(t, [node], { interceptors, logger }).worker("q", () => Promise.reject(new Error("broken")));
  worker.on("failed", () => seen.push(tenant.getStore(), worker.stop()));
  await eventually(() => seen.length === 3);
  assert.deepEqual(await Promise.all(seen), ["acme", "acme", true]);
});

for (const [mistake, around, error] of [
  ["skips the handler", () => {}, /without calling next/],
  ["swallows its error", (_, next) => next().catch(() => {}), /broken/],
  ["does not await it", (_, next) => void next(), /broken/],
  ["repeats it", (_, next) => next().catch(next), /once/],
]) {
  test(`the attempt fails if an interceptor ${mistake}`, async (t) => {
    const node = await startQueueNode(t);
    node.queues.add("q", 1);
    const worker = clientOf(t, [node], { interceptors: [{ around }] }).worker("q", () =>
      Promise.reject(new Error("broken")),
    );
    const [, failure] = await once(worker, "failed", { signal: AbortSignal.timeout(30_000) });
    await worker.stop();
    assert.match(failure.message, error);
    assert.deepEqual(node.queues.acked, []);
  });
}
