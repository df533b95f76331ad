import assert from "node:assert/strict";
import { test } from "node:test";
import { Slots } from "../dist/transport/transport.js";
import { CONSUME, delivery, EMPTY, eventually, NACK, problem, SEND, standIn, stored } from "./stand-in.mjs";

test("a shared call that is refused for overload is retried whole", async (t) => {
  const refusal = problem(429, "too many messages", { overloaded: true });
  const { client, bodies } = await standIn(t, { [SEND]: [refusal, stored()] });
  await Promise.all([1, 2, 3].map((n) => client.send("q", n)));
  assert.deepEqual(new Set(bodies(SEND).map((it) => it.messages?.length)), new Set([3]));
});

test("messages that fail alike share a nack", async (t) => {
  const { client, bodies, requests } = await standIn(t, {
    [CONSUME]: [{ messages: [1, 2, 3].map((n) => delivery(n)) }, EMPTY],
  });
  client.worker("q", () => Promise.reject(new Error("down")), { concurrency: 3 });
  await eventually(() => bodies(NACK).length);
  assert.deepEqual(requests.find((it) => it.path === NACK).body.receipts, ["r1", "r2", "r3"]);
});

test("a quiet queue does not wait behind a flooded one", async () => {
  const slots = new Slots();
  for (let i = 0; i < 1000; i++) void slots.enter("flooded");
  const quiet = slots.enter("quiet").then(() => "begun");
  slots.leave();
  slots.leave();
  assert.equal(await Promise.race([quiet, new Promise(setImmediate)]), "begun");
});
