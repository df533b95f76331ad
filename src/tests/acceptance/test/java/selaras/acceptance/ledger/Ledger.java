package selaras.acceptance.ledger;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import selaras.testing.Pause;

/** What the cluster has acknowledged, and where it has contradicted that since. Thread-safe. */
final class Ledger {
  /** A message in one queue. No two sends have the same text. */
  record Copy(String queue, String text) {}

  private final Map<Copy, String> ids = new ConcurrentHashMap<>();
  private final Set<Copy> delivered = ConcurrentHashMap.newKeySet();
  private final Set<Copy> owed = ConcurrentHashMap.newKeySet();
  private final Set<Copy> settled = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> stored = new ConcurrentHashMap<>();
  private final Map<String, Long> versions = new ConcurrentHashMap<>();
  private final Map<String, Long> totals = new ConcurrentHashMap<>();
  private final Queue<String> violations = new ConcurrentLinkedQueue<>();

  /** Notes that a send was acknowledged. Its message may have been delivered already. */
  synchronized void sent(Copy copy) {
    stored.merge(copy.queue(), 1L, Long::sum);
    if (!delivered.contains(copy)) {
      owed.add(copy);
    }
  }

  /** Notes the id that a response has given for a message. */
  void identified(Copy copy, String id) {
    String first = ids.putIfAbsent(copy, id);
    if (first != null && !first.equals(id)) {
      violation("stored twice: " + copy + ", as " + first + " and " + id);
    }
  }

  /** Notes a delivery by a call that began after the last ack of this queue had ended. */
  synchronized void delivered(Copy copy, String id) {
    identified(copy, id);
    if (settled.contains(copy)) {
      violation("delivered after its ack: " + copy);
    }
    delivered.add(copy);
    owed.remove(copy);
  }

  /** Notes that an ack was acknowledged. */
  void settled(Copy copy) {
    settled.add(copy);
    count("acks");
  }

  /**
   * Waits until the messages that are acknowledged by now have been delivered.
   *
   * @param patience the longest time without any of them, since the backlog grows with a fault's
   *     length
   */
  void awaitDeliveries(Duration patience) {
    Set<Copy> due = new HashSet<>(owed);
    long lastDelivery = System.nanoTime();
    while (!due.isEmpty() && System.nanoTime() - lastDelivery < patience.toNanos()) {
      Pause.millis(20);
      if (due.retainAll(owed)) {
        lastDelivery = System.nanoTime();
      }
    }
    due.stream().filter(owed::remove).forEach(copy -> violation("lost: " + copy));
  }

  /** Compares the number of messages that a queue has ever stored, once all sends have ended. */
  void checkStored(String queue, long count) {
    long sent = stored.getOrDefault(queue, 0L);
    if (count != sent) {
      violation("miscounted: " + queue + " has stored " + count + " messages for " + sent);
    }
  }

  /** Returns the highest version of a cached key that a response has shown. */
  long version(String key) {
    return versions.getOrDefault(key, 0L);
  }

  /**
   * Notes the version in the response to a write or a strict read.
   *
   * @param known the {@link #version} from before the call
   */
  void shown(String key, long known, long version) {
    if (version < known) {
      violation("gone back: " + key + " has the version " + version + " after " + known);
    }
    versions.merge(key, version, Math::max);
  }

  void count(String kindOfCall) {
    totals.merge(kindOfCall, 1L, Long::sum);
  }

  /** Returns how many calls of each kind have had their answer. */
  Map<String, Long> totals() {
    return new TreeMap<>(totals);
  }

  void violation(String what) {
    violations.add(what);
  }

  /** Returns the violations since the last call. */
  List<String> takeViolations() {
    return Stream.generate(violations::poll).takeWhile(next -> next != null).toList();
  }
}
