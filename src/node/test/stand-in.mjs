// A stand-in for a node without links, whose answers a test chooses. ClientCasesIT has the cases with a real cluster.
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

/** Takes the response to each grant from the answers for its queue's consume call. A pool has only one queue here. */
async function receive(ask, { credit }) {
  const answers = await Promise.all(credit.map((it) => ask(`/queue/consume/${it.queues[0].queue}`, it)));
  const results = credit.map(({ pool, number, queues: [{ queue }] }, place) => {
    const body = answers[place];
    return { pool, number, responses: [{ queue, status: body.status ?? 200, body }] };
  });
  return answers.includes(HANG_UP) ? HANG_UP : { results };
}

/** Starts a node and its client. For each path there are answers, of which the last one is repeated. */
export async function standIn(test, answers, { tls, host = "127.0.0.1", ...options } = {}) {
  const requests = [];
  /** The nacks by poll_id. They are not among the requests, since any stop can cut off a poll and cause one. */
  const withdrawals = [];
  const warnings = [];
  const answerTo = (request, url, body) => {
    const path = url.split("?")[0];
    const isWithdrawal = path === NACK && "poll_id" in body;
    if (isWithdrawal) withdrawals.push(body);
    else requests.push({ path, url, body, token: request.headers.authorization, from: request.socket });
    const list = answers[path] ?? [{ success: true }];
    const next = list.length > 1 && !isWithdrawal ? list.shift() : list.at(-1);
    return typeof next === "function" ? next(body) : next;
  };
  const server = (tls ? https : http).createServer(tls ?? {}, async (request, response) => {
    const json = await text(request).catch(() => undefined);
    if (json === undefined) return; // the client has cut the request off
    if (request.url === "/link") return response.writeHead(404).end('{"title":"not found"}');
    const [ask, body] = [answerTo.bind(null, request), JSON.parse(json || "{}")];
    const answer = await (request.url === "/receive" ? receive(ask, body) : ask(request.url, body));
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
