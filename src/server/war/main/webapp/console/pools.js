/** The worker pools of all instances, or those that serve one queue. The section is hidden while there are none. */

import { call, queryOf } from './api.js';
import { cell, fewAtFirst, lines, row, rowHead, updateChildren } from './rows.js';
import { count, duration, el, number, write } from './text.js';
import { poll } from './polling.js';

const INTERVAL_MILLIS = 5_000;

export function showPools(section, queue) {
  section.append(document.getElementById('pool-table').content.cloneNode(true));
  const show = fewAtFirst(section.querySelector('.more'), (pools) =>
    updateChildren(section.querySelector('tbody'), pools, ({ key }) => key, createRow, updateRow));
  poll(INTERVAL_MILLIS, async () => {
    const { pools } = await call('GET', `/queues/pools?${queryOf({ queue })}`);
    const slots = pools.reduce((sum, pool) => sum + pool.concurrency, 0);
    show(pools.map((pool, i) => ({ ...pool, key: `${i} ${pool.name}` })));
    write(section.querySelector('h2 small'), `${count(pools.length, 'pool', 'pools')} · ${count(slots, 'slot', 'slots')}`);
    section.hidden = pools.length === 0;
  }, section.querySelector('.trouble'));
}

function createRow({ name }) {
  return row(
    rowHead(el('bdi', {}, name)),
    cell('From', { className: 'line from' }),
    cell('Busy slots', { className: 'figure busy' }),
    cell('Queues', { className: 'members' }),
    cell('Seen', { className: 'figure seen' }));
}

/** A pool of very quick handlers holds more messages than it has slots. */
function updateRow(tr, pool) {
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  const more = pool.queue_count - pool.queues.length;
  put('from', [pool.principal, pool.address].filter(Boolean).join(' at '));
  put('busy', `${number(Math.min(pool.in_flight, pool.concurrency))} of ${number(pool.concurrency)}`);
  lines(tr.querySelector('.members'), [...pool.queues.map(describe), ...(more > 0 ? [`and ${number(more)} more`] : [])]);
  put('seen', pool.in_flight > 0 ? 'now' : `${duration(pool.subscribed_ago_ms)} ago`);
}

function describe({ queue, priority, weight, in_flight: held }) {
  return [queue, held > 0 && `${number(held)} in flight`, priority > 0 && `priority ${priority}`, weight > 1 && `weight ${weight}`]
    .filter(Boolean).join(' · ');
}
