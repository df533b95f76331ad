/**
 * What the caller may do with the queue of the page. An element with the attribute data-needs is shown, and asks the
 * node, only with that right.
 */

import { call } from './api.js';

const CACHE_MILLIS = 60_000;
/** The key of a role's rights, which hold for all queues. */
const ANY_QUEUE = '';
const byQueue = new Map();
setInterval(() => byQueue.clear(), CACHE_MILLIS);

async function readRights(queue) {
  const { role, rights } = await call('GET', `/access?${new URLSearchParams({ kind: 'queue', name: queue })}`);
  const allowed = rights.filter((it) => it.allowed).map((it) => it.right);
  byQueue.set(role === 'limited' ? queue : ANY_QUEUE, allowed);
  return allowed;
}

/** For lists that span queues: returns the set of the items' queues for which the caller has any of these rights. */
export async function queuesAllowing(items, ...wanted) {
  const allowed = new Set();
  for (const { queue } of items) {
    const rights = byQueue.get(queue) ?? byQueue.get(ANY_QUEUE) ?? await readRights(queue);
    if (wanted.some((right) => rights.includes(right))) {
      allowed.add(queue);
    }
  }
  return allowed;
}

/** Asks the node. Returns whether the rights differ from those before. */
export async function updateRights(queue) {
  const allowed = await readRights(queue);
  const before = document.body.dataset.may;
  document.body.dataset.may = allowed.length > 0 ? ['know', ...allowed].join(' ') : '';
  return document.body.dataset.may !== before;
}

/** @param right know, look, send or manage */
export function may(right) {
  return document.body.matches(`[data-may~="${right}"]`);
}

export function isAllowed(element) {
  const right = element.closest('[data-needs]')?.dataset.needs;
  return right === undefined || may(right);
}
