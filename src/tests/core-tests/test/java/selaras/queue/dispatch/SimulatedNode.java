package selaras.queue.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.queue.Delivery;
import selaras.store.StoreUnavailableException;

/**
 * Runs a {@link DispatchState} against simulated queues, in simulated time. Calls run in any order,
 * and their responses arrive in any other. While {@link #hasFaults}, they are also slow or fail,
 * before or after they have taken effect, and notifications are lost.
 */
final class SimulatedNode {
  static final long MILLIS = 1_000_000;
  static final long NODE_BYTES = 8 << 20;
  static final int LARGEST_BYTES = 12 << 20;

  final Random random;
  final Map<String, SimulatedQueue> queues = new LinkedHashMap<>();
  boolean hasFaults;
  boolean isDeaf;
  int leases;

  private final DispatchState state;
  private final PriorityQueue<Step> steps =
      new PriorityQueue<>(Comparator.comparingLong(Step::nanos).thenComparingLong(Step::number));
  private final Set<String> listened = new HashSet<>();
  private final Set<ByteBudget.Claim> claims = new HashSet<>();
  private final Map<String, Long> lastNotification = new LinkedHashMap<>();
  private long now;
  private long numbers;

  private record Step(long nanos, long number, Runnable work) {}

  /** Stands for a pool's recipient. */
  interface Outlet {
    void accept(Effect.Report report);

    void closed();
  }

  SimulatedNode(long seed) {
    this.random = new Random(seed);
    Capacity waiters = Capacity.ofNode("waiters", 1_000, PrincipalShare.WHOLE);
    this.state =
        new DispatchState(
            new DispatchLimits(waiters, waiters, Duration.ofSeconds(1), 100, 2 << 20, NODE_BYTES));
    after(1_000 * MILLIS, this::check);
  }

  SimulatedQueue queue(String name) {
    return queues.computeIfAbsent(name, any -> new SimulatedQueue(name, it -> announce(name, it)));
  }

  long now() {
    return now;
  }

  void after(long nanos, Runnable work) {
    steps.add(new Step(now + nanos, numbers++, work));
  }

  boolean happens(int percent) {
    return hasFaults && random.nextInt(100) < percent;
  }

  /** Returns the time of one hop, which is rarely as long as the timeouts. */
  long hop() {
    return happens(1) ? random.nextLong(3_000 * MILLIS) : 1 + random.nextLong(3 * MILLIS);
  }

  void runFor(Duration time) {
    for (long end = now + time.toNanos(); now < end; ) {
      long next = Math.min(steps.element().nanos(), state.nextDeadline());
      now = Math.max(now, Math.min(next, end));
      if (state.nextDeadline() <= now) {
        event(DispatchState::runDeadlines);
      } else if (next <= now) {
        steps.remove().work().run();
      }
    }
  }

  void event(Consumer<DispatchState> event) {
    state.begin(now);
    event.accept(state);
    List<Effect> effects = state.finish();
    effects.forEach(this::carryOut);
    state.checkInvariants();
    claims.removeIf(it -> it.bytes() == 0);
    assertThat(reservedBytes())
        .as("the reserved bytes")
        .isEqualTo(claims.stream().mapToLong(ByteBudget.Claim::bytes).sum())
        .isLessThanOrEqualTo(NODE_BYTES + LARGEST_BYTES + LARGEST_BYTES / 8);
  }

  long reservedBytes() {
    return state.turns().reservedBytes();
  }

  boolean isQuiet() {
    return state.isQuiet();
  }

  /** Sends a message through this node, so that a lease may follow it. */
  void sendHere(String name, int bytes) {
    queue(name).send(bytes);
    event(it -> it.turns().coming(name, 1, new Object()));
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case LeaseCall it -> {
        leases++;
        claims.add(it.claim);
        after(hop(), () -> lease(it));
      }
      case Effect.HandBack it -> after(hop(), () -> handBack(it));
      case Effect.Listen it -> listen(it);
      case Effect.Report it -> ((Outlet) it.pool().outlet).accept(it);
      case Effect.Closed it -> ((Outlet) it.pool().outlet).closed();
    }
  }

  private void listen(Effect.Listen change) {
    if (change.isWanted()) {
      listened.add(change.queue());
      announce(change.queue(), "");
    } else {
      listened.remove(change.queue());
    }
  }

  private void lease(LeaseCall lease) {
    try {
      if (happens(1)) {
        throw StoreUnavailableException.noMaster("a failover");
      }
      List<Delivery> found = withUnreadablePage(lease, queue(lease.queue()).consume(lease.command));
      assertThat(Delivery.chars(found)).isLessThanOrEqualTo(lease.claim.bytes());
      if (happens(1)) {
        throw new StoreUnavailableException("no response", true, null);
      }
      after(hop(), () -> event(it -> it.leased(lease, found)));
    } catch (RuntimeException why) {
      after(hop(), () -> event(it -> it.failed(lease, why)));
    }
  }

  /** A node gives back the messages from one that it cannot read on. */
  private List<Delivery> withUnreadablePage(LeaseCall lease, List<Delivery> leased) {
    if (leased.size() < 2 || !happens(5)) {
      return leased;
    }
    leased.subList(1, leased.size()).forEach(queue(lease.queue())::handBack);
    return leased.subList(0, 1);
  }

  private void handBack(Effect.HandBack messages) {
    messages.deliveries().forEach(queue(messages.queue())::handBack);
    after(hop(), () -> event(it -> it.queues().returned(messages.queue())));
  }

  /** The notifications of a queue keep their order. */
  private void announce(String name, String message) {
    if (listened.contains(name) && !isDeaf && !happens(5)) {
      long at = lastNotification.merge(name, now + hop(), Math::max);
      after(at - now, () -> event(it -> it.queues().ready(name, message)));
    }
  }

  private void check() {
    event(state -> {
      AwaitedQueues.Check check = state.beginCheck();
      after(hop(), () -> probe(check));
    });
  }

  private void probe(AwaitedQueues.Check check) {
    Set<String> empty =
        check.queues().stream().filter(it -> queue(it).isEmpty()).collect(Collectors.toSet());
    after(
        hop(),
        () -> {
          event(it -> it.queues().endCheck(check, empty));
          after(1_000 * MILLIS, this::check);
        });
  }
}
