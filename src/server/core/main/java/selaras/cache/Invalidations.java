package selaras.cache;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The receiver of the messages that nodes send each other. One thread at a time may call its
 * methods, except {@link #heard} and {@link #rests}, which any thread may call. Messages may arrive
 * late, twice, in another order or not at all: the bound of staleness holds in any case. Only the
 * states M and E require that the message about each load arrives.
 */
public interface Invalidations {

  /**
   * Handles a heartbeat that came back. All messages published before it should have been passed on
   * by now; the others are treated as lost. With the first heartbeat of a subscription the node
   * begins to store copies.
   *
   * @param atNanos the time at which the heartbeat was begun, by this node's monotonic clock
   * @param sequences the number of the last change of each partition, read from the origin after
   *     that time
   */
  void confirmed(long atNanos, long[] sequences);

  /** Handles the loss of the subscription: messages may be lost until the next heartbeat. */
  void disconnected();

  /** Handles the message that a node changed a key. */
  void changed(Change change);

  /**
   * Handles an invalidation: the key was written or deleted. The sender need not be a node of the
   * cluster.
   */
  void written(String key, String sender);

  /** Handles the message that a node loaded the key. */
  void read(String key, String reader);

  /**
   * Handles the question of a strict writer that waits until this node serves no value older than
   * the change. When the future completes, neither the node nor its programs serve one. Its
   * callbacks must not block.
   *
   * @return the number of the latest change of the partition for which this is true; it is at least
   *     the given one
   */
  CompletableFuture<Long> asked(int partition, long sequence);

  /**
   * Handles the acknowledgement of another node that it serves no value older than the change. A
   * strict write of this node may be waiting for it.
   */
  void acknowledged(String node, int partition, long sequence);

  /** Returns the number of the last change that the node has heard of in each partition. */
  long[] heard();

  /**
   * Returns whether the next heartbeat need not renew the proof, because the cache has had no
   * recent call, and neither this node nor its programs have copies.
   *
   * @param renewal if so, the next call uses this to start a heartbeat, and waits for its future
   */
  boolean rests(Supplier<CompletableFuture<Void>> renewal);
}
