/** Connects the parts of the page to the status of the node. */

import './queue-page.js';
import './cache-keys.js';
import './events.js';
import './job-page.js';
import './jobs.js';
import './memory.js';
import './principal.js';
import './schedules.js';
import './topics.js';
import { addressOf, showNodes } from './nodes.js';
import { clock, el, write } from './text.js';
import { drawCharts, drawGap } from './charts.js';
import { follow } from './feed.js';
import { isPaused, setPaused, setQueueCount } from './polling.js';
import { showCache } from './cache.js';
import { showLockSums } from './locks.js';
import { showPools } from './pools.js';
import { showQueueSums } from './queues.js';
import { showNodeInTitle, shownQueue } from './view.js';
import { showOverview, showUnknown } from './overview.js';
import { showServers } from './servers.js';
import { announce } from './journal.js';
import { announceChanges, announceRevocations } from './changes.js';
import { withPatience } from './patience.js';

const SILENCE_MILLIS = 5_000;
const feed = document.getElementById('feed');
const lost = document.getElementById('lost');
const pause = document.getElementById('pause');
let latest = null;
let receivedAt = null;

function onSnapshot(snapshot) {
  if (lost.hidden === false && latest) {
    announce(`${snapshot.status.node_id} answers this page again`, 'good');
  }
  latest = snapshot;
  receivedAt = new Date();
  lost.hidden = true;
  document.body.classList.remove('stale');
  if (!isPaused()) {
    show(snapshot);
  }
}

function show(snapshot) {
  const node = snapshot.status.node_id;
  showNodeInTitle(node);
  write(document.getElementById('here'), `${node} · ${snapshot.status.version}`);
  showConnection('live', 'live');
  announceChanges(snapshot);
  showOverview(snapshot);
  showNodes(snapshot);
  showServers(snapshot.status.redis.failover);
  drawCharts(snapshot);
  showLockSums(snapshot.locks);
  showQueueSums(snapshot.queues);
  setQueueCount(snapshot.queues?.queues ?? 0);
  showCache(snapshot.status.cache);
}

/** Says that the node does not answer, and links to the consoles of the others. */
function onLost(reason) {
  drawGap();
  showUnknown();
  showConnection('silent', 'not connected');
  if (!lost.hidden) {
    return;
  }
  document.body.classList.add('stale');
  lost.hidden = false;
  const name = latest?.status.node_id ?? 'This node';
  const since = receivedAt ? ` This page shows the state at ${clock(receivedAt)}.` : '';
  lost.replaceChildren(`${name} does not respond: ${reason}.${since} The page keeps trying to connect. `);
  const others = (latest?.nodes ?? []).filter((node) => node.node_id !== latest.status.node_id);
  if (others.length > 0) {
    lost.append('Continue at ', ...others.flatMap((node, i) =>
      [i > 0 ? ' or ' : '', el('a', { href: addressOf(node) }, node.node_id)]), '.');
  }
}

function showConnection(state, text) {
  feed.dataset.state = isPaused() ? 'waiting' : state;
  write(feed, isPaused() ? 'paused' : text);
}

pause.addEventListener('click', () => {
  setPaused(!isPaused());
  pause.setAttribute('aria-pressed', isPaused());
  write(pause, isPaused() ? 'Continue' : 'Pause');
  showConnection(lost.hidden ? 'live' : 'silent', lost.hidden ? 'live' : 'not connected');
});

showPools(document.getElementById('pools'));
follow('/status/events', SILENCE_MILLIS, (snapshot) => onSnapshot({ ...snapshot, nodes: withPatience(snapshot.nodes) }), onLost);
if (!shownQueue) {
  announceRevocations();
}
