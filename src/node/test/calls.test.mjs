import assert from "node:assert/strict";
import dns from "node:dns";
import { createRequire } from "node:module";
import { test } from "node:test";
import { inspect } from "node:util";
import { ProblemError, Selaras, UnavailableError } from "selaras";
import { parse, stringify } from "../dist/support/json.js";
import { HANG_UP, problem, SEND, standIn } from "./stand-in.mjs";

const STORED = { success: true, message_id: "m" };

test("import and require give the same classes", () => {
  assert.equal(createRequire(import.meta.url)("selaras").Selaras, Selaras);
});

test("large integers stay exact, and nothing else changes", () => {
  const text = '{"a":[9223372036854775807,-9007199254740993,9007199254740991],"\\\\":"\\" 9223372036854775807"}';
  assert.deepEqual(parse(text).a, [2n ** 63n - 1n, -(2n ** 53n) - 1n, 2 ** 53 - 1]);
  assert.equal(stringify(parse(text)), text);
  assert.deepEqual(parse(stringify([1e20, 0.12345678901234568])), [1e20, 0.12345678901234568]);
});

test("an unknown outcome is repeated with the same id", async (t) => {
  const answers = [HANG_UP, "<html>a proxy</html>", problem(503, "no quorum"), problem(429, "too many calls"), STORED];
  const { client, bodies } = await standIn(t, { [SEND]: answers });
  assert.equal(await client.send("q", 1), "m");
  assert.deepEqual(bodies(SEND), new Array(5).fill(bodies(SEND)[0]));
});

test("a refusal for room is repeated with the next id", async (t) => {
  const { client, bodies } = await standIn(t, { [SEND]: [problem(429, "queue full"), STORED] });
  await client.send("q", 1);
  const [first, second] = bodies(SEND).map((body) => body.request_id);
  assert.equal(second, first.replace(/~1$/, "~2"));
  assert.notEqual(second, first);
});

test("an outage has the words of the node", async (t) => {
  const { client } = await standIn(t, { [SEND]: [problem(503, "redis unavailable")] }, { timeoutMs: 1000 });
  await assert.rejects(client.send("q", 1), { name: "UnavailableError", message: /words about redis unavailable/ });
});

test("an internal error is repeated once", async (t) => {
  const { client, requests } = await standIn(t, { [SEND]: [problem(500, "internal error")] });
  await assert.rejects(client.send("q", 1), ProblemError);
  assert.equal(requests.length, 2);
});

test("an expired token after a lost response leaves the outcome open", async (t) => {
  const tokens = ["a\n", "b"];
  const answers = { [SEND]: [HANG_UP, problem(401, "unauthorized")] };
  const { client, requests } = await standIn(t, answers, { token: async () => tokens.shift() });
  await assert.rejects(client.send("q", 1), { name: "NotAllowedError", mayHaveBeenApplied: true });
  assert.equal(requests.map((it) => it.token).join(), "Bearer a,Bearer b");
});

test("a logged client shows no token", () => {
  assert.doesNotMatch(inspect(new Selaras({ nodes: "127.0.0.1", token: "secret" }), { depth: 9 }), /secret/);
});

test("a thousand calls at once share few connections, and each has its own id and body", async (t) => {
  const { client, requests } = await standIn(t, { "/cache": [{ version: 1 }] });
  const changing = {};
  await Promise.all(Array.from({ length: 1000 }, (_, n) => client.cache.set("k", Object.assign(changing, { n }))));
  assert.equal(new Set(requests.map((it) => `${it.body.request_id}`)).size, 1000);
  assert.equal(new Set(requests.map((it) => it.body.value.n)).size, 1000);
  assert.ok(new Set(requests.map((it) => it.from)).size <= 4);
});

test("calls in line fail with those before them", async (t) => {
  const { client, requests } = await standIn(t, { "/cache": [() => new Promise(() => {})] }, { timeoutMs: 300 });
  const results = await Promise.allSettled(Array.from({ length: 1000 }, () => client.cache.set("k", 1)));
  assert.ok(results.every((it) => it.reason instanceof UnavailableError));
  assert.ok(requests.length < 1000);
});

test("a mistake is refused before any call", async (t) => {
  const { client, requests } = await standIn(t, {});
  for (const mistake of [
    () => client.send("q", undefined),
    () => client.send("q", { n: NaN }),
    () => client.send("q", new Map()),
    () => client.send("q", { file: Buffer.from("a") }),
    () => client.send("q", 1, { delay: 5 }),
    () => client.send("q", 1, { delayMs: "5" }),
    () => client.send("", 1),
    () => client.sendAll("q", [{ to: "ann" }]),
    () => client.withLock("r", { leaseMs: 30 }, () => {}),
    () => client.withLock("r", () => {}, { waitMs: 0 }),
    () => client.cache.compareAndSet("k", 1, undefined),
    async () => client.worker("q", () => {}, { concurrency: 0 }),
    async () => client.batchWorker("q", () => {}, { size: 101 }),
    () => client.reply({ properties: {} }, 1),
    async () => new Selaras({ nodes: "redis://somewhere" }),
    async () => new Selaras({ nodes: "http://:password@127.0.0.1" }),
  ]) {
    await assert.rejects(mistake, /TypeError|RangeError/, String(mistake));
  }
  assert.deepEqual(requests, []);
});

test("a batch that fails halfway says what is stored", async (t) => {
  const { client } = await standIn(t, {
    [SEND]: [{ results: new Array(100).fill(STORED) }, problem(413, "too large")],
  });
  const { message, results } = await client.sendAll("q", new Array(250).fill({ body: 1 })).catch((error) => error);
  assert.match(message, /100 of 250/);
  assert.deepEqual([results[99], results[100].status, results[249].status], ["m", 413, undefined]);
});

test("a wrong base path is no missing key", async (t) => {
  const { client } = await standIn(t, { "/cache/k": [problem(404, "not found", { detail: "no such path" })] });
  await assert.rejects(client.cache.get("k"), ProblemError);
  await assert.rejects(client.cache.delete("k"), ProblemError);
});

test("a toJSON of BigInt makes no string of a token", (t) => {
  BigInt.prototype.toJSON = () => "a string";
  t.after(() => delete BigInt.prototype.toJSON);
  assert.equal(stringify({ token: 5n }), '{"token":5}');
});

test("a function for the token that fails is asked again, and one that hangs ends with the timeout", async (t) => {
  const tokens = [() => Promise.reject(new TypeError("fetch failed")), () => "a", () => new Promise(() => {})];
  const token = () => (tokens.length > 1 ? tokens.shift() : tokens[0])();
  const { client } = await standIn(t, { [SEND]: [STORED] }, { token, timeoutMs: 2000 });
  assert.equal(await client.send("q", 1), "m");
  await assert.rejects(client.send("q", 1), { name: "UnavailableError", message: /no token/ });
});

test("an id is not repeated after the cluster may have forgotten it", async (t) => {
  const later = Date.now() + 300_000;
  const hangUpLater = () => (t.mock.method(Date, "now", () => later), HANG_UP);
  const { client } = await standIn(t, { [SEND]: [hangUpLater, STORED] }, { timeoutMs: 3_600_000 });
  await assert.rejects(client.send("q", 1), UnavailableError);
});

test("a new connection takes the last address while the threads for lookups are busy", async (t) => {
  const lookups = [(host, options, done) => done(null, [{ address: "127.0.0.1", family: 4 }])];
  const { client, requests } = await standIn(t, { [SEND]: [STORED] }, { host: "localhost", timeoutMs: 5000 });
  t.mock.method(dns, "lookup", (...all) => lookups.shift()?.(...all));
  await client.send("q", 1);
  await client.close();
  await client.send("q", 2);
  assert.notEqual(requests[0].from, requests[1].from);
});

for (const [properties, path, copied] of [
  [{ replyTo: "a", correlationId: 7 }, "/queue/produce/a", { correlationId: 7 }],
  [{ JMSReplyTo: "queue://a", JMSMessageID: "ID:1" }, "/queue/produce/a", { JMSCorrelationID: "ID:1" }],
  [
    { JMSReplyTo: "topic://a", JMSMessageID: "ID:1", JMSCorrelationID: "c" },
    "/topic/publish/a",
    { JMSCorrelationID: "c" },
  ],
]) {
  test(`a reply goes to ${Object.values(properties)[0]} with the id of its request`, async (t) => {
    const { client, bodies } = await standIn(t, { [path]: [STORED] });
    assert.equal(await client.reply({ properties }, "pong", { properties: { own: 1 } }), "m");
    assert.deepEqual(bodies(path)[0].properties, { ...copied, own: 1 });
  });
}

test("a reply to a caller that has gone is dropped, but no other refusal", async (t) => {
  const { client } = await standIn(t, { [SEND]: [problem(404, "not found"), problem(403, "no right")] });
  const request = { properties: { replyTo: "q" } };
  assert.equal(await client.reply(request, "pong"), undefined);
  await assert.rejects(client.reply(request, "pong"), { name: "NotAllowedError", message: /words about no right/ });
});

test("an address of JMS is understood for a temporary, and else warned of", async (t) => {
  const answers = { "/queue/produce/temporary-queue-1": [STORED], "/queue/produce/queue%3A%2F%2Fa": [STORED] };
  const { client, warnings } = await standIn(t, answers);
  assert.deepEqual([await client.send("queue://temporary-queue-1", 1), await client.send("queue://a", 1)], ["m", "m"]);
  assert.match(warnings.join(), /^selaras: "queue:..a" .* reply\(\)$/);
});
