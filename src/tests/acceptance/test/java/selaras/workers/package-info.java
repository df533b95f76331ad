/**
 * The contract that every worker keeps, in every language and framework.
 *
 * <ol>
 *   <li>With N free handlers and N deliverable messages, N run, however the messages arrive.
 *   <li>No more than N ever run. A cancelled job is running until its handler has stopped.
 *   <li>A slow or hung handler delays no other message, except where ordering requires it.
 *   <li>A shutdown stops the handlers before it closes anything that they use, and an interrupted
 *       message loses no attempt.
 *   <li>Every failed attempt records its own cause. A worker that cannot get work logs why, at a
 *       bounded rate.
 * </ol>
 *
 * <p>A pool keeps these rules for all of its queues together, and three more:
 *
 * <ol>
 *   <li>It takes a message only when a slot is free, and the queue is below its own limit.
 *   <li>A free slot goes to the highest priority that has a message, and by weight among equals.
 *   <li>A paused, rate-limited, forbidden or missing queue holds up no other.
 * </ol>
 *
 * <p>{@code WorkerContract} and {@code PoolContract} have the scenarios. To test another worker,
 * implement {@code WorkerUnderTest} and add it to {@code WorkerContractIT}.
 */
package selaras.workers;
