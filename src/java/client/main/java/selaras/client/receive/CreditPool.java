package selaras.client.receive;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.receive.Demand.Patience;

/**
 * Credit that the consumers of one or more queues share. It has one grant at a time, which covers
 * the seats with an open demand, so a consumer that pauses or is at its own limit holds up nobody.
 */
public final class CreditPool {
  /** So many fit into one frame. */
  public static final int MAX_QUEUES = 1_000;

  /** The wait of a grant for several queues, whose demands get no response when it is over. */
  private static final Duration WAIT = Duration.ofSeconds(30);

  final SharedSubscription subscription;
  final int id;

  /** The size of a worker pool, or 0 for a consumer that shares its credit with nobody. */
  final int concurrency;

  private final IntSupplier capacity;
  private final Map<String, Seat> seats = new LinkedHashMap<>();
  private long grants;

  /** The grant that has not had its last result, or null. */
  OutgoingGrant open;

  /** Where its next grant waits for an acknowledgement, or null. */
  CreditRide ride;

  /** The queues as the node gets them, or null after a change. */
  private JsonArray queues;

  /** The withdrawals, and the responses after whose taking the free capacity is known. */
  private int awaited;

  /** Whether a queue has joined a worker pool since its latest grant. */
  private boolean hasGrown;

  CreditPool(SharedSubscription subscription, int concurrency, IntSupplier capacity) {
    this.subscription = subscription;
    this.id = subscription.poolIds.incrementAndGet();
    this.concurrency = concurrency;
    this.capacity = capacity;
  }

  /** Adds the consumer of a queue. An earlier one of that queue must have stopped. */
  public Seat join(String queue, Seat.Occupant occupant) {
    Seat seat = new Seat(this, queue, occupant);
    subscription.steps.execute(() -> {
      seats.put(queue, seat);
      queues = null;
    });
    return seat;
  }

  /** Grants more credit if the capacity has grown. */
  public void wake() {
    subscription.steps.execute(this::advance);
  }

  void takeTerms(Seat seat, JsonObject terms) {
    hasGrown |= seat.terms == null && concurrency > 0;
    seat.terms = terms;
    queues = null;
  }

  void remove(Seat seat) {
    seats.remove(seat.queue, seat);
    queues = null;
    makeRoomFor(seat);
  }

  /** Ends the open grant, which does not cover a seat as it should. */
  void makeRoomFor(Seat seat) {
    if (open != null && (!open.seats.isEmpty() || !seat.wantsGrant())) {
      subscription.end(open);
    }
  }

  /** Holds back the next grant of a worker pool, until all of its seats can compete for it. */
  void await(CompletableFuture<?> end) {
    if (concurrency > 0) {
      awaited++;
      end.thenRun(() ->
          subscription.steps.execute(() -> {
            awaited--;
            advance();
          }));
    }
  }

  void advance() {
    if (open != null || awaited > 0) {
      return;
    } else if (seats.isEmpty()) {
      subscription.drop(this);
      return;
    }
    int free = capacity.getAsInt();
    List<Seat> wanting =
        free > 0 ? seats.values().stream().filter(Seat::wantsGrant).toList() : List.of();
    if ((!wanting.isEmpty() || hasGrown) && subscription.admits(this)) {
      grant(wanting, (int) Math.min(free, wanting.stream().mapToLong(it -> it.demand.max).sum()));
    }
  }

  /** Without credit, it only names the queues, so that the console knows their consumer. */
  private void grant(List<Seat> covered, int credit) {
    hasGrown = false;
    List<Seat> named = seats.values().stream().filter(it -> it.terms != null).toList();
    if (named.isEmpty()) {
      return;
    } else if (queues == null) {
      queues = new JsonArray();
      named.forEach(it -> queues.add(it.terms));
    }
    Duration wait =
        covered.isEmpty()
            ? Duration.ZERO
            : named.size() > 1 ? WAIT : covered.get(0).demand.waitLeft();
    open = new OutgoingGrant(this, ++grants, Math.max(1, credit), wait, queues);
    open.mayStand =
        concurrency == 0 && credit > 1 && covered.get(0).demand.patience == Patience.STANDING;
    covered.forEach(it -> open.seats.put(it.queue, it));
    for (Seat seat : named) {
      int limit = open.seats.containsKey(seat.queue) ? seat.demand.max : 0;
      if (limit == 0 || limit < credit) {
        open.limits.addProperty(seat.queue, limit);
      }
    }
    covered.forEach(it -> it.granted(open));
    subscription.submit(open);
  }

  /**
   * Takes a result of the open grant.
   *
   * @param responses by queue; one for a queue without credit can only be a refusal, and is ignored
   * @param nextLease 0 if it is the last result
   */
  void responded(Map<String, Answer> responses, int nextLease) {
    OutgoingGrant grant = open;
    open = nextLease == 0 ? null : grant;
    grant.isAnswered = true;
    responses.forEach((queue, response) -> {
      if (grant.seats.containsKey(queue)) {
        grant.seats.get(queue).responded(grant, response, nextLease);
      }
    });
    grant.results += nextLease == 0 ? 0 : 1;
    serveSeatsOf(grant);
  }

  /** Ends the open grant without a result. */
  void failed(NoAnswerException why) {
    OutgoingGrant grant = open;
    open = null;
    grant.hasFailed = true;
    grant.seats.values().forEach(it -> await(it.failed(grant, why)));
    serveSeatsOf(grant);
  }

  private void serveSeatsOf(OutgoingGrant grant) {
    grant.seats.values().forEach(Seat::serve);
    advance();
  }
}
