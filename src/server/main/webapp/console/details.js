/** A dialog with the definition of a queue, from which a test message can be sent. */

import { call, segment } from './api.js';
import { attempt } from './journal.js';
import { el, number, time } from './text.js';

const FACTS = [
  ['partitions', 'Partitions', number],
  ['ordering', 'Ordering', String],
  ['visibility_ms', 'Message lease', time],
  ['time_limit_ms', 'Time limit of an attempt', time],
  ['max_deliveries', 'Max deliveries', number],
  ['depth_max', 'Max messages per partition', number],
  ['in_flight_max', 'Max in flight', number],
  ['message_max_bytes', 'Max message bytes', number],
  ['dedup_window_ms', 'Duplicates are dropped for', time],
  ['retention_ms', 'Retention', (millis) => (millis === 0 ? 'forever' : time(millis))],
  ['job_retention_ms', 'Finished jobs are kept for', time],
  ['result_max_bytes', 'Max result bytes', number],
  ['dead_letter_queue', 'Dead letters move to', String],
  ['rate', 'Rate', (messages, all) => rate(messages, all.rate_window_ms, all.rate_burst)],
  ['key_rate', 'Rate limit per key', (messages, all) => rate(messages, all.key_rate_window_ms, all.key_rate_burst)],
  ['key_in_flight_max', 'Max in flight per key', number],
  ['key_turns', 'Fair scheduling', (does) => (does ? 'yes' : 'no')],
];

const dialog = document.getElementById('details');
const title = document.getElementById('details-title');
const trouble = dialog.querySelector('.trouble');
const definition = document.getElementById('definition');
const form = document.getElementById('test-message');
const send = form.querySelector('button');

document.getElementById('details-close').addEventListener('click', () => dialog.close());

/** @param onSend called when a test message was sent */
export function openDetails(queue, onSend) {
  title.textContent = `Queue ${queue}`;
  dialog.querySelector('.outcome').textContent = '';
  trouble.hidden = true;
  form.reset();
  form.onsubmit = (event) => {
    event.preventDefault();
    sendTestMessage(queue).then(onSend);
  };
  showDefinition(queue);
  dialog.showModal();
  title.focus();
}

function showDefinition(queue) {
  call('GET', `/queue/${segment(queue)}`).then((answer) => definition.replaceChildren(...facts(answer)), (failure) => {
    trouble.textContent = `Not shown: ${failure.message}.`;
    trouble.hidden = false;
  });
}

function rate(messages, windowMillis, burst) {
  return `${number(messages)} in ${time(windowMillis)}, ${number(burst)} at once`;
}

function facts(answer) {
  return FACTS.filter(([name]) => answer[name] !== undefined).map(([name, label, format]) =>
    el('div', {}, el('dt', {}, label), el('dd', { 'data-fact': name }, format(answer[name], answer))));
}

async function sendTestMessage(queue) {
  const key = document.getElementById('test-key').value;
  const message = asJson(document.getElementById('test-text').value);
  const body = `{"message":${message}${key === '' ? '' : `,"key":${JSON.stringify(key)}`}}`;
  send.disabled = true;
  await attempt('Sending', async () => {
    const { message_id: id } = await call('POST', `/queue/produce/${segment(queue)}`, body);
    return `Message ${id} sent to ${queue}`;
  });
  send.disabled = false;
  send.focus();
}

/** JSON is sent as it was typed, because the browser would round a long number. */
function asJson(text) {
  try {
    JSON.parse(text);
    return text;
  } catch {
    return JSON.stringify(text);
  }
}
