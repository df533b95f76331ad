import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { Socket } from "node:net";
import { test } from "node:test";
import { block } from "./clock.mjs";
import {
  ACK,
  CONSUME,
  delivery,
  EMPTY,
  eventually,
  EXTEND,
  HANG_UP,
  problem,
  SEND,
  standIn,
  stored,
} from "./stand-in.mjs";

const numbers = (length) => Array.from({ length }, (_, n) => n);
const sendAtOnce = (client, count, options) =>
  Promise.all(numbers(count).map((n) => client.send("q", n, options).catch((error) => error)));
const ids = (count) => numbers(count).map((n) => `id-${n}`);

test("sends share calls, and each gets its own id", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [stored()] });
  assert.deepEqual(await sendAtOnce(client, 250), ids(250));
  assert.deepEqual(
    bodies(SEND)
      .map((it) => it.messages.length)
      .sort(),
    [100, 100, 50],
  );
});

test("a message that waits for its call is not changed with its object", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [stored()] });
  const changing = {};
  await Promise.all(numbers(2).map((n) => client.send("q", Object.assign(changing, { n }))));
  assert.deepEqual(bodies(SEND)[0].messages, [{ message: { n: 0 } }, { message: { n: 1 } }]);
});

test("a lost response to a shared call is repeated with its id", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [HANG_UP, stored()] });
  assert.deepEqual(await sendAtOnce(client, 3), ids(3));
  assert.deepEqual(bodies(SEND), new Array(2).fill(bodies(SEND)[0]));
});

for (const status of [400, 403, 413, 429]) {
  for (const what of ["call", "entry"]) {
    test(`a ${status} of the ${what} fails only the caller that has caused it`, async (t) => {
      const refusal = problem(status, "refused", { never_fits: true });
      const answer = stored({ 1: refusal });
      const { client } = await standIn(t, { [SEND]: what === "call" ? [refusal, answer] : [answer] });
      const results = await sendAtOnce(client, 3);
      assert.deepEqual(
        results.map((it) => it.detail ?? it),
        ["id-0", "words about refused", "id-2"],
      );
    });
  }
}

test("a refusal after a lost response sends nothing again", async (t) => {
  const { client, requests } = await standIn(t, { [SEND]: [HANG_UP, problem(403, "forbidden")] });
  assert.ok((await sendAtOnce(client, 3)).every((error) => error.mayHaveBeenApplied));
  assert.equal(requests.length, 2);
});

test("callers with other tokens share no call", async (t) => {
  const tenant = new AsyncLocalStorage();
  const { client, requests } = await standIn(
    t,
    { [SEND]: [HANG_UP, stored()] },
    { token: async () => tenant.getStore() },
  );
  await Promise.all([..."abab"].map((name) => tenant.run(name, () => client.send("q", name))));
  const calls = requests.map(({ token, body }) => `${token} ${body.messages.map((it) => it.message)}`);
  assert.deepEqual(new Set(calls), new Set(["Bearer a a,a", "Bearer b b,b"]));
});

test("fenced sends share no call", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [stored()] });
  await sendAtOnce(client, 2, { fence: { resource: "r", token: 1n } });
  assert.deepEqual(
    bodies(SEND).map((it) => it.fence.fencing_token),
    [1, 1],
  );
});

test("a silent call holds up no later send", async (t) => {
  const { client, requests } = await standIn(t, {
    [SEND]: [(body) => eventually(() => later).then(() => stored()(body)), stored()],
  });
  let later;
  const first = client.send("q", 1);
  await eventually(() => requests.length);
  later = await client.send("q", 2);
  assert.deepEqual([await first, later, requests.length], ["id-1", "id-2", 2]);
});

test("acknowledgements and extensions share calls, and only one lease is lost", async (t) => {
  const result = (receipt) => (receipt === "r3" ? problem(409, "receipt not the latest") : { success: true });
  const extend = (body) => (body.receipts ? { results: body.receipts.map(result) } : result(body.receipt));
  const messages = numbers(20).map((n) => delivery(n));
  const { client, bodies, receipts, warnings } = await standIn(t, {
    [CONSUME]: [{ messages }, EMPTY],
    [EXTEND]: [extend],
  });
  const lost = eventually(() => /m3 .* is lost/.test(warnings));
  client.worker("q", () => lost, { concurrency: 20, leaseMs: 3000 });
  await eventually(() => bodies(ACK).length);
  assert.deepEqual(
    bodies(ACK).map((it) => it.receipts.length),
    [19],
  );
  assert.deepEqual(
    bodies(EXTEND).map((it) => it.receipts?.length),
    [20],
  );
  assert.ok(!receipts(ACK).includes("r3"));
});

test("the renewals of one poll stay together, although time passes between them", async (t) => {
  const messages = numbers(20).map((n) => delivery(n));
  const { client, bodies } = await standIn(t, { [CONSUME]: [{ messages }, EMPTY] });
  const read = performance.now;
  t.mock.method(performance, "now", () => (block(0.001), read()));
  const renewed = eventually(() => bodies(EXTEND).length >= 3);
  client.worker("q", () => renewed, { concurrency: 20, leaseMs: 1500 });
  await renewed;
  assert.deepEqual(
    bodies(EXTEND).map((it) => it.receipts?.length),
    [20, 20, 20],
  );
});

for (const [deliveries, pollsOn] of [
  [1, true],
  [2, false],
]) {
  test(`the open acknowledgement of delivery ${deliveries} lets the worker go on: ${pollsOn}`, async (t) => {
    let pollsMeanwhile;
    const ack = () =>
      eventually(() => bodies("/queue/heartbeat/q").length).then(
        () => ((pollsMeanwhile = bodies(CONSUME).length), EMPTY),
      );
    const { client, bodies } = await standIn(t, { [CONSUME]: [delivery(1, { deliveries }), EMPTY], [ACK]: [ack] });
    client.worker("q", String);
    await eventually(() => pollsMeanwhile && bodies(CONSUME).length > 1);
    assert.equal(pollsMeanwhile > 1, pollsOn);
  });
}

test("a handler starts when the earlier acknowledgements are written, and before they are answered", async (t) => {
  const write = t.mock.method(Socket.prototype, "write");
  const written = () => write.mock.calls.filter((it) => String(it.arguments[0]).startsWith(`POST ${ACK}`)).length;
  const seen = [];
  const { client } = await standIn(t, {
    [CONSUME]: [...numbers(5).map((n) => delivery(n)), EMPTY],
    [ACK]: [() => eventually(() => seen.length === 5).then(() => EMPTY)],
  });
  client.worker("q", () => seen.push(written()), { concurrency: 2 });
  await eventually(() => seen.length === 5);
  assert.deepEqual(seen, numbers(5));
});

test("after the 503 of a shared call, an unavailable partition fails only its own callers", async (t) => {
  const away = problem(503, "redis unavailable");
  const answer = (body) => (body.messages ? away : stored({ 1: away })(body));
  const { client } = await standIn(t, { [SEND]: [answer] }, { timeoutMs: 1500 });
  const outcomes = async () => (await sendAtOnce(client, 3)).map((it) => it.name ?? it);
  assert.deepEqual(await outcomes(), new Array(3).fill("UnavailableError"));
  assert.deepEqual(await outcomes(), ["id-0", "UnavailableError", "id-2"]);
});
