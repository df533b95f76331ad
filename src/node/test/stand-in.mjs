// A stand-in for a 0.9 node without links, whose answers a test chooses. ClientCasesIT has the cases with a real cluster.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { Selaras } from "selaras";
import { sleep } from "./clock.mjs";

export const HANG_UP = Symbol();
export const GRANT = { success: true, lock_id: "L", fencing_token: 5 };
export const [SEND, CONSUME, ACK, NACK, EXTEND] = ["produce", "consume", "ack", "nack", "extend"].map(
  (verb) => `/queue/${verb}/q`,
);
export const EMPTY = { success: true, message: null };

export const delivery = (n, members) => ({
  message: n,
  message_id: `m${n}`,
  receipt: `r${n}`,
  deliveries: 1,
  ...members,
});

/** Returns an answer that names each message by its body, unless it has a refusal for that. */
export function stored(refusals = {}) {
  const result = ({ message }) => refusals[message] ?? { success: true, message_id: `id-${message}` };
  return (body) => (body.messages ? { results: body.messages.map(result) } : result(body));
}

export const problem = (status, title, members) => ({ status, title, detail: `words about ${title}`, ...members });

const onePerReceipt = ({ receipts, ...fields }) => receipts?.map((receipt) => ({ receipt, ...fields })) ?? [fields];

export async function eventually(condition) {
  for (const end = Date.now() + 20_000; !condition(); await sleep(10)) assert.ok(Date.now() < end);
}

/** Starts a node and its client. For each path there are answers, of which the last one is repeated. */
export async function standIn(test, answers, { tls, host = "127.0.0.1", ...options } = {}) {
  const requests = [];
  /** The nacks by poll_id. They are not among the requests, since any stop can cut off a poll and cause one. */
  const withdrawals = [];
  const warnings = [];
  const server = (tls ? https : http).createServer(tls ?? {}, async (request, response) => {
    const path = request.url.split("?")[0];
    const json = await text(request).catch(() => undefined);
    if (json === undefined) return; // the client has cut the request off
    if (["/link", "/receive"].includes(path)) return response.writeHead(404).end('{"title":"not found"}');
    const body = JSON.parse(json || "{}");
    const isWithdrawal = path === NACK && "poll_id" in body;
    if (isWithdrawal) withdrawals.push(body);
    else requests.push({ path, url: request.url, body, token: request.headers.authorization, from: request.socket });
    const list = answers[path] ?? [{ success: true }];
    const next = list.length > 1 && !isWithdrawal ? list.shift() : list.at(-1);
    const answer = await (typeof next === "function" ? next(body) : next);
    if (answer === HANG_UP) request.socket.destroy();
    else if (typeof answer === "string") response.writeHead(502).end(answer);
    else response.writeHead(answer.status ?? 200).end(JSON.stringify(answer));
  });
  server.keepAliveTimeout = 0; // it would go by the real clock
  await once(server.listen(0, "127.0.0.1"), "listening");
  const nodes = `${tls ? "https" : "http"}://${host}:${server.address().port}`;
  const client = new Selaras({ nodes, timeoutMs: 20_000, logger: { warn: (text) => warnings.push(text) }, ...options });
  test.after(async () => {
    await client.close();
    server.close().closeAllConnections();
  });
  /** Has a body for each message of a shared nack. */
  const bodies = (path) =>
    requests.filter((it) => it.path === path).flatMap((it) => (path === NACK ? onePerReceipt(it.body) : [it.body]));
  const receipts = (path) => bodies(path).flatMap((it) => it.receipts ?? it.receipt);
  return { client, nodes, requests, withdrawals, warnings, bodies, receipts };
}
