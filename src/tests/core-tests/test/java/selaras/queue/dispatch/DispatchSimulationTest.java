package selaras.queue.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.dispatch.SimulatedNode.LARGEST_BYTES;
import static selaras.queue.dispatch.SimulatedNode.MILLIS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.queue.dispatch.SimulatedConsumer.Kind;
import selaras.testing.Seeds;

/**
 * Runs the dispatcher's rules with breaks, silence, late responses, failovers and large bodies.
 * Leases never expire here, so a message that was leased for nobody would be missing at the end.
 */
class DispatchSimulationTest {
  private static final List<String> QUEUES = List.of("a", "b", "c");
  private static final Duration TRAFFIC = Duration.ofSeconds(5);
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private static int anySize(SimulatedNode node) {
    int draw = node.random.nextInt(100);
    return draw < 2 ? LARGEST_BYTES : draw < 10 ? 900_000 : draw < 20 ? 40_000 : 100;
  }

  private static Kind anyKind(SimulatedNode node) {
    return Kind.values()[node.random.nextInt(Kind.values().length)];
  }

  private static int anySlots(SimulatedNode node) {
    return List.of(1, 4, 100).get(node.random.nextInt(3));
  }

  /** Sends bursts and single messages, through this node and through others. */
  private static void send(SimulatedNode node, List<String> queues) {
    for (long at = 0; at < TRAFFIC.toNanos(); ) {
      at += node.random.nextLong(node.random.nextInt(10) == 0 ? 150 * MILLIS : 3 * MILLIS);
      String queue = queues.get(node.random.nextInt(queues.size()));
      int bytes = anySize(node);
      boolean isHere = node.random.nextInt(4) > 0;
      node.after(
          at,
          () -> {
            if (isHere) {
              node.sendHere(queue, bytes);
            } else {
              node.queue(queue).send(bytes);
            }
          });
    }
  }

  private static void runWithFaults(SimulatedNode node, List<SimulatedConsumer> consumers) {
    consumers.forEach(SimulatedConsumer::connect);
    node.hasFaults = true;
    node.runFor(TRAFFIC);
    node.hasFaults = false;
    node.runFor(RECOVERY);
    consumers.forEach(SimulatedConsumer::stop);
    node.runFor(Duration.ofSeconds(10));
    assertThat(node.isQuiet()).as("all pools have closed").isTrue();
    assertThat(node.reservedBytes()).isZero();
  }

  private static List<String> allSent(SimulatedNode node, String queue) {
    return IntStream.rangeClosed(1, node.queue(queue).sent())
        .mapToObj(it -> queue + ":" + it)
        .toList();
  }

  @Test
  void anyMixOfConsumers_getsEachMessageOnce() {
    Seeds.fixedAndFresh(10, 20)
        .forEach(seed -> {
          SimulatedNode node = new SimulatedNode(seed);
          List<SimulatedConsumer> consumers = new ArrayList<>();
          consumers.add(new SimulatedConsumer(node, "pool", anyKind(node), 8, QUEUES));
          for (int i = node.random.nextInt(8); i > 0; i--) {
            List<String> its = List.of(QUEUES.get(node.random.nextInt(QUEUES.size())));
            consumers.add(new SimulatedConsumer(node, "c" + i, anyKind(node), anySlots(node), its));
          }
          send(node, QUEUES);

          runWithFaults(node, consumers);

          assertThat(consumers.stream().flatMap(it -> it.received.stream()).sorted())
              .isEqualTo(
                  QUEUES.stream().flatMap(it -> allSent(node, it).stream()).sorted().toList());
        });
  }

  @Test
  void onlyConsumer_getsItsMessagesInOrder() {
    Seeds.fixedAndFresh(20, 40)
        .forEach(seed -> {
          SimulatedNode node = new SimulatedNode(seed);
          Kind kind = seed % 2 == 0 ? Kind.STANDING : anyKind(node);
          var only = new SimulatedConsumer(node, "only", kind, anySlots(node), List.of("a"));
          send(node, List.of("a"));

          runWithFaults(node, List.of(only));

          assertThat(only.received).isEqualTo(allSent(node, "a"));
        });
  }

  @Test
  void standingCredit_letsEachSendBringItsLease() {
    SimulatedNode node = new SimulatedNode(1);
    var listener = new SimulatedConsumer(node, "listener", Kind.STANDING, 100, List.of("a"));
    listener.connect();
    node.runFor(Duration.ofMillis(100));
    int before = node.leases;
    for (int i = 1; i <= 200; i++) {
      node.after(7 * MILLIS * i, () -> node.sendHere("a", 100));
    }

    node.runFor(Duration.ofMillis(1_450));

    assertThat(listener.received).isEqualTo(allSent(node, "a"));
    assertThat(node.leases - before).isBetween(200, 210);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void poolThatIsBusyWithABacklog_stillServesItsOtherQueues(boolean isAnnounced) {
    SimulatedNode node = new SimulatedNode(1);
    IntStream.range(0, 20_000).forEach(any -> node.queue("backlog").send(100));
    var pool = new SimulatedConsumer(node, "pool", Kind.ONE_RESULT, 2, List.of("backlog", "quiet"));
    pool.connect();
    node.runFor(Duration.ofMillis(500));

    node.isDeaf = !isAnnounced;
    node.queue("quiet").send(100);
    node.runFor(Duration.ofMillis(isAnnounced ? 100 : 6_000));

    assertThat(pool.received).contains("quiet:1");
    assertThat(node.queue("backlog").isEmpty()).isFalse();
  }

  @Test
  void moreListenersThanTheBudgetCovers_allGetTheirTurnForBytes() {
    SimulatedNode node = new SimulatedNode(1);
    List<SimulatedConsumer> all = new ArrayList<>();
    for (int i = 0; i < 900; i++) {
      node.queue("q" + i).send(100);
      all.add(new SimulatedConsumer(node, "c" + i, Kind.STANDING, 1, List.of("q" + i)));
    }
    all.forEach(SimulatedConsumer::connect);

    node.runFor(Duration.ofMillis(200));

    assertThat(all).allMatch(it -> it.received.size() == 1);
  }

  @Test
  void consumersThatStopReading_holdUpNoSmallMessage() {
    SimulatedNode node = new SimulatedNode(1);
    for (int i = 0; i < 20; i++) {
      var stuck = new SimulatedConsumer(node, "stuck" + i, Kind.STANDING, 100, List.of("large"));
      stuck.isStuck = true;
      stuck.connect();
    }
    IntStream.range(0, 100).forEach(any -> node.queue("large").send(900_000));
    var other = new SimulatedConsumer(node, "other", Kind.STANDING, 1, List.of("small"));
    other.connect();
    node.runFor(Duration.ofSeconds(1));

    node.sendHere("small", 100);
    node.runFor(Duration.ofMillis(10));

    assertThat(other.received).containsExactly("small:1");
    assertThat(node.reservedBytes()).isLessThanOrEqualTo(SimulatedNode.NODE_BYTES);
  }

  @Test
  void largestMessage_isNotStarvedByLargeOnes() {
    SimulatedNode node = new SimulatedNode(1);
    for (int i = 0; i < 30; i++) {
      SimulatedQueue queue = node.queue("large" + i);
      IntStream.range(0, 500).forEach(any -> queue.send(900_000));
      new SimulatedConsumer(node, "busy" + i, Kind.STANDING, 4, List.of(queue.name)).connect();
    }
    var patient = new SimulatedConsumer(node, "patient", Kind.STANDING, 1, List.of("largest"));
    patient.connect();
    node.runFor(Duration.ofMillis(100));

    node.sendHere("largest", LARGEST_BYTES);
    node.runFor(Duration.ofMillis(100));

    assertThat(patient.received).containsExactly("largest:1");
    assertThat(node.queue("large0").isEmpty()).isFalse();
  }
}
