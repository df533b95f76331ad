/** The page of one job or join: its state and the reason, its progress, its result or error, and its times. */

import { readExactly } from './api.js';
import { addressOfQueue, shownJob, shownQueue } from './view.js';
import { cancelJob, linkToJob, linkToQueue, pathOfJob, progressOf } from './job-elements.js';
import { date, duration, el, number, write } from './text.js';
import { hasEnded, obstacleOf, reasonOf } from './job-words.js';
import { jsonBox, showPairs, textBox } from './rows.js';
import { may, updateRights } from './rights.js';
import { poll, refreshAll } from './polling.js';
import { showParts } from './join-parts.js';

const INTERVAL_MILLIS = 2_000;
/** The colours and signs that the states of a node have. */
const LOOKS = { waiting: 'waiting', running: 'waiting', succeeded: 'ready', failed: 'silent', cancelled: 'not_ready', expired: 'not_ready' };
const FORBIDDEN = 'Your token may not read this job.';
const MAY_BE_REDRIVEN = 'It stays failed even if its dead letter was sent again, so look for that before you repeat the work.';
const ABSENCES = {
  403: FORBIDDEN,
  404: 'This queue has no job with this id. The record of a job is removed some time after its end: the job_retention_ms of its queue.',
};

const section = document.getElementById('job');
const record = document.getElementById('job-record');
const cancel = document.getElementById('job-cancel');
const title = document.getElementById('job-title');
/** The node counts each refusal, so it is asked again only when the rights have changed. */
let isRefused = false;

if (shownJob) {
  write(title, `Job ${shownJob}`);
  Object.assign(document.getElementById('job-queue'), { href: addressOfQueue(shownQueue), textContent: `Queue ${shownQueue}` });
  poll(INTERVAL_MILLIS, load, section.querySelector('.trouble'));
}

async function load() {
  if (await updateRights(shownQueue)) {
    isRefused = !may('know');
  }
  const { job, absence } = isRefused ? { absence: FORBIDDEN } : await read();
  isRefused = absence === FORBIDDEN;
  write(section.querySelector('.empty'), absence ?? '');
  section.querySelector('.empty').hidden = !absence;
  record.hidden = !job;
  if (job) {
    show(job);
  }
  showParts(job?.join ? job : null);
}

async function read() {
  try {
    return { job: await readExactly(pathOfJob({ queue: shownQueue, job_id: shownJob })) };
  } catch (failure) {
    if (failure.status in ABSENCES) {
      return { absence: ABSENCES[failure.status] };
    }
    throw failure;
  }
}

function show(job) {
  const state = document.getElementById('job-state');
  const obstacle = job.join && !hasEnded(job) ? obstacleOf(job, Date.now() - job.join.changed_at) : '';
  write(title, `${job.join ? 'Join' : 'Job'} ${job.job_id}`);
  write(state, job.state);
  state.dataset.state = obstacle ? 'not_ready' : LOOKS[job.state];
  record.dataset.state = state.dataset.state;
  write(document.getElementById('job-why'), explanation(job, obstacle));
  cancel.hidden = hasEnded(job) || Boolean(job.cancel_requested) || job.reason === 'target_full';
  cancel.onclick = () => cancelJob(job).then(refreshAll);
  showPairs(document.getElementById('job-facts'), [...(job.join ? factsOfJoin(job) : factsOfJob(job)), ...commonFacts(job)]);
}

function explanation(job, obstacle) {
  if (job.reason) {
    const warning = job.state === 'failed' && !job.join ? ` ${MAY_BE_REDRIVEN}` : '';
    return `Reason: ${reasonOf(job)} (${job.reason}).${warning}`;
  }
  if (job.cancel_requested) {
    return 'It is asked to stop, and is not tried again. If its handler still succeeds, it has succeeded.';
  }
  if (job.state === 'waiting' && job.message_id === undefined) {
    return 'It is the message of a join, which sends it when it ends.';
  }
  return obstacle && `It ${obstacle}.`;
}

function factsOfJob(job) {
  return [
    ['Result', jsonBox(job.result)],
    [hasEnded(job) ? 'Error' : 'Last error', textBox(job.error, 'error')],
    ['Progress', jsonBox(job.progress)],
    ['Deliveries', number(job.deliveries)],
  ];
}

function factsOfJoin(job) {
  const { join, progress, queue } = job;
  const outcomes = ['succeeded', 'failed', 'cancelled', 'expired', 'open'].filter((it) => progress[it] > 0);
  return [
    ['Parts ended', progressOf(progress)],
    ['Parts', outcomes.map((it) => `${number(progress[it])} ${it}`).join(', ')],
    ['Error', textBox(job.error, 'error')],
    ['Sealed', join.sealed ? 'yes' : 'no'],
    ['Ends', join.fail_fast ? 'at the first part that does not succeed, or after the last' : 'after its last part'],
    ['Its job', join.job_id && linkToJob({ queue, job_id: join.job_id })],
    ['Last change', date(join.changed_at)],
    ['Deadline', date(join.deadline_at)],
  ];
}

function commonFacts(job) {
  const later = (millis) => millis && `${date(millis)}, after ${duration(millis - job.created_at)}`;
  return [
    ['Created', date(job.created_at)],
    ['First started', later(job.started_at)],
    ['Ended', later(job.ended_at)],
    ['Message', job.message_id && messageOf(job)],
    ['Part of', job.part_of && el('ul', {}, ...job.part_of.map((join) => el('li', {}, linkToJob(join), ' of ', linkToQueue(join.queue))))],
  ];
}

/** The message of a failed job is a dead letter. That of a job with another outcome has left the queue. */
function messageOf(job) {
  const isDead = job.state === 'failed';
  if (job.join || !may('look') || (hasEnded(job) && !isDead)) {
    return job.message_id;
  }
  return el('a', { href: addressOfQueue(job.queue, { state: isDead && 'dead', find: job.message_id }) }, job.message_id);
}
