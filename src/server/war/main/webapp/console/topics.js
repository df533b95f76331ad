/** The topics, page by page, with their subscriptions and the queues that hold them up. */

import { summarizeDiscards } from './discards.js';
import { call } from './api.js';
import { cell, lines, row, rowHead, updateChildren } from './rows.js';
import { count, duration, el, number, write } from './text.js';
import { limitCells, updateLimitCells } from './limits.js';
import { Pager } from './pager.js';
import { poll } from './polling.js';

const PAGE_SIZE = 20;
const INTERVAL_MILLIS = 2_000;
const TROUBLES = { 'full': 'is full', 'failing': 'cannot be written', 'no queue': 'does not exist' };

const section = document.getElementById('topics');
const body = section.querySelector('tbody');
const pager = new Pager(section.querySelector('.pager'), () => refresh());
const refresh = poll(INTERVAL_MILLIS, load, section.querySelector('.trouble'));

async function load() {
  const after = pager.after;
  const query = new URLSearchParams({ max: PAGE_SIZE, partial: true });
  if (after !== '') {
    query.set('after', after);
  }
  const { topics, unavailable } = await call('GET', `/topics?${query}`);
  if (topics.length === 0 && after !== '') {
    pager.reset();
    refresh();
  } else if (after === pager.after) {
    updateChildren(body, topics, (topic) => topic.topic, createRow, updateRow);
    pager.show(topics.length < PAGE_SIZE ? null : topics.at(-1).topic);
    section.querySelector('.empty').hidden = topics.length > 0 || Boolean(unavailable);
  }
  return { unavailable };
}

function createRow({ topic }) {
  const head = rowHead(topic);
  head.append(el('small', { className: 'why' }));
  return row(
    head,
    cell('Subscriptions', { className: 'subscriptions' }),
    cell('Waiting', { className: 'figure depth' }),
    cell('Published', { className: 'figure published' }),
    ...limitCells());
}

function updateRow(line, topic) {
  const troubles = [...topic.subscriptions, ...topic.leaving ?? []].filter(({ state }) => state !== 'ok');
  const obstacles = troubles.map(({ queue, state }) => `${queue} ${TROUBLES[state]}`);
  write(line.querySelector('.why'), [...obstacles, summarizeDiscards(topic)].filter(Boolean).join(', '));
  lines(line.querySelector('.subscriptions'), topic.subscriptions.map(describe));
  write(line.querySelector('.depth'), number(topic.depth));
  write(line.querySelector('.published'), number(topic.published));
  updateLimitCells(line, topic);
}

function describe({ queue, filter, backlog, oldest_age_ms: age }) {
  const behind = backlog > 0 && `${count(backlog, 'message', 'messages')} and ${duration(age)} behind`;
  return [queue, filter, behind].filter(Boolean).join(' · ');
}
