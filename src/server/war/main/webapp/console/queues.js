/** The queues, page by page, with a search. Those that need attention come first. */

import { call, queryOf } from './api.js';
import { count, write } from './text.js';
import { createRow, updateRow } from './queue-row.js';
import { updateChildren } from './rows.js';
import { Pager } from './pager.js';
import { poll } from './polling.js';

const PAGE_SIZE = 20;
const INTERVAL_MILLIS = 2_000;

const section = document.getElementById('queues');
const body = section.querySelector('tbody');
const search = document.getElementById('queue-search');
const empty = section.querySelector('.empty');
const pager = new Pager(section.querySelector('.pager'), () => refresh());
const refresh = poll(INTERVAL_MILLIS, load, section.querySelector('.trouble'));

search.addEventListener('input', () => {
  pager.reset();
  refresh();
});
search.form.addEventListener('submit', (event) => event.preventDefault());

export function showQueueSums(queues) {
  const text = !queues || queues.pending ? '' : [
    queues.all ? count(queues.queues, 'queue', 'queues') : count(queues.queues, 'available queue', 'available queues'),
    count(queues.depth, 'message', 'messages'),
    count(queues.dead, 'dead letter', 'dead letters'),
  ].join(' · ');
  write(document.getElementById('queues-sum'), text);
}

async function load() {
  const after = pager.after;
  const contains = search.value;
  const query = queryOf({ order: 'attention', awaited: true, max: PAGE_SIZE, skip: after, contains });
  const { queues, unavailable } = await call('GET', `/queues?${query}`);
  if (queues.length === 0 && after !== '') {
    pager.reset();
    refresh();
  } else if (after === pager.after && contains === search.value) {
    updateChildren(body, queues, (queue) => queue.queue, ({ queue }) => createRow(queue, refresh), updateRow);
    pager.show(queues.length < PAGE_SIZE ? null : Number(after) + PAGE_SIZE);
    empty.hidden = queues.length > 0;
    write(empty, contains === '' ? 'No queues yet.' : 'No queue has this text in its name.');
  }
  return { unavailable };
}
