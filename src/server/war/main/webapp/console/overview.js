/** Whether all is well, at the top of every page, and what needs attention. */

import { call } from './api.js';
import { findings, verdict } from './attention.js';
import { addressOfJob, addressOfQueue } from './view.js';
import { count, duration, el, size, write } from './text.js';
import { acrossQueues, poll } from './polling.js';
import { fewAtFirst, updateChildren } from './rows.js';

/** A node looks for joins in every queue. */
const JOINS_INTERVAL_MILLIS = 15_000;
const JOINS_CHECKED = 100;
const NOTABLE_AGE_MILLIS = 2_000;

const section = document.getElementById('health');
const showFindings = fewAtFirst(document.getElementById('attention-more'), (shown) =>
  updateChildren(document.getElementById('attention'), shown, ({ key }) => key, createItem, updateItem));
const verdicts = [document.getElementById('verdict'), document.getElementById('verdict-short')];

let snapshot = null;
/** Undefined until the node was asked, and null while it gives no answer. */
let joins;

poll(acrossQueues(JOINS_INTERVAL_MILLIS), async () => {
  joins = await call('GET', `/joins?max=${JOINS_CHECKED}&partial=true`).then((answer) => answer.joins, () => null);
  show();
}, document.getElementById('health-trouble'));

export function showOverview(latest) {
  snapshot = latest;
  show();
}

/** Without a connection, nothing says that all is still well. */
export function showUnknown() {
  snapshot = null;
  showVerdict({ state: 'waiting', text: 'The state is unknown' });
}

function show() {
  if (!snapshot) {
    return;
  }
  const all = findings(snapshot, snapshot.queues?.limits ?? { findings: [] }, joins);
  const isChecking = joins === undefined || snapshot.queues?.pending;
  showVerdict(isChecking && all.length === 0 ? { state: 'waiting', text: 'Checking…' } : verdict(all, snapshot.queues));
  write(document.getElementById('facts'), facts(snapshot));
  showFindings(all.map((it, i) => ({ ...it, key: JSON.stringify([i, it.page, it.queue, it.state, it.join]) })));
}

function showVerdict({ state, text }) {
  section.dataset.state = state;
  for (const element of verdicts) {
    element.dataset.state = state;
    write(element, text);
  }
}

function facts({ nodes, status, locks, queues }) {
  const { masters } = status.redis;
  const sum = (member) => masters.reduce((all, master) => all + master[member], 0);
  const limit = sum('max_bytes') > 0 ? ` of ${size(sum('max_bytes'))}` : '';
  return [
    `${nodes.filter(({ state }) => state === 'ready').length} of ${count(nodes.length, 'node', 'nodes')} ready`,
    sum('used_bytes') > 0 && `Redis uses ${size(sum('used_bytes'))}${limit}`,
    `${count(locks.held, 'lock', 'locks')} held`,
    queues?.age_ms > NOTABLE_AGE_MILLIS && `queues checked ${duration(queues.age_ms)} ago`,
  ].filter(Boolean).join(' · ');
}

function createItem({ page, queue, state, join }) {
  const item = el('li', {}, el('span', { className: 'state' }));
  if (join !== undefined) {
    item.append(el('a', { href: addressOfJob(queue, join), 'aria-label': `Open the join ${join}` }, 'Open the join'));
  } else if (queue !== undefined) {
    item.append(el('a', { href: addressOfQueue(queue, { state }), 'aria-label': `Open the queue ${queue}` }, 'Open the queue'));
  } else if (page) {
    item.append(el('a', { href: `?page=${page}`, 'data-page': page }, `Open the ${page}`));
  }
  return item;
}

function updateItem(item, { headline, text }) {
  item.firstChild.dataset.state = headline ? 'silent' : 'not_ready';
  write(item.firstChild, text);
}
