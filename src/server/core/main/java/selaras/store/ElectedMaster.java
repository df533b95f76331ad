package selaras.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What the client of Redis needs to know of the master that the nodes choose. Thread-safe. */
public interface ElectedMaster<E extends ElectedMaster.EpochRecord> {
  /** What the nodes have agreed about the latest epoch. */
  interface EpochRecord {
    long epoch();

    /** Returns the address of the master, as {@code host:port}. */
    String master();

    boolean isServing();

    /** Returns how many servers are a majority. */
    int majority();
  }

  /** For so long after a master has failed, calls wait for the next one. */
  Duration CHANGE_MAX = Duration.ofMillis(1_500);

  /** Returns the record as this node knows it. Never blocks. */
  E record();

  /**
   * Returns a record whose master serves. If the master is just changing, this blocks briefly, so
   * that a planned change fails no call.
   *
   * @throws StoreUnavailableException if no master serves
   */
  E awaitServing();

  /** Returns a record that serves a later epoch, or empty if there is none in time. */
  Optional<E> awaitSuccessor(long epoch, Duration maxWait);

  /** See {@code MajorityProof.trustedLinks}. Never blocks. */
  OptionalLong trustedLinks(long epoch);

  /**
   * Asks the replicas until a majority has this many round trips of the epoch on disk, and returns
   * whether it has.
   */
  boolean awaitStored(E serving, long counter, Duration maxWait);

  /**
   * Returns whether the latest probes show the master with a majority, and no link in doubt. Never
   * blocks.
   */
  boolean hasMajority(E serving);

  /** Returns the clock against which the master's is checked. */
  default ClusterClock clock() {
    return ClusterClock.LOCAL;
  }

  /** Has the servers probed soon, since a call has failed. Never blocks. */
  void suspect();

  /** Returns what an operator should know of the servers. Never blocks. */
  List<StoreWarning> warnings();
}
