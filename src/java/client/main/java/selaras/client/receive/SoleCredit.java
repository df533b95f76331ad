package selaras.client.receive;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import selaras.client.http.Answer;
import selaras.client.http.wire.Payload;
import selaras.client.http.wire.Response;

/**
 * The credit of one consumer. A demand becomes a grant. If the node lets that stand, the following
 * demands only raise its total and take its results.
 */
final class SoleCredit extends CreditHolder implements Seat {
  /** A longer selector or list of held messages would delay the grants of other consumers. */
  private static final int MAX_TERMS_CHARS = 16 << 10;

  private static final int FAILURES_BEFORE_PROBE = 2;
  private static final long MIN_PAUSE_MILLIS = 300;

  /** The demand of the open grant, and one that waits for that grant's late result. */
  private Demand current;

  private Demand next;
  private JsonObject nextTerms;
  private CompletableFuture<?> lateReturn = CompletableFuture.completedFuture(null);
  private volatile boolean isRecovering;
  private boolean hasBroken;
  private boolean isPausing;

  /** The server errors in a row. */
  private int failures;

  /** The grant that stands, or null. It has no current demand, only a next one. */
  private StandingCredit standing;

  /** The consumer, which stays the same. */
  private Demand.Origin origin;

  /** The leases of a standing grant whose withdrawal is still owed, or null. */
  private Leases lost;

  private volatile boolean isRecalled;
  private volatile boolean hasArrivals;
  private boolean hasLeft;

  SoleCredit(SharedSubscription subscription) {
    super(subscription);
  }

  @Override
  public void ask(Demand demand) {
    JsonObject terms = demand.origin.terms();
    if (demand.mayStand) {
      demand.endOfWait.thenRun(() -> recall(Runnable::run));
    }
    subscription.steps.execute(
        () -> {
          next = demand;
          nextTerms = terms;
          origin = demand.origin;
          advance();
        });
  }

  @Override
  public boolean hasArrivals() {
    return hasArrivals;
  }

  @Override
  public void recall(Executor later) {
    isRecalled = true;
    later.execute(() -> subscription.steps.execute(this::advance));
  }

  private void advance() {
    if (standing != null && (isRecalled || hasLeft || (next != null && !next.mayStand))) {
      endStanding(!standing.isSpent());
    } else if (standing != null) {
      serveStanding();
    }
    if (open == null && standing == null) {
      isRecalled = false;
      if (!isPausing && lateReturn.isDone()) {
        beginNext();
      }
    }
  }

  private void serveStanding() {
    if (next != null) {
      next.joins(standing.untakenLeases());
      if (standing.grant.equals(open) && standing.raiseFor(next)) {
        subscription.raise(open);
      }
    }
    Demand served = standing.hasUntaken() ? takeNext() : null;
    Answer response = served == null ? null : standing.take();
    hasArrivals = standing.hasUntaken();
    if (!hasArrivals && !standing.grant.equals(open)) {
      standing = null;
    }
    if (served != null) {
      awaitReturn(served.deliver(response));
    } else if (hasArrivals) {
      origin.messagesHaveArrived();
    }
  }

  /** A withdrawal closes the grant in Redis too, so its later results can simply be dropped. */
  private void endStanding(boolean mayHaveLeased) {
    Leases untaken = standing.untakenLeases();
    standing = null;
    hasArrivals = false;
    if (open != null) {
      open.isAbandoned = true;
      subscription.end(open);
    }
    Demand waiting = takeNext();
    if (waiting != null && mayHaveLeased) {
      waiting.joins(untaken);
      waiting.broke(); // its consumer withdraws them
    } else if (waiting != null) {
      waiting.endUnused();
    } else if (mayHaveLeased) {
      lost = untaken;
      awaitReturn(
          origin
              .withdraw(untaken)
              .thenRun(() -> subscription.steps.execute(() -> lost = null))
              .exceptionally(failure -> null));
    }
  }

  private void awaitReturn(CompletableFuture<?> returned) {
    if (!returned.isDone()) {
      lateReturn = returned;
      returned.thenRun(() -> subscription.steps.execute(this::advance));
    }
  }

  private Demand takeNext() {
    Demand demand = next;
    next = null;
    return demand;
  }

  private void beginNext() {
    Demand demand = takeNext();
    if (demand != null && lost != null) {
      demand.joins(lost);
      lost = null;
      demand.broke();
    } else if (demand != null && !demand.answer().isDone()) {
      begin(demand, nextTerms);
    } else if (hasLeft) {
      subscription.drop(this);
    }
  }

  private void begin(Demand demand, JsonObject terms) {
    if (demand.hasJoined) {
      demand.joins(Leases.ofNewPoll());
    }
    if (isRecovering && (!demand.isPatient() || subscription.tryProbe(demand))) {
      demand
          .answer()
          .thenRun(
              () -> {
                isRecovering = false;
                subscription.steps.execute(subscription::pollHasWorked);
              });
      demand.poll(demand.max, Duration.ZERO);
    } else if (Payload.lengthOf(terms) > MAX_TERMS_CHARS) {
      demand.poll(demand.max, demand.waitAtNode());
    } else {
      JsonArray queues = new JsonArray();
      queues.add(terms);
      OutgoingGrant grant =
          new OutgoingGrant(
              this, demand.leases().pollId(), demand.max, demand.waitAtNode(), queues);
      grant.patient = demand.isPatient() ? demand : null;
      grant.mayStand = demand.mayStand && demand.isPatient() && demand.max > 1;
      current = demand;
      open = grant;
      subscription.submit(grant);
      demand.endOfWait.thenRun(() -> subscription.steps.execute(() -> subscription.end(grant)));
      demand
          .answer()
          .exceptionally(
              cancelled -> {
                subscription.steps.execute(() -> subscription.abandon(grant));
                return null;
              });
    }
  }

  @Override
  void delivered(Answer response, int nextLease) {
    succeeded();
    if (open.results == 1) {
      standing = new StandingCredit(open);
      standing.add(response, nextLease);
      isRecalled |= current.endOfWait.isDone() || current.answer().isDone();
      awaitReturn(current.deliver(standing.take()));
    } else if (standing != null) {
      standing.add(response, nextLease);
    }
    advance();
  }

  private void succeeded() {
    hasBroken = false;
    isRecovering = false;
    failures = 0;
  }

  /** An empty last result is no news to a demand, which goes on waiting in the next grant. */
  private void standingHasEnded(Answer last) {
    open = null;
    if (standing != null && last != null && last.status() >= Response.SERVER_ERROR) {
      if (mayHaveLeased(last)) {
        endStanding(true);
      }
    } else if (standing != null && last != null && !HttpSubscription.isNoNews(last)) {
      standing.add(last, 0);
    }
    advance();
  }

  @Override
  void answered(Map<String, Answer> responses) {
    Answer response = responses.values().stream().findFirst().orElse(null);
    if (open.results > 0) {
      standingHasEnded(response);
    } else if (response == null) {
      unserved(Duration.ZERO);
    } else if (response.status() >= Response.SERVER_ERROR) {
      failed(response);
    } else {
      open = null;
      succeeded();
      awaitReturn(current.deliver(response));
      advance();
    }
  }

  /**
   * Redis is probably overloaded or failing over, so the consumers of all queues get this at once.
   * Another grant after a pause adds less load than a withdrawal and a call to every node.
   */
  private void failed(Answer response) {
    if (!mayHaveLeased(response) && !open.isEnded && next == null) {
      isRecovering = ++failures >= FAILURES_BEFORE_PROBE;
      open = null;
      next = current;
      isPausing = true;
      subscription.afterOrAtClose(
          Duration.ofMillis(
              ThreadLocalRandom.current().nextLong(MIN_PAUSE_MILLIS, 3 * MIN_PAUSE_MILLIS)),
          () -> {
            isPausing = false;
            advance();
          });
    } else {
      hasBroken = true;
      broke();
    }
  }

  @Override
  void broke() {
    boolean hasStood = open.results > 0;
    open = null;
    isRecovering = hasBroken; // a single break only takes a new subscription
    hasBroken = true;
    if (standing != null) {
      endStanding(true);
    } else if (!hasStood) {
      current.broke();
    }
    advance();
  }

  @Override
  void unserved(Duration waitAtMost) {
    open = null;
    if (current.endOfWait.isDone()) {
      current.endUnused();
    } else {
      current.poll(current.max, waitAtMost);
    }
    advance();
  }

  @Override
  public boolean isSubscribed() {
    return subscription.isOffered();
  }

  @Override
  public CompletableFuture<?> leave() {
    CompletableFuture<Void> left = new CompletableFuture<>();
    subscription.steps.execute(
        () -> {
          hasLeft = true;
          advance();
          lateReturn.thenRun(() -> left.complete(null));
        });
    return left;
  }
}
