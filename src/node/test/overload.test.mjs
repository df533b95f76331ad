import assert from "node:assert/strict";
import { test } from "node:test";
import { Slots } from "../dist/transport/transport.js";
import { ASK, CANCEL, clientOf, reply, startNode } from "./linked-node.mjs";
import { CONSUME, delivery, EMPTY, eventually, EXTEND, NACK, problem, SEND, standIn, stored } from "./stand-in.mjs";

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

/** Starts a renewal at two silent nodes, and returns it once both have its request. */
async function slowRenewal(t, path) {
  const nodes = [await startNode(t), await startNode(t)];
  const asked = [];
  for (const node of nodes) {
    node.operations = [...node.operations, "POST /lock/renew"];
    node.serve = ({ type, id }, link) => type === ASK && asked.push({ node, id, link });
  }
  const renewal = clientOf(t, nodes, { timeoutMs: 6000 }).call("POST", path, {});
  await eventually(() => asked.length >= 2);
  return { renewal, asked };
}

for (const path of [EXTEND, "/lock/renew"]) {
  test(`either attempt of a slow ${path} can succeed, and the other is cancelled`, async (t) => {
    for (const winner of [0, 1]) {
      const { renewal, asked } = await slowRenewal(t, path);
      asked[winner].link.send(reply(asked[winner].id, { winner }));
      assert.deepEqual(await renewal, { winner });
      await eventually(() => asked[1 - winner].node.frames.some((it) => it.type === CANCEL));
    }
  });
}
