package selaras.consensus.roles;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import selaras.async.Attempts;

/**
 * Decides when the Raft leader or the Redis master gives up its role, and to whom. A role leaves a
 * {@link Handicap} only for a machine whose handicaps are all lighter. Every move is thus an
 * improvement, so roles settle, and nothing moves if all machines suffer alike. The exception is
 * {@link Handicap#FEW_SERVERS}, which only the holder knows of itself: with a second fault, the
 * role can return to it, at the pace of the pauses.
 *
 * <p>Deterministic and not thread-safe. It remembers only its own attempts, since one that fails
 * also holds up writes.
 */
public final class RoleRule {
  /**
   * @param relieves the holder's handicaps for which this machine is ready to take over
   */
  public record Contender(String name, Set<Handicap> handicaps, Set<Handicap> relieves) {
    int gravity() {
      return handicaps.stream().mapToInt(Handicap::gravity).max().orElse(0);
    }
  }

  /**
   * @param successor empty if the holder only steps down
   */
  public record Move(Handicap cause, Optional<String> successor) {}

  private final Attempts forClock = new Attempts(Duration.ofMillis(500));
  private final Attempts forDisk = new Attempts(Duration.ofSeconds(3));
  private final Map<Move, Long> pausedUntil = new HashMap<>();

  /** Sorts the fittest first, and keeps the order of equals. */
  public static Stream<Contender> ranked(List<Contender> others) {
    return others.stream().sorted(Comparator.comparingInt(Contender::gravity));
  }

  /** Returns the move to attempt at this time, in nanoseconds of a monotonic clock. */
  public Optional<Move> decide(Set<Handicap> holder, List<Contender> others, long now) {
    endPauses(holder, others, now);
    if (holder.contains(Handicap.NO_MAJORITY)) {
      return Optional.of(new Move(Handicap.NO_MAJORITY, Optional.empty()));
    }
    for (Handicap cause : holder.stream().sorted().toList()) {
      for (Contender other : ranked(others).toList()) {
        var move = new Move(cause, Optional.of(other.name));
        if (other.gravity() < cause.gravity()
            && other.relieves.contains(cause)
            && tryNow(move, now)) {
          return Optional.of(move);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * A handicap that can stop the service has a fixed pause for each successor. Other pauses grow.
   */
  private boolean tryNow(Move move, long now) {
    return switch (move.cause) {
      case HANGING_DISK -> tryEvery(Duration.ofMillis(1_500), move, now);
      case FEW_SERVERS -> tryEvery(Duration.ofSeconds(10), move, now);
      case DAMAGED_LOG -> tryEvery(Duration.ofSeconds(20), move, now);
      case WRONG_CLOCK -> forClock.tryNow(now);
      case SLOW_DISK -> forDisk.tryNow(now);
      case NO_MAJORITY, LAGGING, DOUBTFUL_CLOCK -> false;
    };
  }

  private boolean tryEvery(Duration pause, Move move, long now) {
    return pausedUntil.putIfAbsent(move, now + pause.toNanos()) == null;
  }

  private void endPauses(Set<Handicap> holder, List<Contender> others, long now) {
    pausedUntil.values().removeIf(end -> now - end >= 0);
    if (!holder.contains(Handicap.WRONG_CLOCK) && !holder.contains(Handicap.DOUBTFUL_CLOCK)) {
      forClock.reset();
    }
    if (!holder.contains(Handicap.SLOW_DISK)
        && others.stream().noneMatch(it -> it.handicaps.contains(Handicap.SLOW_DISK))) {
      forDisk.reset();
    }
  }
}
