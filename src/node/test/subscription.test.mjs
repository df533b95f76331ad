import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { test } from "node:test";
import { block, sleep } from "./clock.mjs";
import { ASK, clientOf, END_OF_WAIT, frame, LAST_PART, NOTE, note, PART, reply } from "./linked-node.mjs";
import { MODES, startQueueNode } from "./queue-node.mjs";
import { ACK, delivery, eventually, EXTEND, NACK, problem } from "./stand-in.mjs";

const asks = (node, path) => node.frames.filter((it) => it.type === ASK && it.path === path);
const notedGrants = (node) => node.frames.flatMap((it) => (it.type === NOTE && it.body.credit) || []);
const LACKING = { queue: "q", status: 200, pushed: 1, body: {} };
const names = Array.from({ length: 40 }, (_, n) => `q${n}`);

async function start(t, mode, options) {
  const node = await startQueueNode(t, mode);
  return { node, queues: node.queues, client: clientOf(t, [node], options) };
}

for (const mode of MODES) {
  test(`forty workers share few connections: ${mode}`, async (t) => {
    const { node, queues, client } = await start(t, mode);
    for (const name of names) client.worker(name, String);
    await eventually(() => queues.waiting.size === 40);
    for (const name of names) queues.add(name, 1, 2);
    await eventually(() => queues.acked.length === 80);
    assert.ok(node.sockets.length - (mode === "http" ? node.upgrades : 0) <= (mode === "http" ? 9 : 1));
    assert.equal(node.subscriptions.size, Number(mode === "link"));
    await client.close();
    await eventually(() => !queues.waiting.size);
    assert.deepEqual(client.warnings, []);
  });

  test(`messages have all their fields: ${mode}`, async (t) => {
    const { queues, client } = await start(t, mode);
    const [plain, seen] = [{ text: "1", yes: true, long: 5 }, []];
    const typed = { int: -3, float: 0.1, double: "-Infinity", number: "1.50", binary: "AQI=" };
    const properties = { ...plain };
    for (const [type, value] of Object.entries(typed)) properties[type] = { type, value };
    const fields = { key: "ké", name: "n", priority: 0, traceparent: "parent", tracestate: "a=b" };
    const expires_at = 2 ** 41 + 2 ** 31;
    const full = delivery(2, { message: { a: [1] }, job_id: "j", checkpoint: 0, expires_at, properties, ...fields });
    queues.ready.set("q", [delivery(1, { message: null }), full]);
    const shown = ["body", "id", "deliveries", "jobId", "lastCheckpoint", "expiresAt", ...Object.keys(fields)];
    client.worker("q", (it) => void seen.push([it.properties, ...shown.map((name) => it[name])]), { concurrency: 2 });
    await eventually(() => seen.length === 2);
    const [decoded, none] = [{ ...plain, ...typed, double: -Infinity, binary: Buffer.of(1, 2) }, undefined];
    assert.deepEqual(seen, [
      [{}, null, "m1", 1, none, none, none, none, none, 4, none, none],
      [decoded, { a: [1] }, "m2", 1, "j", 0, new Date(expires_at), ...Object.values(fields)],
    ]);
  });
}

/** Starts a worker of three slots, whose second grant has brought the running messages "a" and "b" one by one. */
async function startWithTwoRunning(t, letsGrantsStand = true) {
  const { node, queues, client } = await start(t);
  const [ends, seen] = [new Map(), []];
  queues.letsGrantsStand = letsGrantsStand;
  const handle = ({ body }) => (seen.push(body), body && new Promise((end) => ends.set(body, end)));
  client.worker("q", handle, { concurrency: 3 });
  for (const body of ["", "a", "b"]) {
    queues.add("q", body);
    await eventually(() => seen.includes(body) && queues.acked.length === 1);
  }
  const latestGrant = () => [...[...node.subscriptions.values()].at(-1).pools.values()][0];
  return { node, queues, ends, seen, latestGrant };
}

for (const [stands, takesCarried] of [
  [true, true],
  [true, false],
  [false, true],
]) {
  test(`only a freed slot adds credit: standing ${stands}, carried ${takesCarried}`, async (t) => {
    const { node, queues, ends, seen, latestGrant } = await startWithTwoRunning(t, stands);
    const { number } = latestGrant();
    node.takesCarried = takesCarried;
    queues.add("q", "c", "d", "e");
    await eventually(() => seen.includes("c"));
    await sleep(100);
    assert.equal(queues.leased.size, 3);
    ends.get("a")();
    await eventually(() => seen.includes("d"));
    await sleep(100);
    assert.deepEqual([queues.leased.size, latestGrant().number === number], [3, stands]);
  });
}

test("a broken standing grant is withdrawn without its running messages", async (t) => {
  const { node, queues, seen } = await startWithTwoRunning(t);
  node.sockets.forEach((it) => it.destroy());
  queues.add("q", "c");
  await eventually(() => seen.includes("c"));
  assert.deepEqual(seen, ["", "a", "b", "c"]);
  assert.equal(asks(node, NACK)[0].body.from_lease, 2);
});

test("a standing grant is not repeated in the next subscription", async (t) => {
  const { node, queues, latestGrant } = await startWithTwoRunning(t);
  const { poll_id } = latestGrant();
  await sleep(1000); // an earlier end counts as a failure
  const [link] = node.links.clients;
  node.serve({ type: END_OF_WAIT, id: asks(node, "/receive")[0].id }, link);
  await eventually(() => node.subscriptions.size === 2 && queues.waiting.size === 1);
  assert.deepEqual([latestGrant().max, latestGrant().poll_id === poll_id, asks(node, NACK)], [1, false, []]);
});

test("an acknowledgement carries the next grant", async (t) => {
  const { node, queues, client } = await start(t);
  queues.add("q", 1, 2, 3);
  client.worker("q", String);
  await eventually(() => queues.acked.length === 3);
  assert.deepEqual(
    asks(node, ACK).map((it) => it.body.credit.number),
    [2, 3, 4],
  );
  assert.ok(notedGrants(node).every((it) => it.number === 4 && !it.queues));
});

test("a grant that the node of the acknowledgement has ignored is sent in a note", async (t) => {
  const { node, queues, client } = await start(t);
  node.takesCarried = false;
  queues.add("q", 1, 2, 3);
  client.worker("q", String);
  await eventually(() => queues.acked.length === 3);
});

test("a single handler waits for the response to its previous acknowledgement", async (t) => {
  const { node, queues, client } = await start(t);
  const [usual, events] = [node.serve, []];
  node.serve = (asked, link) => {
    if (asked.path !== ACK) return usual(asked, link);
    const late = (data) => sleep(200).then(() => (events.push("answered"), link.send(data)));
    usual(asked, { calls: link.calls, send: late });
  };
  queues.add("q", 1, 2);
  client.worker("q", ({ body }) => events.push(body));
  await eventually(() => events.length === 4);
  assert.deepEqual(events, [1, "answered", 2, "answered"]);
});

test("a lease counts from the end of the wait", async (t) => {
  const { node, queues, client } = await start(t);
  client.worker("q", String, { leaseMs: 1000 });
  await eventually(() => queues.waiting.size);
  block(3000);
  queues.add("q", 1);
  await eventually(() => queues.acked.length);
  assert.deepEqual([asks(node, EXTEND), asks(node, NACK)], [[], []]);
});

for (const [what, disturb] of Object.entries({
  breaks: (link) => link.terminate(),
  "falls silent on a healthy link": () => {},
  "lacks a push": (link, id) => link.send(note(id, { results: [{ pool: 1, number: 1, responses: [LACKING] }] })),
  "fails with a 500": (link, id) => link.send(reply(id, problem(500, "internal error"))),
})) {
  test(`the grants of a subscription that ${what} are withdrawn`, async (t) => {
    const { node, queues, client } = await start(t);
    const usual = node.serve;
    node.serve = (asked, link) => {
      if (asked.type === NOTE && asked.id === 1) return;
      if (asked.path !== "/receive" || queues.leased.size || asks(node, NACK).length) return usual(asked, link);
      queues.lease(asked.body.credit[0]);
      disturb(link, asked.id);
    };
    queues.add("q", 1);
    client.worker("q", String);
    await eventually(() => queues.acked.length);
    assert.equal(asks(node, NACK)[0].body.poll_id, asks(node, "/receive")[0].body.credit[0].poll_id);
    assert.equal(node.sockets.length, what === "breaks" ? 2 : 1);
  });
}

test("a large message delays no other pool, and is a sign of life", async (t) => {
  const { node, queues, client } = await start(t);
  const [usual, held] = [node.serve, []];
  node.serve = (asked, link) => {
    if (asked.type === NOTE && !Object.keys(asked.body).length) return;
    if (asked.path !== "/receive") return usual(asked, link);
    const send = (data) => {
      if (data[0] === NOTE) return held.at(-1).push(data);
      const id = asked.features & 2 ? -1 - held.length : asked.id;
      link.send(frame(PART, id, data.subarray(0, 30_000)));
      held.push([frame(LAST_PART, id, data.subarray(30_000))]);
    };
    usual(asked, { calls: (link.calls ??= new Map()), send });
  };
  const [first, second] = ["x", "y"].map((it) => it.repeat(40_000));
  queues.add("first", first);
  for (const queue of ["first", "second"]) client.worker(queue, () => {});
  await eventually(() => held.length);
  queues.add("second", second);
  await eventually(() => held.length === 2);
  const finish = (frames) => frames.forEach((it) => [...node.links.clients][0].send(it));
  finish(held[1]);
  await eventually(() => queues.acked.length);
  const beats = () => node.frames.filter((it) => it.type === NOTE && !Object.keys(it.body).length).length;
  for (const pause of [0, 5500, 0]) {
    const before = beats();
    block(pause);
    await eventually(() => beats() > before);
  }
  finish(held[0]);
  await eventually(() => queues.acked.length === 2);
  assert.deepEqual([queues.acked, asks(node, NACK)], [[second, first], []]);
});

test("a blocked event loop does not break the subscription", async (t) => {
  const { node, queues, client } = await start(t);
  client.worker("q", String);
  await eventually(() => node.frames.some((it) => it.type === NOTE));
  block(5500);
  await sleep(1500);
  queues.add("q", 1);
  await eventually(() => queues.acked.length);
  assert.deepEqual([node.subscriptions.size, node.sockets.length], [1, 1]);
});

test("open grants move to the new master without a withdrawal", async (t) => {
  const first = await startQueueNode(t);
  const second = await startQueueNode(t, "link", first.queues);
  clientOf(t, [first, second]).worker("q", String);
  await eventually(() => first.subscriptions.size);
  second.epoch = 1;
  await eventually(() => second.subscriptions.size);
  first.queues.add("q", 1);
  await eventually(() => first.queues.acked.length);
  assert.ok(first.frames.some((it) => it.type === END_OF_WAIT));
  assert.deepEqual([...asks(first, NACK), ...asks(second, NACK)], []);
});

test("a 503 in a result moves all workers to another node", async (t) => {
  const [first, second] = [await startQueueNode(t), await startQueueNode(t)];
  first.queues.refusals.set("q", problem(503, "redis unavailable"));
  second.queues.add("q", 1);
  second.queues.add("other", 2);
  const client = clientOf(t, [first, second]);
  for (const queue of ["q", "other"]) client.worker(queue, String);
  await eventually(() => second.queues.acked.length === 2);
});

/** Lets the node refuse each call of /receive, until the test deletes the `answer` of what this returns. */
function refuse(node, answer) {
  const [refusal, usual] = [{ answer, count: 0 }, { ...node }];
  const isRefused = ({ path }) => path === "/receive" && refusal.answer && ++refusal.count;
  node.answer = (asked, response) => (isRefused(asked) ? refusal.answer : usual.answer(asked, response));
  node.serve = (asked, link) =>
    isRefused(asked) ? link.send(reply(asked.id, refusal.answer)) : usual.serve(asked, link);
  return refusal;
}

for (const [mode, answer, text] of [
  ["http", 404, "status 404, but not from Selaras; workers need this route"],
  ["http", 405, "status 405, but not from Selaras; workers need this route"],
  ["http", 403, "status 403, but not from Selaras$"],
  ["http", problem(404, "not found"), "404 not found: words about not found; workers need this route"],
  ["http", problem(400, "bad request"), "400 bad request: words about bad request$"],
  ["link", problem(400, "bad request"), "400 bad request: words about bad request$"],
  ["link", { status: 0 }, "the node has declined it$"],
]) {
  test(`a refused route is logged once, and tried again: ${mode}, ${text}`, async (t) => {
    const { node, queues, client } = await start(t, mode);
    const refusal = refuse(node, answer);
    queues.add("q", 1);
    client.worker("q", String);
    await eventually(() => refusal.count > 3);
    assert.deepEqual([queues.acked, node.requests.filter((it) => it.path === NACK)], [[], []]);
    delete refusal.answer;
    await eventually(() => queues.acked.length);
    assert.equal(client.warnings.length, 1);
    assert.match(client.warnings[0], new RegExp(`POST /receive has failed at ${node.address}: ${text}`));
  });
}

for (const [mode, status] of MODES.flatMap((mode) => [401, 403].map((status) => [mode, status]))) {
  test(`a refused token stops a new worker, and is logged by a running one: ${mode}, ${status}`, async (t) => {
    const { node, queues, client } = await start(t, mode, { token: "t" });
    queues.add("q", 1);
    const running = client.worker("q", String);
    await eventually(() => queues.acked.length);
    refuse(node, problem(status, "revoked"));
    node.sockets.forEach((it) => it.destroy());
    await eventually(() => new RegExp(`"q" cannot consume.*${status} revoked: words about`).test(client.warnings));
    const late = client.worker("late", String);
    await eventually(() => !late.running);
    assert.deepEqual([late.failure.status, running.running], [status, true]);
  });
}

test("a refusal that ends an open subscription stops no worker", async (t) => {
  const { node, client } = await start(t);
  const worker = client.worker("q", String);
  await eventually(() => node.frames.some((it) => it.type === NOTE));
  [...node.links.clients][0].send(reply(asks(node, "/receive")[0].id, problem(403, "no right to another queue")));
  await eventually(() => node.subscriptions.size === 2);
  assert.deepEqual([worker.running, asks(node, NACK).length], [true, 1]);
});

test("a link is replaced if the token that a gateway has given it expires", async (t) => {
  const { node, queues, client } = await start(t);
  const refusal = refuse(node, problem(401, "unauthorized"));
  node.upgrade = (accept) => (refusal.count && delete refusal.answer, accept());
  queues.add("q", 1);
  client.worker("q", String);
  await eventually(() => queues.acked.length);
});

test("only an early refusal stops a worker", async (t) => {
  const { queues, client } = await start(t);
  queues.refusals.set("early", problem(403, "forbidden"));
  const [early, late] = ["early", "late"].map((it) => client.worker(it, String));
  await eventually(() => !early.running);
  block(5000);
  queues.refusals.set("late", problem(403, "forbidden"));
  queues.wake();
  await eventually(() => /"late" cannot consume/.test(client.warnings));
  assert.deepEqual([early.failure.status, late.running], [403, true]);
});

test("a worker keeps the token and the context of its start", async (t) => {
  const [tenant, seen] = [new AsyncLocalStorage(), []];
  const { node, queues, client } = await start(t, "link", { token: () => tenant.getStore() });
  for (const name of "ab") tenant.run(name, () => client.worker(name, () => seen.push(name + tenant.getStore())));
  for (const name of "ab") queues.add(name, 1);
  await eventually(() => queues.acked.length === 2);
  assert.deepEqual(seen.sort(), ["aa", "bb"]);
  assert.deepEqual(
    asks(node, "/receive").map((it) => `${it.token} ${it.body.credit[0].queues[0].queue}`),
    ["Bearer a a", "Bearer b b"],
  );
});
