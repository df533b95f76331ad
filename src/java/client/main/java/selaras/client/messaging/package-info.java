/**
 * Internal: sends and consumes messages, both for the client and for the resource adapter.
 *
 * <p>There is one loop for all consumers: {@code ConsumeLoop -> Handover -> Recipient}. A {@code
 * Recipient} says how many messages it has room for, and gives each a thread. {@code Worker} is the
 * recipient for handlers, and the adapter and the provider of Jakarta Messaging have their own.
 * {@code MessageSource} makes the calls to one queue, and each message is a {@code MessageLease}
 * until it is settled.
 *
 * <p>A delivery that reaches nobody does not count. A message that has arrived and finds no thread
 * is returned untried, and {@link selaras.client.receive} withdraws those that may be lost.
 *
 * <p>{@code MessageOptions} writes the members of a message that is sent, and {@code
 * TransactionalQueues} sends messages in transactions.
 */
package selaras.client.messaging;
