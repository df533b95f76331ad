package selaras.client.messaging;

import static selaras.client.http.CallTimeouts.longer;
import static selaras.client.http.CallTimeouts.shorter;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import selaras.client.http.Answer;
import selaras.client.http.Backoff;
import selaras.client.http.LogLimit;
import selaras.client.receive.CreditRide;
import selaras.client.receive.Demand;
import selaras.client.receive.Demand.Patience;
import selaras.client.receive.Seat;

/**
 * Consumes a queue for a {@link Recipient}: polls for as many messages as it has room for, starts a
 * {@link Handover} for each, and pauses after failures. A delivery that reaches nobody does not
 * count. No thread blocks while the loop polls or pauses. Safe for use by many threads.
 *
 * <p>The loop takes one step at a time, on any thread. So only the fields that {@link #wake} and
 * {@link #stop} use are shared.
 */
public final class ConsumeLoop {
  /** If an empty response arrives sooner than this, the node did not wait. */
  private static final Duration MIN_WAIT = Duration.ofMillis(50);

  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(1);

  /** The pauses of a consumer whose turn it is not: while a sign of life is awaited, and else. */
  private static final Duration UNCONFIRMED_PAUSE = Duration.ofMillis(100);

  private static final Duration STANDBY_PAUSE = Duration.ofMillis(500);

  /** A program that is alive shows that within a second, so a shorter standby is not logged. */
  private static final Duration QUIET_STANDBY = Duration.ofSeconds(2);

  /** How long the end of the loop waits for its last poll to be withdrawn. */
  private static final Duration LAST_POLL_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration MAX_CHECK_DELAY = Duration.ofMinutes(1);

  private static final int FEW_MESSAGES = 4;

  private final MessageSource source;
  private final LoopSettings settings;
  private final Recipient recipient;
  private final OpenHandovers handovers;
  private final Seat seat;
  private final Backoff afterFailure = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private final Backoff whenEmpty = new Backoff(Duration.ofMillis(10), Duration.ofMillis(250));

  private static final int NO_RESPONSE = 0;
  private static final int LOCAL_FAILURE = -1;

  /**
   * Lets a second outage be logged soon after a recovery, but not every one of a flapping series.
   */
  private final LogLimit freshStarts = new LogLimit();

  /** Limits the log for each kind of failure: the status of a response, or one of the two above. */
  private final Map<Integer, LogLimit> failureLogs = new HashMap<>();

  /** The calls of {@link #wake} since the loop last had no room; zero while it waits for room. */
  private final AtomicLong wakes = new AtomicLong();

  private final AtomicBoolean isWakePending = new AtomicBoolean();

  /** Whether the latest poll has succeeded. If not, the next one reports on the queue soon. */
  private boolean knowsQueue;

  /** The sum of its pauses since it was last its turn. */
  private Duration standby = Duration.ZERO;

  private volatile boolean hasCheckedQueue;
  private boolean hasLoggedFailure;
  private volatile Demand poll;

  /** Completed when the messages of the latest poll are started. */
  private volatile CompletableFuture<Void> pollEnded = CompletableFuture.completedFuture(null);

  private volatile boolean stopped;
  private final CompletableFuture<Void> stopping = new CompletableFuture<>();

  /** The calls of {@link #cancelPoll}, which also cancel a poll that is just being sent. */
  private final AtomicLong cancellations = new AtomicLong();

  /** Completed when the cluster knows that a stopped loop has given up its turn. */
  private final CompletableFuture<Void> left = new CompletableFuture<>();

  /** Creates a loop, which begins at the first call of {@link #wake}. */
  public ConsumeLoop(MessageSource source, LoopSettings settings, Recipient recipient) {
    this.source = source;
    this.settings = settings;
    this.recipient = recipient;
    this.seat = source.newSeat(settings.timeout(), this::wake);
    this.handovers = new OpenHandovers(settings, recipient, source.delayedTasks, this);
  }

  /** Polls if the recipient has room, unless the loop is polling or pausing. Does not block. */
  public void wake() {
    if (wakes.getAndIncrement() == 0) {
      step();
    }
  }

  /** Wakes the loop after a pause, unless such a wake is pending already. */
  public void wakeAfter(Duration pause) {
    if (!isWakePending.getAndSet(true)) {
      source.delayedTasks.after(
          pause,
          () -> {
            isWakePending.set(false);
            wake();
          });
    }
  }

  private void step() {
    try {
      while (!stopped) {
        long seen = wakes.get();
        long cancelled = cancellations.get();
        int room =
            hasArrivals()
                ? recipient.roomForArrivals(handovers.size())
                : recipient.room(handovers.size());
        if (room > 0) {
          poll(room, cancelled);
          return;
        }
        if (wakes.compareAndSet(seen, 0)) {
          return;
        }
      }
    } catch (RuntimeException | Error e) {
      pollEnded.complete(null);
      stepAfter(failed("" + e));
    }
  }

  private void stepAfter(Duration pause) {
    if (pause.isZero()) {
      step();
    } else {
      source.delayedTasks.after(pause, this::step);
    }
  }

  /**
   * @param cancelled the number of cancellations before the recipient had room
   */
  private void poll(int max, long cancelled) {
    pollEnded = new CompletableFuture<>();
    if (stopped) {
      pollEnded.complete(null);
      return;
    }
    Demand sent;
    try {
      sent = demandFor(max);
    } catch (RuntimeException | Error e) {
      recipient.polled(null, e); // it counts on a poll, and has no room before that has ended
      throw e;
    }
    poll = sent;
    seat.ask(sent);
    if (stopped || cancellations.get() != cancelled) {
      seat.end(sent);
    }
    boolean wasAnswered = sent.answer().isDone();
    sent.answer()
        .whenComplete((answer, failure) -> {
          if (!wasAnswered && failure == null && isQuickToHandOver(answer)) {
            endPoll(answer, null);
          } else {
            source.executor().execute(() -> endPoll(answer, failure));
          }
        });
  }

  private Demand demandFor(int max) {
    Duration usual = settings.pollWait();
    Duration wait = knowsQueue ? usual : shorter(Demand.TRUSTING_WAIT, usual);
    Optional<Duration> left = recipient.timeLeft();
    if (left.isPresent()) {
      return new Demand(source.terms(), max, shorter(left.get(), usual), Patience.NONE);
    }
    Patience patience = recipient.letsCreditStand() ? Patience.STANDING : Patience.PATIENT;
    return new Demand(source.terms(), max, wait, patience);
  }

  /** Returns whether messages of a standing grant wait for the next poll. */
  public boolean hasArrivals() {
    return seat.hasArrivals();
  }

  /** Lets the poll in flight have up to so many messages, since the recipient has more room now. */
  public void widenPoll(int max) {
    Demand last = poll;
    if (last != null) {
      seat.widen(last, max);
    }
  }

  /** See {@link Seat#recall}. */
  public void recallCredit(Executor later) {
    seat.recall(later);
  }

  /** Returns a way for an acknowledgement to carry the next poll, if there is one now. */
  Optional<CreditRide> ride() {
    return stopped ? Optional.empty() : seat.ride();
  }

  /** Returns whether the thread that reads all responses may take this one, saving a hand-off. */
  private boolean isQuickToHandOver(Answer answer) {
    return !recipient.mayBlock()
        && !answer.pushed().isEmpty()
        && answer.pushed().size() <= FEW_MESSAGES;
  }

  private void endPoll(Answer answer, Throwable failure) {
    Demand ended = poll;
    Duration pause;
    try {
      pause = take(answer, failure);
      recipient.polled(answer, failure);
    } catch (RuntimeException | Error e) {
      pause = failed("" + e);
    }
    if (!pause.isZero()) {
      recallCredit(Runnable::run);
    }
    pollEnded.complete(null);
    stepAfter(pause);
    ended.taken();
  }

  /** Takes the outcome of a poll, and returns the pause before the next one. */
  private Duration take(Answer answer, Throwable failure) {
    if (failure != null) {
      return failure instanceof CancellationException
          ? Duration.ZERO
          : failed(NO_RESPONSE, "" + failure);
    }
    try {
      List<MessageLease> messages = answer.isSuccess() ? source.messages(answer) : List.of();
      if (answer.isSuccess() && answer.body().has("standby")) {
        return standBy(isUnconfirmed(answer));
      }
      standby = Duration.ZERO;
      if (!hasCheckedQueue && answer.body().has("defined")) {
        logIfUnknown(!answer.body().get("defined").getAsBoolean());
      }
      hasCheckedQueue |= answer.body().has("defined") || !messages.isEmpty();
      return answer.isSuccess()
          ? start(messages)
          : longer(refused(answer), spread(shorter(answer.retryAfter(), MAX_RETRY_AFTER)));
    } catch (RuntimeException | Error e) {
      return failed("" + e); // a response that does not look like one of the service
    }
  }

  /** Adds up to a half, so that consumers that were refused together do not return together. */
  private static Duration spread(Duration pause) {
    return pause.plusMillis(ThreadLocalRandom.current().nextLong(pause.toMillis() / 2 + 1));
  }

  private Duration standBy(boolean isUnconfirmed) {
    if (isUnconfirmed && settings.concurrency() > 1 && !recipient.isSerial()) {
      source.goOnWithoutOrder();
    }
    Duration pause = isUnconfirmed ? UNCONFIRMED_PAUSE : STANDBY_PAUSE;
    boolean wasQuiet = standby.compareTo(QUIET_STANDBY) < 0;
    standby = standby.plus(pause);
    if (wasQuiet && standby.compareTo(QUIET_STANDBY) >= 0) {
      log(
          isUnconfirmed ? Level.WARNING : Level.INFO,
          isUnconfirmed
              ? "stands by: a client that seems to have died holds earlier messages, which come first"
              : "stands by: another one is the single active consumer, or still holds messages");
    }
    return pause;
  }

  /** Returns whether a poll got nothing since another program has yet to give a sign of life. */
  public static boolean isUnconfirmed(Answer answer) {
    return answer.string("standby").equals("unconfirmed");
  }

  private Duration start(List<MessageLease> messages) {
    List<Handover> received = messages.stream().map(handovers::add).toList();
    for (int i = 0; i < received.size(); i++) {
      try {
        start(received.get(i));
      } catch (Exception | Error e) {
        received.subList(i, received.size()).forEach(Handover::giveBackUnlessBegun);
        return failed("no thread: " + e);
      }
    }
    afterFailure.reset();
    if (hasLoggedFailure) {
      hasLoggedFailure = false;
      if (freshStarts.allows(source.clock.getAsLong())) {
        failureLogs.clear();
      }
      log(Level.INFO, "consumes again");
    }
    knowsQueue = true;
    if (messages.isEmpty() && poll.isPatient() && poll.age().compareTo(MIN_WAIT) < 0) {
      return whenEmpty.next();
    }
    whenEmpty.reset();
    return Duration.ZERO;
  }

  private void start(Handover handover) throws Exception {
    if (stopped) {
      handover.giveBackUnlessBegun();
    } else {
      recipient.start(handover);
    }
  }

  /** The name of a queue that does not exist may be wrong, and the consumer would wait forever. */
  private void logIfUnknown(boolean isUnknown) {
    if (isUnknown) {
      log(Level.INFO, "the queue does not exist yet; waiting for its first message");
    }
  }

  /** Looks the queue up after a while, for a consumer whose polls never come back empty. */
  public void checkQueueLater() {
    long millis = ThreadLocalRandom.current().nextLong(MAX_CHECK_DELAY.toMillis());
    source.delayedTasks.after(
        MAX_CHECK_DELAY.plusMillis(millis).dividedBy(2),
        () -> {
          if (!stopped && !hasCheckedQueue) {
            hasCheckedQueue = true;
            source.isUnknown().thenAccept(this::logIfUnknown);
          }
        });
  }

  private Duration refused(Answer answer) {
    return failed(answer.status(), answer.description());
  }

  private Duration failed(String why) {
    return failed(LOCAL_FAILURE, why);
  }

  /** Logs each kind of failure once a minute, and returns the pause before the next poll. */
  private Duration failed(int status, String why) {
    boolean isDue =
        failureLogs.computeIfAbsent(status, any -> new LogLimit()).allows(source.clock.getAsLong());
    Level level = status == 401 || status == 403 ? Level.ERROR : Level.WARNING;
    log(isDue ? level : Level.DEBUG, "cannot consume, will retry: " + why);
    hasLoggedFailure |= isDue;
    knowsQueue = false;
    return afterFailure.next();
  }

  private void log(Level level, String text) {
    if (!stopped) {
      settings.log().log(level, () -> settings.name() + ": " + text);
    }
  }

  /**
   * Stops polling, and returns the messages whose work has not begun. The others are still extended
   * and settled. Does not block.
   */
  public void stop() {
    stopped = true;
    stopping.complete(null);
    cancelPoll();
    CompletableFuture<Void> polled = pollEnded;
    CompletableFuture<Void> ended = polled.thenCompose(done -> seat.leave());
    // a slow withdrawal must leave time to give up the turn, before the client may be closed
    CompletableFuture<Void> mayLeave = ended.copy();
    source.delayedTasks.after(LAST_POLL_TIMEOUT.dividedBy(2), () -> mayLeave.complete(null));
    mayLeave
        .thenCompose(done -> poll == null ? ended : source.close(seat.unansweredPoll()))
        .runAfterBoth(ended, () -> left.complete(null));
    source.delayedTasks.after(
        LAST_POLL_TIMEOUT,
        () -> {
          polled.complete(null);
          left.complete(null);
        });
    handovers.forEach(Handover::giveBackUnlessBegun);
    source.acknowledgements.sendWaiting();
  }

  /** Returns a future that is completed by {@link #stop}. */
  public CompletableFuture<Void> stopped() {
    return stopping.copy();
  }

  /** Cancels and withdraws the poll in flight, if there is one. Does not block. */
  public void cancelPoll() {
    cancellations.incrementAndGet();
    Demand last = poll;
    if (last != null) {
      seat.end(last);
    }
  }

  /** Returns a future that is completed when all messages of a stopped loop are settled. */
  public CompletableFuture<Void> allSettled() {
    return settled(any -> true);
  }

  /** Does the same as {@link #allSettled}, but leaves out the messages that are being handled. */
  public CompletableFuture<Void> handledSettled() {
    return settled(each -> !each.isRunning());
  }

  /** Does the same as {@link #allSettled}, but leaves out the messages that are still held. */
  public CompletableFuture<Void> releasedSettled() {
    return settled(Handover::isReleased);
  }

  /** Does the same as {@link #allSettled}, but only for the messages that were never handled. */
  public CompletableFuture<Void> untriedSettled() {
    return settled(Handover::isGivenBack);
  }

  private CompletableFuture<Void> settled(Predicate<Handover> which) {
    return (stopped ? left : pollEnded).thenCompose(ended -> handovers.settled(which));
  }

  /** Runs an action for each message that is not settled. */
  public void forEachUnsettled(Consumer<MessageLease> action) {
    handovers.forEach(handover -> action.accept(handover.message()));
  }
}
