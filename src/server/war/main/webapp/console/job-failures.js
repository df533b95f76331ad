/** Failed jobs, with one row for each queue and error. */

import { call, queryOf } from './api.js';
import { action, cell, fewAtFirst, row, rowHead, updateChildren } from './rows.js';
import { addressWithFilter, currentFilter } from './job-filter.js';
import { count, date, el, firstLine, number, shortened, write } from './text.js';
import { linkToQueue } from './job-elements.js';
import { acrossQueues, poll } from './polling.js';
import { rerunMatches } from './job-reruns.js';
import { queuesAllowing } from './rights.js';

const INTERVAL_MILLIS = 5_000;
/** The node counts for about a second per request. */
const MAX_REQUESTS = 20;
const FEW = 8;

const section = document.getElementById('failures');
const all = document.getElementById('rerun-all');
const showRows = fewAtFirst(section.querySelector('.more'), (groups) =>
  updateChildren(section.querySelector('tbody'), groups, keyOf, createRow, updateRow), FEW);

/** What the table shows. A rerun uses this filter, even if a new search is loading. */
let shown = {};
let latestLoad = 0;

export function showFailures() {
  poll(acrossQueues(INTERVAL_MILLIS), load, section.querySelector('.trouble'));
  all.addEventListener('click', rerunAll);
}

/** A new search shows its counts as they grow; a refresh replaces them when it is complete. */
async function load() {
  const [mine, address, filter, groups] = [++latestLoad, location.search, currentFilter(), new Map()];
  const isNew = address !== shown.address;
  let [after, isLast] = ['', false];
  for (let requests = 1; !isLast; requests++) {
    const page = await call('GET', `/job-list/errors?${queryOf({ ...filter, after })}`);
    page.groups.forEach((group) => groups.set(keyOf(group), merged(groups.get(keyOf(group)), group)));
    const allowed = await queuesAllowing([...groups.values()], 'manage');
    if (mine !== latestLoad || address !== location.search) {
      return;
    }
    after = page.next;
    isLast = !after || requests === MAX_REQUESTS;
    if (isNew || isLast) {
      shown = { address, filter, allowed, groups: [...groups.values()], isPartial: Boolean(after) };
      show();
    }
  }
}

function keyOf(group) {
  return `${group.error_group}/${group.queue}`;
}

function merged(known, group) {
  const sum = (name) => (known?.[name] ?? 0) + (group[name] ?? 0);
  return {
    ...(known?.last_at >= group.last_at ? known : group),
    count: sum('count'),
    rerun_count: sum('rerun_count'),
    first_at: Math.min(group.first_at, known?.first_at ?? Infinity),
  };
}

function pendingIn(...groups) {
  return groups.reduce((sum, group) => sum + group.count - group.rerun_count, 0);
}

function isActionable(group) {
  return shown.allowed.has(group.queue) && (shown.isPartial || pendingIn(group) > 0);
}

function show() {
  const { groups, isPartial } = shown;
  const total = groups.reduce((sum, group) => sum + group.count, 0);
  const summary = `${count(total, 'failed job', 'failed jobs')}, ${number(total - pendingIn(...groups))} rerun`;
  showRows(groups.sort((a, b) => pendingIn(b) - pendingIn(a) || b.count - a.count));
  write(section.querySelector('h2 small'), isPartial ? `${summary}; older jobs are not counted yet` : summary);
  section.querySelector('.empty').hidden = groups.length > 0 || isPartial;
  all.hidden = !groups.some(isActionable);
}

function errorOf(group) {
  return group.error?.trim() ? shortened(firstLine(group.error)) : 'No error message';
}

function createRow(group) {
  return row(
    rowHead(el('a', { 'data-page': 'jobs' })),
    cell('Queue', { className: 'line queue' }, linkToQueue(group.queue)),
    cell('Failed', { className: 'figure failed' }),
    cell('Rerun', { className: 'figure rerun' }),
    cell('First', { className: 'date first' }),
    cell('Latest', { className: 'date last' }),
    cell('', { className: 'actions' }, action('Rerun…', `Rerun the jobs in ${group.queue} that failed with ${errorOf(group)}`, () => rerunGroup(keyOf(group)))));
}

function updateRow(tr, group) {
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  put('name a', errorOf(group));
  put('failed', `${number(group.count)}${shown.isPartial ? '+' : ''}`);
  put('rerun', number(group.rerun_count));
  put('first', date(group.first_at));
  put('last', date(group.last_at));
  tr.querySelector('.name a').href = addressWithFilter({ in: group.queue, group: group.error_group, state: 'failed' });
  tr.querySelector('.failed').classList.toggle('alarming', pendingIn(group) > 0);
  tr.querySelector('button').hidden = !isActionable(group);
}

function rerunGroup(key) {
  const group = shown.groups.find((it) => keyOf(it) === key);
  rerun([group], { error_group: group.error_group }, `They failed in ${group.queue} with errors like “${errorOf(group)}”.`);
}

function rerunAll() {
  const groups = shown.groups.filter(isActionable);
  const queues = shortened([...new Set(groups.map((it) => it.queue))].join(', '));
  rerun(groups, {}, `This covers all failures that match the filter in ${queues}.`);
}

/** The upper time bound leaves out jobs that failed after the operator looked, including the reruns themselves. */
function rerun(groups, narrowing, scope) {
  const latest = new Map();
  groups.forEach(({ queue, last_at: at }) => latest.set(queue, Math.max(at, latest.get(queue) ?? 0)));
  const filters = [...latest].map(([queue, until]) => ({ ...shown.filter, ...narrowing, queue, until }));
  rerunMatches(filters, `${shown.isPartial ? 'at least ' : ''}${count(pendingIn(...groups), 'failed job', 'failed jobs')}`, scope);
}
