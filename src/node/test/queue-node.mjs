// Lets a stand-in serve queues as docs/reference/receive.md says, apart from weights.
import { ASK, CANCEL, END_OF_WAIT, NOTE, note, pushAll, REFUSE, reply, startNode } from "./linked-node.mjs";
import { delivery } from "./stand-in.mjs";

export const MODES = ["link", "http"];

export class Queues {
  ready = new Map();
  leased = new Map();
  refusals = new Map();
  acked = [];
  /** The grants that wait for a message. Each returns whether it has ended. */
  waiting = new Set();
  count = 0;
  letsGrantsStand = true;

  add(queue, ...bodies) {
    const messages = bodies.map((message) => delivery(++this.count, { message }));
    this.ready.set(queue, [...(this.ready.get(queue) ?? []), ...messages]);
    this.wake();
  }

  wake() {
    for (const attempt of this.waiting) attempt();
  }

  /** Returns the responses, of which there are none if all queues are empty. */
  lease({ max, limits = {}, queues, poll_id, leases = 0 }) {
    return queues
      .toSorted((a, b) => (b.priority ?? 0) - (a.priority ?? 0))
      .flatMap(({ queue }) => {
        const refusal = limits[queue] !== 0 && this.refusals.get(queue);
        if (refusal) return { queue, status: refusal.status, body: refusal };
        const messages = this.ready.get(queue)?.splice(0, Math.min(max, limits[queue] ?? max)) ?? [];
        max -= messages.length;
        for (const message of messages) this.leased.set(message.receipt, { queue, poll_id, message, number: leases });
        return messages.length ? { queue, status: 200, body: { messages } } : [];
      });
  }

  /** Calls back with the result. Returns functions that end the wait with and without it. */
  spend(grant, done) {
    const began = performance.now();
    let [spent, leases] = [0, 0];
    const cancel = () => (clearTimeout(timer), this.waiting.delete(attempt));
    const attempt = (isLast) => {
      const responses = this.waiting.has(attempt) && this.lease({ ...grant, max: grant.max - spent, leases });
      if (!responses || (!responses.length && !isLast)) return;
      const count = responses[0]?.body.messages?.length;
      const next_lease = grant.standing && this.letsGrantsStand && count && !isLast ? ++leases : undefined;
      if (next_lease) spent += count;
      else cancel();
      const empty = grant.queues.length > 1 ? [] : [{ queue: grant.queues[0].queue, status: 200, body: {} }];
      const { pool, number } = grant;
      const waited_ms = performance.now() - began;
      done({ pool, number, waited_ms, next_lease, responses: responses.length ? responses : empty });
    };
    const timer = setTimeout(() => attempt(true), grant.wait_ms).unref();
    this.waiting.add(attempt);
    attempt(!grant.wait_ms);
    return { cancel, end: () => attempt(true) };
  }

  /** Answers a call other than a subscription. */
  settle({ path, body: { receipt, receipts = [receipt], poll_id, from_lease = 0 } }) {
    const [, , verb, queue] = path.split("/");
    for (const [its, lease] of verb === "ack" || verb === "nack" ? this.leased : []) {
      const isWithdrawn = lease.poll_id === poll_id && lease.queue === queue && lease.number >= from_lease;
      if (!receipts.includes(its) && !isWithdrawn) continue;
      this.leased.delete(its);
      if (verb === "ack") this.acked.push(lease.message.message);
      else this.ready.get(queue).unshift(lease.message);
    }
    this.wake();
    return { success: true };
  }
}

class Subscription {
  pools = new Map();

  constructor(queues, send) {
    Object.assign(this, { queues, send });
  }

  take({ credit = [], end = [], drop = [] }) {
    for (const grant of credit) {
      const known = this.pools.get(grant.pool);
      if (known?.number === grant.number && known.standing) {
        known.max = Math.max(known.max, grant.max);
        this.queues.wake();
      }
      if (known?.number >= grant.number) continue;
      const whole = { ...grant, queues: grant.queues ?? known.queues };
      this.pools.set(grant.pool, Object.assign(whole, this.queues.spend(whole, this.send)));
    }
    for (const { pool, number } of end) if (this.pools.get(pool)?.number === number) this.pools.get(pool).end();
    for (const pool of drop) this.pools.delete(pool);
  }

  close() {
    this.pools.forEach((it) => it.cancel());
  }
}

export async function startQueueNode(t, mode = "link", queues = new Queues()) {
  const node = Object.assign(await startNode(t), { queues, subscriptions: new Map(), takesCarried: true });
  if (mode === "http") node.upgrade = REFUSE;
  node.answer = (request, response) =>
    new Promise((done) => {
      if (request.path === "/role") return done({ master_epoch: node.epoch });
      if (request.path !== "/receive") return done(queues.settle(request));
      const results = [];
      const end = () => (subscription.close(), done({ results }));
      const subscription = new Subscription(queues, (it) => results.push(it) && queueMicrotask(end));
      response.on("close", () => subscription.close());
      subscription.take(request.body);
    });
  node.serve = (asked, link) => {
    const { type, id, path, body } = asked;
    if (!link.calls) link.on("close", () => link.calls.forEach((it) => it.close())).calls = new Map();
    const call = link.calls.get(id);
    if (type === CANCEL || type === END_OF_WAIT) call?.close();
    if (type === END_OF_WAIT) link.send(reply(id, { results: [] }));
    if (type === NOTE) Object.keys(body).length ? call.take(body) : link.send(note(id, {}));
    if (type !== ASK) return;
    if (path === "/receive") {
      const pushed = (it) => ({ ...it, pushed: it.body.messages?.length, body: pushAll(link, id, it.body) });
      const send = (it) => link.send(note(id, { results: [{ ...it, responses: it.responses.map(pushed) }] }));
      const subscription = new Subscription(queues, send);
      link.calls.set(id, subscription);
      node.subscriptions.set(body.subscription, subscription);
      return subscription.take(body);
    }
    link.send(reply(id, queues.settle(asked)));
    if (body.credit && node.takesCarried)
      node.subscriptions.get(body.credit.subscription)?.take({ credit: [body.credit] });
  };
  return node;
}
