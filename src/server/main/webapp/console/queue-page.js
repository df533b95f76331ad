/** The page of one queue: its last day, its consumers and its messages. */

import { call, segment } from './api.js';
import { consumerItems } from './details.js';
import { poll } from './polling.js';
import { showHistory } from './queue-history.js';
import { showMessages } from './queue-messages.js';
import { shownQueue } from './view.js';

const INTERVAL_MILLIS = 5_000;

if (shownQueue) {
  const consumers = document.getElementById('queue-consumers');
  document.getElementById('queue-name').textContent = shownQueue;
  showHistory(shownQueue, document.getElementById('queue-history'));
  showMessages(shownQueue, document.getElementById('queue-messages'));
  poll(INTERVAL_MILLIS, async () => {
    const answer = await call('GET', `/queues/${segment(shownQueue)}/consumers`);
    consumers.querySelector('ul').replaceChildren(...consumerItems(answer));
  }, consumers.querySelector('.trouble'));
}
