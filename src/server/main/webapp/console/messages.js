/** A dialog with the oldest available messages of a queue, or with its dead letters. */

import { call, segment } from './api.js';
import { attempt } from './journal.js';
import { action } from './rows.js';
import { confirm } from './confirm.js';
import { count, duration, el, number } from './text.js';

const PEEK_SIZE = 10;
const PAGE_SIZE = 20;
const MAX_CHARACTERS = 4_000;
/** The API shortens a page only above this length. */
const FULL_PAGE_CHARACTERS = 200_000;

const dialog = document.getElementById('messages');
const title = document.getElementById('messages-title');
const trouble = dialog.querySelector('.trouble');
const empty = dialog.querySelector('.empty');
const more = document.getElementById('messages-more');
const all = document.getElementById('redrive-all');
/** Each load has a list element of its own, so that a late answer does not show up in the next one. */
let list = document.getElementById('messages-list');

document.getElementById('messages-close').addEventListener('click', () => dialog.close());

export function openMessages(queue) {
  openDialog(`The next messages of ${queue}`, 'There is none available.');
  all.hidden = true;
  load(async (shown) => {
    const { messages } = await call('GET', `/queue/peek/${segment(queue)}?max=${PEEK_SIZE}`);
    shown.append(...messages.map((message) => entry(message, messageFacts(message))));
  });
}

/** @param onChange called when letters were sent again or deleted */
export function openDead(queue, onChange) {
  openDialog(`Dead letters of ${queue}`, 'There is none.');
  const loadMore = () => load((shown) => loadPage(queue, shown, settle));
  /** Removes a letter, or all without one, if the operator confirms the change and it succeeds. */
  const settle = async (change, letter, item) => {
    if (await change(queue, letter)) {
      title.focus();
      list.replaceChildren(...[...list.children].filter((other) => letter && other !== item));
      onChange();
      if (list.children.length === 0) { // more may be left than were shown or sent at once
        loadMore();
      }
    }
  };
  all.onclick = () => settle(confirmRedrive, null);
  more.onclick = loadMore;
  loadMore();
}

async function loadPage(queue, shown, settle) {
  const last = shown.lastElementChild;
  const from = last ? `&after=${segment(last.dataset.id)}` : '';
  const { messages } = await call('GET', `/queue/dead/${segment(queue)}?max=${PAGE_SIZE}${from}`);
  if (shown !== list) {
    return;
  }
  shown.append(...messages.map((letter) => deadLetterEntry(letter, settle)));
  more.hidden = messages.length < PAGE_SIZE && JSON.stringify(messages).length < FULL_PAGE_CHARACTERS;
  all.hidden = false;
}

function deadLetterEntry(letter, settle) {
  const item = entry(letter, deadLetterFacts(letter), el('div', { className: 'buttons' },
    action('Redrive…', `Redrive ${letter.message_id}`, () => settle(confirmRedrive, letter, item)),
    action('Delete…', `Delete ${letter.message_id}`, () => settle(confirmDelete, letter, item), 'danger')));
  if (letter.error !== undefined) {
    item.firstChild.after(el('p', { className: 'error' }, el('b', {}, 'Error: '), letter.error));
  }
  return item;
}

async function confirmDelete(queue, { message_id: id }) {
  const sure = await confirm({ title: `Delete ${id}?`, text: 'A deleted letter cannot be restored.', verb: 'Delete' });
  return sure && attempt('Delete', async () => {
    const { purged } = await call('DELETE', `/queue/dead/${segment(queue)}?message_id=${segment(id)}`);
    return `${count(purged, 'dead letter', 'dead letters')} of ${queue} deleted`;
  });
}

async function confirmRedrive(queue, letter) {
  const sure = await confirm({
    title: letter ? `Send ${letter.message_id} again?` : `Send all dead letters of ${queue} again?`,
    text: `To ${queue}, as ${letter ? 'a new message' : 'new messages'}, with a new count of deliveries.`,
    verb: letter ? 'Redrive' : 'Redrive all',
    harmless: true,
  });
  const body = letter ? { message_id: letter.message_id } : {};
  return sure && attempt('Redrive', async () => {
    const { redriven: sent } = await call('POST', `/queue/redrive/${segment(queue)}`, body);
    return `${count(sent, 'dead letter', 'dead letters')} of ${queue} sent again`;
  });
}

function openDialog(heading, emptyText) {
  title.textContent = heading;
  empty.textContent = emptyText;
  const fresh = el('ol', { id: 'messages-list', className: 'messages' });
  list.replaceWith(fresh);
  list = fresh;
  dialog.querySelector('.outcome').textContent = '';
  [more, all, trouble, empty].forEach((part) => { part.hidden = true; });
  dialog.showModal();
  title.focus();
}

async function load(work) {
  const shown = list;
  const failure = await work(shown).then(() => null, (why) => why);
  if (shown === list) {
    trouble.textContent = failure ? `Not shown: ${failure.message}.` : '';
    trouble.hidden = !failure;
    showWhetherEmpty();
  }
}

function showWhetherEmpty() {
  const nothing = list.children.length === 0;
  empty.hidden = !nothing || !trouble.hidden;
  all.hidden ||= nothing;
}

function messageFacts(message) {
  return [`age ${duration(message.age_ms)}`, deliveries(message)];
}

function deadLetterFacts(letter) {
  return [`${letter.reason.replaceAll('_', ' ')} ${duration(letter.dead_for_ms)} ago`, deliveries(letter)];
}

function deliveries(message) {
  return count(message.deliveries, 'delivery', 'deliveries');
}

function entry(message, facts, ...buttons) {
  const key = message.key === undefined ? [] : [`key ${message.key}`];
  const terms = [
    ...(message.priority === undefined ? [] : [`priority ${message.priority}`]),
    ...(message.expires_at === undefined ? [] : [`expires ${new Date(message.expires_at).toLocaleString()}`]),
  ];
  const properties = Object.entries(message.properties ?? {})
    .map(([name, value]) => `${name} = ${String(value.value ?? value).slice(0, 100)}`);
  const text = JSON.stringify(message.message, null, 2);
  const shown = text.length > MAX_CHARACTERS
    ? `${text.slice(0, MAX_CHARACTERS)}… (${number(text.length)} characters)` : text;
  return el('li', { 'data-id': message.message_id },
    el('div', { className: 'head' },
      el('p', {}, el('b', {}, message.message_id), ' ', el('small', {}, [...key, ...terms, ...properties, ...facts].join(' · '))), ...buttons),
    el('pre', { tabIndex: 0, 'aria-label': `Text of ${message.message_id}` }, shown));
}
