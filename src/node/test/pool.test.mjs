import assert from "node:assert/strict";
import { test } from "node:test";
import { Selaras } from "selaras";
import { sleep } from "./clock.mjs";
import { clientOf } from "./linked-node.mjs";
import { MODES, startQueueNode } from "./queue-node.mjs";
import { eventually, problem } from "./stand-in.mjs";

/** Starts a pool whose handlers run until the test finishes them. */
async function start(t, mode, concurrency) {
  const node = await startQueueNode(t, mode);
  const client = clientOf(t, [node]);
  const [pool, began, running] = [client.pool({ concurrency }), [], []];
  const handle = ({ queue, signal }) =>
    new Promise((finish) => {
      began.push(queue);
      running.push(finish);
      signal.onabort = finish;
    });
  const settled = async (count) => {
    await eventually(() => began.length >= count);
    await sleep(300);
    assert.deepEqual([began.length, node.queues.leased.size], [count, running.length]);
  };
  const add = (queue, messages, options) => {
    node.queues.add(queue, ...new Array(messages).fill(queue));
    return pool.worker(queue, handle, options);
  };
  return { client, node, queues: node.queues, pool, began, add, settled, finishOne: () => running.shift()() };
}

for (const mode of MODES) {
  test(`a pool takes messages only for its free slots, and urgent ones first: ${mode}`, async (t) => {
    const { queues, began, add, settled, finishOne } = await start(t, mode, 3);
    add("bulk", 10);
    add("urgent", 0, { priority: 1 });
    await settled(3);
    queues.add("urgent", 1);
    finishOne();
    await settled(4);
    finishOne();
    await settled(5);
    assert.deepEqual(began, ["bulk", "bulk", "bulk", "urgent", "bulk"]);
  });

  test(`a queue at its own limit leaves the slots to others, and resumes when one ends: ${mode}`, async (t) => {
    const { queues, began, add, settled, finishOne } = await start(t, mode, 4);
    add("limited", 10, { concurrency: 1, priority: 1 });
    add("other", 0);
    await settled(1);
    finishOne();
    await settled(2);
    queues.add("other", ...new Array(10).fill(1));
    await settled(5);
    assert.deepEqual(began, ["limited", "limited", "other", "other", "other"]);
  });

  test(`a forbidden queue holds up no other, and recovers: ${mode}`, async (t) => {
    const { client, queues, began, add, settled } = await start(t, mode, 2);
    queues.refusals.set("secret", problem(403, "forbidden"));
    add("secret", 1, { priority: 1 });
    add("open", 1);
    await settled(1);
    queues.refusals.clear();
    await settled(2);
    assert.deepEqual(began, ["open", "secret"]);
    assert.match(`${client.warnings}`, /"secret" cannot consume/);
  });

  test(`a token that expires stops no worker of a pool that has been served: ${mode}`, async (t) => {
    const { client, queues, add, settled, finishOne } = await start(t, mode, 1);
    const workers = [add("busy", 1), add("idle", 0)];
    await settled(1);
    queues.refusals.set("idle", problem(401, "unauthorized"));
    finishOne();
    await eventually(() => /"idle" cannot consume/.test(client.warnings));
    assert.ok(workers.every((it) => it.running));
  });

  test(`workers join and leave a waiting pool: ${mode}`, async (t) => {
    const { queues, pool, began, add, settled, finishOne } = await start(t, mode, 2);
    const first = add("first", 0);
    await eventually(() => queues.waiting.size);
    add("second", 1);
    await settled(1);
    assert.equal(await first.stop(), true);
    queues.add("first", 1);
    await settled(1);
    const closed = pool.close();
    finishOne();
    assert.deepEqual([await closed, began, queues.acked], [true, ["second"], ["second"]]);
    assert.throws(() => add("third", 0), /closed/);
  });
}

test("a mistake in a pool is refused at once", async (t) => {
  const { client, pool } = await start(t, "link", 2);
  pool.worker("q", String);
  for (const mistake of [
    () => new Selaras().pool(),
    () => client.pool({}),
    () => client.pool({ concurrency: 0 }),
    () => client.worker("q", String, { priority: 1 }),
    () => pool.worker("q", String),
    () => pool.worker("", String),
    () => pool.worker("a"),
    () => pool.worker("a", String, { concurrency: 1.5 }),
    () => pool.worker("a", String, { priority: -1 }),
    () => pool.worker("a", String, { weight: 1001 }),
  ]) {
    assert.throws(mistake, /TypeError|RangeError/, String(mistake));
  }
});

test("a full pool tells the node its size and a new queue, and takes nothing from that queue", async (t) => {
  const { node, add, settled, finishOne } = await start(t, "link", 1);
  add("first", 1);
  await settled(1);
  add("late", 1);
  const grants = () => [...node.subscriptions.values()].flatMap((it) => [...it.pools.values()]);
  await eventually(() => grants().some((it) => it.concurrency === 1 && it.queues.length === 2));
  await settled(1);
  finishOne();
  await settled(2);
});
