// The choice between two nodes, whose message ids name them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Node } from "../dist/transport/node.js";
import { block, sleep } from "./clock.mjs";
import { CONSUME, EMPTY, eventually, HANG_UP, problem, SEND, standIn } from "./stand-in.mjs";
import { Selaras } from "selaras";

async function startNode(t, name, report) {
  const answers = { [SEND]: [{ message_id: name }], [CONSUME]: [() => sleep(20, EMPTY)], "/role": [report] };
  return Object.assign(await standIn(t, answers), { on: (path, ...list) => (answers[path] = list) });
}

async function start(t) {
  const [usual, master] = [await startNode(t, "usual", {}), await startNode(t, "master", { master_epoch: 1 })];
  const random = t.mock.method(Math, "random", () => 0);
  const client = new Selaras({ nodes: [usual.nodes, master.nodes], token: "secret", logger: { warn() {} } });
  random.mock.restore();
  t.after(() => client.close());
  const reads = t.mock.method(Node.prototype, "role");
  /** Returns the node of a send that follows a refresh. */
  const after = async (ms) => {
    block(ms);
    await client.call("GET", "/queue/stats/q");
    await Promise.all(reads.mock.calls.map((it) => it.result));
    await new Promise(setImmediate);
    return client.send("q", 1);
  };
  /** Returns the nodes of a send every ten seconds, in the order of their first use. */
  const rounds = async (count) => {
    const nodes = new Set();
    for (let n = 0; n < count; n++) nodes.add(await after(10_000));
    return [...nodes];
  };
  assert.equal(await after(9000), "usual");
  assert.equal(await after(1000), "master");
  return { usual, master, client, after, rounds };
}

test("senders and running workers follow the newest master", async (t) => {
  const { usual, master, client, after } = await start(t);
  block(9000);
  const worker = client.worker("q", () => {});
  await eventually(() => master.bodies(CONSUME).length);
  assert.equal(usual.bodies(CONSUME).length, 0);
  usual.on("/role", { master_epoch: 2 });
  assert.equal(await after(1000), "usual");
  await eventually(() => usual.bodies(CONSUME).length);
  await worker.stop();
  assert.equal(master.requests.find((it) => it.path === "/role").token, "Bearer secret");
});

for (const [what, report] of Object.entries({
  "is older": { role: "leader" },
  "is hidden by a proxy": "a page",
  "hangs up": HANG_UP,
  "is silent": () => sleep(50).then(() => new Promise(() => block(2000))),
})) {
  test(`a node that ${what} is not preferred`, async (t) => {
    const { master, after } = await start(t);
    master.on("/role", report);
    assert.equal(await after(10_000), "usual");
  });
}

test("only strict cache writes move", async (t) => {
  const { usual, master, client } = await start(t);
  master.on("/cache", { version: 1 });
  await client.cache.set("k", 1);
  await client.call("POST", "/cache", { key: "plain", value: 1 });
  assert.deepEqual(
    usual.bodies("/cache").map((it) => it.key),
    ["plain"],
  );
});

for (const failure of [HANG_UP, problem(503, "redis unavailable"), problem(429, "queue busy")]) {
  test(`a node that keeps failing (${failure.title ?? "no response"}) is tried less and less`, async (t) => {
    const { master, after, rounds } = await start(t);
    master.on(SEND, failure);
    master.requests.length = 0;
    assert.deepEqual(await rounds(20), ["usual"]);
    const calls = new Set(master.bodies(SEND).map((it) => it.request_id)).size;
    assert.ok(calls === 6 || calls === 7, `${calls}`);
    master.on(SEND, { message_id: "master" });
    assert.equal(await after(64_000), "master");
  });
}

test("a flooded cluster moves nothing", async (t) => {
  const { master, after } = await start(t);
  master.on(SEND, problem(429, "too many messages", { overloaded: true }), { message_id: "master" });
  assert.deepEqual([await after(0), await after(0)], ["master", "master"]);
});

test("a saturated machine is left until all are calm", async (t) => {
  const { usual, master, rounds } = await start(t);
  for (const [count, atUsual, atMaster, expected] of [
    [8, 90, 100, ["master"]],
    [7, 10, 100, ["master", "usual"]],
    [22, 90, 10, ["usual"]],
    [21, 10, 10, ["usual", "master"]],
  ]) {
    usual.on("/role", { cpu_percent: atUsual });
    master.on("/role", { master_epoch: 1, cpu_percent: atMaster });
    assert.deepEqual(await rounds(count), expected);
  }
});

test("a single address is never asked for its role", async (t) => {
  const reads = t.mock.method(Node.prototype, "role");
  const { client } = await startNode(t, "any", {});
  block(10_000);
  await client.send("q", 1);
  assert.equal(reads.mock.callCount(), 0);
});
