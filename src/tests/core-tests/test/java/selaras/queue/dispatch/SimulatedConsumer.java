package selaras.queue.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.queue.dispatch.SimulatedNode.MILLIS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.dispatch.CreditGrant.Certainty;
import selaras.store.StoreUnavailableException;

/**
 * A client that keeps the protocol of {@code docs/reference/receive.md}. While the node has faults,
 * its connection breaks or falls silent, and it then withdraws what it has not received.
 */
final class SimulatedConsumer {
  private static final Consume TERMS =
      new Consume(1, Optional.empty(), false, Optional.empty()).waiting();

  enum Kind {
    STANDING,
    ONE_RESULT,
    LONG_POLL
  }

  /** The messages that it has received, as {@code queue:sequence}. */
  final List<String> received = new ArrayList<>();

  /** Whether it has stopped reading, so that nothing is written for it any more. */
  boolean isStuck;

  private final SimulatedNode node;
  private final String name;
  private final Kind kind;
  private final int slots;
  private final List<String> queues;
  private Connection connection;
  private int connections;
  private int held;
  private boolean isStopped;

  SimulatedConsumer(SimulatedNode node, String name, Kind kind, int slots, List<String> queues) {
    this.node = node;
    this.name = name;
    this.kind = kind;
    this.slots = slots;
    this.queues = queues;
  }

  void connect() {
    if (!isStopped) {
      connection = new Connection();
      connection.ask();
    }
  }

  void stop() {
    isStopped = true;
    if (connection != null) {
      connection.close();
    }
  }

  private void handle(String queue, Delivery delivery) {
    received.add(queue + ":" + SimulatedQueue.sequenceOf(delivery));
    assertThat(++held).as("the messages of " + name).isLessThanOrEqualTo(slots);
    node.after(
        node.hop(),
        () -> {
          assertThat(node.queue(queue).acknowledge(delivery)).as("its lease holds").isTrue();
          held--;
          if (connection != null) {
            connection.ask();
          }
        });
  }

  /** One pool at the node. Frames keep their order in each direction. */
  private final class Connection implements SimulatedNode.Outlet {
    private final Pool pool = new Pool(new ByteWindow(), kind == Kind.LONG_POLL, this);
    private final String id = name + "/" + ++connections;
    private long towardsNode;
    private long towardsClient;
    private long number;
    private boolean isOpen;
    private int total;
    private int receivedOfGrant;
    private int nextLease;
    private boolean isClosedAtNode;

    void ask() {
      int free = slots - held;
      if (isStopped || free == 0) {
        return;
      } else if (!isOpen) {
        isOpen = true;
        number++;
        receivedOfGrant = 0;
        nextLease = 0;
        total = free;
      } else if (nextLease > 0 && receivedOfGrant + free > total) {
        total = receivedOfGrant + free;
      } else {
        return;
      }
      CreditGrant grant = grant();
      toNode(() -> node.event(it -> it.grant(pool, grant)));
      if (node.happens(3)) {
        node.after(node.hop(), this::lose);
      } else if (node.happens(5)) {
        toNode(() -> node.event(it -> it.end(pool, 1, grant.number())));
      }
    }

    private CreditGrant grant() {
      Duration wait = Duration.ofMillis(List.of(0, 100, 5_000).get(node.random.nextInt(3)));
      Certainty certainty =
          kind == Kind.LONG_POLL ? Certainty.VERIFYING.unlessHurried(wait) : Certainty.TRUSTING;
      return new CreditGrant(
          1,
          number,
          pollId(),
          total,
          kind == Kind.STANDING,
          kind == Kind.LONG_POLL ? wait : Duration.ofSeconds(5),
          certainty,
          Map.of(),
          Optional.of(queues.stream().map(it -> PooledQueue.sole(it, TERMS)).toList())
              .filter(any -> number == 1));
    }

    private String pollId() {
      return id + "/" + number;
    }

    private void toNode(Runnable arrival) {
      towardsNode = Math.max(towardsNode, node.now() + node.hop());
      node.after(towardsNode - node.now(), arrival);
    }

    private void toClient(Runnable arrival) {
      towardsClient = Math.max(towardsClient, node.now() + node.hop());
      node.after(towardsClient - node.now(), arrival);
    }

    void close() {
      toNode(() -> node.event(it -> it.close(pool)));
    }

    /** The node notices at once, or only when the client has been silent for long. */
    private void lose() {
      if (this == connection) {
        long silence = node.random.nextBoolean() ? 0 : 6_000 * MILLIS;
        node.after(silence, () -> node.event(it -> it.abandon(pool)));
        withdrawAndReconnect();
      }
    }

    private void withdrawAndReconnect() {
      connection = null;
      String poll = pollId();
      int from = nextLease;
      boolean wasOpen = isOpen;
      node.after(
          node.hop(),
          () -> {
            if (wasOpen) {
              queues.forEach(it -> node.queue(it).withdraw(poll, from));
            }
            connect();
          });
    }

    @Override
    public void accept(Effect.Report report) {
      assertThat(isClosedAtNode).as("a result after the end").isFalse();
      if (!isStuck) {
        toClient(() -> {
          node.event(it -> it.turns().release(report.claims()));
          if (this == connection) {
            take(report);
          }
        });
      }
    }

    private void take(Effect.Report report) {
      assertThat(isOpen && report.grant().number() == number).as("of the open grant").isTrue();
      List<String> failed = new ArrayList<>();
      for (GrantResult.OfQueue response : report.responses()) {
        receivedOfGrant += response.deliveries().size();
        response.deliveries().forEach(it -> handle(response.queue(), it));
        if (response instanceof GrantResult.Refused it
            && it.why() instanceof StoreUnavailableException why
            && why.mayHaveHappened()) {
          failed.add(response.queue());
        }
      }
      failed.forEach(it -> node.queue(it).withdraw(pollId(), nextLease));
      assertThat(receivedOfGrant).as("no more than the credit").isLessThanOrEqualTo(total);
      nextLease = report.nextLease();
      isOpen = nextLease > 0;
      if (kind == Kind.LONG_POLL) {
        connection = null;
        node.after(node.hop() + 20 * MILLIS, SimulatedConsumer.this::connect);
      } else {
        ask();
      }
    }

    @Override
    public void closed() {
      assertThat(isClosedAtNode).as("closed twice").isFalse();
      isClosedAtNode = true;
    }
  }
}
