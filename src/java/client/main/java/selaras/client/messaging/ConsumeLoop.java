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
import java.util.function.Supplier;
import selaras.client.http.Answer;
import selaras.client.http.Backoff;
import selaras.client.http.LogLimit;
import selaras.client.receive.CreditRide;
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
  /** The wait of a poll that is to return at once. If a node takes much longer, it is slow. */
  private static final Duration GLANCE = Duration.ofMillis(1);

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
  private final PollTimeouts timeouts;
  private final Optional<Seat> seat;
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

  /**
   * Whether the next poll waits at its node for a message. It does so only after a poll has just
   * left the queue empty. So a node that does not respond is detected by then, and the long poll
   * goes to another node. A subscription has heartbeats for that, so only its first poll returns at
   * once, to learn the state of the queue.
   */
  private boolean nextPollWaits;

  /** The sum of its pauses since it was last its turn. */
  private Duration standby = Duration.ZERO;

  private volatile boolean hasCheckedQueue;
  private boolean hasLoggedFailure;
  private volatile Poll poll;

  /** Completed when the messages of the latest poll are started or withdrawn. */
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
    this.seat = source.seats.map(Supplier::get);
    this.handovers = new OpenHandovers(settings, recipient, source.delayedTasks, this);
    this.timeouts = new PollTimeouts(settings, source.beforeNext, source.lease);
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
    nextPollWaits |= poll != null && seat.filter(Seat::isSubscribed).isPresent();
    Duration wait = nextPollWaits ? settings.pollWait() : shorter(GLANCE, settings.pollWait());
    Poll sent;
    try {
      Duration chosen = recipient.pollWait(wait);
      var waits = new Poll.Waits(chosen, recipient.grantWait(chosen));
      var onArrival = Optional.<Runnable>of(this::wake).filter(any -> recipient.letsCreditStand());
      sent = new Poll(source, timeouts, new Poll.Wish(max, waits, onArrival), poll);
      sent.send(seat);
    } catch (RuntimeException | Error e) {
      recipient.polled(null, e); // it counts on a poll, and has no room before that has ended
      throw e;
    }
    poll = sent;
    if (stopped || cancellations.get() != cancelled) {
      sent.cancel();
    }
    boolean wasAnswered = sent.answer().isDone();
    sent.answer()
        .whenComplete(
            (answer, failure) -> {
              if (!wasAnswered && failure == null && isQuickToHandOver(answer)) {
                endPoll(answer, null);
              } else {
                source.executor().execute(() -> endPoll(answer, failure));
              }
            });
  }

  /** Returns whether messages of a standing grant wait for the next poll. */
  public boolean hasArrivals() {
    return seat.isPresent() && seat.get().hasArrivals();
  }

  /** See {@link Seat#recall}. */
  public void recallCredit(Executor later) {
    seat.ifPresent(it -> it.recall(later));
  }

  /** Returns a way for an acknowledgement to carry the next poll, if there is one now. */
  Optional<CreditRide> ride() {
    return seat.filter(any -> !stopped).flatMap(Seat::ride);
  }

  /** Returns whether the thread that reads all responses may take this one, saving a hand-off. */
  private boolean isQuickToHandOver(Answer answer) {
    return !recipient.mayBlock()
        && !answer.pushed().isEmpty()
        && answer.pushed().size() <= FEW_MESSAGES;
  }

  private void endPoll(Answer answer, Throwable failure) {
    Duration pause = Duration.ZERO;
    try {
      if (failure == null && poll.drops(answer)) {
        recipient.polled(null, new CancellationException("the response is dropped"));
      } else {
        pause = take(answer, failure);
        recipient.polled(answer, failure);
      }
    } catch (RuntimeException | Error e) {
      pause = failed("" + e);
    }
    withdrawAndStepAfter(pause);
  }

  private void withdrawAndStepAfter(Duration pause) {
    Poll ended = poll;
    if (ended.needsWithdrawal() || !pause.isZero()) {
      recallCredit(Runnable::run);
    }
    ended
        .withdrawIfNeeded()
        .thenRun(
            () -> {
              pollEnded.complete(null);
              stepAfter(pause);
              ended.taken();
            });
  }

  /** Takes the outcome of a poll, and returns the pause before the next one. */
  private Duration take(Answer answer, Throwable failure) {
    if (failure != null) {
      poll.failed(failure);
      return failure instanceof CancellationException
          ? Duration.ZERO
          : failed(NO_RESPONSE, "" + failure);
    }
    try {
      List<MessageLease> messages = poll.answered(answer);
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
    return messages.isEmpty() ? foundNothing() : foundMessages(messages.size());
  }

  private void start(Handover handover) throws Exception {
    if (stopped) {
      handover.giveBackUnlessBegun();
    } else {
      recipient.start(handover);
    }
  }

  private Duration foundMessages(int count) {
    whenEmpty.reset();
    nextPollWaits = !poll.isFilledBy(count);
    return Duration.ZERO;
  }

  private Duration foundNothing() {
    if (poll.isCancelled()) {
      return Duration.ZERO;
    }
    checkQueue();
    Duration wait = poll.waitAtNode();
    boolean wasToWait =
        wait.compareTo(MIN_WAIT.multipliedBy(2)) > 0
            || (wait.equals(settings.pollWait()) && (nextPollWaits || wait.isZero()));
    nextPollWaits = !nextPollWaits;
    long minWait = Math.max(wait.toNanos() / 2, MIN_WAIT.toNanos());
    return wasToWait && poll.ageNanos() < minWait ? whenEmpty.next() : Duration.ZERO;
  }

  /**
   * Logs once if the queue does not exist. Its name may be wrong, and then the consumer would wait
   * forever.
   */
  private void checkQueue() {
    if (!hasCheckedQueue) {
      hasCheckedQueue = true;
      source.isUnknown().thenAccept(this::logIfUnknown);
    }
  }

  private void logIfUnknown(boolean isUnknown) {
    if (isUnknown) {
      log(Level.INFO, "the queue does not exist yet; waiting for its first message");
    }
  }

  /** Does the same after a while, for a consumer whose polls never come back empty. */
  public void checkQueueLater() {
    long millis = ThreadLocalRandom.current().nextLong(MAX_CHECK_DELAY.toMillis());
    source.delayedTasks.after(
        MAX_CHECK_DELAY.plusMillis(millis).dividedBy(2),
        () -> {
          if (!stopped) {
            checkQueue();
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
    nextPollWaits = false;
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
    CompletableFuture<Void> ended =
        polled.thenCompose(done -> seat.map(it -> it.leave().thenRun(() -> {})).orElse(polled));
    // a slow withdrawal must leave time to give up the turn, before the client may be closed
    CompletableFuture<Void> mayLeave = ended.copy();
    source.delayedTasks.after(LAST_POLL_TIMEOUT.dividedBy(2), () -> mayLeave.complete(null));
    mayLeave
        .thenCompose(done -> poll == null ? ended : source.close(poll.idIfOpen()))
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
    Poll last = poll;
    if (last != null) {
      last.cancel();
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
