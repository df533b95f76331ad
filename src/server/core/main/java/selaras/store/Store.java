package selaras.store;

import java.util.List;

/** The shared store, for callers that only ask for its state. */
public interface Store {

  /** Returns whether the store works now. Blocks for the configured timeout at most. */
  boolean isReachable();

  /** Returns the current state of this node's connections. Never blocks. */
  PoolStats pool();

  /** Returns the setup of the store as this node knows it now. Never blocks. */
  Setup setup();

  /** Returns what broke a promise at the latest check of the servers. Never blocks. */
  List<StoreWarning> warnings();

  /**
   * Returns how many round trips that were acknowledged to this node it has found lost since its
   * start. Never blocks.
   */
  long lostTrips();

  /** Returns how many messages without a body this node has reported since its start. */
  long lostMessages();

  /** Returns the figures of the masters that answered that check. Never blocks. */
  List<MasterUsage> usage();

  /** Returns whether calls fail because replicas were missing at that check. Never blocks. */
  default boolean lacksReplicas() {
    return warnings().stream().anyMatch(StoreWarning::stopsCalls);
  }

  /** Returns whether that is so for every master, and not just for a part of a Redis Cluster. */
  default boolean lacksReplicasEverywhere() {
    long stopped =
        warnings().stream()
            .filter(StoreWarning::stopsCalls)
            .map(StoreWarning::server)
            .distinct()
            .count();
    return stopped > 0 && stopped >= setup().servers().size();
  }

  /**
   * How the store is deployed.
   *
   * @param form {@code standalone}, {@code sentinel}, {@code cluster} or {@code raft}
   * @param servers {@code host:port} of the masters; empty while none is known
   */
  record Setup(String form, List<String> servers, SyncOverlap syncOverlap) {}
}
