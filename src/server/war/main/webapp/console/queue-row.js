/** The row of a queue, with its figures, pause and purge. A number of messages is a link to these messages. */

import { summarizeDiscards } from './discards.js';
import { call, segment } from './api.js';
import { addressOfQueue } from './view.js';
import { attempt } from './journal.js';
import { action, cell, figureLink, row, rowHead, writeFigureLink } from './rows.js';
import { confirm } from './confirm.js';
import { count, duration, el, number, write } from './text.js';
import { isRefusing, limitCells, updateLimitCells } from './limits.js';

const LONG_MILLIS = 60_000;
const SLOW_MILLIS = 10_000;
const MANY = 100;

/** Why messages stay in a queue, or nothing while they move on. The manual has a row for each of these. */
function trouble(queue) {
  if (queue.awaited) {
    return 'a consumer is waiting for the first message';
  }
  if (queue.paused || queue.held_ms > 0) {
    return queue.paused ? 'paused' : `held for ${duration(queue.held_ms)}`;
  }
  if (queue.no_consumer && queue.depth > 0 && queue.in_flight === 0) {
    return 'no active consumers';
  }
  if (queue.dead > 0 && queue.delivered_per_second > 0 && queue.acknowledged_per_second === 0) {
    return 'consumers are failing: check the dead letters';
  }
  if (queue.throttled_keys > 0) {
    return `${count(queue.throttled_keys, 'key waits', 'keys wait')} for a rate or a hold`;
  }
  if (queue.depth > 0 && queue.oldest_age_ms > LONG_MILLIS && queue.delivered_per_second === 0) {
    return queue.in_flight > 0 ? 'consumers are busy or stuck' : 'no recent deliveries';
  }
  if (queue.waiting > queue.depth && queue.waiting > MANY) {
    return 'most messages are waiting for an earlier one with the same key';
  }
  return queue.depth > MANY && queue.acknowledged_per_second < queue.produced_per_second ? 'consumers are falling behind' : '';
}

function slowHandlers({ oldest_running_ms: oldest, ignored_cancellations: ignored }) {
  return [
    oldest > SLOW_MILLIS && `a message has been running for ${duration(oldest)}`,
    ignored > 0 && `${count(ignored, 'cancelled job is', 'cancelled jobs are')} still running`,
  ];
}

/** @param refresh called when an action has changed the queue */
export function createRow(queue, refresh) {
  const figure = (label, name) => cell(label, { className: `figure ${name}` });
  const linked = (label, name, state) => cell(label, { className: `figure ${name}` }, figureLink(addressOfQueue(queue, { state })));
  const head = rowHead(el('a', { href: addressOfQueue(queue) }, queue));
  head.append(el('small', { className: 'why' }));
  const toggle = action('', '', () => stopOrResume(queue, toggle.dataset.verb).then(refresh), 'toggle');
  return row(
    head,
    linked('Depth', 'depth', 'ready'),
    linked('In flight', 'flight', 'in_flight'),
    figure('Held back', 'back'),
    figure('Oldest', 'oldest'),
    linked('Dead', 'dead', 'dead'),
    figure('In /s', 'in'),
    figure('Out /s', 'out'),
    figure('Handled', 'handled'),
    ...limitCells(),
    cell('', { className: 'actions' }, toggle, action('Purge…', `Purge ${queue}`, () => purge(queue).then(refresh), 'danger')));
}

/** The API may leave out the figures of an unavailable queue. */
export function updateRow(tr, queue) {
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  put('why', [isRefusing(queue) && 'refuses messages', summarizeDiscards(queue), trouble(queue), ...slowHandlers(queue)].filter(Boolean).join(' · '));
  writeFigureLink(tr.querySelector('.depth a'), queue.depth, `ready in ${queue.queue}`);
  writeFigureLink(tr.querySelector('.flight a'), queue.in_flight, `in flight in ${queue.queue}`);
  put('back', number(queue.delayed + queue.waiting));
  put('oldest', queue.depth > 0 ? duration(queue.oldest_age_ms) : number(null));
  writeFigureLink(tr.querySelector('.dead a'), queue.dead, `dead in ${queue.queue}`);
  put('in', number(queue.produced_per_second));
  put('out', number(queue.delivered_per_second));
  put('handled', queue.produced === undefined ? number(null) : `${number(queue.acknowledged)} of ${number(queue.produced)}`);
  updateLimitCells(tr, queue);
  tr.classList.toggle('awaited', Boolean(queue.awaited));
  tr.querySelectorAll('.toggle, .danger').forEach((button) => { button.hidden = Boolean(queue.awaited); });
  tr.querySelector('.dead').classList.toggle('alarming', queue.dead > 0);
  const toggle = tr.querySelector('.toggle');
  const verb = queue.paused || queue.held_ms > 0 ? 'Resume' : 'Pause';
  write(toggle, verb === 'Pause' ? 'Pause…' : verb);
  toggle.dataset.verb = verb;
  toggle.setAttribute('aria-label', `${verb} ${queue.queue}`);
}

async function stopOrResume(queue, verb) {
  const text = 'No consumer gets a message until the queue is resumed. Producers can still send.';
  if (verb === 'Resume' || await confirm({ title: `Pause ${queue}?`, text, verb })) {
    await attempt(`${verb} of ${queue}`, async () => {
      await call('POST', `/queue/${verb.toLowerCase()}/${segment(queue)}`, {});
      return `Queue ${queue} ${verb.toLowerCase()}d`;
    });
  }
}

async function purge(queue) {
  const what = await confirm({
    title: `Purge ${queue}?`,
    text: 'Removed messages cannot be restored.',
    verb: 'Purge',
    choices: [['messages', 'its messages'], ['dead', 'its dead letters'], ['all', 'both']],
  });
  if (what) {
    await attempt(`Purge of ${queue}`, async () => {
      const { purged } = await call('POST', `/queue/purge/${segment(queue)}`, { what });
      return `${count(purged, 'message', 'messages')} of ${queue} removed`;
    });
  }
}
