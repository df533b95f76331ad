import assert from "node:assert/strict";
import crypto from "node:crypto";
import { once } from "node:events";
import { test } from "node:test";
import { FakeSelaras, makeMessage } from "selaras/testing";
import { sleep } from "./clock.mjs";
import {
  ACK,
  CONSUME,
  delivery,
  EMPTY,
  eventually,
  EXTEND,
  HANG_UP,
  NACK,
  problem,
  SEND,
  standIn,
} from "./stand-in.mjs";

const [JOB, PARTS, SEAL, CANCEL] = ["/job/q/j", "/join/q/j/parts", "/join/q/j/seal", "/job/q/j/cancel"];
const NAMED = { then: "q", joinId: "j" };

const record = (state, members) => ({ queue: "q", job_id: "j", state, deliveries: 1, created_at: 1, ...members });
const submitted = ({ messages, job_id }) =>
  messages ? { results: messages.map(submitted) } : { success: true, message_id: "m", job_id };
const added = ({ parts }) => ({ results: parts.map(() => ({ success: true })) });
const lastStepOf = (state, reason = "") =>
  makeMessage(0, {
    queue: "q",
    properties: { selaras_join_id: "j", selaras_join_state: state, selaras_join_reason: reason },
  });
const jobs = (...numbers) => ({ messages: numbers.map((n) => delivery(n, { job_id: `j${n}` })) });

test("submits share a call", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [submitted] });
  const all = await Promise.all([client.submit("q", 1, { key: "ann" }), client.submit("q", 2, { jobId: "j" })]);
  assert.match(all.map((it) => it.id).join(), /^\{ann\}.+,j$/);
  assert.equal(bodies(SEND).length, 1);
});

test("a unique job has the handle of the job that it joins, and is never sent as a plain name", async (t) => {
  const joined = { success: true, message_id: "m", job_id: "earlier", duplicate: true };
  const { client, bodies } = await standIn(t, { [SEND]: [joined] });
  const options = { name: "n", uniqueUntil: "started" };

  const { id, duplicate } = await client.submit("q", 1, options);
  assert.deepEqual([id, duplicate, bodies(SEND)[0].name], ["earlier", true, { unique: "n", until: "started" }]);
  await assert.rejects(client.submit("q", 1, { uniqueUntil: "started" }), /needs a name/);
  await assert.rejects(client.submit("q", 1, { name: "n", uniqueUntil: true }), /"started" or "finished"/);
  await assert.rejects(client.send("q", 1, options), /uniqueUntil/);

  const fake = new FakeSelaras();
  await fake.submit("q", 1, { ...options, jobId: "j" });
  assert.deepEqual(fake.sent, [{ queue: "q", body: 1, jobId: "j", ...options }]);
});

test("a wait outlasts failures and gives the error", async (t) => {
  const failed = record("failed", { reason: "rejected", error: "no paper" });
  const answers = [HANG_UP, problem(503, "stops"), problem(429, "too many"), record("running"), failed];
  const { client } = await standIn(t, { [JOB]: answers });
  const expected = { name: "JobFailedError", jobId: "j", state: "failed", reason: "rejected", error: "no paper" };
  await assert.rejects(client.job("q", "j").result(), expected);
});

test("many waits share 80 connections, and end with their signal or a close", async (t) => {
  const { client, bodies } = await standIn(t, { [JOB]: [() => new Promise(() => {})] });
  const [job, last] = [client.job("q", "j"), new AbortController()];
  const waits = Array.from({ length: 200 }, () => assert.rejects(job.wait(), /was closed/));
  const aborted = assert.rejects(job.wait({ signal: last.signal }), { name: "AbortError" });
  await eventually(() => bodies(JOB).length >= 80);
  last.abort();
  await aborted;
  await Promise.all([client.close(), ...waits]);
  assert.equal(bodies(JOB).length, 80);
});

test("only jobs have results and progress, and small results share a call", async (t) => {
  const polled = { messages: [delivery(0), ...jobs(1, 2, 3).messages] };
  const { client, bodies, receipts } = await standIn(t, { [CONSUME]: [polled, EMPTY] });
  const results = [new Map(), "small", undefined, "x".repeat(9000)];
  client.worker("q", ({ body, progress }) => (body || progress(new Map()), results[body]), { concurrency: 4 });
  await eventually(() => receipts(ACK).length === 4);
  assert.deepEqual(bodies(ACK).find((it) => it.receipts).results, [null, "small", null]);
  assert.equal(bodies(ACK).find((it) => it.receipt === "r3").result, results[3]);
  assert.deepEqual(bodies(EXTEND), []);
});

test("a refused result is a failure, and so is a list with too few", async (t) => {
  const answers = { [CONSUME]: [jobs(1), jobs(2, 3), EMPTY], [ACK]: [problem(413, "too large")] };
  const { client, bodies } = await standIn(t, answers);
  const failures = [];
  client
    .batchWorker("q", () => [1])
    .on("completed", () => failures.push("none"))
    .on("failed", (_, error) => failures.push(error.message));
  await eventually(() => failures.length === 3);
  assert.match(failures.sort().join(), /one result for each.*one result for each.*cannot be stored: 413/);
  assert.ok(bodies(NACK).every((it) => it.dead));
});

test("the last progress waits for an earlier one, and comes before the acknowledgement", async (t) => {
  const arrived = [];
  const extend = async ({ progress }) => (await sleep(progress === 1 ? 200 : 0), arrived.push(progress), EMPTY);
  const answers = { [CONSUME]: [jobs(1), EMPTY], [EXTEND]: [extend], [ACK]: [() => (arrived.push("ack"), EMPTY)] };
  const { client, bodies } = await standIn(t, answers);
  const worker = client.worker("q", async ({ progress }) => {
    progress(1);
    await eventually(() => bodies(EXTEND).length);
    [2, 3, 4].forEach(progress);
  });
  await once(worker, "completed");
  assert.deepEqual(arrived, [1, 4, "ack"]);
});

test("running jobs share extensions, and a cancelled one that returns has succeeded", async (t) => {
  const marked = { success: true, cancel_requested: true };
  const extend = ({ receipts }) => (receipts ? { results: receipts.map(() => marked) } : marked);
  const { client, bodies } = await standIn(t, { [CONSUME]: [jobs(1, 2, 3, 4), EMPTY], [EXTEND]: [extend] });
  const handle = async ({ body, signal }) => {
    await once(signal, "abort");
    if (body > 1) throw signal.reason;
    return "finished";
  };
  client.worker("q", handle, { concurrency: 4, leaseMs: 3_600_000 });
  await eventually(() => bodies(ACK).length && bodies(NACK).length === 3);
  assert.ok(bodies(EXTEND).some((it) => it.receipts));
  assert.equal(bodies(ACK)[0].result, "finished");
  assert.match(bodies(NACK)[0].error, /^CancelRequestedError/);
});

test("parts wait in bounded batches, and are stored before the seal", async (t) => {
  let [made, ahead] = [0, 0];
  const note = (body) => ((ahead = Math.max(ahead, made - body.parts[0].message)), added(body));
  const { client, bodies, requests } = await standIn(t, { [PARTS]: [note] });
  const join = await client.join(NAMED, async (its) => {
    for (; made < 3000; made++) await its.submit("pages", made);
  });
  const sent = bodies(PARTS).flatMap((it) => it.parts.map((part) => part.message));
  assert.deepEqual(sent, [...new Array(3000).keys()]);
  assert.ok(ahead <= 1000 && bodies(PARTS).length === 6);
  assert.equal(requests.at(-1).path, SEAL);
  assert.equal(join.lastStep.id, "{j}then");
  assert.throws(() => join.submit("pages", 1), /within its function/);
});

test("a refused part cancels the join, also if nobody awaits it", async (t) => {
  const { client, bodies } = await standIn(t, { [PARTS]: [problem(413, "too large")] });
  const addMany = (join) => new Array(2000).fill(1).forEach((it) => join.submit("pages", it));
  t.mock.method(crypto, "randomUUID", () => "j");
  await assert.rejects(client.join({ then: "q" }, addMany), /too large/);
  assert.deepEqual([bodies(PARTS).length, bodies(CANCEL).length, bodies(SEAL).length], [1, 1, 0]);
});

test("an error leaves a named join open for the retry", async (t) => {
  const { client, bodies } = await standIn(t, { [JOB]: [record("running", { join: { sealed: false } })] });
  const fail = () => assert.fail("no list");
  await assert.rejects(client.join(NAMED, fail), /no list/);
  assert.deepEqual([bodies(CANCEL), bodies(SEAL)], [[], []]);
});

test("a failed after() cancels only its last step", async (t) => {
  const { client, requests } = await standIn(t, { [PARTS]: [{ results: [problem(404, "not found")] }] });
  t.mock.method(crypto, "randomUUID", () => "j");
  await assert.rejects(client.after([client.job("pages", "gone")], { then: "q" }), /not found/);
  const last = requests.slice(-3).map((it) => it.path);
  assert.deepEqual(last, [PARTS, "/job/q/%7Bj%7Dthen/cancel", SEAL]);
});

test("a later join with the same id has new parts", async (t) => {
  const records = [1, 1, 2].map((time) => record("running", { created_at: time }));
  const { client, bodies } = await standIn(t, { [JOB]: records, [PARTS]: [added] });
  for (let run = 0; run < 3; run++) await client.join(NAMED, (join) => join.submit("pages", 1));
  const [first, again, later] = bodies(PARTS).map((it) => it.parts[0].job_id);
  assert.equal(again, first);
  assert.notEqual(later, first);
});

test("the ids of added parts follow from the part and the content", async () => {
  async function ids(jobId, ...bodies) {
    const selaras = new FakeSelaras();
    await selaras.joinOf(makeMessage(0, { jobId }), (join) => bodies.map((it) => join.submit("pages", it)));
    return new Set(selaras.sent.map((it) => it.jobId));
  }
  const first = await ids("a", { x: 1, y: 2 }, 3, 3);
  assert.equal(first.size, 3);
  assert.deepEqual(await ids("a", 3, { y: 2, x: 1 }, 3), first);
  assert.ok(!first.has(...(await ids("b", 3))));
});

test("a dropped result is an error", async (t) => {
  const part = { queue: "pages", job_id: "p", state: "succeeded" };
  const pages = [{ parts: [{ ...part, result: 1 }], next: 7 }, { parts: [{ ...part, reason: "result_dropped" }] }];
  const { client } = await standIn(t, { [PARTS]: pages });
  const results = client.results(lastStepOf("succeeded"));
  assert.equal((await results.next()).value, 1);
  await assert.rejects(results.next(), { name: "JobFailedError", reason: "result_dropped" });
});

test("the fakes record jobs, joins and progress", async () => {
  const [selaras, message] = [new FakeSelaras(), makeMessage(0, { jobId: "j" })];
  await selaras.after([await selaras.submit("a", 1)], { then: "b", message: 2 });
  assert.equal(selaras.sent.map((it) => it.queue + it.body).join(), "a1,b2");
  message.progress([1, 2]);
  assert.deepEqual(message.reported, [[1, 2]]);
  assert.throws(() => message.progress("x".repeat(1024)), RangeError);
});

test("a part with a reused id is a duplicate", async (t) => {
  const answer = ({ parts }) => ({ results: parts.map((it) => ({ success: true, duplicate: it.job_id !== "new" })) });
  const { client } = await standIn(t, { [PARTS]: [answer] });
  t.mock.method(crypto, "randomUUID", () => "j");
  const parts = [];
  await client.join({ queue: "q" }, async (join) => {
    for (const jobId of ["old", "new", undefined]) parts.push(await join.submit("pages", 1, { jobId }));
  });
  assert.equal(parts.map((it) => it.duplicate).join(), "true,false,false");
});

for (const [state, reason] of [
  ["expired", "never_sealed"],
  ["cancelled", "requested"],
  ["running", ""],
]) {
  test(`an unsealed join that is ${state} has no results`, async (t) => {
    const answers = { [JOB]: [record(state, { reason })], [PARTS]: [{ parts: [record("succeeded", { result: 1 })] }] };
    const { client } = await standIn(t, answers);
    for (const join of [client.job("q", "j"), lastStepOf(state, reason)]) {
      await assert.rejects(client.results(join).next(), { name: "JobFailedError", reason });
    }
  });
}

test("the results name the part that failed the join", async (t) => {
  const parts = [record("cancelled", { reason: "join_ended" }), record("failed", { job_id: "p", error: "torn" })];
  const { client } = await standIn(t, { [PARTS]: [{ parts }] });
  await assert.rejects(client.results(lastStepOf("failed", "part_failed")).next(), { jobId: "p", error: "torn" });
});

for (const [kind, resultsOf, expected] of [
  ["a Map", (batch) => new Map(batch.map((it) => [it, it.body])), ["r2 2", "r1 1"]],
  ["an incomplete Map", ([first]) => new Map([[first, first.body]]), ["r1 1"]],
  ["no values", (batch) => batch.map(() => {}), ["r2 undefined", "r1 undefined"]],
  ["an array", (batch) => batch.map((it) => it.body), []],
]) {
  test(`a handler that sorts its batch and returns ${kind} gives no job the result of another`, async (t) => {
    const { client, bodies, receipts } = await standIn(t, { [CONSUME]: [jobs(2, 1), EMPTY] });
    client.batchWorker("q", (batch) => resultsOf(batch.sort((a, b) => a.body - b.body)));
    await eventually(() => receipts(ACK).length + receipts(NACK).length === 2);
    const results = bodies(ACK).flatMap((it) => it.results ?? it.result);
    assert.deepEqual(
      receipts(ACK).map((it, place) => `${it} ${results[place]}`),
      expected,
    );
  });
}

test("a wait does not queue behind a backlog of others", async (t) => {
  const { client, bodies } = await standIn(t, {
    [JOB]: [() => sleep(500, record("waiting"))],
    "/job/q/done": [record("succeeded", { result: 7 })],
  });
  const short = client.job("q", "j").wait({ timeoutMs: 1000 });
  for (let n = 0; n < 2000; n++)
    client
      .job("q", "j")
      .wait()
      .catch(() => {});
  await assert.rejects(short, { name: "JobTimeoutError" });
  assert.equal(await client.job("q", "done").result(), 7);
  assert.ok(bodies(JOB).length < 1000);
});

test("close waits for sends, submits and joins that nobody awaits", async (t) => {
  const { client } = await standIn(t, { [SEND]: [(body) => sleep(50, submitted(body))], [PARTS]: [added] });
  for (const begin of [
    () => Promise.all(Array.from({ length: 300 }, (_, n) => client.send("q", n))),
    () => client.submitAll("q", new Array(300).fill({ body: 1 })),
    () => client.declareQueue("q"),
    () => client.join(NAMED, (join) => join.submit("pages", 1)),
  ]) {
    let isStored = false;
    void begin().then(() => (isStored = true));
    await client.close();
    assert.ok(isStored, `${begin}`);
  }
});

test("a checkpoint needs a confirmation, and a failure has a bounded trace", async (t) => {
  const polled = { messages: [delivery(1, { job_id: "j", checkpoint: 0 })] };
  const extend = ({ checkpoint }) => (checkpoint === 2 ? problem(400, "bad checkpoint") : EMPTY);
  const { client, bodies } = await standIn(t, { [CONSUME]: [polled, EMPTY], [EXTEND]: [extend] });
  client.worker("q", async (message) => {
    await message.checkpoint(message.lastCheckpoint + 1);
    const cause = await message.checkpoint(message.lastCheckpoint + 1).catch((failure) => failure);
    throw new Error("x".repeat(100_000), { cause });
  });
  await eventually(() => bodies(NACK).length);
  assert.deepEqual(
    bodies(EXTEND).flatMap((it) => it.checkpoint ?? []),
    [1, 2],
  );
  const [{ worker, stack_trace: trace }] = bodies(NACK);
  assert.match(worker, /@/);
  assert.match(trace, /jobs\.test\.mjs.*Caused by: .*bad checkpoint/s);
  assert.ok(trace.length < 4096);
});

test("listing and rerunning follow the cursor past empty pages", async (t) => {
  const page = { queue: "q", rerun: 2, already_rerun: 1, skipped: 1, errors: [{ job_id: "a", detail: "gone" }] };
  const { client } = await standIn(t, {
    "/job-list": [{ jobs: [], next: "c" }, { jobs: [record("failed", { rerun_as: "k" })] }],
    "/jobs/q/rerun": [{ ...page, next: "c" }, page],
  });
  assert.equal((await client.jobs({ state: "failed" }).next()).value.rerunAs, "k");
  assert.deepEqual(await client.rerunAll("q"), {
    rerun: 4,
    alreadyRerun: 2,
    skipped: 2,
    errors: new Map([["a", "gone"]]),
  });
  await assert.rejects(client.rerunAll("q", { since: 5 }), /must be a Date/);
});

test("fakes record checkpoints and reruns", async () => {
  const [selaras, message] = [new FakeSelaras(), makeMessage(0, { jobId: "j", lastCheckpoint: 4 })];
  await message.checkpoint(message.lastCheckpoint + 1);
  await selaras.job("q", "j").rerun();
  assert.deepEqual(message.checkpoints, [5]);
  assert.deepEqual(selaras.reruns, [{ queue: "q", id: "j" }]);
});

test("added parts have the ids of release 0.7 in every run", async (t) => {
  const [failed, repair] = ["j", "{j}~rerun-1"].map((job_id) => ({ queue: "q", job_id }));
  const first = record("running", { job_id: "j1", part_of: [failed] });
  const rerun = record("running", { job_id: "{j1}~rerun-1", created_at: 2, part_of: [repair], first_run: first });
  const repairParts = "/join/q/%7Bj%7D~rerun-1/parts";
  const { client, bodies } = await standIn(t, {
    "/job/q/j1": [first, { ...first, part_of: [failed, repair] }, rerun],
    [PARTS]: [added],
    [repairParts]: [added],
  });
  for (let run = 0; run < 3; run++) {
    await client.joinOf(makeMessage(0, { queue: "q", jobId: "j1" }), (join) => join.submit("q", "leaf"));
  }
  const ids = [...bodies(PARTS), ...bodies(repairParts)].map(({ parts }) => parts[0].job_id);
  assert.deepEqual(ids, Array(3).fill("2a5ebbf5c083564a3fdd9b2d-0"));
});
