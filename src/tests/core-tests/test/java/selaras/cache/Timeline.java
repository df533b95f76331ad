package selaras.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The past and present states of each key at the origin, with checks of what readers get. The
 * states of a key are numbered from 0. A state with version 0 means that the key was absent.
 */
final class Timeline {
  private record State(long version, long sinceNanos) {}

  private final Map<String, List<State>> states = new HashMap<>();
  private final Map<String, Integer> strict = new HashMap<>();
  private final long boundNanos;
  private final ToLongFunction<String> version;

  Timeline(List<String> keys, Duration bound, ToLongFunction<String> version) {
    this.boundNanos = bound.toNanos();
    this.version = version;
    keys.forEach(key -> states.put(key, new ArrayList<>(List.of(new State(0, 0)))));
  }

  /** Records the new states; must be called after every step that may have changed a key. */
  void recordStates(long nowNanos) {
    states.forEach((key, past) -> {
      long now = version.applyAsLong(key);
      if (past.getLast().version() != now) {
        past.add(new State(now, nowNanos));
      }
    });
  }

  /** Returns the number of the present state of a key. */
  int present(String key) {
    return states.get(key).size() - 1;
  }

  /** Returns the number of the latest state with this version. */
  int of(String key, long version) {
    List<State> past = states.get(key);
    for (int i = past.size() - 1; i >= 0; i--) {
      if (past.get(i).version() == version) {
        return i;
      }
    }
    throw new AssertionError("there never was a version " + version + " of " + key);
  }

  /** Records that the strict write which made this state was answered. */
  void recordStrictWrite(String key, int state) {
    strict.merge(key, state, Math::max);
  }

  /** Returns the number of the newest state whose strict write was answered. */
  int newestStrictState(String key) {
    return strict.getOrDefault(key, 0);
  }

  /**
   * Checks a copy that was served.
   *
   * @return the number of the state that the copy has
   */
  int checkHit(String key, long served, long nowNanos, String where) {
    int state = of(key, served);
    checkAge(key, state, nowNanos, where);
    assertThat(state)
        .as("stale: %s: state of %s after a strict write", where, key)
        .isGreaterThanOrEqualTo(newestStrictState(key));
    return state;
  }

  /** Checks that a state was not outdated for too long when the read that returned it began. */
  void checkAge(String key, int state, long nanos, String where) {
    List<State> past = states.get(key);
    long age = state + 1 < past.size() ? nanos - past.get(state + 1).sinceNanos() : 0;
    assertThat(age)
        .as("stale: %s: nanoseconds since state %d of %s was replaced", where, state, key)
        .isLessThanOrEqualTo(boundNanos);
  }

  void checkVersion(String key, int state, long answered) {
    assertThat(answered)
        .as("version of %s in state %d", key, state)
        .isEqualTo(states.get(key).get(state).version());
  }
}
