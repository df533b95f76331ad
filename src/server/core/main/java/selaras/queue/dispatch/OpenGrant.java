package selaras.queue.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import selaras.queue.Consume;
import selaras.queue.dispatch.GrantResult.Consumed;
import selaras.queue.dispatch.GrantResult.OfQueue;
import selaras.store.StoreUnavailableException;

/** A grant from its arrival to its last result. Deterministic; not thread-safe. */
final class OpenGrant {
  final CreditGrant grant;
  final long arrivedNanos;
  final long arrivedEvent;
  Timeline.Deadline deadline;
  boolean isStanding;
  boolean isOverdue;

  /** Whether it ends as soon as its leases have. */
  boolean isCut;

  /** Whether it is cut because it has not got a look at its queues in time. */
  boolean hasGivenUp;

  /** The rounds of leases so far. Each has one lease for each of some queues. */
  int rounds;

  private int max;

  /** The messages that it has brought, and the credit of its leases in flight. */
  private int spent;

  private final Map<String, OfQueue> responses = new LinkedHashMap<>();
  private final List<ByteBudget.Claim> claims = new ArrayList<>();
  private long leasedNanos = Timeline.NEVER;

  OpenGrant(CreditGrant grant, long arrivedNanos, long arrivedEvent) {
    this.grant = grant;
    this.max = grant.max();
    this.arrivedNanos = arrivedNanos;
    this.arrivedEvent = arrivedEvent;
  }

  int credit() {
    return max - spent;
  }

  /** Takes a total, so that a repeated or late note does no harm. */
  void raise(int total) {
    max = isStanding ? Math.max(max, total) : max;
  }

  void spend(int messages) {
    spent += messages;
    Invariants.require(spent >= 0 && spent <= max, "credit is negative, or was made up");
  }

  Consume commandOf(Member member) {
    Consume terms = member.queue.terms().atMost(grant.max());
    return grant.pollId().isEmpty() ? terms : terms.inPoll(grant.pollId());
  }

  boolean hasResponses() {
    return !responses.isEmpty();
  }

  boolean isRefused() {
    return responses.values().stream().anyMatch(it -> it.deliveries().isEmpty());
  }

  /** Ends the grant with a response that has no messages. One that needs a withdrawal prevails. */
  void endWith(OfQueue response) {
    responses.merge(
        response.queue(),
        response,
        (earlier, later) ->
            earlier.deliveries().isEmpty() && mayHaveLeased(later) ? later : earlier);
    isCut = true;
  }

  private static boolean mayHaveLeased(OfQueue response) {
    return response instanceof GrantResult.Refused it
        && it.why() instanceof StoreUnavailableException why
        && why.mayHaveHappened();
  }

  /** Adds the messages of a lease behind those that its next result has already. */
  void add(LeaseCall lease) {
    responses.merge(
        lease.queue(),
        new Consumed(lease.queue(), commandOf(lease.member), lease.deliveries),
        (earlier, later) ->
            new Consumed(
                lease.queue(),
                commandOf(lease.member),
                Stream.concat(earlier.deliveries().stream(), later.deliveries().stream())
                    .toList()));
    claims.add(lease.claim);
    leasedNanos = Math.min(leasedNanos, lease.beganNanos);
  }

  /** Returns the result of what has been added since the previous one. */
  Effect.Report takeResult(Pool pool, int nextLease) {
    long waited = leasedNanos == Timeline.NEVER ? 0 : leasedNanos - arrivedNanos;
    var report =
        new Effect.Report(
            pool,
            grant,
            Duration.ofNanos(waited),
            nextLease,
            List.copyOf(responses.values()),
            List.copyOf(claims));
    responses.clear();
    claims.clear();
    leasedNanos = Timeline.NEVER;
    return report;
  }
}
