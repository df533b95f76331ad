// The link and its opening. ClientCasesIT has the cases with a real cluster.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { promisify } from "node:util";
import { block, sleep } from "./clock.mjs";
import { FrameReader } from "../dist/network/frames.js";
import { ASK, clientOf, frame, LAST_PART, note, PART, push, REFUSE, reply, startNode } from "./linked-node.mjs";
import { CONSUME, delivery, eventually, problem, SEND } from "./stand-in.mjs";

async function awaitLink(client) {
  for (let sent = 0; (await client.send("q", 0)) !== "link"; await sleep(20)) assert.ok(++sent < 500);
}

async function linked(t, options) {
  const node = await startNode(t);
  const client = clientOf(t, [node], options);
  assert.equal(await client.send("q", 0), "link");
  node.frames.length = 0;
  return { node, client };
}

/** Lets the node react differently to the next frame. */
function next(node, serve) {
  const usual = node.serve;
  node.serve = (...all) => ((node.serve = usual), serve(...all));
}

test("all calls wait for one slow handshake", async (t) => {
  const nodes = [await startNode(t), await startNode(t)];
  nodes[0].upgrade = (accept) => sleep(900).then(accept);
  const client = clientOf(t, nodes);
  // the hundredth call would ask for the roles, over HTTP
  const ids = await Promise.all(Array.from({ length: 99 }, (_, n) => client.send(`q${n}`, n)));
  assert.deepEqual([new Set(ids), nodes[0].sockets.length], [new Set(["link"]), 1]);
});

test("the link carries what its welcome names, and one connection the rest", async (t) => {
  const { node, client } = await linked(t);
  const [large, paths] = ["é".repeat(60_000), ["/job/q/1", "/job/q", "/queue/stats/q", "/lock/a"]];
  const calls = [...paths, ...paths].map((it) => client.call("GET", it));
  const answers = await Promise.all([...calls, client.send("q", large), client.send("q", large + large)]);
  assert.equal(answers.map((it) => (it.message_id ?? it)[0]).join(""), "lhhhlhhhlh");
  assert.deepEqual([node.sockets.length, node.frames.at(-1).body.message], [2, large]);
});

test("a wait without a frame does not block the second connection", async (t) => {
  const { node, client } = await linked(t);
  node.answer = ({ path }) => (path === "/wait" ? eventually(() => node.requests.length > 1).then(() => ({})) : {});
  await Promise.all([client.call("POST", "/wait", {}, { waitMs: 60_000 }), client.declareQueue("q")]);
});

test("the link moves to the node beside the Redis master", async (t) => {
  const nodes = [await startNode(t), await startNode(t), await startNode(t)];
  const client = clientOf(t, nodes);
  for (const [index, node] of nodes.entries()) {
    node.epoch = index + 1;
    node.frames.length = 0;
    block(10_000);
    for (let sent = 0; node.frames.length < 20; await sleep(5, client.send("q", 0))) assert.ok(++sent < 2000);
  }
  assert.ok(nodes.every((it) => it.sockets.length <= 2));
});

for (const [what, upgrade] of Object.entries({
  refuses: REFUSE,
  resets: (_, socket) => socket.destroy(),
  swallows: () => {},
})) {
  test(`behind a gateway that ${what} upgrades, calls use HTTP until that is corrected`, async (t) => {
    const node = await startNode(t);
    const usual = node.upgrade;
    node.upgrade = upgrade;
    const client = clientOf(t, [node]);
    for (let n = 0; n < 40; n++) assert.equal(await sleep(5, await client.send("q", n)), "http");
    assert.ok(node.upgrades <= 4);
    node.upgrade = usual;
    await awaitLink(client);
  });
}

test("a call that is too large for a gateway is repeated over HTTP, and small ones keep a link", async (t) => {
  const { node, client } = await linked(t);
  const { serve } = node;
  node.serve = (frame, link) => (frame.body?.message.length ? link.close(1009) : serve(frame, link));
  const large = "é".repeat(40_000);
  const ways = [await client.send("q", large), await client.send("q", large), await client.send("q", 1)];
  assert.deepEqual([ways, node.upgrades], [["http", "http", "link"], 2]);
});

test("calls use HTTP if links keep breaking before they carry anything", async (t) => {
  const node = await startNode(t);
  node.serve = (_, link) => link.terminate();
  assert.equal(await clientOf(t, [node]).send("q", 1), "http");
});

for (const [what, serve, way] of [
  ["breaks", (_, link) => link.terminate(), "link"],
  ["is closed", (_, link) => link.close(), "link"],
  ["falls silent", (_, link) => link.pause(), "link"],
  ["truncates its reply", ({ id }, link) => link.send(reply(id, { message_id: "link" }).subarray(0, -1)), "link"],
  ["sends text", (_, link) => link.send("hello"), "link"],
  ["declines it", ({ id }, link) => link.send(reply(id, { status: 0 })), "http"],
  ["has an expired token", ({ id }, link) => link.send(reply(id, problem(401, "invalid token"))), "http"],
]) {
  test(`a send whose link ${what} is repeated on a new connection with the same request id`, async (t) => {
    const { node, client } = await linked(t);
    next(node, serve);
    assert.equal(await client.send("q", "é😀"), way);
    assert.deepEqual([...node.frames, ...node.requests].findLast((it) => it.path === SEND).body, node.frames[0].body);
    assert.equal(node.sockets.length, 2);
  });
}

for (const [what, serve] of Object.entries({
  "a full queue": ({ id }, link) => link.send(reply(id, problem(429, "queue full"))),
  "an overloaded node": ({ id }, link) => link.send(reply(id, problem(429, "too many waiters"))),
  "a call that times out": () => {},
})) {
  test(`${what} opens no connection`, async (t) => {
    const { node, client } = await linked(t);
    next(node, serve);
    assert.deepEqual([await client.send("q", 1), node.sockets.length], ["link", 1]);
  });
}

test("behind one address, a link is replaced after a 503, but not again at once", async (t) => {
  const { node, client } = await linked(t);
  let refusals = 4;
  node.serve = ({ id }, link) => link.send(reply(id, refusals-- ? problem(503, "no quorum") : { message_id: "m" }));
  block(5000);
  assert.deepEqual([await client.send("q", 1), node.sockets.length], ["m", 2]);
});

test("behind one address, handshakes that meet a silent node fail no call", async (t) => {
  const node = await startNode(t);
  const { answer, upgrade } = node;
  node.upgrade = (accept) => node.sockets.length > 3 && upgrade(accept);
  node.answer = () => (node.sockets.length > 3 ? answer() : new Promise(() => {}));
  assert.equal(await clientOf(t, [node], { timeoutMs: 10_000 }).send("q", 1), "link");
});

test("the next link resumes the TLS session", async (t) => {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout - -addext";
  const pem = execFileSync("openssl", `${request} subjectAltName=IP:127.0.0.1`.split(" "), { stdio: "pipe" });
  const node = await startNode(t, { key: pem, cert: pem });
  const client = clientOf(t, [node], { authority: pem });
  next(node, (_, link) => link.terminate());
  await client.send("q", 1);
  assert.equal(node.sockets[1].isSessionReused(), true);
});

test("an idle link keeps no program alive", async (t) => {
  const program = `new (require("selaras").Selaras)({ nodes: "${(await startNode(t)).address}", timeoutMs: 300_000 })
    .send("q", 1)
    .then((id) => setImmediate(() => console.log(id, process.getActiveResourcesInfo().join())))`;
  const cwd = new URL(".", import.meta.url);
  assert.match(
    (await promisify(execFile)(process.execPath, ["-e", program], { cwd })).stdout,
    /^link (?!.*(TCP|Time))/,
  );
});

test("a reply may come in parts and fragments, with pings in between", async (t) => {
  const { node, client } = await linked(t);
  const long = "é".repeat(20_000);
  const pong = once([...node.links.clients][0], "pong");
  node.serve = ({ id }, link) => {
    const whole = reply(id, { message_id: long });
    link.send(frame(PART, id, whole.subarray(0, 100)), { fin: false });
    link.ping("alive?");
    link.send(whole.subarray(100, 30_001), { fin: true });
    link.send(frame(LAST_PART, id, whole.subarray(30_001)));
  };
  assert.equal(await client.send("q", 1), long);
  assert.equal(String(await pong), "alive?");
});

test("the consume call of an application gets the body of HTTP", async (t) => {
  const { node, client } = await linked(t);
  const labelled = delivery(1, { properties: { a: { type: "string", value: "b", label: "c" } } });
  node.answer = () => labelled;
  assert.deepEqual(await client.call("POST", CONSUME), labelled);
});

test("pushes are limited until their note comes", () => {
  const [reader, padded] = [new FrameReader(), Buffer.concat([push(1, delivery(1))], 1 << 20)];
  const read = (count) => Array.from({ length: count }, () => reader.read(padded));
  for (const _ of [1, 2]) {
    read(200);
    assert.deepEqual(
      [reader.hasBegun(1), reader.read(note(1, {})).pushes.length, reader.hasBegun(1)],
      [true, 200, false],
    );
  }
  assert.throws(() => read(256), /too large/);
});

test("each call has its own token, and never inherits that of the handshake", async (t) => {
  let token = "ann";
  const { node, client } = await linked(t, { token: () => token });
  token = "bob";
  await client.send("q", 1);
  token = "";
  assert.equal(await client.send("q", 2), "http");
  assert.deepEqual(
    node.frames.map((it) => it.token),
    ["Bearer bob"],
  );
});

/** Lets ten seconds pass, and waits until the client has read the reply to its ping. */
async function nextPing(link) {
  block(10_000);
  await once(link, "ping");
  link.ping();
  await once(link, "pong");
}

test("a link stays open through a pause of minutes", async (t) => {
  const { node, client } = await linked(t);
  for (let n = 0; n < 20; n++) await nextPing([...node.links.clients][0]);
  assert.equal(await client.send("q", 1), "link");
});

test("a link that was closed as unused reopens without a pause", async (t) => {
  const { node, client } = await linked(t);
  const [link] = node.links.clients;
  for (let n = 0; n < 29; n++) await nextPing(link);
  block(10_000);
  await once(link, "close");
  assert.equal(await client.send("q", 1), "link");
});

test("a result that was buffered during a long freeze does not make the link trusted again", async (t) => {
  const { node, client } = await linked(t);
  const usual = node.serve;
  node.serve = ({ id }, link) => {
    node.serve = usual;
    link.send(push(id, delivery(1)));
    link.send(
      note(id, { results: [{ pool: 1, number: 1, responses: [{ queue: "q", status: 200, pushed: 1, body: {} }] }] }),
    );
    block(30_000);
  };
  const sent = new Promise((resolve) => client.worker("q", () => resolve(client.send("q", 1))));
  assert.deepEqual([await sent, node.upgrades], ["link", 2]);
});

test("a link that the node may have dropped while the event loop was blocked is closed unused", async (t) => {
  const { node, client } = await linked(t);
  const closed = once([...node.links.clients][0], "close");
  block(130_000);
  assert.equal(await client.send("q", 1), "link");
  assert.equal((await closed)[0], 1000);
});
