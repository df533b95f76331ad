import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import { UnavailableError } from "selaras";
import { block } from "./clock.mjs";
import { ACK, CONSUME, delivery, EMPTY, eventually, EXTEND, NACK, problem, standIn } from "./stand-in.mjs";

for (const [whose, timeLimitMs, ofQueue] of [
  ["worker", 100, {}],
  ["queue", 60_000, { time_limit_ms: 100 }],
]) {
  test(`at the time limit of its ${whose}, a hung handler loses its message and keeps its slot`, async (t) => {
    const polls = [delivery(1, { heartbeat_ms: 50, ...ofQueue }), delivery(2), EMPTY];
    const { client, bodies, receipts, warnings } = await standIn(t, { [CONSUME]: polls });
    const gate = new EventEmitter();
    const worker = client.worker("q", ({ body }) => body === 1 && once(gate, "open"), { timeLimitMs });
    await eventually(() => bodies(NACK).length && /all its handlers are stuck/.test(warnings));
    assert.match(bodies(NACK)[0].error, /time limit of 100 ms; the handler may still be running/);
    assert.deepEqual([bodies(NACK)[0].excused, worker.healthy, bodies(CONSUME).length], [undefined, false, 1]);
    gate.emit("open");
    await once(worker, "completed");
    assert.deepEqual([worker.healthy, receipts(NACK), receipts(ACK)], [true, ["r1"], ["r2"]]);
  });
}

test("an error after the time limit names the limit, and counts", async (t) => {
  const { client, bodies } = await standIn(t, { [CONSUME]: [delivery(1, { time_limit_ms: 100 }), EMPTY] });
  const handle = ({ signal }) => once(signal, "abort").then(() => Promise.reject(new UnavailableError("away")));
  await once(client.worker("q", handle), "failed");
  const [{ error, excused }] = bodies(NACK);
  assert.deepEqual(
    [error, excused],
    ["the handler exceeded the time limit of 100 ms: UnavailableError: away", undefined],
  );
});

test("the wait behind a blocking handler does not count towards the time limit", async (t) => {
  const polled = { messages: [delivery(1), delivery(2)], time_limit_ms: 1000 };
  const { client, bodies, receipts } = await standIn(t, { [CONSUME]: [polled, EMPTY] });
  client.worker("q", () => block(900), { concurrency: 2 });
  await eventually(() => receipts(ACK).length === 2);
  assert.deepEqual(bodies(EXTEND).at(-1), { receipt: "r2", untried: true, visibility_ms: 30_000 });
});

test("an ignored cancellation makes the worker unhealthy", async (t) => {
  const answers = { [CONSUME]: [delivery(1, { job_id: "j" }), EMPTY], [EXTEND]: [{ cancel_requested: true }] };
  const { client } = await standIn(t, answers);
  const worker = client.worker("q", async ({ signal }) => {
    await once(signal, "abort");
    return [worker.healthy, (block(10_001), worker.healthy)];
  });
  const [, health] = await once(worker, "completed");
  assert.deepEqual([...health, worker.healthy], [true, false, true]);
});

test("a handler that outlasts the stop loses no attempt", async (t) => {
  const { client, bodies } = await standIn(t, { [CONSUME]: [delivery(1), EMPTY] });
  await new Promise((began) => client.worker("q", () => new Promise(() => began())));
  await client.close({ graceMs: 0 });
  assert.equal(bodies(NACK)[0].excused, true);
  assert.match(bodies(NACK)[0].error, /may still be running/);
});

test("an intermittent refusal is logged once", async (t) => {
  const polls = [1, 2, 3, 4].flatMap((n) => [delivery(n), problem(429, "too many calls")]);
  const { client, bodies, warnings } = await standIn(t, { [CONSUME]: [...polls, EMPTY] });
  client.worker("q", String);
  await eventually(() => bodies(CONSUME).length > 8);
  assert.equal(warnings.length, 1);
});
