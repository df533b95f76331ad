/** Repeats requests while their part of the page is visible and not paused. A request waits for the answer to the one before. */

import { isAllowed } from './rights.js';

/** A costly request must not keep the cluster busy, so its pause is at least so many times as long as it took. */
const REST = 4;
const MILLIS_PER_QUEUE = 30;

const jobs = new Set();
let paused = false;
let queueCount = 0;

export function setQueueCount(value) {
  queueCount = value;
}

/** The interval of a request for which the node looks into every queue. It grows with their number. */
export function acrossQueues(millis) {
  return () => Math.max(millis, MILLIS_PER_QUEUE * queueCount);
}

export function isPaused() {
  return paused;
}

export function setPaused(value) {
  paused = value;
  if (!paused) {
    refreshAll();
  }
}

export function refreshAll() {
  jobs.forEach((job) => job());
}

/**
 * @param interval the milliseconds between an answer and the next request, or a function that returns them
 * @param load an async function that sends the request and shows the answer; it may return {unavailable}, what a list lacks
 * @param trouble the element that shows why there is no answer
 * @return a function that sends the request at once
 */
export function poll(interval, load, trouble) {
  let timer;
  let latest = 0;
  async function refresh() {
    clearTimeout(timer);
    const mine = ++latest;
    const millis = typeof interval === 'function' ? interval() : interval;
    let pause = millis;
    if (!paused && !document.hidden && isWanted(trouble)) {
      const began = performance.now();
      trouble.textContent = await load().then((list) => gaps(list?.unavailable), (failure) => reason(failure));
      trouble.hidden = trouble.textContent === '';
      if (!trouble.hidden) {
        trouble.closest('[data-hidden-if-empty]')?.removeAttribute('hidden');
      }
      pause = trouble.hidden ? Math.max(millis, REST * (performance.now() - began)) : millis;
    }
    if (mine === latest) {
      timer = setTimeout(refresh, pause);
    }
  }
  jobs.add(refresh);
  refresh();
  return refresh;
}

function isWanted(trouble) {
  return !trouble.closest('main')?.hidden && isAllowed(trouble);
}

function gaps(unavailable = []) {
  const names = [...new Set(unavailable.map(({ queue, topic }) => queue ?? topic))];
  const more = names.length > 1 ? ` and ${names.length - 1} more` : '';
  return names.length === 0 ? '' : `Incomplete: cannot read ${names[0]}${more}: ${unavailable[0].detail}.`;
}

function reason(failure) {
  return `Not up to date: ${failure.status ? failure.message : 'the node does not answer'}.`;
}

document.addEventListener('visibilitychange', () => {
  if (!document.hidden) {
    refreshAll();
  }
});
