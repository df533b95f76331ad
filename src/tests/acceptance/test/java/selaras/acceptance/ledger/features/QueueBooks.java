package selaras.acceptance.ledger.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * A record of what the clients of a queue ordered by key have observed, and a check whether the
 * queue has kept its guarantees. All times are from the monotonic clock of this JVM. Thread-safe
 * until it is checked.
 */
final class QueueBooks {
  /**
   * A message whose producer has received an acknowledgement.
   *
   * @param n the number of the message among those with the same key, from 0
   */
  record Stored(String key, int n, String id) {}

  /**
   * A delivery that a consumer has received.
   *
   * @param askedAt when the consumer sent its request
   * @param gotAt when it received the response
   */
  record Got(String id, String key, int n, int delivery, long askedAt, long gotAt) {}

  /** An acknowledgement whose outcome is known. */
  record Settled(String id, int delivery, boolean done, long askedAt, long answeredAt) {}

  /**
   * A request of a consumer whose response was lost, although the node may have leased a message
   * for it.
   */
  record Lost(int node) {}

  final ConcurrentLinkedQueue<Stored> stored = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<Got> got = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<Settled> settled = new ConcurrentLinkedQueue<>();
  final ConcurrentLinkedQueue<Lost> lost = new ConcurrentLinkedQueue<>();
  private final long leaseNanos;

  QueueBooks(long leaseNanos) {
    this.leaseNanos = leaseNanos;
  }

  boolean allSettled() {
    Set<String> done = done().keySet();
    return stored.stream().allMatch(message -> done.contains(message.id));
  }

  void check() {
    everyStoredMessageArrivedAsItself();
    everyRepetitionIsExplained();
    onlyTheLatestReceiptSettles();
    eachKeyIsInOrder();
  }

  String summary() {
    Map<String, List<Got>> byMessage = deliveries();
    long again = (long) got.size() - byMessage.size();
    long refused = settled.stream().filter(it -> !it.done).count();
    return ("%d stored, %d delivered, %d of them again, %d more that nobody got with %d answers"
            + " lost, %d stale receipts refused")
        .formatted(stored.size(), got.size(), again, missing(), lost.size(), refused);
  }

  private void everyStoredMessageArrivedAsItself() {
    Map<String, List<Got>> byMessage = deliveries();
    for (Stored message : stored) {
      assertThat(byMessage).as("never arrived: " + message).containsKey(message.id);
      assertThat(byMessage.get(message.id))
          .allMatch(it -> it.key.equals(message.key) && it.n == message.n);
    }
    // no message is stored twice under two ids
    Set<String> places = new TreeSet<>();
    for (List<Got> one : byMessage.values()) {
      assertThat(places.add(one.get(0).key + "/" + one.get(0).n))
          .as("stored twice: " + one)
          .isTrue();
    }
  }

  /**
   * Checks that every repeated delivery has a reason: the lease of the previous delivery had
   * expired, or no consumer received the previous delivery because the response was lost. Each lost
   * response explains one delivery.
   */
  private void everyRepetitionIsExplained() {
    for (List<Got> one : deliveries().values()) {
      for (int i = 0; i < one.size(); i++) {
        int before = i == 0 ? 0 : one.get(i - 1).delivery;
        int unseen = one.get(i).delivery - 1 - before;
        assertThat(unseen).as("same delivery twice: " + one).isGreaterThanOrEqualTo(0);
        if (unseen == 0 && i > 0) {
          assertThat(one.get(i).gotAt - one.get(i - 1).askedAt)
              .as("lease not over: " + one)
              .isGreaterThanOrEqualTo(leaseNanos);
        }
      }
    }
    assertThat(missing())
        .as("deliveries that nobody got; each takes an answer that was lost")
        .isLessThanOrEqualTo(lost.size());
  }

  /**
   * Returns the number of deliveries that no consumer received and that were followed by a delivery
   * that a consumer did receive.
   */
  private int missing() {
    return deliveries().values().stream()
        .mapToInt(one -> one.get(one.size() - 1).delivery - one.size())
        .sum();
  }

  /**
   * Checks that at most one receipt has acknowledged each message, and that it was the receipt of
   * the last delivery.
   */
  private void onlyTheLatestReceiptSettles() {
    Map<String, List<Got>> byMessage = deliveries();
    done()
        .forEach((id, acks) -> {
          assertThat(acks).as("settled twice").hasSize(1);
          List<Got> one = byMessage.get(id);
          assertThat(one.get(one.size() - 1).delivery)
              .as("settled by a stale receipt: " + one + acks)
              .isEqualTo(acks.get(0).delivery);
        });
  }

  /**
   * Checks that no consumer received a message before the acknowledgement of the previous message
   * with the same key was sent.
   */
  private void eachKeyIsInOrder() {
    Map<String, List<Settled>> done = done();
    Map<String, List<Got>> byKey = got.stream().collect(Collectors.groupingBy(Got::key));
    byKey.forEach((key, all) -> {
      Map<Integer, Long> settledAt = new HashMap<>();
      all.stream()
          .filter(it -> done.containsKey(it.id))
          .forEach(it -> settledAt.put(it.n, done.get(it.id).get(0).askedAt));
      for (Got it : all) {
        if (it.n > 0) {
          assertThat(settledAt).as("overtook the one before it: " + it).containsKey(it.n - 1);
          assertThat(it.gotAt)
              .as("overtook the one before it: " + it)
              .isGreaterThan(settledAt.get(it.n - 1));
        }
      }
    });
  }

  private Map<String, List<Got>> deliveries() {
    Map<String, List<Got>> byMessage = new HashMap<>();
    got.forEach(it -> byMessage.computeIfAbsent(it.id, any -> new ArrayList<>()).add(it));
    byMessage.values().forEach(one -> one.sort(Comparator.comparingInt(Got::delivery)));
    return byMessage;
  }

  private Map<String, List<Settled>> done() {
    return settled.stream().filter(Settled::done).collect(Collectors.groupingBy(Settled::id));
  }
}
