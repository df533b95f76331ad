/**
 * The Java client of Selaras. Applications start with {@link selaras.client.Selaras}. The client
 * needs Java 21 and no other library, and depends only on the HTTP API of the server.
 *
 * <p>The structure of the code, for its developers:
 *
 * <ul>
 *   <li>{@code selaras.client.http} sends a call to one node after another until one of them
 *       decides it. {@code ServiceCalls} blocks threads until then, and turns refusals into
 *       exceptions.
 *   <li>{@code selaras.client.lease} manages the leases of locks and messages. A {@code Lease} is
 *       held until it is either lost or given back, and this end is final. Its time counts from the
 *       moment at which the request was sent, on a clock that includes the time in which the
 *       machine slept. So the listeners learn of an expired lease before another process can get
 *       the lock or message. {@code Renewal} renews a lease. At any time it has only one next step,
 *       which {@code stop} cancels. So the renewal never outlives the lease, in whatever order
 *       closing, interruption and response happen.
 *   <li>{@code Locker -> Grant -> HeldLock} implement locks. Each acquisition has a new random
 *       holder id. If the response to an acquisition got lost, {@code Unlocks} releases the lock by
 *       this id. {@code Renewals} renews the locks of a process together.
 *   <li>{@code Reservation} is a lock for a fixed time, which {@code selaras.client.shedlock}
 *       offers to ShedLock.
 *   <li>{@code selaras.client.messaging} sends and consumes messages. A handler is started by
 *       {@code QueueWorkers -> Worker -> ConsumeLoop}. Handlers may block, so they have an executor
 *       of their own.
 *   <li>{@code selaras.client.job} has the handles of jobs and joins, and what a handler knows of
 *       its job.
 *   <li>{@code InMemoryCluster} is for the unit tests of applications. {@code
 *       selaras.client.memory} responds to its clients.
 *   <li>{@code ClientParts} contains the objects that all of these classes share.
 * </ul>
 *
 * <p>The rules for waits:
 *
 * <ul>
 *   <li>A future has one owner, which completes it in every case. The transport fails its calls at
 *       their timeouts, after an exception and at its close. A pause on the way to a future is set
 *       with {@code DelayedTasks.afterOrAtClose}, and a call for several waiters goes through
 *       {@code Batches}.
 *   <li>No callback runs under a lock. No call is sent and no timer is set inside {@code
 *       synchronized} or {@code compute}, where a virtual thread of Java 21 keeps its carrier while
 *       it waits. The classes of {@code http} do both under locks of their own, which pin nothing.
 *   <li>Responses, timeouts and renewals run on platform threads of the client, and never on an
 *       executor of the application.
 *   <li>Closing goes from the outside in: consumers and connections of Jakarta Messaging, then
 *       locks, then the transport, then the timer.
 * </ul>
 */
package selaras.client;
