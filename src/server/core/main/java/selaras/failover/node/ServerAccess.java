package selaras.failover.node;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import selaras.failover.Position;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Sighting;
import selaras.failover.rules.Step;

/**
 * Opens connections to Redis servers. Each method of it and of a connection blocks for a bounded
 * time, and may throw an {@link UnreachableException}. A connection is not used again after that.
 */
public interface ServerAccess {
  /** Returns after how long a reply is overdue, given how long a master may be silent. */
  static Duration timeoutWithin(Duration silence) {
    return silence.dividedBy(4);
  }

  /**
   * Opens a probe. Once it has had a reply, it waits for overdue ones too, for nearly all of the
   * allowed silence. A busy server answers in its next turn, but would need several turns for a new
   * connection.
   */
  Probe probe(String server);

  /** Opens the hold of a server, and closes every earlier one, whichever node has opened it. */
  Hold hold(String server);

  /**
   * Writes all keys of a sealed server that has this position. The time for each key is bounded.
   */
  void export(String server, Position position, OutputStream out) throws IOException;

  /** A connection that only reads. */
  interface Probe extends AutoCloseable {
    Reading read();

    /** Only finds out whether the server still answers. */
    void ping();

    /** Returns whether position, role and clock are as at the last reading. Costs less than one. */
    boolean isUnchanged();

    @Override
    void close();
  }

  /**
   * @param clockMillis the time of the server since 1970
   * @param isLinkSilent whether it is a replica whose link seems up, but has not even carried the
   *     heartbeats of the subscriptions
   */
  record Reading(ServerState state, long clockMillis, boolean isLinkSilent) {}

  /** A connection that steers. */
  interface Hold extends AutoCloseable {
    /** Takes a step, and returns the state of the server after it. */
    ServerState take(Step.OnServer step);

    @Override
    void close();
  }

  /** A failure to use a server. Its message is a phrase without an address. */
  final class UnreachableException extends RuntimeException {
    private final Sighting.Absence absence;

    public UnreachableException(String problem, Sighting.Absence absence, Throwable cause) {
      super(problem, cause);
      this.absence = absence;
    }

    Sighting.Absence absence() {
      return absence;
    }
  }
}
