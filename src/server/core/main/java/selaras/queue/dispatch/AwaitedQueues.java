package selaras.queue.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import selaras.access.Capacity;
import selaras.access.LimitReached;
import selaras.access.Places;
import selaras.queue.Delivery;

/**
 * The queues that have consumers on this node: who waits for them, and what notifications and
 * regular checks say about them. Deterministic; not thread-safe.
 */
final class AwaitedQueues {
  /** A later wake is cut to this, since the lease at that time learns the next one. */
  private static final Duration MAX_WAKE = Duration.ofSeconds(5);

  /** The queues that a regular check is about, and the event at which it began. */
  record Check(long event, List<String> queues) {}

  private final Capacity waitersOfQueue;
  private final Places places;
  private final Timeline timeline;
  private final Consumer<Effect> effects;
  private final Consumer<Pool> changed;
  private final Map<String, AwaitedQueue> queues = new LinkedHashMap<>();

  /** The lines in which a turn may be due. */
  private final SequencedSet<Line> stirred = new LinkedHashSet<>();

  /**
   * @param changed is told of a pool whose grant may have ended, or may be spent further
   */
  AwaitedQueues(
      DispatchLimits limits, Timeline timeline, Consumer<Effect> effects, Consumer<Pool> changed) {
    this.waitersOfQueue = limits.waitersOfQueue();
    this.places = new Places(limits.waitersOfNode());
    this.timeline = timeline;
    this.effects = effects;
    this.changed = changed;
  }

  void stir(Line line) {
    stirred.add(line);
  }

  /** Returns a line in which a turn may be due, or null. */
  Line takeStirred() {
    return stirred.isEmpty() ? null : stirred.removeFirst();
  }

  /** Returns the line of the consumers without a selector, or null. */
  Line plainLineOf(String name) {
    AwaitedQueue queue = queues.get(name);
    return queue == null ? null : queue.lines.get(Line.Key.PLAIN);
  }

  private Collection<Line> linesOf(String name) {
    AwaitedQueue queue = queues.get(name);
    return queue == null ? List.of() : queue.lines.values();
  }

  /** A busy pool stands in no line, but must still learn that another queue has messages. */
  void watch(Member member) {
    member.line.watchers.add(member);
    listen(member.line.queue);
  }

  private void listen(AwaitedQueue queue) {
    if (!queue.isListening) {
      queue.isListening = true;
      effects.accept(new Effect.Listen(queue.name, true));
    }
  }

  AwaitedQueue of(String name) {
    return queues.computeIfAbsent(name, AwaitedQueue::new);
  }

  /** Puts a member in its line, or returns why it may not wait. */
  Optional<LimitReached> join(Member member) {
    AwaitedQueue queue = member.line.queue;
    if (!member.hasPlace && !member.mustLook) {
      Optional<LimitReached> refusal =
          queue.places >= waitersOfQueue.max()
              ? Optional.of(waitersOfQueue.full())
              : places.take(member.placeOwner());
      if (refusal.isPresent()) {
        return refusal;
      }
      member.hasPlace = true;
      queue.places++;
      listen(queue);
    }
    member.line.waiting.add(member);
    stirred.add(member.line);
    return Optional.empty();
  }

  void leaveLine(Member member) {
    member.line.waiting.remove(member);
    if (member.hasPlace) {
      member.hasPlace = false;
      member.line.queue.places--;
      places.giveBack(member.placeOwner());
    }
  }

  /** Sees to a lease that tells an overdue member whether its queue is empty. */
  void verify(Member member) {
    member.line.hasOverdue = true;
    member.line.doubt();
    stirred.add(member.line);
  }

  void wakeOverdue(Line line) {
    if (line.hasOverdue) {
      line.hasOverdue = false;
      line.waiting.forEach(it -> changed.accept(it.pool));
    }
  }

  /** Takes a notification, which may name a new message. */
  void ready(String name, String message) {
    for (Line line : linesOf(name)) {
      line.signal(message);
      stirred.add(line);
    }
  }

  /** Keeps only the earliest time, since the lease at that time learns the next one. */
  void readyIn(String name, Duration time) {
    AwaitedQueue queue = queues.get(name);
    long at = timeline.now() + (time.compareTo(MAX_WAKE) < 0 ? time : MAX_WAKE).toNanos();
    if (queue != null && (queue.wake == null || at < queue.wake.nanos())) {
      timeline.cancel(queue.wake);
      queue.wake =
          timeline.at(
              at,
              () -> {
                queue.wake = null;
                ready(name, "");
              });
    }
  }

  /** Returns messages that have reached nobody, and leases no others until they are back. */
  void handBack(String name, List<Delivery> deliveries) {
    if (!deliveries.isEmpty()) {
      of(name).hold();
      effects.accept(new Effect.HandBack(name, deliveries));
    }
  }

  /** Ends a hand-back, whether or not it has succeeded. */
  void returned(String name) {
    ready(name, "");
    endHold(name);
  }

  void endHold(String name) {
    AwaitedQueue queue = queues.get(name);
    queue.endHold();
    if (!queue.isHeld()) {
      queue.lines.values().forEach(line -> line.waiting.forEach(it -> changed.accept(it.pool)));
    }
  }

  boolean isAnyHeld() {
    return queues.values().stream().anyMatch(AwaitedQueue::isHeld);
  }

  /** Forgets the queues that nobody uses, and returns those that consumers are waiting for. */
  Check beginCheck(Predicate<Member> canLease) {
    List<String> awaited = new ArrayList<>();
    for (AwaitedQueue queue : List.copyOf(queues.values())) {
      if (!queue.age()) {
        forget(queue);
      } else if (queue.lines.values().stream().filter(it -> keepsWaiting(it, canLease)).count()
          > 0) {
        awaited.add(queue.name);
      }
    }
    return new Check(timeline.event(), awaited);
  }

  /** Drops the members that have no credit, and returns whether anybody is interested. */
  private boolean keepsWaiting(Line line, Predicate<Member> canLease) {
    for (Member member : List.copyOf(line.waiting)) {
      if (!canLease.test(member)) {
        leaveLine(member);
      }
    }
    line.askers().filter(line.queue::isAdmitted).forEach(line.queue::admit);
    return line.isAwaited();
  }

  private void forget(AwaitedQueue queue) {
    queues.remove(queue.name);
    timeline.cancel(queue.wake);
    if (queue.isListening) {
      effects.accept(new Effect.Listen(queue.name, false));
    }
  }

  /**
   * @param empty the queues that had no messages at all, so that any program would be let in
   */
  void endCheck(Check check, Set<String> empty) {
    for (String name : check.queues()) {
      for (Line line : linesOf(name)) {
        if (empty.contains(name)) {
          line.foundEmpty(check.event());
          line.askers().forEach(line.queue::admit);
          wakeOverdue(line);
        } else if (line.isAwaited()) {
          line.checked();
          stirred.add(line);
        }
      }
    }
  }
}
