/**
 * Subscriptions, through which a client receives from many queues against credit. {@code
 * docs/reference/receive.md} describes the protocol. A subscription only keeps its pools and
 * watches its client; {@link selaras.queue.dispatch} spends the credit. Pure Java, like {@link
 * selaras.queue}.
 */
package selaras.queue.subscription;
