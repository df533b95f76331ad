/**
 * The worker pools of clients, as operators see them. No delivery depends on this.
 *
 * <p>A pool describes itself whenever it subscribes, which it does at least once a minute while it
 * has a free slot. A full pool asks for nothing, but it holds leases, and their tokens name its
 * consumers. So it needs no heartbeat of its own.
 */
package selaras.queue.pool;
