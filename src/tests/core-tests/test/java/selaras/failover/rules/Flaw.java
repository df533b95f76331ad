package selaras.failover.rules;

/** A rule of the protocol that a simulation breaks, to show that it would notice. */
enum Flaw {
  NONE,
  /** A reply is passed on although the replicas have not confirmed it. */
  NO_MAJORITY,
  /** The master's count of its replicas is always trusted. */
  COUNT_TRUSTED,
  /** A replica seems to have on disk what it has in memory. */
  CONFIRMS_FROM_MEMORY(37),
  /** A server that was the master starts as one again. */
  STARTS_AS_MASTER(22),
  /** Round trips do not raise the position. */
  POSITION_STANDS,
  /** Positions are read from servers that still follow their master. */
  NOT_SEALED(154),
  /** An election sees the epochs of the servers, but not their counters. */
  ANY_POSITION_WINS(2),
  /** An election sees the counters of the servers, as if their data had no epochs. */
  NO_EPOCHS(6),
  /** An empty server votes. */
  EMPTY_VOTES(20),
  /** A server with an old disk votes. */
  NO_FLOORS(18),
  /** A new hold leaves the earlier ones open. */
  HOLDS_STAY_OPEN(176),
  /** A leader steers without reading the log after it has taken a hold. */
  LOG_NOT_READ(400),
  /** The log accepts a record that was made from an outdated one. */
  OUTDATED_WRITES(19),
  /** New voters need no data. */
  VOTERS_NOT_FILLED,
  /** A server accepts writes before it has written its new epoch. */
  PROMOTED_BEFORE_EPOCH(522),
  /** A server whose end had to be cut votes like any other. */
  TORN_ENDS_TRUSTED(48),
  /** A server that has lost all but its position votes. */
  DAMAGED_COPIES_VOTE(19),
  /** Only the opener closes its window, as beside a node of an earlier release. */
  OTHERS_LEAVE_WINDOWS_OPEN(58),
  /** A round trip closes the window in the pass of its own write. */
  CLOSED_BEFORE_WAIT(58),
  /** The connections of earlier openers stay open. */
  EARLIER_OPENERS_STAY(368),
  /** A rewrite may begin in a window. */
  REWRITES_IN_WINDOWS,
  /** A probe reports a position without closing the window. */
  PROBES_LEAVE_WINDOWS_OPEN(430),
  /** A late opening also runs on a server that is no longer the master. */
  REPLICAS_GET_WINDOWS(OrdinaryAct.DELAY_AN_OPENING_UNTIL_THE_MASTER_IS_A_REPLICA),
  /** No epoch is guarded against a rollback. */
  RESTARTS_UNSEEN(OrdinaryAct.ROLL_BACK_A_MACHINE),
  /** A leader does not see how far a returning server's data were confirmed. */
  HISTORY_UNSEEN(OrdinaryAct.ROLL_BACK_A_MACHINE),
  /** All servers seem to have the same version. */
  VERSIONS_UNSEEN(OrdinaryAct.CUT_POWER_WITH_ONE_NEWER),
  /** A replica empties its memory for a copy that it may not read. */
  DATA_DROPPED(OrdinaryAct.CUT_POWER_AND_START_THE_NEWER_FIRST),
  /** A server whose data are only on its disk is left so. */
  DISKS_NOT_LOADED(OrdinaryAct.LOSE_MASTER_AFTER_FAILED_COPIES),
  /** A leader forgets for which voters it has ended an epoch. */
  PLAN_FORGOTTEN(OrdinaryAct.ADD_SLUGGISH_MEMBER),
  /** A wrong setting seems to last until a server's seal is lifted. */
  SEALS_NOT_RENEWED(OrdinaryAct.CORRECT_SETTING_DURING_ELECTION),
  /** All disks seem to be fast. */
  SYNCS_UNSEEN(OrdinaryAct.SLOW_DOWN_DISK_OF_MASTER),
  /** The disks of the replicas seem to be fast. */
  SYNCS_OF_REPLICAS_UNSEEN(OrdinaryAct.SLOW_DOWN_ALL_DISKS),
  /** A leader forgets that it has just changed the master. */
  CHANGES_FORGOTTEN(OrdinaryAct.OVERLOAD_DISK_OF_EACH_MASTER),
  /** A leader does not see that replicas connect again and again. */
  LINKS_UNSEEN(OrdinaryAct.RESTART_REPLICAS_OF_MASTER_THAT_CANNOT_COPY),
  /** A server without room for a copy keeps its files. */
  DISKS_NOT_EMPTIED(OrdinaryAct.CUT_POWER_WITH_HALF_FULL_DISKS),
  /** A server gives up its files because a server that does not answer had the data too. */
  ABSENT_DISKS_TRUSTED(OrdinaryAct.CUT_POWER_WITH_HALF_FULL_DISKS_AND_RETURN_LATE),
  /** After a recovery, a server gives a copy to any server that asks. */
  COPIES_UNGUARDED(OrdinaryAct.RECOVER_FROM_THE_FORMER_MASTER),
  /** A leader does not see a guard of which the log and the data know nothing. */
  OLD_GUARDS_UNSEEN(OrdinaryAct.RESTART_REPLICAS_WITH_GUARDS_OF_AN_EARLIER_LOG),
  /** A leader does not see the note of a recovery in the data. */
  RECOVERY_ONLY_IN_LOG(OrdinaryAct.RECOVER_AND_STOP_A_NODE_OF_THE_FORMER_RELEASE);

  /** Where the search for a loss begins. It saves time for the flaws that few seeds show. */
  final long firstSeed;

  /** The act that ends badly with this flaw; null if random faults show it by a loss. */
  final OrdinaryAct shownBy;

  Flaw() {
    this(0);
  }

  Flaw(long firstSeed) {
    this.firstSeed = firstSeed;
    this.shownBy = null;
  }

  Flaw(OrdinaryAct shownBy) {
    this.firstSeed = 0;
    this.shownBy = shownBy;
  }
}
