/** Words for the messages that a queue or a topic has removed without a consumer handling them. Uses no page. */

import { count, duration } from './text.js';

const RECENT_MILLIS = 3_600_000;

export function describeDiscard({ detail, latest_ago_ms: ago }) {
  return `${detail} The latest was ${duration(ago)} ago.`;
}

/** The node warns of discards for as long. */
export function isRecent({ latest_ago_ms: ago }) {
  return ago <= RECENT_MILLIS;
}

/** Returns a few words for the row of a queue or a topic, or nothing. */
export function summarizeDiscards({ discards = [] }) {
  const total = discards.reduce((sum, it) => sum + it.count, 0);
  return discards.some(isRecent) ? `${count(total, 'message', 'messages')} discarded` : '';
}
