/**
 * Internal: the one subscription through which all consumers of a client receive. {@code
 * docs/reference/receive.md} describes the protocol.
 *
 * <p>{@code Demand -> Seat -> CreditPool -> OutgoingGrant -> SharedSubscription}. A consumer has a
 * seat in a pool, and makes one demand at a time. The pool turns the demands of its seats into a
 * grant, which travels in a {@code LinkSubscription}, or else in {@code HttpSubscription}'s few
 * calls. A demand outlasts the failure of a grant: its seat withdraws what may have been leased,
 * and the pool grants again.
 *
 * <p>All state belongs to the subscription's {@code SerialSteps}, so nothing here takes a lock.
 * Public methods can be called from any thread, and do not block.
 */
package selaras.client.receive;
