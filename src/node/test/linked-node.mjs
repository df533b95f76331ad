// A stand-in for a node with links, on the WebSocket server of the package ws.
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { Selaras } from "selaras";
import { WebSocketServer } from "ws";
import "./clock.mjs";

export const [WELCOME, ASK, CANCEL, PUSH, REPLY, PART, LAST_PART, END_OF_WAIT, NOTE] = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const VERBS = ["produce", "consume", "ack", "nack", "extend", "heartbeat"];
const OPERATIONS = [
  "POST /lock",
  "POST /unlock",
  "GET /job//",
  "POST /receive",
  ...VERBS.map((it) => `POST /queue/${it}/`),
];

const number = (value) => Buffer.from((value >>> 0).toString(16).padStart(8, "0"), "hex");
const string = (value) => Buffer.concat([number(Buffer.byteLength(value)), Buffer.from(value)]);
export const frame = (type, id, ...fields) => Buffer.concat([Buffer.of(type), number(id), ...fields]);
export const note = (id, body) => frame(NOTE, id, string(JSON.stringify(body)));
export const reply = (id, body, isLeaving = false) =>
  frame(REPLY, id, number(body.status ?? 200), string(""), number(Number(isLeaving)), string(JSON.stringify(body)));

export function push(id, { message, deliveries, priority = 4, expires_at = 0, properties = {}, ...texts }) {
  const strings = (...names) => names.map((it) => string(texts[it] ?? ""));
  const types = { string: "string", boolean: "boolean", number: "long" };
  const list = Object.entries(properties).map(([name, it]) => [name, it.type ?? types[typeof it], `${it.value ?? it}`]);
  return frame(
    PUSH,
    id,
    ...[...strings("message_id", "receipt"), number(deliveries), ...strings("key"), number(priority)],
    ...[number(expires_at / 2 ** 32), number(expires_at), ...strings("traceparent", "tracestate")],
    ...[number(list.length), ...list.flat().map(string), string(JSON.stringify(message))],
    ...(texts.job_id ? strings("name", "job_id") : strings("name")),
  );
}

/** Pushes the messages of a response, and returns the rest of its body. */
export function pushAll(link, id, { messages = [], ...rest }) {
  for (const message of messages) link.send(push(id, message));
  const checkpoints = messages
    .filter((it) => "checkpoint" in it)
    .map(({ receipt, checkpoint }) => ({ receipt, checkpoint }));
  return checkpoints.length ? { ...rest, checkpoints } : rest;
}

function decode(data) {
  let at = 5;
  const next = () => data.toString("utf8", at + 4, (at += 4 + data.readInt32BE(at)));
  const [type, id] = [data[0], data.readInt32BE(1)];
  if (type === NOTE) return { type, id, body: JSON.parse(next()) };
  if (type !== ASK) return { type, id };
  const [method, url, token, body] = [next(), next(), next(), JSON.parse(next() || "{}")];
  return { type, id, method, url, path: url.split("?")[0], token, body, features: data.readInt32BE(at + 8) };
}

/** Starts a node whose message ids tell how a message has arrived. A test can replace each of its reactions. */
export async function startNode(t, tls) {
  const node = { requests: [], frames: [], sockets: [], upgrades: 0, operations: OPERATIONS };
  node.serve = ({ type, id }, link) => type === ASK && link.send(reply(id, { message_id: "link" }));
  node.answer = () => ({ message_id: "http", master_epoch: node.epoch });
  node.upgrade = (accept) => accept();
  const server = (tls ? https : http).createServer(tls ?? {}, async (request, response) => {
    const asked = {
      url: request.url,
      path: request.url.split("?")[0],
      body: JSON.parse((await text(request)) || "{}"),
    };
    node.requests.push(asked);
    const answer = await node.answer(asked, response);
    if (typeof answer === "number") return response.writeHead(answer).end("<html>the page of a gateway</html>");
    response.writeHead(answer.status ?? 200).end(JSON.stringify(answer));
  });
  node.links = new WebSocketServer({ noServer: true });
  const welcome = (link) => {
    link.send(frame(WELCOME, 0, number(node.operations.length), ...node.operations.map(string), number(0)));
    link.on("message", (data) => node.frames.push(decode(data)) && node.serve(decode(data), link));
  };
  server.on(tls ? "secureConnection" : "connection", (socket) => node.sockets.push(socket.on("error", () => {})));
  server.on("upgrade", (request, socket, head) => {
    node.upgrades++;
    node.upgrade(() => node.links.handleUpgrade(request, socket, head, welcome), socket);
  });
  server.keepAliveTimeout = 0; // it would go by the real clock
  await once(server.listen(0, "127.0.0.1"), "listening");
  node.clients = [];
  t.after(async () => {
    await Promise.all(node.clients.map((it) => it.close({ graceMs: 0 })));
    server.close();
    node.sockets.forEach((it) => it.destroy());
  });
  return Object.assign(node, { address: `http${tls ? "s" : ""}://127.0.0.1:${server.address().port}` });
}

export const REFUSE = (_, socket) => socket.end("HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n");

/** Returns a client that starts at the first node, and has its `warnings`. */
export function clientOf(t, nodes, options) {
  const warnings = [];
  const random = t.mock.method(Math, "random", () => 0);
  const logger = { warn: (it) => warnings.push(it) };
  const client = new Selaras({ nodes: nodes.map((it) => it.address), timeoutMs: 20_000, logger, ...options });
  random.mock.restore();
  nodes[0].clients.push(client);
  return Object.assign(client, { warnings });
}
