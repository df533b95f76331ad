package selaras.store;

/** Whether the Redis master syncs a node's writes while its replicas do, or else why not. */
public enum SyncOverlap {
  ON,
  /** A setting has turned it off. */
  OFF,
  /** The master is another node's server, or an external one, or there is none. */
  OTHER_MASTER,
  /** A member of the cluster may still run a release that does not close the window. */
  UPGRADING,
  /** The master needs no replica to confirm a write. */
  SINGLE_SERVER,
  /** The behavior of this version, or of a server with I/O threads, has not been tested. */
  UNTESTED_SERVER,
  /** The master has not been prepared for it yet, or the latest attempt has failed. */
  PENDING
}
