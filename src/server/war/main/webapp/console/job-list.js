/** A paged list of the jobs that match a filter, newest first. */

import { queryOf, readExactly } from './api.js';
import { action, cell, row, rowHead, updateChildren } from './rows.js';
import { canRerun, rerunJob } from './job-reruns.js';
import { date, el, elapsed, firstLine, shortened, write } from './text.js';
import { hasEnded, reasonOf } from './job-words.js';
import { linkToJob, linkToQueue, writeState } from './job-elements.js';
import { addressOfJob } from './view.js';
import { Pager } from './pager.js';
import { acrossQueues, poll } from './polling.js';
import { queuesAllowing } from './rights.js';

const INTERVAL_MILLIS = 5_000;
/** The node searches for about a second per request. */
const MAX_REQUESTS = 5;

/** @param filter a function that returns the query parameters */
export function showJobList(section, pageSize, filter) {
  section.append(document.getElementById('job-table').content.cloneNode(true));
  const [body, empty] = ['tbody', '.empty'].map((it) => section.querySelector(it));
  const pager = new Pager(section.querySelector('.pager'), () => refresh());
  const refresh = poll(acrossQueues(INTERVAL_MILLIS), async () => {
    const [address, after] = [location.search, pager.after];
    const { jobs, next, unavailable } = await readPage(filter(), after, pageSize);
    const allowed = await queuesAllowing(jobs.filter(canRerun), 'send', 'manage');
    if (address === location.search && after === pager.after) {
      updateChildren(body, jobs, (job) => JSON.stringify([job.queue, job.job_id]), createRow, (tr, job) => updateRow(tr, job, allowed));
      write(empty, next ? 'No matches yet. Choose Next to search older jobs.' : section.dataset.empty);
      empty.hidden = jobs.length > 0 || unavailable.length > 0;
      pager.show(next);
    }
    return { unavailable };
  }, section.querySelector('.trouble'));
  document.addEventListener('addresschange', () => pager.reset());
}

async function readPage(filter, after, size) {
  const [jobs, unavailable] = [[], []];
  let next = after;
  let requests = 0;
  do {
    const page = await readExactly(`/job-list?${queryOf({ ...filter, after: next, max: size - jobs.length, partial: true })}`);
    jobs.push(...page.jobs);
    unavailable.push(...page.unavailable ?? []);
    next = page.next;
  } while (next && jobs.length < size && ++requests < MAX_REQUESTS);
  return { jobs, next, unavailable };
}

function createRow(job) {
  const verb = job.join ? 'Repair' : 'Rerun';
  return row(
    rowHead(linkToJob(job)),
    cell('Queue', { className: 'line queue' }, linkToQueue(job.queue)),
    cell('State', {}, el('span', { className: 'state' })),
    cell('Details', { className: 'line value' }, el('span')),
    cell('Since', { className: 'date' }),
    cell('Waited', { className: 'figure waited' }),
    cell('Ran', { className: 'figure ran' }),
    cell('', { className: 'actions' }, action(`${verb}…`, `${verb} ${job.job_id}`, () => rerunJob(job)), el('a', {}, 'View rerun')));
}

function updateRow(tr, job, allowed) {
  const put = (name, text) => write(tr.querySelector(`.${name}`), text);
  writeState(tr.querySelector('.state'), job);
  put('value span', shortened(detailsOf(job)));
  put('date', date(job.ended_at ?? job.started_at ?? job.created_at));
  put('waited', elapsed(job.waited_ms));
  put('ran', elapsed(job.ran_ms));
  tr.querySelector('button').hidden = !(canRerun(job) && allowed.has(job.queue));
  Object.assign(tr.querySelector('.actions a'), { hidden: !job.rerun_as, href: addressOfJob(job.queue, job.latest_run) });
}

function detailsOf(job) {
  if (!hasEnded(job) && job.progress !== undefined) {
    return JSON.stringify(job.progress);
  }
  return job.error && job.state !== 'succeeded' ? firstLine(job.error) : reasonOf(job);
}
