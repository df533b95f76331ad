/**
 * Internal: the queues as a resource of XA, for the resource adapter and for Jakarta Messaging.
 *
 * <p>{@code BranchResource} is the {@code XAResource} of a connection or a session. It collects the
 * work in a {@code Branch} until the transaction manager prepares it. {@code TransactedCalls} turns
 * the responses of the nodes into the outcomes of XA, and {@code XidText} names a branch in them.
 */
package selaras.client.xa;
