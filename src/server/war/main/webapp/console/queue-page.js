/** The page of one queue: its figures, its joins, jobs and messages, its last day and its consumers. */

import { describeDiscard, isRecent } from './discards.js';
import { call, segment } from './api.js';
import { action } from './rows.js';
import { createRow, updateRow } from './queue-row.js';
import { describeLimit } from './limits.js';
import { count, date, duration, el, number, write } from './text.js';
import { may, updateRights } from './rights.js';
import { MessageList } from './queue-messages.js';
import { openDetails } from './details.js';
import { poll, refreshAll } from './polling.js';
import { showHistory } from './queue-history.js';
import { showJobStats } from './job-stats.js';
import { showJoinsOf } from './joins.js';
import { showPools } from './pools.js';
import { showRunningJobs } from './queue-jobs.js';
import { shownJob, shownQueue } from './view.js';

const INTERVAL_MILLIS = 5_000;
const PROTOCOLS = { poll: 'polls', subscribe: 'reads a stream', sqs: 'polls by SQS' };

if (shownQueue && !shownJob) {
  document.getElementById('queue-name').textContent = shownQueue;
  showPresent(shownQueue, document.getElementById('queue-now'), new MessageList(shownQueue, document.getElementById('queue-messages')));
  showJobStats(shownQueue, document.getElementById('job-stats'));
  showJoinsOf(shownQueue, document.getElementById('queue-joins'));
  showRunningJobs(shownQueue, document.getElementById('queue-jobs'));
  showHistory(shownQueue, document.getElementById('queue-history'));
  showPools(document.getElementById('queue-pools'), shownQueue);
  showConsumers(shownQueue, document.getElementById('queue-consumers'));
}

/** Shows the row that the queue has in the overview. Only its definition tells whether it exists. */
function showPresent(queue, section, messages) {
  const row = createRowWithDetails(queue);
  const table = document.querySelector('#queues table').cloneNode(true);
  table.querySelector('tbody').append(row);
  table.hidden = true;
  const limit = document.getElementById('queue-limit');
  const totals = document.getElementById('queue-totals');
  const discards = document.getElementById('queue-discards');
  limit.before(table);
  const showAbsence = (why) => {
    write(section.querySelector('.empty'), why);
    section.querySelector('.empty').hidden = why === '';
    table.hidden = why !== '';
    [limit, totals, discards].forEach((it) => { it.hidden = table.hidden; });
  };
  poll(INTERVAL_MILLIS, async () => {
    if (await updateRights(queue)) {
      refreshAll();
      return;
    }
    document.getElementById('queue-closed').hidden = may('look') || !may('know');
    if (!may('know')) {
      showAbsence('Your token has no permission for this queue.');
      return;
    }
    const stats = await call('GET', `/queue/stats/${segment(queue)}`);
    updateRow(row, stats);
    messages.showCounts(stats);
    write(limit, `${describeLimit(stats)} ${stats.limit_warning ?? ''} ${describeJobHistory(stats)}`);
    write(totals, describeTotals(stats));
    discards.replaceChildren(...(stats.discards ?? []).map((it) => el('p', { className: isRecent(it) ? 'alarming' : '' }, describeDiscard(it))));
    const isMissing = await call('GET', `/queue/${segment(queue)}`).then(() => false, (failure) => failure.status === 404);
    showAbsence(isMissing ? 'There is no queue with this name now. Its first message creates it.' : '');
  }, section.querySelector('.trouble'));
}

function describeTotals({ produced, delivered, acknowledged, expired, dropped, cancelled }) {
  const ended = Object.entries({ expired, dropped, cancelled }).filter(([, amount]) => amount > 0);
  const totals = [...Object.entries({ produced, delivered, acknowledged }), ...ended];
  return `Totals: ${totals.map(([what, amount]) => `${number(amount)} ${what}`).join(' · ')}.`;
}

function describeJobHistory({ finished_jobs: jobs, job_history_since: since, job_history_truncated: isTruncated }) {
  if (!since) {
    return '';
  }
  const dropped = isTruncated ? ' Older ones were dropped to free space.' : '';
  return `Job history: ${count(jobs ?? 0, 'finished job', 'finished jobs')} since ${date(since)}.${dropped}`;
}

function createRowWithDetails(queue) {
  const row = createRow(queue, refreshAll);
  const actions = row.querySelector('.actions');
  actions.querySelectorAll('button').forEach((button) => { button.dataset.needs = 'manage'; });
  actions.prepend(action('Details', `Details of ${queue}`, () => openDetails(queue, refreshAll)));
  return row;
}

function showConsumers(queue, section) {
  poll(INTERVAL_MILLIS, async () => {
    const { consumers } = await call('GET', `/queues/${segment(queue)}/consumers`);
    const items = consumers.length > 0 ? consumers.map(consumerItem) : [el('li', { className: 'empty' }, 'Nobody has asked for a message.')];
    section.querySelector('ul').replaceChildren(...items);
  }, section.querySelector('.trouble'));
}

function consumerItem({ name, principal, address, protocol, in_flight: held, seen_ago_ms: ago }) {
  return el('li', {},
    el('b', {}, el('bdi', {}, [name, principal].filter(Boolean).join(' as ')), name || principal ? ' at ' : '', address),
    ` ${PROTOCOLS[protocol] ?? protocol}${held === undefined ? '' : `, holds ${number(held)}`}, seen ${duration(ago)} ago`);
}
