package selaras.failover.rules;

/** A rule of the protocol that a simulation breaks, to show that it would notice. */
enum Flaw {
  NONE,
  /** A reply is passed on although the replicas have not confirmed it. */
  NO_MAJORITY,
  /** The master's count of its replicas is always trusted. */
  COUNT_TRUSTED,
  /** A replica seems to have on disk what it has in memory. */
  CONFIRMS_FROM_MEMORY(7),
  /** A server that was the master starts as one again. */
  STARTS_AS_MASTER(5),
  /** Round trips do not raise the position. */
  POSITION_STANDS,
  /** Positions are read from servers that still follow their master. */
  NOT_SEALED,
  /** An election sees the epochs of the servers, but not their counters. */
  ANY_POSITION_WINS,
  /** An election sees the counters of the servers, as if their data had no epochs. */
  NO_EPOCHS,
  /** An empty server votes. */
  EMPTY_VOTES(6),
  /** A server with an old disk votes. */
  NO_FLOORS,
  /** A new hold leaves the earlier ones open. */
  HOLDS_STAY_OPEN(263),
  /** A leader steers without reading the log after it has taken a hold. */
  LOG_NOT_READ(63),
  /** The log accepts a record that was made from an outdated one. */
  OUTDATED_WRITES(15),
  /** New voters need no data. */
  VOTERS_NOT_FILLED;

  /** Where the search for a loss begins. It saves time for the flaws that few seeds show. */
  final long firstSeed;

  Flaw() {
    this(0);
  }

  Flaw(long firstSeed) {
    this.firstSeed = firstSeed;
  }
}
