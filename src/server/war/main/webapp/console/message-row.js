/** The row of a message. It has the beginnings of its texts, and opens to show them whole. */

import { action, cell, jsonBox, row, rowHead, showPairs, textBox } from './rows.js';
import { date, duration, el, excerpt, firstLine, number, shortened, write } from './text.js';
import { errorOf, jobOf, objectClassOf, originOf, propertiesOf } from './message-facts.js';
import { DELETE, GIVE_BACK, handleOne, REDRIVE } from './message-actions.js';
import { linkToJob } from './job-elements.js';

const OBSTACLES = {
  pause: 'the queue is paused',
  hold: 'the queue is held',
  key_hold: 'its key is held',
  key_rate: 'its key is rate limited',
  key_in_flight_max: 'its key is at its in-flight limit',
};
const DEATHS = { rejected: 'rejected by a consumer', max_deliveries: 'out of attempts', expired: 'expired' };
const ACTIONS = [REDRIVE, GIVE_BACK, DELETE];

/** The queue and the latest message of each row. */
const contents = new WeakMap();

/** @param onChange called when an action may have changed the message */
export function createRow(queue, id, onChange) {
  const whole = el('details', { ontoggle: () => showWhole(tr) },
    el('summary', { 'aria-label': `Whole message ${id}` }, 'Whole message'), el('dl', { className: 'pairs' }));
  const head = rowHead(id);
  head.append(' ', el('span', { className: 'job' }), ' ', el('small', { className: 'labels' }),
    el('div', { className: 'content' }), el('div', { className: 'last-error' }), whole);
  const buttons = ACTIONS.map((it) =>
    action(`${it.verb}…`, `${it.verb} ${id}`, () => handleOne(it, queue, contents.get(tr).message).then(onChange), it.harmless ? '' : 'danger'));
  const tr = row(
    head,
    cell('State', { className: 'state-of' },
      el('span'), el('small', { className: 'holder' }), el('small', { className: 'when' }), el('small', { className: 'why' })),
    cell('Age', { className: 'figure age' }),
    cell('Deliveries', { className: 'figure deliveries' }),
    cell('', { className: 'actions' }, ...buttons));
  buttons.forEach((button) => { button.dataset.needs = 'manage'; });
  contents.set(tr, { queue });
  return tr;
}

/** @param wanted the text by which the message was found, if any */
export function updateRow(tr, message, wanted) {
  const content = contents.get(tr);
  if (content.message === message) {
    return;
  }
  const job = !content.message && jobOf(content.queue, message);
  if (job) {
    tr.querySelector('.job').append('job ', linkToJob(job));
  }
  content.message = message;
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  put('labels', shortened(labels(message).join(' · ')));
  const type = objectClassOf(message);
  put('content', type ? `ObjectMessage: ${shortened(type)}` : excerpt(JSON.stringify(message.message), wanted));
  put('last-error', errorOf(message) ? `Last error: ${shortened(firstLine(errorOf(message)))}` : '');
  put('state-of span', message.state.replace('_', ' '));
  put('holder', message.state === 'in_flight' ? `with ${message.holder ?? 'an unknown consumer'}` : '');
  put('when', times(message).join(', '));
  put('why', OBSTACLES[message.blocked_by] ?? DEATHS[message.reason] ?? (originOf(message) ? `has failed in ${originOf(message)}` : ''));
  put('age', duration(message.age_ms));
  put('deliveries', number(message.deliveries));
  tr.querySelectorAll('.actions button').forEach((button, i) => { button.hidden = !ACTIONS[i].appliesTo(message); });
  showWhole(tr);
}

function times(message) {
  if (message.dead_for_ms !== undefined) {
    return [`for ${duration(message.dead_for_ms)}`];
  }
  return [
    message.deliveries > 0 && `delivered ${duration(message.last_delivery_ago_ms)}\u00a0ago`,
    message.time_left_ms !== undefined && `${duration(message.time_left_ms)}\u00a0left`,
  ].filter(Boolean);
}

/** Returns what a message can be found by, besides its text. The row shows the past of a dead letter in other places. */
function labels(message) {
  return [
    ...['key', 'name'].filter((member) => member in message).map((member) => `${member} ${message[member]}`),
    ...propertiesOf(message).filter(([name]) => !(originOf(message) && name.startsWith('selaras_'))).map((pair) => pair.join('=')),
  ];
}

function showWhole(tr) {
  const { message } = contents.get(tr);
  if (tr.querySelector('details').open) {
    showPairs(tr.querySelector('.pairs'), [
      ['Class', objectClassOf(message)],
      ['Body', jsonBox(message.message)],
      ['Last error', textBox(errorOf(message), 'error')],
      ['Properties', textBox(propertiesOf(message).map((pair) => pair.join(' = ')).join('\n'))],
      ['Key', message.key],
      ['Name', message.name],
      ['Priority', message.priority?.toString()],
      ['Expires', message.expires_at && date(message.expires_at)],
      ['Trace', message.traceparent],
    ]);
  }
}
