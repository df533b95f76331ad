package selaras.queue.subscription;

import java.util.function.Supplier;
import selaras.queue.Consume;

/**
 * A queue of a pool.
 *
 * @param terms returns how the queue is consumed, or throws why the client may not do that now. It
 *     is asked before each use, since permissions can change
 */
public record PooledQueue(String name, int priority, int weight, Supplier<Consume> terms) {}
