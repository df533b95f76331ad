package selaras.client.receive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import selaras.client.http.Backoff;
import selaras.client.http.DelayedTasks;
import selaras.client.http.Transport;
import selaras.credit.SerialSteps;

/** Gets the grants of all consumers of a client to a node, in the best way that works. */
public final class SharedSubscription {
  /** How long a way is not tried again after the cluster has turned out not to have it. */
  private static final Duration RETRY_WAY_AFTER = Duration.ofSeconds(10);

  private static final int MAX_OUTDONE = 3;

  final Transport transport;
  final LongSupplier clock;
  final SerialSteps steps = new SerialSteps();
  final AtomicInteger poolIds = new AtomicInteger();
  final Map<CreditHolder, CreditRide> rides = new HashMap<>();

  private final DelayedTasks delayedTasks;
  private final HttpSubscription http = new HttpSubscription(this);
  private final Backoff pauses = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));

  /** The grants that wait for the end of a pause, or of the subscription before theirs. */
  private final List<OutgoingGrant> held = new ArrayList<>();

  private volatile LinkSubscription link;
  private volatile long offeredAgainAt = System.nanoTime();
  private long linkAgainAt = offeredAgainAt;
  private long pauseEndsAt = offeredAgainAt;
  private Demand probe;
  private boolean hasFailedSincePoll;

  /** How often in a row a consume call has worked where a subscription had failed. */
  private int outdone;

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
  public Seat newSeat() {
    return new SoleCredit(this);
  }

  /**
   * Returns credit for several queues.
   *
   * @param concurrency the size of their pool, which the console shows
   * @param capacity how many more messages their consumers can take together; must not block
   */
  public SharedCredit newSharedCredit(int concurrency, IntSupplier capacity) {
    return new SharedCredit(this, concurrency, capacity);
  }

  boolean isOffered() {
    return System.nanoTime() - offeredAgainAt >= 0;
  }

  boolean hasLink() {
    return link != null;
  }

  Future<?> after(Duration time, Runnable step) {
    return delayedTasks.after(time, () -> steps.execute(step));
  }

  void afterOrAtClose(Duration time, Runnable step) {
    delayedTasks.afterOrAtClose(time, () -> steps.execute(step));
  }

  void submit(OutgoingGrant grant) {
    long now = System.nanoTime();
    if (grant.isAbandoned || !isOffered() || delayedTasks.isClosed()) {
      grant.holder.unserved(grant.waitLeft());
    } else if (grant.patient == null
        && now - pauseEndsAt < 0
        && grant.waitLeft().toNanos() < pauseEndsAt - now) {
      grant.holder.unserved(grant.waitLeft());
    } else if (now - pauseEndsAt < 0 || (link != null && link.isEnding())) {
      held.add(grant);
    } else if (link == null && now - linkAgainAt < 0) {
      http.send(grant);
    } else {
      if (link == null) {
        link = new LinkSubscription(this);
      }
      link.send(grant, rides.get(grant.holder));
    }
  }

  void raise(OutgoingGrant grant) {
    if (link != null && link.has(grant)) {
      link.raise(grant, rides.get(grant.holder));
    }
  }

  /** Asks for the result of a grant now, unless it has one. */
  void end(OutgoingGrant grant) {
    if (grant.equals(grant.holder.open) && !grant.isEnded) {
      grant.end();
      if (held.remove(grant) || http.remove(grant)) {
        grant.holder.answered(Map.of());
      } else if (link != null && link.has(grant)) {
        link.end(grant);
      }
    }
  }

  /** Makes sure that a grant which nobody waits for soon leases nothing more. */
  void abandon(OutgoingGrant grant) {
    grant.isAbandoned = true;
    end(grant);
    http.abort(grant);
  }

  void drop(CreditHolder holder) {
    if (link != null) {
      link.drop(holder.id);
    }
  }

  void nodeFailed(String why) {
    if (link != null) {
      link.nodeFailed(why);
    }
  }

  void established() {
    pauses.reset();
    outdone = 0;
  }

  /**
   * Notes that a consume call has succeeded after a failure. If that keeps happening, a gateway
   * probably does not let subscriptions through.
   */
  void pollHasWorked() {
    if (hasFailedSincePoll && ++outdone >= MAX_OUTDONE) {
      offeredAgainAt = System.nanoTime() + RETRY_WAY_AFTER.toNanos();
    }
    hasFailedSincePoll = false;
  }

  void linkEnded(Ending ending, List<OutgoingGrant> unanswered) {
    link = null;
    unanswered.forEach(OutgoingGrant::renewWaitIfPatient);
    ended(ending, unanswered);
    submitHeld();
  }

  void ended(Ending ending, List<OutgoingGrant> unanswered) {
    switch (ending) {
      case NO_LINK -> linkAgainAt = System.nanoTime() + RETRY_WAY_AFTER.toNanos();
      case NOT_OFFERED -> offeredAgainAt = System.nanoTime() + RETRY_WAY_AFTER.toNanos();
      case REFUSED, BROKEN -> pause();
      case CLEAN -> {}
    }
    for (OutgoingGrant grant : unanswered) {
      if (ending == Ending.BROKEN) {
        grant.holder.broke();
      } else if (grant.results > 0) {
        grant.holder.answered(Map.of());
      } else if (ending == Ending.REFUSED) {
        retryOnce(grant);
      } else {
        submit(grant);
      }
    }
  }

  /**
   * The next subscription goes to another node. If that fails too, a consume call finds out why.
   */
  private void retryOnce(OutgoingGrant grant) {
    if (grant.wasRefused && (grant.patient == null || tryProbe(grant.patient))) {
      grant.holder.unserved(Duration.ZERO);
    } else {
      grant.wasRefused = true;
      submit(grant);
    }
  }

  /**
   * Lets one patient consumer at a time make a consume call, so that a failure adds little load.
   */
  boolean tryProbe(Demand demand) {
    boolean isFree = probe == null || probe.answer().isDone();
    if (isFree) {
      probe = demand;
      demand.answer().thenRun(() -> steps.execute(this::pollHasWorked));
    }
    return isFree;
  }

  private void pause() {
    hasFailedSincePoll = true;
    Duration pause = pauses.next();
    pauseEndsAt = System.nanoTime() + pause.toNanos();
    afterOrAtClose(pause, this::submitHeld);
  }

  private void submitHeld() {
    List<OutgoingGrant> all = List.copyOf(held);
    held.clear();
    all.forEach(OutgoingGrant::renewWaitIfPatient);
    all.forEach(this::submit);
  }
}
