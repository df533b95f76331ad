import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { setTimeout as reallySleep } from "node:timers/promises";
import { LockLostError, LockTimeoutError, NotAllowedError, Reject, Retry, UnavailableError } from "selaras";
import { block, sleep } from "./clock.mjs";
import { ACK, CONSUME, delivery, EMPTY, eventually, GRANT, HANG_UP, NACK, problem, standIn } from "./stand-in.mjs";

const HEARTBEAT = "/queue/heartbeat/q";
const DELIVERY = { success: true, message: 1, message_id: "m", receipt: "r", deliveries: 1 };

test("a lease without renewal aborts the work", async (t) => {
  const { client } = await standIn(t, { "/lock": [GRANT], "/lock/renew": [HANG_UP] });
  const work = ({ signal }) => reallySleep(300_000, undefined, { signal });
  await assert.rejects(client.withLock("r", { leaseMs: 1000 }, work), LockLostError);
});

test("code that blocks the event loop sees the loss at once", async (t) => {
  const { client } = await standIn(t, { "/lock": [GRANT] });
  const { signal, release } = await client.acquire("r", { leaseMs: 500 });
  block(500);
  assert.throws(() => signal.throwIfAborted(), LockLostError);
  await assert.rejects(release(), LockLostError);
});

test("a grant that arrives after its lease is not used", async (t) => {
  const answers = { "/lock": [() => sleep(300, GRANT)], "/lock/renew": [problem(409, "not held")] };
  const { client } = await standIn(t, answers);
  await assert.rejects(client.acquire("r", { waitMs: 0, leaseMs: 200 }), LockTimeoutError);
});

test("a revocation since the last renewal is reported, unless the work has failed", async (t) => {
  const { client } = await standIn(t, { "/lock": [GRANT], "/unlock": [problem(409, "not held")] });
  await assert.rejects(client.withLock("r", String), LockLostError);
  await assert.rejects(client.withLock("r", JSON.parse), SyntaxError);
});

test("an aborted wait leaves no lock", async (t) => {
  const wait = new AbortController();
  const { client, bodies } = await standIn(t, { "/lock": [() => (wait.abort(), sleep(100, GRANT))] });
  await assert.rejects(client.acquire("r", { signal: wait.signal }), { name: "AbortError" });
  assert.equal(bodies("/unlock")[0].holder_id, bodies("/lock")[0].holder_id);
});

for (const [failure, members] of [
  [new RangeError("x"), { error: "RangeError: x" }],
  [undefined, { error: "undefined" }],
  [
    new TypeError("fetch failed", { cause: new AggregateError([Object.assign(new Error("a"), { code: "EX" }), "b"]) }),
    { error: "TypeError: fetch failed; caused by AggregateError; caused by Error: a (EX); caused by b" },
  ],
  [new Reject("no"), { error: "Reject: no", dead: true }],
  [new Retry("busy", { delayMs: 1500 }), { error: "Retry: busy", delay_ms: 1500 }],
  [new Error("a", { cause: new Reject("no") }), { error: "Error: a; caused by Reject: no", dead: true }],
  [
    new AggregateError([..."abcdefg", new Retry("busy", { delayMs: 7 })]),
    { error: `AggregateError${[..."abcde"].map((it) => `; caused by ${it}`).join("")}`, delay_ms: 7 },
  ],
  [new UnavailableError("away"), { error: "UnavailableError: away", excused: true }],
]) {
  test(`a handler that throws ${members.error} decides the nack`, async (t) => {
    const { client, bodies } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY] });
    client.worker("q", () => Promise.reject(failure));
    await eventually(() => bodies(NACK).length);
    const [nack] = bodies(NACK);
    assert.deepEqual(nack, { receipt: "r", request_id: nack.request_id, ...members });
  });
}

for (const [timeToLive, words] of [
  [1000, /expires before its retry in 60000 ms/],
  [7_200_000, /is to come again in 60000 ms:/],
]) {
  test(`the log promises a retry only within the time to live of ${timeToLive} ms`, async (t) => {
    const expiring = { ...DELIVERY, expires_at: Date.now() + timeToLive };
    const { client, bodies, warnings } = await standIn(t, { [CONSUME]: [expiring, EMPTY] });
    client.worker("q", () => Promise.reject(new Retry("busy", { delayMs: 60_000 })));
    await eventually(() => bodies(NACK).length);
    assert.match(`${warnings}`, words);
  });
}

test("a message whose lease has ended behind a blocking handler is given back untried", async (t) => {
  const { client, bodies } = await standIn(t, { [CONSUME]: [{ messages: [DELIVERY, DELIVERY] }, EMPTY] });
  client.worker("q", () => block(1000), { concurrency: 2, leaseMs: 1000 });
  await eventually(() => bodies(NACK).some((nack) => nack.untried));
});

test("only a refusal of the first poll ends the worker", async (t) => {
  const refusal = problem(401, "unauthorized");
  const { client, bodies } = await standIn(t, { [CONSUME]: [refusal, EMPTY, refusal, DELIVERY, EMPTY] });
  client.worker("q", String);
  await assert.rejects(client.run(), NotAllowedError);
  client.worker("q", String);
  await eventually(() => bodies(ACK).length);
});

test("a stop ends although handler and cluster hang", async (t) => {
  const { client } = await standIn(t, { [CONSUME]: [DELIVERY, HANG_UP], [NACK]: [HANG_UP] });
  let message;
  const worker = client.worker("q", (it) => new Promise(() => (message = it)), { concurrency: 2 });
  await eventually(() => message);
  assert.equal(await worker.stop({ graceMs: 0 }), false);
  assert.deepEqual([worker.running, message.signal.aborted], [false, true]);
});

test("a poll that a stop cuts off is withdrawn", async (t) => {
  const { client, withdrawals, bodies } = await standIn(t, { [CONSUME]: [() => new Promise(() => {})] });
  const worker = client.worker("q", String);
  await eventually(() => bodies(CONSUME).length);
  await worker.stop();
  assert.equal(withdrawals[0].poll_id, bodies(CONSUME)[0].poll_id);
  assert.deepEqual(bodies(NACK), []);
});

for (const cause of ["a stop", "the time limit"]) {
  for (const [kind, handler, verb] of [
    ["takes", ({ signal }) => once(signal, "abort"), NACK],
    ["ignores", () => sleep(300), ACK],
  ]) {
    test(`a return after ${cause} leads to ${verb}, if the handler ${kind} its signal`, async (t) => {
      const { client, bodies, warnings } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY] });
      const isStop = cause === "a stop";
      const options = isStop ? {} : { timeLimitMs: 1 };
      await new Promise((began) => client.worker("q", (message) => (began(), handler(message)), options));
      await client.close({ graceMs: isStop ? 0 : 20_000 });
      assert.match(`${warnings}`, /the lease of the message m of "q" is lost/);
      assert.deepEqual([bodies(verb).length, bodies(ACK).length + bodies(NACK).length], [1, 1]);
      assert.equal(bodies(verb)[0].excused, (isStop && verb === NACK) || undefined);
    });
  }
}

for (const [kind, handler, verb] of [
  ["only takes its signal", ({ signal }) => (signal.throwIfAborted(), block(1000)), ACK],
  ["awaits more work", () => (block(1000), sleep(50)), ACK],
  ["sees the loss", ({ signal }) => (block(1000), signal.aborted), NACK],
]) {
  test(`a handler that blocks beyond its lease and ${kind} leads to ${verb}`, async (t) => {
    const { client, receipts } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY] });
    client.worker("q", handler, { leaseMs: 1000 });
    await eventually(() => receipts(ACK).length + receipts(NACK).length);
    assert.deepEqual(receipts(verb), ["r"]);
  });
}

test("a handler stops its own worker", async (t) => {
  const { client, bodies } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY] });
  client.worker("q", () => client.close({ graceMs: 60_000 }));
  await eventually(() => bodies(ACK).length);
});

test("a batch that is partly sent is not excused", async (t) => {
  const results = [{ success: true, message_id: "m" }, problem(503, "redis unavailable")];
  const { client, bodies } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY], "/queue/produce/next": [{ results }] });
  client.worker("q", () => client.sendAll("next", [{ body: 1 }, { body: 2 }]));
  await eventually(() => bodies(NACK).length);
  assert.equal(bodies(NACK)[0].excused, undefined);
});

test("a wait that outlasts its call is a timeout of the lock", async (t) => {
  const answers = { "/lock": [() => new Promise(() => {})], "/unlock": [problem(409, "not held")] };
  const { client } = await standIn(t, answers, { timeoutMs: 300 });
  await assert.rejects(client.acquire("r", { waitMs: 100 }), LockTimeoutError);
});

for (const [handler, error] of [
  [({ signal }) => once(signal, "abort"), /time limit/],
  [async function* () {}, /generator/],
]) {
  test(`a handler fails for its ${error.source}, and that counts`, async (t) => {
    const { client, bodies } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY] });
    client.worker("q", handler, { timeLimitMs: 100 });
    await eventually(() => bodies(NACK).length);
    assert.match(bodies(NACK)[0].error, error);
    assert.equal(bodies(NACK)[0].excused, undefined);
  });
}

test("a lock is released as await using does it", async (t) => {
  const { client, bodies } = await standIn(t, { "/lock": [GRANT] });
  await (await client.acquire("r"))[Symbol.asyncDispose]();
  assert.equal(bodies("/unlock")[0].lock_id, "L");
});

test("a handler of lists settles each message, with events whose listeners may fail", async (t) => {
  const messages = [0, 1, 2, 3, 4].map((n) => delivery(n));
  const { client, bodies, receipts, warnings } = await standIn(t, { [CONSUME]: [{ messages }, EMPTY] });
  const events = [];
  const handler = (list) => (list[0].body === 3 ? Promise.reject("both") : (list[1].fail(new Reject("this")), "done"));
  client
    .batchWorker("q", handler, { size: 3, concurrency: 2 })
    .on("completed", (message, result) => events.push(`${message.body} ${result}`))
    .on("completed", () => JSON.parse(""))
    .on("failed", (message, error) => events.push(`${message.body} ${error}`))
    .on("failed", async () => JSON.parse(""));
  await eventually(() => warnings.filter((it) => /has a listener/.test(it)).length === 5);
  assert.deepEqual(events.sort(), ["0 done", "1 Reject: this", "2 done", "3 both", "4 both"]);
  assert.deepEqual(receipts(ACK), ["r0", "r2"]);
  assert.deepEqual(
    bodies(NACK)
      .map((it) => `${it.receipt} ${it.dead}`)
      .sort(),
    ["r1 true", "r3 undefined", "r4 undefined"],
  );
});

test("the next poll waits for the nack", async (t) => {
  let polls;
  const nack = () => sleep(200).then(() => ((polls = bodies(CONSUME).length), EMPTY));
  const { client, bodies } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY], [NACK]: [nack] });
  client.worker("q", () => Promise.reject("no"));
  await eventually(() => polls);
  assert.equal(polls, 1);
});

test("only a worker with one handler stands by, and says why", async (t) => {
  const answer = () => (bodies(HEARTBEAT).length ? DELIVERY : { ...EMPTY, standby: "unconfirmed" });
  const { client, bodies, warnings } = await standIn(t, { [CONSUME]: [answer] });
  client.worker("q", String);
  await eventually(() => /stands by: a client that seems to have died/.test(warnings));
  assert.deepEqual(bodies(HEARTBEAT), []);
  client.worker("q", String, { concurrency: 2 });
  await eventually(() => bodies(ACK).length);
});

test("a right that is withdrawn in an outage is logged with its detail", async (t) => {
  const { client, warnings } = await standIn(t, { [CONSUME]: [EMPTY, HANG_UP, problem(403, "no right")] });
  client.worker("q", String);
  await eventually(() => /403 no right: words about no right/.test(warnings));
});

test("a worker that trusts no node ends the run", async (t) => {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout -";
  const pem = execFileSync("openssl", request.split(" "), { stdio: "pipe" });
  const { client } = await standIn(t, { [CONSUME]: [EMPTY] }, { tls: { key: pem, cert: pem } });
  client.worker("q", String);
  await assert.rejects(client.run(), /certificate is not trusted.*SELARAS_AUTHORITY/);
});

test("an acknowledgement with an unknown outcome keeps its request id beyond the timeout", async (t) => {
  const again = (body) => (body.request_id === bodies(ACK)[0].request_id ? EMPTY : problem(409, "not the latest"));
  const answers = { [CONSUME]: [DELIVERY, EMPTY], [ACK]: [() => (block(21_000), HANG_UP), again] };
  const { client, bodies, warnings } = await standIn(t, answers);
  let isCompleted = false;
  client.worker("q", String).on("completed", () => (isCompleted = true));
  await eventually(() => bodies(ACK).length);
  await eventually(() => isCompleted);
  assert.doesNotMatch(`${warnings}`, /the ack/);
});

test("a 409 after a forgotten request id is not logged as a failure", async (t) => {
  const acks = [() => (block(300_000), HANG_UP), problem(409, "not the latest")];
  const { client, bodies, warnings } = await standIn(t, { [CONSUME]: [DELIVERY, EMPTY], [ACK]: acks });
  client.worker("q", String);
  await eventually(() => bodies(ACK).length);
  await eventually(() => /the ack .* is unconfirmed/.test(warnings));
});
