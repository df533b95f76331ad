/**
 * Subscriptions, through which a client receives from many queues against credit. {@code
 * docs/reference/receive.md} describes the protocol. Pure Java, like {@link selaras.queue}.
 *
 * <p>{@code OpenSubscriptions -> CreditSubscription -> CreditPool -> LongPolls}. A pool stands in
 * the line of each of its empty queues, among the long polls. When its turn comes, it is woken and
 * decides for itself which queues get its credit. So a message is leased only against credit that
 * is already reserved, and a pool without credit just passes its turn to the next in line.
 */
package selaras.queue.subscription;
