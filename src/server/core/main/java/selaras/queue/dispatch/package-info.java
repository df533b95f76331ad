/**
 * Decides which consumer on this node gets which message. Every way to receive is a pool of credit
 * here: subscriptions, long polls, SQS, streams and webhooks. Pure Java, like {@link
 * selaras.queue}.
 *
 * <pre>
 * grant, end, close ───────┐                      ┌─► LeaseCall a consume call to the store
 * send, notification ──────┼─► DispatchState ─────┼─► Report    a result for a consumer
 * result, write, deadline ─┘                      └─► HandBack  messages that reached nobody
 * </pre>
 *
 * <p>{@code DispatchState} holds the rules. It has no clock, thread or store, so {@code
 * DispatchSimulationTest} can run it under seeded faults. {@link selaras.queue.dispatch.Dispatcher}
 * passes events to it one at a time, and carries out its effects.
 *
 * <ul>
 *   <li>A message is leased only against credit, and against bytes that are reserved in the
 *       consumer's {@code ByteWindow} and in the node's {@code ByteBudget}.
 *   <li>The consumers of a queue take turns in a {@code Line}. One that has no credit or no bytes
 *       loses its turn, so it holds up nobody.
 *   <li>A send brings its own lease if a consumer is waiting, and both share a round trip.
 *   <li>A consumer gets its messages in the order in which the store has leased them, even if
 *       several of its leases are in flight ({@code LeaseOrder}).
 *   <li>Nothing is leased from a queue while messages may be on their way back to it, since later
 *       ones would overtake them.
 * </ul>
 *
 * <p>All of this is soft state. The lease in the store is the only truth.
 */
package selaras.queue.dispatch;
