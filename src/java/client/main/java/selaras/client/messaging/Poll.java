package selaras.client.messaging;

import static selaras.client.http.CallTimeouts.shorter;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.receive.Demand;
import selaras.client.receive.Leases;
import selaras.client.receive.Seat;

/**
 * One request for messages. A node may lease messages for it whose response never arrives: because
 * it is late or lost, or because the consumer stops. So each poll has an id by which it can be
 * withdrawn. That returns these messages to the queue, and their delivery does not count. Nodes of
 * release 0.3 ignore the id and refuse the withdrawal, and then the leases have to end.
 *
 * <p>While lost messages are leased, a node delivers later ones. So a response is dropped, and its
 * messages are withdrawn too, if an earlier attempt or an earlier poll may still have had some.
 */
final class Poll {
  /** The age below which a poll is not cancelled, since its withdrawal could overtake it. */
  private static final Duration MIN_AGE = Duration.ofMillis(100);

  private static final Duration MAX_WITHDRAWAL = Duration.ofSeconds(30);

  /** How long, and how often at most, a consumer with a short lease repeats a withdrawal. */
  private static final Duration REPEAT_FOR = Duration.ofSeconds(15);

  private static final int MAX_REPEATS = 5;

  /**
   * How many responses in a row are dropped. A way that needs a retry for every call still works.
   */
  private static final int MAX_DROPPED = 5;

  private final MessageSource source;
  private final PollTimeouts timeouts;
  private final int max;
  private final Waits waits;
  private final Optional<Runnable> onArrival;
  private final Demand demand;
  private final long sent;
  private final CompletableFuture<Answer> answer;

  /** The receipts of the messages that have arrived. */
  private volatile List<String> received = List.of();

  /** Completed when the withdrawals of all polls up to this one have ended. */
  private CompletableFuture<?> withdrawn;

  private final boolean mayOvertakeWithdrawal;
  private int droppedInARow;
  private volatile boolean mayHaveLostMessages = true;
  private volatile boolean isCancelled;

  /** How long the node waits if the queue is empty: for a consume call, and for a grant. */
  record Waits(Duration ofPoll, Duration ofGrant) {}

  /**
   * What a consumer asks for.
   *
   * @param onArrival present if its credit may stand; is told of messages that arrive between polls
   */
  record Wish(int max, Waits waits, Optional<Runnable> onArrival) {}

  /**
   * Makes the request, which {@link #send} then sends.
   *
   * @param previous the poll before this one, or null
   */
  Poll(MessageSource source, PollTimeouts timeouts, Wish wish, Poll previous) {
    this.waits = wish.waits();
    this.onArrival = wish.onArrival();
    this.withdrawn =
        previous == null ? CompletableFuture.completedFuture(null) : previous.withdrawn;
    this.mayOvertakeWithdrawal = !withdrawn.isDone();
    this.droppedInARow = previous == null ? 0 : previous.droppedInARow;
    this.source = source;
    this.timeouts = timeouts;
    this.max = wish.max();
    this.sent = source.clock.getAsLong();
    this.demand = new Demand(new Calls(), max, waits.ofGrant(), onArrival.isPresent());
    this.answer = demand.answer();
  }

  /** Sends the request through a subscription, or else as a consume call. */
  void send(Optional<Seat> seat) {
    seat.ifPresentOrElse(it -> it.ask(demand), () -> demand.poll(max, waitAtNode()));
  }

  private final class Calls implements Demand.Origin {
    @Override
    public JsonObject terms() {
      return source.terms();
    }

    @Override
    public Duration maxPollWait() {
      return waits.ofPoll();
    }

    @Override
    public CompletableFuture<Answer> poll(String pollId, int atMost, Duration wait) {
      return source.consume(pollId, atMost, wait, timeouts.next(wait));
    }

    @Override
    public void endWait(CompletableFuture<Answer> call) {
      source.transport.endWait(call);
    }

    @Override
    public CompletableFuture<?> withdraw(Leases leases) {
      return source
          .withdraw(leases, List.of(), source.beforeNext.multipliedBy(3))
          .thenAccept(
              response -> {
                if (!response.isSuccess()) {
                  throw new IllegalStateException(response.description());
                }
              });
    }

    @Override
    public void messagesHaveArrived() {
      onArrival.ifPresent(Runnable::run);
    }
  }

  /** Says that its messages have handlers, and that the loop has taken its next step. */
  void taken() {
    demand.taken();
  }

  CompletableFuture<Answer> answer() {
    return answer;
  }

  Duration waitAtNode() {
    return demand.waitAtNode();
  }

  boolean isFilledBy(int messages) {
    return messages >= Math.min(max, MessageSource.MAX_BATCH);
  }

  long ageNanos() {
    return source.clock.getAsLong() - sent;
  }

  /** Drops a response that may have passed over lost messages, and returns whether it has. */
  boolean drops(Answer response) {
    boolean mayOvertake = response.isToRepetition() || mayOvertakeWithdrawal;
    boolean drops = mayOvertake && response.isSuccess() && droppedInARow < MAX_DROPPED;
    droppedInARow = drops ? droppedInARow + 1 : 0;
    if (drops && response.isOnlyAttempt() && MessageSource.receipts(response).isEmpty()) {
      mayHaveLostMessages = false; // otherwise each slow withdrawal would cause further ones
    }
    return drops;
  }

  /** Takes the response, and returns its messages; none if it is a refusal. */
  List<MessageLease> answered(Answer response) {
    timeouts.answered(waitAtNode(), source.clock.getAsLong() - response.sent());
    List<MessageLease> messages = response.isSuccess() ? source.messages(response) : List.of();
    mayHaveLostMessages =
        response.isToRepetition()
            || (!response.isOnlyAttempt() && timeouts.isSlow(waitAtNode(), ageNanos()));
    if (mayHaveLostMessages) {
      received = MessageSource.receipts(response);
    }
    return messages;
  }

  void failed(Throwable why) {
    timeouts.failed(waitAtNode(), ageNanos());
    mayHaveLostMessages =
        why instanceof NoAnswerException none
            ? none.mayHaveBeenApplied()
            : !(why instanceof Demand.Unused);
  }

  /** Returns the id of the poll, if a node may still carry it out and no message has arrived. */
  Optional<String> idIfOpen() {
    return mayHaveLostMessages && received.isEmpty() && demand.leases().from() == 0
        ? Optional.of(demand.leases().pollId())
        : Optional.empty();
  }

  boolean needsWithdrawal() {
    return mayHaveLostMessages;
  }

  boolean isCancelled() {
    return isCancelled;
  }

  /**
   * Cancels the request, or asks for its response while it is too young. A subscription is always
   * asked first, since its response saves a withdrawal. May be called by any thread.
   */
  void cancel() {
    isCancelled = true;
    Duration tooYoung = demand.isSubscribed() ? MIN_AGE : MIN_AGE.minusNanos(ageNanos());
    if (tooYoung.isNegative()) {
      answer.cancel(true);
    } else {
      demand.endWait();
      source.delayedTasks.after(tooYoung, () -> answer.cancel(true));
    }
  }

  /**
   * Withdraws the poll if it may have leased messages that have not arrived. This is repeated,
   * since a node that stood still may carry out the request later.
   *
   * @return completed, never with a failure, when the first withdrawal has ended or each node has
   *     had its time for it. The next poll follows then, and finds the messages in their old places
   */
  CompletableFuture<Void> withdrawIfNeeded() {
    if (!mayHaveLostMessages) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> ended = new CompletableFuture<>();
    withdrawn = CompletableFuture.allOf(withdrawn, withdraw());
    withdrawn.whenComplete((response, failure) -> ended.complete(null));
    source.delayedTasks.after(source.beforeNext.multipliedBy(3), () -> ended.complete(null));
    repeatWithdrawal(1);
    return ended;
  }

  /** Comes twice within a lease, so that a message which was leased late loses no attempt. */
  private void repeatWithdrawal(int number) {
    Duration pause = shorter(source.lease.dividedBy(2), MAX_WITHDRAWAL);
    boolean isLast =
        number == MAX_REPEATS || pause.multipliedBy(number + 1L).compareTo(REPEAT_FOR) > 0;
    source.delayedTasks.after(
        pause,
        () -> {
          withdraw();
          if (!isLast) {
            repeatWithdrawal(number + 1);
          }
        });
  }

  private CompletableFuture<Answer> withdraw() {
    return source.withdraw(demand.leases(), received, shorter(source.lease, MAX_WITHDRAWAL));
  }
}
