/** The open joins, of all queues or of one: how far each is, and what keeps it from ending. */

import { call } from './api.js';
import { addressOfJob } from './view.js';
import { cell, fewAtFirst, figureLink, row, rowHead, updateChildren, writeFigureLink } from './rows.js';
import { countUnsuccessful, obstacleOf } from './job-words.js';
import { date, duration, el, number, write } from './text.js';
import { linkToJob, linkToQueue, progressOf } from './job-elements.js';
import { acrossQueues, poll } from './polling.js';

const INTERVAL_MILLIS = 5_000;
const MAX_JOINS = 100;
const FEW_OF_ALL = 20;

export function showAllJoins(section) {
  const show = listIn(section, FEW_OF_ALL);
  poll(acrossQueues(INTERVAL_MILLIS), async () => {
    const answer = await call('GET', `/joins?max=${MAX_JOINS}&partial=true`);
    show(answer);
    section.querySelector('.empty').hidden = answer.open > 0 || Boolean(answer.unavailable);
    return answer;
  }, section.querySelector('.trouble'));
}

/** The page of a queue has this part only while the queue has open joins. */
export function showJoinsOf(queue, section) {
  section.append(...['table', '.more'].map((part) => document.querySelector(`#joins ${part}`).cloneNode(true)));
  const show = listIn(section);
  poll(INTERVAL_MILLIS, async () => {
    const answer = await call('GET', `/joins?${new URLSearchParams({ queue, max: MAX_JOINS })}`);
    show(answer);
    section.hidden = answer.open === 0;
  }, section.querySelector('.trouble'));
}

/** Returns a function that shows an answer to /joins. */
function listIn(section, few) {
  const show = fewAtFirst(section.querySelector('.more'), (joins) =>
    updateChildren(section.querySelector('tbody'), joins, (join) => `${join.queue}/${join.job_id}`, createRow, updateRow), few);
  return ({ open, joins }) => {
    show(joins.sort(byUrgency));
    const some = open > joins.length ? ', of which these have not changed for longest' : '';
    write(section.querySelector('h2 small'), open > 0 ? `${number(open)}${some}` : '');
  };
}

/** Those that move on stay in the order of their age, so that the rows do not jump. */
function byUrgency(a, b) {
  const stuckFor = (join) => (obstacleOf(join, join.still_ms) ? join.still_ms : -1);
  return stuckFor(b) - stuckFor(a) || a.created_at - b.created_at;
}

function createRow(join) {
  const parts = (label, which) => cell(label, { className: `figure ${which}` }, figureLink(addressOfJob(join.queue, join.job_id, which)));
  const head = rowHead(linkToJob(join));
  head.append(el('small', { className: 'why' }));
  return row(
    head,
    cell('Queue', { className: 'line queue' }, linkToQueue(join.queue)),
    cell('Parts ended', { className: 'ended' }),
    parts('Open', 'open'),
    parts('Not succeeded', 'failed'),
    cell('Unchanged for', { className: 'figure still' }),
    cell('Deadline', { className: 'date' }));
}

function updateRow(tr, join) {
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  const unsuccessful = countUnsuccessful(join.progress);
  put('why', obstacleOf(join, join.still_ms) || (join.join.sealed ? '' : 'not sealed yet'));
  tr.querySelector('.ended').replaceChildren(progressOf(join.progress));
  writeFigureLink(tr.querySelector('.open a'), join.progress.open, `open in ${join.job_id}`);
  writeFigureLink(tr.querySelector('.failed a'), unsuccessful, `not succeeded in ${join.job_id}`);
  tr.querySelector('.failed').classList.toggle('alarming', unsuccessful > 0);
  put('still', duration(join.still_ms));
  put('date', date(join.join.deadline_at));
}
