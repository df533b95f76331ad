package selaras.client.receive;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import selaras.client.http.Answer;
import selaras.client.http.Backoff;
import selaras.client.http.CallTimeouts;
import selaras.client.http.NoAnswerException;
import selaras.client.receive.Demand.Patience;

/**
 * A consumer's place in a pool. It passes the responses of grants to the consumer's demands, and
 * withdraws the messages that no demand will get. No further grant is made for it until they are
 * back, since later messages would overtake them.
 */
public final class Seat {
  /** How long an ended demand waits for its response, which saves a withdrawal. */
  private static final Duration LAST_RESPONSE = Duration.ofMillis(100);

  /** Longer than a grant takes to fail at a silent node. */
  private static final Duration MAX_FAILURE_GAP = Duration.ofSeconds(30);

  /** The total is raised in steps of this part of a demand, or each message would cost a note. */
  private static final int STEPS_PER_DEMAND = 4;

  /**
   * The consumer behind a seat.
   *
   * @param timeout how long the failures of grants are hidden from it
   * @param lease the time after which its messages return without a withdrawal
   * @param onArrival is told that messages of a standing grant wait for the next demand
   */
  public record Occupant(
      Duration timeout, Duration lease, Withdrawal withdrawal, Runnable onArrival) {}

  /** Returns leased messages to their queue, and keeps their grant from leasing more. */
  public interface Withdrawal {
    CompletableFuture<Answer> of(Leases leases);
  }

  private record Arrival(Answer response, int nextLease) {}

  final String queue;
  private final CreditPool pool;
  private final SharedSubscription subscription;
  private final Occupant occupant;
  private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1));
  private final CompletableFuture<Void> left = new CompletableFuture<>();

  /** Those of its latest demand, or null before the first one. */
  JsonObject terms;

  /** The open demand, or null. */
  Demand demand;

  /** The grant that covers it or has responses in {@link #arrivals}, or null. */
  private OutgoingGrant grant;

  private final Deque<Arrival> arrivals = new ArrayDeque<>();
  private int takenMessages;
  private int firstUntakenLease;

  /** The withdrawals and pauses that the next grant waits for. */
  private int holds;

  /** The first and the latest of its failures in a row, which may have hit several demands. */
  private long firstFailure;

  private long lastFailure;
  private boolean isFailing;

  private boolean hasLeft;
  private volatile boolean isRecalled;
  private volatile boolean hasArrivals;
  private volatile String unansweredPoll;

  Seat(CreditPool pool, String queue, Occupant occupant) {
    this.pool = pool;
    this.subscription = pool.subscription;
    this.queue = queue;
    this.occupant = occupant;
  }

  public void ask(Demand asked) {
    change(() -> {
      demand = asked;
      if (!hasLeft && !asked.terms.equals(terms)) {
        pool.takeTerms(this, asked.terms);
      }
    });
  }

  /** Raises the maximum of a demand that is still open, so that a standing grant gets credit. */
  public void widen(Demand asked, int max) {
    change(() -> asked.max = Math.max(asked.max, max));
  }

  /** Asks for the response to a demand now, and cancels it unless that comes soon. */
  public void end(Demand asked) {
    if (!asked.answer().isDone()) {
      asked.isEnded = true;
      change(() -> {});
      subscription.afterOrAtClose(LAST_RESPONSE, () -> change(() -> cancel(asked)));
    }
  }

  private void cancel(Demand asked) {
    if (asked.equals(demand)) {
      giveUpGrant();
      takeDemand().answer().cancel(false);
    }
  }

  /** Returns whether messages of a standing grant wait for a demand. */
  public boolean hasArrivals() {
    return hasArrivals;
  }

  /**
   * Ends a standing grant, and returns its messages that no demand has taken. No later demand gets
   * any of them. Takes no lock itself.
   *
   * @param later runs the rest
   */
  public void recall(Executor later) {
    isRecalled = true;
    later.execute(() -> change(() -> {}));
  }

  /** Returns a way for an acknowledgement to carry the next grant, which takes a link. */
  public Optional<CreditRide> ride() {
    return subscription.hasLink() ? Optional.of(new CreditRide(pool)) : Optional.empty();
  }

  /**
   * Returns the poll ID of a grant that a node may still carry out without anybody hearing of it.
   */
  public Optional<String> unansweredPoll() {
    return Optional.ofNullable(unansweredPoll);
  }

  /**
   * Ends its use, after its last demand.
   *
   * @return completed, never with a failure, when nothing is leased for it that it has not taken
   */
  public CompletableFuture<Void> leave() {
    change(() -> {
      hasLeft = true;
      giveUpGrant();
      pool.remove(this);
    });
    return left.copy();
  }

  private void change(Runnable event) {
    subscription.steps.execute(() -> {
      event.run();
      serve();
      pool.advance();
    });
  }

  boolean wantsGrant() {
    return demand != null && grant == null && holds == 0 && !hasLeft;
  }

  void granted(OutgoingGrant its) {
    grant = its;
    takenMessages = 0;
    firstUntakenLease = 0;
    unansweredPoll = its.pollId;
  }

  /**
   * Takes a response for its queue.
   *
   * @param nextLease as the result names it, or 0 if it is the last one
   */
  void responded(OutgoingGrant to, Answer response, int nextLease) {
    boolean isEmpty = response.isSuccess() && !hasNews(response);
    if (!to.equals(grant)) {
      if (!isEmpty && to.results == 0) { // a 0.10 node leases even after a withdrawal
        withdraw(new Leases(to.pollId, 0));
      }
    } else if (!response.isDecision()) {
      failedAtNode(response);
    } else {
      pauses.reset();
      isFailing = false;
      unansweredPoll = null;
      if (!isEmpty || (demand != null && (demand.isDue() || !to.isCutShort()))) {
        arrivals.add(new Arrival(response, nextLease));
      }
    }
  }

  private static boolean hasNews(Answer response) {
    JsonObject body = response.body();
    return !response.pushed().isEmpty() || body.has("receipt") || body.has("standby");
  }

  /** Redis is probably overloaded or failing over, so the next grant follows after a pause. */
  private void failedAtNode(Answer response) {
    if (!response.isOfWholeCluster()) {
      subscription.nodeFailed(response.description());
    }
    grant.hasFailed = true;
    failed(grant, new NoAnswerException(response.description(), response.mayHaveBeenApplied()));
    holds++;
    subscription.afterOrAtClose(pauses.next(), () -> change(() -> holds--));
  }

  /** Returns the end of the first attempt to withdraw what the grant may have leased. */
  CompletableFuture<?> failed(OutgoingGrant its, NoAnswerException why) {
    boolean mayHaveLeased = its.equals(grant) && why.mayHaveBeenApplied();
    var withdrawn = mayHaveLeased ? giveUpGrant() : CompletableFuture.completedFuture(null);
    failDemandIfLasting(why);
    return withdrawn;
  }

  private void failDemandIfLasting(Throwable why) {
    long now = System.nanoTime();
    long timeout = occupant.timeout().toNanos();
    boolean goesOn = isFailing && now - lastFailure < timeout + MAX_FAILURE_GAP.toNanos();
    firstFailure = goesOn ? firstFailure : now;
    lastFailure = now;
    isFailing = true;
    if (demand != null && (now - firstFailure >= timeout || subscription.isClosed())) {
      takeDemand().answer().completeExceptionally(why);
    }
  }

  /** Applies the rules after any change. */
  void serve() {
    boolean mustNotStand =
        isRecalled || (demand != null && (demand.isEnded || demand.patience != Patience.STANDING));
    if (grant != null && grant.results > 0 && mustNotStand) {
      giveUpGrant();
    }
    if (grant != null && demand != null && grant.isOpen() && grant.results > 0) {
      raiseTotal();
    }
    if (demand != null && !arrivals.isEmpty()) {
      deliver(arrivals.remove());
    }
    hasArrivals = !arrivals.isEmpty();
    if (hasArrivals) {
      occupant.onArrival().run();
    } else if (grant != null && !grant.isOpen()) {
      isFailing &= grant.hasFailed;
      grant = null;
    } else if (grant != null && grant.results == 0 && isUnwanted()) {
      subscription.end(grant);
    }
    if (grant == null) {
      serveWithoutGrant();
    }
  }

  private boolean isUnwanted() {
    return demand == null || demand.isEnded || (isRecalled && grant.mayStand);
  }

  private void serveWithoutGrant() {
    boolean wasRecalled = isRecalled;
    isRecalled = false;
    if (demand != null
        && (demand.isEnded || (wasRecalled && demand.patience == Patience.STANDING))) {
      takeDemand().answer().cancel(false);
    } else if (wantsGrant()) {
      pool.makeRoomFor(this);
    } else if (hasLeft && holds == 0) {
      left.complete(null);
    }
  }

  /** Makes room for the demand beyond what was taken. */
  private void raiseTotal() {
    int gain = takenMessages + demand.max - grant.max;
    if (gain >= Math.max(1, demand.max / STEPS_PER_DEMAND)) {
      grant.max += gain;
      subscription.raise(grant);
    }
  }

  private void deliver(Arrival next) {
    takenMessages += next.response().pushed().size();
    firstUntakenLease = Math.max(firstUntakenLease, next.nextLease());
    hasArrivals = !arrivals.isEmpty();
    Demand served = takeDemand();
    pool.await(served.taken);
    served.answer().complete(next.response());
  }

  private Demand takeDemand() {
    Demand taken = demand;
    demand = null;
    return taken;
  }

  /** A withdrawal closes the grant in Redis too, so its later results can simply be dropped. */
  private CompletableFuture<?> giveUpGrant() {
    OutgoingGrant given = grant;
    grant = null;
    arrivals.clear();
    if (given != null) {
      subscription.abandon(given);
    }
    if (given == null || takenMessages >= given.max) {
      return CompletableFuture.completedFuture(null);
    }
    Leases leases = new Leases(given.pollId, firstUntakenLease);
    if (!given.isAnswered) {
      Duration later = CallTimeouts.shorter(occupant.lease().dividedBy(2), MAX_FAILURE_GAP);
      subscription.after(later, () -> withdrawAgainIfUnanswered(given));
    }
    return withdraw(leases);
  }

  /** A 0.10 node that was paused may lease for a withdrawn grant, into a dead connection. */
  private void withdrawAgainIfUnanswered(OutgoingGrant given) {
    if (!given.isAnswered) {
      var unused = occupant.withdrawal().of(new Leases(given.pollId, 0));
    }
  }

  private CompletableFuture<?> withdraw(Leases leases) {
    holds++;
    return withdraw(leases, System.nanoTime() + occupant.lease().toNanos());
  }

  private CompletableFuture<?> withdraw(Leases leases, long leaseEnd) {
    return occupant
        .withdrawal()
        .of(leases)
        .handle((answer, failure) -> {
          Throwable why =
              failure == null && answer.isPassingRefusal()
                  ? new NoAnswerException(answer.description(), false)
                  : failure;
          change(() -> withdrawn(leases, leaseEnd, why));
          return null;
        });
  }

  private void withdrawn(Leases leases, long leaseEnd, Throwable failure) {
    if (failure == null || subscription.isClosed() || System.nanoTime() - leaseEnd > 0) {
      holds--;
    } else {
      failDemandIfLasting(failure);
      subscription.afterOrAtClose(pauses.next(), () -> withdraw(leases, leaseEnd));
    }
  }
}
