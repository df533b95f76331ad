/**
 * Internal: the one subscription through which all consumers of a client receive. {@code
 * docs/reference/receive.md} describes the protocol.
 *
 * <p>{@code Demand -> CreditHolder -> OutgoingGrant -> SharedSubscription}. A consumer's demand
 * looks to it like a poll. A {@code SoleCredit} turns demands into a grant that may stand, and a
 * {@code SharedCredit} combines those of several queues under one limit. Grants travel in a {@code
 * LinkSubscription}, or else in {@code HttpSubscription}'s few calls.
 *
 * <p>Where neither works, a demand becomes a plain consume call. That serves the in-memory cluster.
 * It also follows a failure, since such a call tries all nodes and so either hides the failure or
 * reports its real cause.
 *
 * <p>All state belongs to the subscription's {@code SerialSteps}, so nothing here takes a lock.
 * Public methods can be called from any thread, and do not block.
 */
package selaras.client.receive;
