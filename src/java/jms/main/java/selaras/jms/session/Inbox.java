package selaras.jms.session;

import jakarta.jms.JMSException;
import java.lang.System.Logger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import selaras.client.http.Answer;
import selaras.client.messaging.ConsumeLoop;
import selaras.client.messaging.Handover;
import selaras.client.messaging.LoopSettings;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Messaging;
import selaras.client.messaging.Recipient;

/**
 * The messages that one consumer has fetched and not yet given to the application.
 *
 * <p>It polls when the application asks for a message, and ahead of that as far as its {@link Pace}
 * allows. A poll waits at its node only for as long as the application waits or listens. So a
 * consumer that nobody uses has no poll in flight. The credit of a listener stands between its
 * polls, so that each send can bring its own lease.
 *
 * <p>Messages return to the queue all together, with those of the poll in flight, and the next poll
 * waits until they are back. Otherwise a later message could overtake them.
 *
 * <p>All state is guarded by the lock of the session, which is signalled at each change. Callers
 * hold it, except in the methods of {@link Recipient}.
 */
final class Inbox implements Recipient {
  /** The timeout of a demand that does not end. */
  static final long FOREVER = Long.MAX_VALUE / 2;

  private static final Logger LOG = System.getLogger("selaras.jms");
  private static final int MAX_POLL = Pace.MAX_AHEAD;
  private static final Duration MAX_POLL_WAIT = Duration.ofSeconds(5);

  /** Longer than the time between two heartbeats of a program. */
  private static final long SIGN_WAIT_NANOS = 1_500_000_000;

  /** How long a fetched message waits for the application. */
  private static final long FIRST_PATIENCE_NANOS = 200_000_000;

  /**
   * How long it waits while the queue has a backlog. Other consumers then have enough to do, and
   * returning it would only add load. The bound is for those in other processes, which may run dry.
   */
  private static final long BACKLOG_PATIENCE_NANOS = 1_000_000_000;

  private static final long MAX_PATIENCE_NANOS = 60_000_000_000L;

  /** A window is topped up in so many steps. */
  private static final int WINDOW_STEPS = 4;

  /** No poll is sent while so many acknowledgements are on their way. */
  private static final int MAX_ACKNOWLEDGING = 2 * Pace.MAX_AHEAD;

  private final StateLock lock;
  private final Messaging messaging;
  private final ConsumeLoop loop;
  private final Consumer<JMSException> onFailure;
  private final boolean hasLongSelector;
  private final PrefetchGroups.Member group;
  private final Pace pace = new Pace();
  private final Deque<Fetched> fetched = new ArrayDeque<>();
  private long fetchedChars;

  /** The messages of the poll that is ending. Only the loop uses this list. */
  private final List<Handover> arriving = new ArrayList<>();

  /** Whether a listener takes the messages, even if it is busy with one now. */
  private boolean isListening;

  private boolean isWanted;
  private long wantedSince;
  private long wantedUntil;

  /** Whether a poll has ended that was sent after the demand had begun. */
  private boolean hasLooked;

  private PollState poll = PollState.NONE;
  private int pollSize;
  private boolean pollWaits;

  /** Whether a grant may stand, so that messages arrive without a poll. */
  private boolean mayHaveCredit;

  private boolean wasLastPollFull;
  private JMSException failure;
  private boolean isFailureLasting;
  private boolean isFailureReported;
  private Thrown thrown = Thrown.NOTHING;
  private JMSException loss;

  /** When the latest poll was sent, in milliseconds since 1970. */
  private long polledAt;

  /** The number of reasons for which no poll may be sent now. */
  private int holds;

  private int acknowledging;
  private long patienceNanos = FIRST_PATIENCE_NANOS;
  private boolean isCheckScheduled;

  /** Which failures of polls the application gets as exceptions of its own call. */
  enum Thrown {
    NOTHING,
    REFUSALS,
    ALL
  }

  private record Fetched(Handover handover, long arrived, long polledAt) {
    /**
     * Only the cluster removes a message, since the clock of this process may be wrong. So one that
     * seemed expired even before its poll does not count, or it would be returned again and again.
     */
    boolean hasExpiredMeanwhile() {
      long expiry = handover.message().expiresAt().map(Instant::toEpochMilli).orElse(0L);
      return expiry > polledAt && expiry <= System.currentTimeMillis();
    }
  }

  private enum PollState {
    NONE,
    /** Sent for the present demand. */
    CURRENT,
    /** Sent before the present demand, so it may miss a message that is there now. */
    EARLIER,
    /** Sent before messages were returned, so its messages would overtake them. */
    OVERTAKING
  }

  /**
   * @param onFailure is told when polls begin to fail for a reason that does not pass by itself,
   *     unless a receive throws that failure. An outage is no such reason, since a pool would close
   *     the connection
   */
  Inbox(
      StateLock lock,
      Messaging messaging,
      MessageSource source,
      String name,
      PrefetchGroups.Member group,
      Consumer<JMSException> onFailure) {
    this.group = group;
    this.lock = lock;
    this.messaging = messaging;
    this.onFailure = onFailure;
    this.hasLongSelector = source.hasLongSelector();
    LoopSettings settings =
        new LoopSettings(name, LOG, Integer.MAX_VALUE, MAX_POLL_WAIT, messaging.timeout());
    this.loop = new ConsumeLoop(source, settings, this);
  }

  /** Notes that the application waits for a message, until it takes one or the time is over. */
  void want(long nanos, Thrown itsThrown) {
    thrown = itsThrown;
    isListening = itsThrown == Thrown.NOTHING;
    long now = System.nanoTime();
    pace.asked(now);
    isWanted = true;
    wantedSince = now;
    wantedUntil = now + nanos;
    hasLooked = false;
    if (poll == PollState.CURRENT) {
      poll = PollState.EARLIER;
    }
    wake();
  }

  boolean isWanted() {
    return isWanted;
  }

  /** Notes that the application no longer waits. */
  void wantNothing() {
    isWanted = false;
    isListening = false;
    recallCredit();
    if (poll != PollState.NONE && pollWaits) {
      lock.afterUnlock(loop::cancelPoll);
    }
  }

  /** Returns whether the queue was asked since {@link #want}, and no response is outstanding. */
  boolean hasLooked() {
    return hasLooked && poll == PollState.NONE;
  }

  /** Returns whether that poll has also succeeded. */
  boolean hasSeenQueue() {
    return hasLooked() && failure == null;
  }

  /** Throws the failure of the latest poll, if the present demand is to get it. */
  void checkPolls() throws JMSException {
    if (hasLooked && failure != null && isFailureThrown()) {
      throw failure;
    }
  }

  private boolean isFailureThrown() {
    return thrown == Thrown.ALL || (thrown == Thrown.REFUSALS && isFailureLasting);
  }

  /** Notes that the consumer has lost what it reads, which ends a receive that waits. */
  void lose(JMSException why) {
    loss = why;
    lock.signalAll();
  }

  void checkNotLost() throws JMSException {
    if (loss != null) {
      throw loss;
    }
  }

  /** Takes the next message. Returns null if there is none, or if it is expired or lost. */
  MessageLease take() {
    if (fetched.isEmpty()) {
      return null;
    }
    Handover next = fetched.peek().handover();
    if (fetched.peek().hasExpiredMeanwhile() || !next.claim()) {
      returnAll();
      return null;
    }
    fetched.poll();
    fetchedChars -= next.message().length();
    isWanted = false;
    patienceNanos = FIRST_PATIENCE_NANOS;
    pace.taken(next.message().length(), System.nanoTime());
    widenPoll();
    wake();
    return next.message();
  }

  /** Keeps the window of a listener full while its poll is in flight. */
  private void widenPoll() {
    int ahead = ahead();
    int room = ahead - fetched.size();
    if (poll != PollState.NONE && mayHaveCredit && room - pollSize > ahead / WINDOW_STEPS) {
      pollSize = room;
      lock.afterUnlock(() -> loop.widenPoll(room));
    }
  }

  private int ahead() {
    return fetchedChars > Pace.MAX_CHARS ? 0 : Math.min(pace.ahead(isListening), group.maxAhead());
  }

  /** Returns whether the application takes messages so quickly that some are fetched ahead. */
  boolean isFast() {
    return pace.ahead(isListening) > 0;
  }

  /** Notes a wait for an acknowledgement that a fast consumer would have left to the background. */
  void waitedForCluster(long since) {
    long now = System.nanoTime();
    pace.waitedForCluster(now - since, now);
  }

  boolean hasLongSelector() {
    return hasLongSelector;
  }

  /** Counts a message until the cluster has confirmed its acknowledgement. */
  void acknowledging(MessageLease message) {
    acknowledging++;
    whenDone(message.settled(), () -> acknowledging--);
  }

  /** Returns the fetched messages to the queue without counting their delivery. */
  void returnAll() {
    recallCredit();
    if (poll != PollState.NONE) {
      poll = PollState.OVERTAKING;
    }
    List<Handover> all = fetched.stream().map(Fetched::handover).toList();
    fetched.clear();
    fetchedChars = 0;
    pace.reset();
    hasLooked = false;
    giveBack(all);
  }

  private void recallCredit() {
    if (mayHaveCredit) {
      mayHaveCredit = false;
      loop.recallCredit(lock::afterUnlock);
    }
  }

  private void giveBack(List<Handover> handovers) {
    if (!handovers.isEmpty()) {
      holdUntil(Waits.allSettled(handovers.stream().map(Handover::message).toList()));
      lock.afterUnlock(() -> handovers.forEach(Handover::giveBackUnlessBegun));
    }
  }

  /** Sends no poll before the future is completed. */
  void holdUntil(CompletableFuture<?> end) {
    holds++;
    whenDone(end, () -> holds--);
  }

  private void whenDone(CompletableFuture<?> future, Runnable change) {
    future.thenRun(() ->
        lock.run(() -> {
          change.run();
          wake();
        }));
  }

  /**
   * Stops polling, and returns the fetched messages to the queue. The caller does not hold the
   * lock.
   *
   * @return completed when these and the acknowledgements on their way have reached the cluster.
   *     Only the session waits for the acknowledgements of a consumer with a long selector
   */
  CompletableFuture<Void> close() {
    lock.run(() -> {
      isWanted = false;
      returnAll();
    });
    group.leave();
    loop.stop();
    return hasLongSelector ? loop.untriedSettled() : loop.releasedSettled();
  }

  private void wake() {
    if (needed() > 0 || loop.hasArrivals()) {
      lock.afterUnlock(loop::wake);
    }
  }

  private int needed() {
    if (poll != PollState.NONE || holds > 0 || acknowledging >= MAX_ACKNOWLEDGING) {
      return 0;
    }
    int ahead = ahead();
    if (isAwaited()) {
      return Math.min(1 + ahead, MAX_POLL);
    }
    boolean isLow = wasLastPollFull && fetched.size() <= ahead / 2;
    return isLow ? Math.min(ahead - fetched.size(), MAX_POLL) : 0;
  }

  private boolean isAwaited() {
    return isWanted && fetched.isEmpty() && (!hasLooked || wantedUntil - System.nanoTime() > 0);
  }

  @Override
  public int room(int unsettled) {
    return lock.get(() -> {
      int needed = needed();
      if (needed > 0) {
        poll = PollState.CURRENT;
        pollSize = needed;
        polledAt = System.currentTimeMillis();
      }
      return needed;
    });
  }

  @Override
  public boolean letsCreditStand() {
    return lock.get(() -> {
      boolean mayStand = isListening && poll != PollState.OVERTAKING;
      mayHaveCredit |= mayStand;
      return mayStand;
    });
  }

  @Override
  public int roomForArrivals(int unsettled) {
    return lock.get(() -> {
      int needed = room(unsettled);
      if (needed > 0 || poll != PollState.NONE || holds > 0) {
        return needed;
      }
      poll = PollState.EARLIER;
      pollSize = MAX_POLL;
      polledAt = System.currentTimeMillis();
      return 1;
    });
  }

  @Override
  public Optional<Duration> timeLeft() {
    return lock.get(() -> {
      long left = isAwaited() ? Math.max(0, wantedUntil - System.nanoTime()) : 0;
      pollWaits = isListening || left > FIRST_PATIENCE_NANOS;
      return Optional.of(Duration.ofNanos(left)).filter(any -> !isListening);
    });
  }

  @Override
  public boolean isSerial() {
    return true;
  }

  @Override
  public boolean mayBlock() {
    return false;
  }

  @Override
  public void start(Handover handover) {
    arriving.add(handover);
  }

  @Override
  public void polled(Answer answer, Throwable why) {
    List<Handover> arrived = List.copyOf(arriving);
    arriving.clear();
    CompletableFuture.allOf(arrived.stream().map(Handover::keep).toArray(CompletableFuture[]::new))
        .thenRun(() -> lock.run(() -> notePoll(arrived, answer, why)));
  }

  private void notePoll(List<Handover> arrived, Answer answer, Throwable why) {
    boolean isCancelled = why instanceof CancellationException;
    if (!isCancelled) {
      noteOutcome(answer, why);
    }
    endPoll(arrived, isCancelled || isToBeRepeated(answer));
    lock.signalAll();
    wake();
  }

  /** A receive without time to wait still waits for the sign of life that would let it go on. */
  private boolean isToBeRepeated(Answer answer) {
    return answer != null
        && ConsumeLoop.isUnconfirmed(answer)
        && System.nanoTime() - wantedSince < SIGN_WAIT_NANOS;
  }

  private void noteOutcome(Answer answer, Throwable why) {
    if (answer != null && answer.isSuccess()) {
      failure = null;
      isFailureReported = false;
      return;
    }
    failure = answer == null ? Failures.of(why) : Failures.of(answer);
    isFailureLasting = answer != null && !Failures.isPassing(answer);
    if (!isFailureReported && !isFailureThrown() && isFailureLasting) {
      isFailureReported = true;
      JMSException reported = failure;
      lock.afterUnlock(() -> onFailure.accept(reported));
    }
  }

  private void endPoll(List<Handover> arrived, boolean hasNotLooked) {
    PollState ended = poll;
    poll = PollState.NONE;
    wasLastPollFull = arrived.size() >= Math.min(pollSize, MessageSource.MAX_BATCH);
    if (!hasNotLooked && failure == null) {
      group.polled(wasLastPollFull);
    }
    if (ended == PollState.OVERTAKING) {
      loop.recallCredit(lock::afterUnlock); // its grant may have begun to stand since
      giveBack(arrived);
      return;
    }
    hasLooked |= ended == PollState.CURRENT && !hasNotLooked;
    long now = System.nanoTime();
    for (Handover handover : arrived) {
      fetched.add(new Fetched(handover, now, polledAt));
      fetchedChars += handover.message().length();
    }
    if (fetchedChars > 2 * Pace.MAX_CHARS) {
      recallCredit(); // it was meant for smaller messages
    }
    scheduleCheck();
  }

  private void scheduleCheck() {
    if (!isCheckScheduled && !fetched.isEmpty()) {
      isCheckScheduled = true;
      Duration left = Duration.ofNanos(Math.min(patienceLeft(), FIRST_PATIENCE_NANOS));
      lock.afterUnlock(
          () -> messaging.delayedTasks().after(left, () -> lock.run(this::returnOverdue)));
    }
  }

  private long patienceLeft() {
    boolean isInBacklog = !isWanted && fetched.size() > 1 && group.hasBacklog();
    long nanos = isInBacklog ? Math.max(patienceNanos, BACKLOG_PATIENCE_NANOS) : patienceNanos;
    return fetched.peek().arrived() + nanos - System.nanoTime();
  }

  /**
   * A message for which the application has asked may have waited behind a slow listener of the
   * same session. The next one waits longer, since this consumer might otherwise never get a turn.
   */
  private void returnOverdue() {
    isCheckScheduled = false;
    if (!fetched.isEmpty() && patienceLeft() <= 0) {
      if (isWanted) {
        patienceNanos = Math.min(2 * patienceNanos, MAX_PATIENCE_NANOS);
      }
      isWanted = false;
      returnAll();
      lock.signalAll();
    }
    scheduleCheck();
  }
}
