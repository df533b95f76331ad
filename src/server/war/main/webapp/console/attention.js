/**
 * Finds what needs an operator's attention. Uses neither the page nor a clock. A finding has a text, and the page, the
 * queue or the join that tells more. One that stops calls also has a headline, and one that stands for several has their amount.
 */

import { describeDiscard } from './discards.js';
import { ofDamage } from './damage.js';
import { ofSlowDisks } from './disks.js';
import { obstacleOf } from './job-words.js';
import { count, duration, number } from './text.js';

const HEADLINES = new Map([['data-loss', 'Redis has lost data'], ['unreadable-pages', 'A page cannot be read']]);

/**
 * Returns the findings, those that stop calls first.
 *
 * @param limits the findings about limits, as in /queues/limits
 * @param joins the open joins that have not changed for longest, or null if the node did not tell them
 */
export function findings(snapshot, limits, joins = []) {
  const { redis, cache } = snapshot.status;
  const outage = ofRedisOutage(redis);
  const all = [
    ...ofLeader(snapshot),
    ...outage,
    ...(outage.length > 0 ? [] : [...ofLimits(limits), ...ofGaps(limits), ...ofCache(cache), ...ofJoins(joins), ...ofUnreadQueues(snapshot)]),
    ...ofDamage(snapshot),
    ...ofNodes(snapshot.nodes),
    ...ofSlowDisks(snapshot.status),
    ...ofRedis(redis),
    ...ofOtherNodes(snapshot),
    ...ofPages(snapshot.status),
    ...ofTokens(snapshot.status),
    ...ofSurvey(snapshot.queues ?? {}),
  ];
  return [...all.filter((it) => it.headline), ...all.filter((it) => !it.headline)];
}

/** The state of the whole cluster in a few words, and as one of the states that a node has too. */
export function verdict(all, queues) {
  const headlines = [...new Set(all.map((it) => it.headline).filter(Boolean))];
  if (headlines.length > 0) {
    return { state: 'silent', text: headlines.join(' · ') };
  }
  if (all.length === 0 && queues?.all === false) {
    return { state: 'waiting', text: 'No problem found, but not all queues were checked' };
  }
  const things = all.reduce((sum, it) => sum + (it.amount ?? 1), 0);
  return all.length === 0
    ? { state: 'ready', text: 'All is well' }
    : { state: 'not_ready', text: `${count(things, 'thing needs', 'things need')} attention` };
}

/** The leader, unless it is silent: then the others are about to elect another one. */
export function leaderOf({ nodes, status }) {
  return nodes.some((node) => node.node_id === status.leader && node.state === 'silent') ? null : status.leader;
}

/** Leaves out the reason why queues wait, which is told with the servers. */
export function warningsOf(redis) {
  return (redis.warnings ?? []).filter((warning) => warning.detail !== redis.failover?.detail);
}

function ofLeader(snapshot) {
  const text = 'There is no leader. Locks have to wait until a majority of the nodes has elected one.';
  return leaderOf(snapshot) ? [] : [{ headline: 'Locks wait', text, page: 'cluster' }];
}

function ofRedisOutage({ failover, reachable }) {
  const outage = (text) => [{ headline: 'Queues and the cache wait', text, page: 'cluster' }];
  if (failover && failover.state !== 'serving') {
    return outage(`Redis has no master with a majority. ${failover.detail ?? 'The nodes are choosing one.'}`);
  }
  return reachable ? [] : outage('Redis does not answer.');
}

function ofLimits(limits) {
  const full = limits.findings.filter(({ state }) => state === 'full');
  const headline = refusing(full, limits.omitted > 0 && full.length === limits.findings.length);
  const named = limits.findings.map(({ state, detail, queue }) => ({ headline: state === 'full' && headline, text: detail, queue }));
  return [...named, ...ofOmitted(limits.omitted, 'limit')];
}

function ofOmitted(amount, what) {
  return amount > 0 ? [{ amount, text: `${count(amount, `more ${what} needs`, `more ${what}s need`)} attention.` }] : [];
}

function ofGaps(limits) {
  const gaps = limits.unavailable ?? [];
  return gaps.slice(0, 1).map(({ queue, topic, detail }) => ({
    headline: `${count(gaps.length, 'queue or topic is', 'queues or topics are')} unavailable`,
    text: `Cannot read ${queue ?? topic}: ${detail}.`,
    page: 'cluster',
  }));
}

function refusing(full, mayBeMore) {
  const shared = full.filter(({ queue, topic }) => queue === undefined && topic === undefined);
  if (shared.length > 0) {
    return shared.every(({ master }) => master) ? 'A Redis master is full' : 'All queues refuse messages';
  }
  const topics = full.filter(({ topic }) => topic !== undefined).length;
  const who = [[full.length - topics, 'queue', 'queues'], [topics, 'topic', 'topics']]
    .filter(([amount]) => amount > 0).map((words) => count(...words)).join(' and ');
  return `${mayBeMore ? 'At least ' : ''}${who} ${full.length === 1 ? 'refuses' : 'refuse'} messages`;
}

function ofUnreadQueues({ queues }) {
  return queues ? [] : [{ text: 'This node could not read the queues, so full queues, dead letters and stuck messages may go unnoticed.' }];
}

/** Some warnings are about one machine, such as its disk, so this node does not have them itself. */
function ofOtherNodes({ status, nodes }) {
  const own = new Set((status.redis.warnings ?? []).map(({ setting }) => setting));
  return nodes.filter((node) => node.node_id !== status.node_id).flatMap((node) => (node.warnings ?? [])
    .filter(({ setting }) => !own.has(setting))
    .map((warning) => ({ headline: headlineOf(warning), text: `${node.node_id} warns: ${warning.detail}`, page: 'cluster' })));
}

function ofCache(cache) {
  return cache.connected ? [] : [{ text: 'The cache of this node receives no changes, so each read goes to Redis.', page: 'cache' }];
}

function ofNodes(nodes) {
  return nodes.filter(({ state }) => state !== 'ready').map((node) => ({
    text: `${node.node_id} ${node.state === 'silent' ? 'does not answer' : `is not ready: ${node.failing.join(', ')}`}.`,
    page: 'cluster',
  }));
}

function ofRedis(redis) {
  const servers = redis.failover?.state === 'serving' ? redis.failover.servers : [];
  return [
    ...servers.filter((server) => stateOfServer(server) !== 'ready').map(({ node, problem }) =>
      ({ text: `The Redis of ${node} confirms no changes${problem ? `: ${problem}` : ''}.`, page: 'cluster' })),
    ...warningsOf(redis).map((warning) =>
      ({ headline: headlineOf(warning), text: textOfWarning(warning), page: 'cluster' })),
  ];
}

export function textOfWarning({ setting, server, detail }) {
  return `${setting.endsWith('-pages') ? 'Pages' : 'Redis'} at ${server}: ${detail}`;
}

/** Only a warning that is alarming has a headline. */
export function headlineOf(warning) {
  return warning.stops_calls ? 'Queues and the cache wait' : HEADLINES.get(warning.setting);
}

function ofTokens({ node_id: node, tokens_differ_from: others = [] }) {
  return others.length > 0
    ? [{ text: `The tokens or permissions of ${node} differ from those of ${others.join(' and ')}.`, page: 'cluster' }]
    : [];
}

function ofPages({ node_id: node, pages }) {
  return pages?.lacking > 0
    ? [{ text: `${node} lacks ${number(pages.lacking)} of ${count(pages.needed, 'page', 'pages')}.`, page: 'cluster' }]
    : [];
}

/** One of the states that the nodes have too. */
export function stateOfServer({ role, vote }) {
  if (role === 'down') {
    return 'silent';
  }
  return vote && (role === 'master' || role === 'replica') ? 'ready' : 'not_ready';
}

function ofSurvey({ troubled = [], discards = [], blocked_topics: topics = [], late_schedules: schedules = [], schedules_unavailable: unread, omitted = {} }) {
  return [
    ...discards.map((it) => ({ text: describeDiscard(it), queue: it.queue })),
    ...ofOmitted(omitted.discards, 'discard warning'),
    ...topics.map(({ topic, queue, backlog }) =>
      ({ text: `The topic ${topic} cannot deliver ${count(backlog, 'message', 'messages')} to the queue ${queue}.`, queue })),
    ...ofOmitted(omitted.blocked_topics, 'topic'),
    ...(unread ? [{ text: 'This node could not read the schedules.', page: 'cluster' }] : []),
    ...schedules.map(({ schedule, late_ms: late }) => ({ text: `The schedule ${schedule} is late by ${duration(late)}.` })),
    ...ofOmitted(omitted.late_schedules, 'schedule'),
    ...troubled.flatMap(ofQueue),
    ...ofOmitted(omitted.troubled, 'queue'),
  ];
}

function ofQueue({ queue, depth, dead, no_consumer: unattended, waited_ms: age, paused, running_ms: running, ignored_cancellations: ignored }) {
  return [
    unattended && { text: `The queue ${queue} has ${count(depth, 'waiting message', 'waiting messages')} and no consumer.`, queue, state: 'ready' },
    dead > 0 && { text: `The queue ${queue} has ${count(dead, 'dead letter', 'dead letters')}.`, queue, state: 'dead' },
    age > 0 && !unattended && { text: `A message of the ${paused ? 'paused ' : ''}queue ${queue} has waited for ${duration(age)}.`, queue, state: 'ready' },
    running > 0 && { text: `A message in the queue ${queue} has been running for ${duration(running)}.`, queue, state: 'in_flight' },
    ignored > 0 && { text: `The queue ${queue} has ${count(ignored, 'cancelled job', 'cancelled jobs')} still running.`, queue, state: 'in_flight' },
  ].filter(Boolean);
}

function ofJoins(joins) {
  if (!joins) {
    return [{ text: 'This node has not reported whether joins are stuck.', page: 'jobs' }];
  }
  return joins.filter((join) => obstacleOf(join, join.still_ms)).map((join) =>
    ({ text: `The join ${join.job_id} of ${join.queue} ${obstacleOf(join, join.still_ms)}.`, queue: join.queue, join: join.job_id }));
}
