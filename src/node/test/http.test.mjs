import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import dns from "node:dns";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import { promisify } from "node:util";
import { Selaras, UnavailableError } from "selaras";
import { ResponseReader } from "../dist/network/response.js";
import { block } from "./clock.mjs";
import { eventually, standIn } from "./stand-in.mjs";

const OK = "HTTP/1.1 200 OK\r\n";
const WHOLE = `${OK}Content-Length: 10\r\n\r\n{"a":"ü"}`;

for (const [kind, text, isReusable] of [
  ["a length", WHOLE, true],
  ["a response of the class 100 before it", `HTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\n${WHOLE}`, true],
  ["chunks", `${OK}transfer-encoding: Chunked\r\n\r\n3;x=y\r\n{"a\r\n7\r\n":"ü"}\r\n0\r\nA: b\r\n\r\n`, true],
  ["the wish to close", WHOLE.replace(OK, `${OK}Connection: close\r\n`), false],
  ["a folded line", WHOLE.replace("Length: ", "Length:\r\n\t"), true],
  ["its length twice", WHOLE.replace(OK, `${OK}content-length: 10, 10\r\n`), true],
  [
    "chunks and a length",
    `${OK}Content-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\nA\r\n{"a":"ü"}\r\n0\r\n\r\n`,
    false,
  ],
  ["the version 1.0", WHOLE.replace("1.1", "1.0"), false],
]) {
  test(`a response with ${kind} is read in parts of any size`, () => {
    const bytes = Buffer.from(text);
    for (let size = 1; size <= bytes.length; size++) {
      const reader = new ResponseReader("GET");
      for (let at = 0; at < bytes.length; at += size) {
        assert.equal(reader.add(bytes.subarray(at, at + size)), at + size >= bytes.length);
      }
      assert.deepEqual([reader.status, reader.text, reader.isReusable], [200, '{"a":"ü"}', isReusable]);
    }
  });
}

test("a 204 has no body", () => {
  const reader = new ResponseReader("POST");
  assert.ok(reader.add(Buffer.from("HTTP/1.1 204 No Content\r\nContent-Length: 5\r\n\r\n")) && reader.isReusable);
});

test("the extensions of chunks count for the limit", () => {
  const reader = new ResponseReader("GET");
  const chunk = Buffer.from(`1;${"x".repeat(60_000)}\r\na\r\n`);
  reader.add(Buffer.from(`${OK}Transfer-Encoding: chunked\r\n\r\nFFF0000\r\n`));
  const megabyte = Buffer.alloc(1 << 20);
  for (let left = 0xfff0000; left > 0; left -= megabyte.length) reader.add(megabyte.subarray(0, left));
  reader.add(Buffer.from("\r\n"));
  assert.throws(() => [chunk, chunk].forEach((it) => reader.add(it)), /too long/);
});

/** Returns a server that refuses links, and the sockets of all other requests. */
function serverOf(onData) {
  const sockets = [];
  const server = createServer((socket) =>
    socket.on("error", String).on("data", (data) => {
      if (String(data).startsWith("GET /link ")) return socket.end("HTTP/1.1 403 No\r\nConnection: close\r\n\r\n");
      if (!sockets.includes(socket)) sockets.push(socket);
      onData(socket);
    }),
  );
  return { server, sockets };
}

/** Starts a server that answers each request with these bytes. */
async function serve(t, text, closes, timeoutMs = 20_000) {
  const { server, sockets } = serverOf((socket) => (closes ? socket.end(text) : socket.write(text)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => (server.close(), sockets.forEach((socket) => socket.destroy())));
  const client = new Selaras({ nodes: `127.0.0.1:${server.address().port}`, timeoutMs });
  return { call: () => client.call("GET", "/status"), sockets, port: server.address().port };
}

for (const [kind, text, closes, connections] of [
  ["is whole", WHOLE, false, 1],
  ["ends with its connection", `${OK}\r\n{"a":"ü"}`, true, 2],
  ["has another behind it", WHOLE + WHOLE.replace("ü", "ä"), false, 2],
]) {
  test(`two calls whose response ${kind} take ${connections} connection(s)`, async (t) => {
    const { call, sockets } = await serve(t, text, closes);
    assert.deepEqual([await call(), await call(), sockets.length], [{ a: "ü" }, { a: "ü" }, connections]);
  });
}

for (const [text, why] of [
  [`${OK}Content-Length: 11\r\n\r\n{}`, /connection has ended/],
  [`${OK}Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n`, /connection has ended/],
  [`${OK}Transfer-Encoding: chunked\r\n\r\n1\r\n{}\r\n0\r\n\r\n`, /broken chunk/],
  [`${OK}Content-Length: 2\r\nContent-Length: 3\r\n\r\n{} `, /broken Content-Length/],
  [`${OK}Content-Length: -2\r\n\r\n{}`, /broken Content-Length/],
  [`${OK}Content-Length: 999999999\r\n\r\n{}`, /too long/],
  [`${OK}Transfer-Encoding: chunked\r\n\r\nFFFFFFFFFF\r\n{}`, /too long/],
  [`${OK}Transfer-Encoding: gzip\r\nContent-Length: 2\r\n\r\n{}`, /unknown Transfer-Encoding/],
  ["HTTP/1.1 101 Switching Protocols\r\n\r\n", /no HTTP/],
  ["-ERR unknown command\r\n", /no HTTP/],
  [OK + "x".repeat(70_000), /no HTTP/],
]) {
  test(`${JSON.stringify(text.slice(-20))} ends no response`, async (t) => {
    const { call } = await serve(t, text, true, 1000);
    await assert.rejects(call(), (error) => error instanceof UnavailableError && why.test(error.message));
  });
}

test("a connection is given up before the time for which the other side keeps it", async (t) => {
  const { call, sockets } = await serve(t, WHOLE.replace(OK, `${OK}Keep-Alive: timeout=5, max=9\r\n`));
  for (const [idleMs, connections] of [
    [0, 1],
    [3900, 1],
    [4100, 2],
  ]) {
    block(idleMs);
    await call();
    assert.equal(sockets.length, connections);
  }
});

test("an idle connection is closed without another call", async (t) => {
  const { call, sockets } = await serve(t, WHOLE);
  await call();
  block(20_000);
  await eventually(() => sockets[0].destroyed);
});

test("an idle connection keeps no program alive", async (t) => {
  const { port } = await serve(t, WHOLE);
  const program = `new (require("selaras").Selaras)({ nodes: "127.0.0.1:${port}", timeoutMs: 300_000 })
    .call("GET", "/status")
    .then(() => setImmediate(() => console.log(process.getActiveResourcesInfo().join())))`;
  const { stdout } = await promisify(execFile)(process.execPath, ["-e", program], {
    cwd: new URL(".", import.meta.url),
  });
  assert.doesNotMatch(stdout, /TCP|Timeout/);
});

test("a refusal before the end of a large request is read, and ends its connection", async (t) => {
  const refusal = 'HTTP/1.1 413 Too Large\r\nContent-Length: 26\r\n\r\n{"status":413,"title":"a"}';
  const { server, sockets } = serverOf((socket) => socket.pause().write(refusal));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => (server.close(), sockets.forEach((socket) => socket.destroy())));
  const client = new Selaras({ nodes: `127.0.0.1:${server.address().port}` });
  await assert.rejects(client.send("q", "x".repeat(16 << 20)), { status: 413 });
  await assert.rejects(client.send("q", 1), { status: 413, mayHaveBeenApplied: false });
  assert.equal(sockets.length, 2);
});

for (const [host, names, serverName] of [
  ["localhost", "DNS:localhost", "localhost"],
  ["127.0.0.1", "IP:127.0.0.1", false],
  ["127.0.0.1", "DNS:localhost", undefined],
]) {
  test(`a certificate for ${names} is checked against ${host}`, async (t) => {
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout - -addext";
    const pem = execFileSync("openssl", [...request.split(" "), `subjectAltName=${names}`], { stdio: "pipe" });
    const options = { tls: { key: pem, cert: pem }, host, authority: pem, timeoutMs: 600 };
    const { client, requests } = await standIn(t, {}, options);
    t.mock.method(dns, "lookup", (name, options, done) => done(null, [{ address: "127.0.0.1", family: 4 }]));
    const call = client.call("GET", "/status");
    await (serverName === undefined ? assert.rejects(call, /certificate is not trusted/) : call);
    assert.equal(requests[0]?.from.servername, serverName);
  });
}

test("each authority of a bundle is trusted", async (t) => {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout - -addext";
  const create = () => execFileSync("openssl", `${request} subjectAltName=IP:127.0.0.1`.split(" "), { stdio: "pipe" });
  const bundle = [create(), create()];
  for (const pem of bundle) {
    const options = { tls: { key: pem, cert: pem }, host: "127.0.0.1", authority: Buffer.concat(bundle) };
    const { client, requests } = await standIn(t, {}, options);
    await client.call("GET", "/status");
    assert.equal(requests.length, 1);
  }
});

test("no method, path or token adds a line to a request", async (t) => {
  const { client, requests } = await standIn(t, {});
  await assert.rejects(client.call("GET / HTTP/1.1\r\nA:", "/status"), TypeError);
  await assert.rejects(client.call("GET", "/status HTTP/1.1\r\nA: b"), TypeError);
  await assert.rejects((await standIn(t, {}, { token: "a\r\nB: c" })).client.call("GET", "/status"), TypeError);
  assert.deepEqual(requests, []);
});
