package selaras.client.receive;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import selaras.client.http.Answer;
import selaras.client.http.Backoff;
import selaras.client.http.DelayedTasks;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Transport;
import selaras.client.http.link.NoLinkException;
import selaras.credit.SerialSteps;

/** Gets the grants of all consumers of a client to a node: on a link, or else over HTTP. */
public final class SharedSubscription {
  /** How long HTTP is used after a node has turned out not to have a link. */
  private static final Duration RETRY_LINK_AFTER = Duration.ofSeconds(10);

  public final Transport transport;
  public final DelayedTasks delayedTasks;
  public final LongSupplier clock;
  final SerialSteps steps = new SerialSteps();
  final AtomicInteger poolIds = new AtomicInteger();

  private final HttpSubscription http = new HttpSubscription(this);
  private final Backoff pauses = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));

  /** The pools that wait for the end of a pause, or of a subscription that is ending. */
  private final Set<CreditPool> held = new LinkedHashSet<>();

  private volatile LinkSubscription link;
  private long linkAgainAt = System.nanoTime();
  private boolean isPausing;

  /** How many subscriptions in a row were refused for their token. */
  private int unauthorized;

  /**
   * Creates a subscription, which opens with the first demand.
   *
   * @param clock the clock of the leases, in nanoseconds
   */
  public SharedSubscription(Transport transport, DelayedTasks delayedTasks, LongSupplier clock) {
    this.transport = transport;
    this.delayedTasks = delayedTasks;
    this.clock = clock;
  }

  /** Returns a place for a consumer that shares its credit with nobody. */
  public Seat newSeat(String queue, Seat.Occupant occupant) {
    return newPool(0, () -> Integer.MAX_VALUE).join(queue, occupant);
  }

  /**
   * Returns credit for several queues.
   *
   * @param concurrency the size of their pool, which the console shows
   * @param capacity how many more messages their consumers can take together; must not block
   */
  public CreditPool newPool(int concurrency, IntSupplier capacity) {
    return new CreditPool(this, concurrency, capacity);
  }

  boolean hasLink() {
    return link != null;
  }

  boolean isClosed() {
    return delayedTasks.isClosed();
  }

  Future<?> after(Duration time, Runnable step) {
    return delayedTasks.after(time, () -> steps.execute(step));
  }

  void afterOrAtClose(Duration time, Runnable step) {
    delayedTasks.afterOrAtClose(time, () -> steps.execute(step));
  }

  /** Returns whether a pool can make a grant now. If not, it is advanced as soon as it can. */
  boolean admits(CreditPool pool) {
    boolean mustWait = isPausing || (link != null && link.isEnding());
    if (mustWait) {
      held.add(pool);
    }
    return !mustWait;
  }

  void submit(OutgoingGrant grant) {
    if (link == null && System.nanoTime() - linkAgainAt < 0) {
      http.send(grant);
    } else {
      if (link == null) {
        link = new LinkSubscription(this);
      }
      link.send(grant);
    }
  }

  void raise(OutgoingGrant grant) {
    if (link != null && link.has(grant)) {
      link.raise(grant);
    }
  }

  /** Asks for the last result of a grant now, unless it has had that. */
  void end(OutgoingGrant grant) {
    if (grant.isOpen() && !grant.isEnded) {
      grant.end();
      if (http.remove(grant)) {
        steps.execute(() -> grant.pool.responded(Map.of(), 0));
      } else if (link != null && link.has(grant)) {
        link.end(grant);
      }
    }
  }

  /** Makes sure that a grant which nobody waits for soon leases nothing more. */
  void abandon(OutgoingGrant grant) {
    end(grant);
    http.abort(grant);
  }

  void drop(CreditPool pool) {
    if (link != null) {
      link.drop(pool.id);
    }
  }

  void nodeFailed(String why) {
    if (link != null) {
      link.nodeFailed(why);
    }
  }

  void established() {
    pauses.reset();
    unauthorized = 0;
  }

  void linkEnded(Answer reply, Throwable failure, boolean wasHeard, List<OutgoingGrant> open) {
    link = null;
    ended(reply, failure, wasHeard, open);
    advanceHeld();
  }

  /**
   * Ends the grants that a subscription has left open.
   *
   * @param reply null after a failure
   * @param wasHeard whether the node had begun to serve it
   */
  void ended(Answer reply, Throwable failure, boolean wasHeard, List<OutgoingGrant> open) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof NoLinkException) {
      linkAgainAt = System.nanoTime() + RETRY_LINK_AFTER.toNanos();
      open.forEach(it -> it.hasFailed = true); // this proves nothing about failures over HTTP
    }
    if (cause instanceof NoLinkException || (reply != null && reply.isSuccess())) {
      open.forEach(it -> it.pool.responded(Map.of(), 0));
      return;
    }
    pause();
    if (reply != null && !wasHeard && isFinal(reply)) {
      open.forEach(it -> refuse(it, reply));
    } else {
      NoAnswerException why = reply == null ? failureOf(cause) : failureOf(reply, wasHeard);
      open.forEach(it -> it.pool.failed(why));
    }
  }

  /** The next subscription goes to another node, which may have room or know the token. */
  private boolean isFinal(Answer refusal) {
    if (refusal.isUnauthorized()) {
      return ++unauthorized > 1;
    }
    return refusal.isDecision() && !refusal.isPassingRefusal();
  }

  private static void refuse(OutgoingGrant grant, Answer refusal) {
    Map<String, Answer> responses = new HashMap<>();
    grant.seats.keySet().forEach(queue -> responses.put(queue, refusal));
    grant.pool.responded(responses, 0);
  }

  private static NoAnswerException failureOf(Throwable cause) {
    return cause instanceof NoAnswerException it ? it : new NoAnswerException("" + cause, true);
  }

  private static NoAnswerException failureOf(Answer reply, boolean wasHeard) {
    boolean isUnserved = reply.isDecision() || reply.isProblem("node-stops");
    return new NoAnswerException(reply.description(), wasHeard || !isUnserved);
  }

  /** All consumers share this pause, so that an outage adds little load. */
  private void pause() {
    if (!isPausing) {
      isPausing = true;
      afterOrAtClose(
          pauses.next(),
          () -> {
            isPausing = false;
            advanceHeld();
          });
    }
  }

  private void advanceHeld() {
    List<CreditPool> all = List.copyOf(held);
    held.clear();
    all.forEach(CreditPool::advance);
  }
}
