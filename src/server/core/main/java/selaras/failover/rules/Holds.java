package selaras.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The holds that a leader has taken, and what it has done with them. A hold may have been closed by
 * another leader without this one knowing; a step that is sent on it then fails.
 */
final class Holds {
  private static final long REST = Duration.ofMillis(500).toNanos();

  private final SortedMap<String, Held> held = new TreeMap<>();
  private final Map<String, Long> steeredAt = new HashMap<>();

  /** How many steps have failed on each server since one has done its work. */
  private final Map<String, Integer> failures = new HashMap<>();

  private static final class Held {
    final String run;
    boolean isLogRead;

    /** The state when the server was sealed by this hold; null if it has been steered since. */
    ServerState sealed;

    long sealedAt;

    /** Whether that seal is of the election that is under way. */
    boolean isVote;

    Held(String run) {
      this.run = run;
    }
  }

  /** Returns the step, or what must come before it: the hold, and then a look at the log. */
  Step guarded(Step.OnServer step, String run) {
    Held hold = held.get(step.server());
    if (hold == null || !hold.run.equals(run)) {
      return new Step.Hold(step.server());
    }
    return hold.isLogRead ? step : new Step.ReadLog();
  }

  void logWasRead() {
    held.values().forEach(hold -> hold.isLogRead = true);
  }

  /** Notes the outcome of a step, which is empty if the step has failed. */
  void done(Step.OnServer step, Optional<ServerState> outcome, long now) {
    String server = step.server();
    if (outcome.isEmpty()) {
      held.remove(server);
      failures.merge(server, 1, Integer::sum);
      steeredAt.put(server, now);
    } else if (step instanceof Step.Hold) {
      held.put(server, new Held(outcome.get().run()));
    } else {
      Held hold = held.get(server);
      hold.isVote = step instanceof Step.Seal;
      hold.sealed = hold.isVote ? outcome.get() : null;
      hold.sealedAt = now;
      if (!hold.isVote) {
        failures.remove(server);
        steeredAt.put(server, now);
      }
    }
  }

  /** Returns when a step has last failed on a server, or has lifted its seal; -1 if never. */
  long steeredAt(String server) {
    return steeredAt.getOrDefault(server, -1L);
  }

  /** Returns whether a server on which steps keep failing has to let the others come first. */
  boolean isResting(String server, long now) {
    return failures.getOrDefault(server, 0) > 1 && now - steeredAt(server) < REST;
  }

  /**
   * Forgets the seal of each server that an operator has changed since, so that it is read anew.
   */
  void forgetOutdatedSeals(Situation now) {
    held.forEach((server, hold) ->
        now.answerOf(server)
            .filter(answer -> hold.sealed != null && answer.askedAt() > hold.sealedAt)
            .filter(answer -> !isAsSealed(answer.state(), hold.sealed))
            .ifPresent(any -> hold.sealed = null));
  }

  private static boolean isAsSealed(ServerState now, ServerState sealed) {
    return now.replication().equals(sealed.replication())
        && now.position().equals(sealed.position())
        && now.wrongSetting().equals(sealed.wrongSetting());
  }

  /** Returns the state of a run of a server, if the latest step on its hold has sealed it. */
  Optional<ServerState> sealed(String server, String run) {
    return Optional.ofNullable(held.get(server))
        .filter(hold -> hold.run.equals(run))
        .map(hold -> hold.sealed);
  }

  /** Lets the seals so far count for no election, since another leader may have lifted them. */
  void discardVotes() {
    held.values().forEach(hold -> hold.isVote = false);
  }

  /** Returns the states at their seals of those servers that still answer in the same run. */
  SortedMap<String, ServerState> votes(Map<String, ServerState> answering) {
    var votes = new TreeMap<String, ServerState>();
    answering.forEach((server, state) ->
        sealed(server, state.run())
            .filter(any -> held.get(server).isVote)
            .ifPresent(vote -> votes.put(server, vote)));
    return votes;
  }
}
