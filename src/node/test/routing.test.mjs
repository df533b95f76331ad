// The cases that the clients of all languages share, and their effect on calls.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { RepeatBudget } from "../dist/transport/budget.js";
import { Health } from "../dist/transport/health.js";
import { meaningOf, nextStep } from "../dist/transport/step.js";
import { sleep } from "./clock.mjs";
import { ASK, clientOf, reply, startNode } from "./linked-node.mjs";

const cases = JSON.parse(
  readFileSync(new URL("../../tests/testkit/main/resources/routing-cases.json", import.meta.url)),
);

for (const { status, problem, means } of cases.responses) {
  test(`${status} ${problem} is ${means}`, () => assert.equal(meaningOf(status, problem.replaceAll("-", " ")), means));
}

for (const { name, events } of cases.health) {
  test(name, () => {
    const health = new Health();
    for (const { at_ms, event, random = 0, rest_ms, failing } of events) {
      if (event !== "none") health[event](at_ms, random);
      assert.deepEqual([health.restLeft(at_ms), health.isFailing], [rest_ms, failing]);
    }
  });
}

for (const { name, events } of cases.budget) {
  test(name, () => {
    let time = 0;
    const budget = new RepeatBudget(() => time);
    for (const { at_ms, event, times = 1, level } of events) {
      time = at_ms;
      for (let n = 0; n < times && event !== "none"; n++) {
        if (event === "spend") budget.spend();
        else budget.helped(event === "helped_quickly");
      }
      assert.equal(budget.level, level);
    }
  });
}

for (const { name, given, then } of cases.steps) {
  test(name, () => {
    const { nodes, busy, elapsed_ms, left_ms, ...others } = { ...cases.defaults, ...given };
    const step = nextStep({
      ...others,
      nodes: nodes.map((it) => ({
        restMs: it.rest_ms ?? 0,
        isFailing: it.failing,
        isTried: it.tried,
        isOpen: it.open,
      })),
      isBusy: busy,
      elapsedMs: elapsed_ms,
      leftMs: left_ms,
    });
    assert.deepEqual(Object.fromEntries(Object.entries(step).filter(([, value]) => value !== false)), then);
  });
}

const sends = (client, count) => Promise.all(Array.from({ length: count }, (_, n) => client.send(`q${n}`, n)));

test("all calls leave a node that serves nothing", async (t) => {
  const nodes = [await startNode(t), await startNode(t)];
  nodes[0].serve = () => {};
  await sends(clientOf(t, nodes), 50);
  assert.equal(nodes[1].frames.length, 50);
});

test("if all nodes are slow, few calls leave one that serves others", async (t) => {
  const nodes = [await startNode(t), await startNode(t)];
  nodes[0].serve = nodes[1].serve = async ({ type, id, path }, link) => {
    if (type === ASK) link.send(reply(id, { message_id: await sleep(path.endsWith("quick") ? 100 : 4000, "m") }));
  };
  const client = clientOf(t, nodes);
  let isDone = false;
  const slow = sends(client, 50).finally(() => (isDone = true));
  while (!isDone) await client.send("quick", 1);
  await slow;
  assert.ok(nodes[1].frames.length <= 10, `${nodes[1].frames.length}`);
});
