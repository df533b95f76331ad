/**
 * Messages that leave without being handled, although no caller has asked for that. A purge, a
 * cancellation, a filter and the end of a temporary queue are therefore no discards, and neither is
 * a dead letter, which stays.
 */
package selaras.queue.discard;
