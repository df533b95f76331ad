package selaras.client.xa;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The branches with a heuristic outcome that this process has reported and the nodes do not keep.
 * The container has to be able to forget them. Only the latest are kept. Thread-safe.
 */
final class ReportedOutcomes {
  private static final int MAX = 1_000;

  private final Set<String> ids = new LinkedHashSet<>();

  synchronized void add(String id) {
    ids.add(id);
    if (ids.size() > MAX) {
      ids.remove(ids.iterator().next());
    }
  }

  /** Removes the outcome of a branch. Returns false if it has none. */
  synchronized boolean forget(String id) {
    return ids.remove(id);
  }
}
