package selaras.queue.consumer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import selaras.queue.Consume;
import selaras.queue.Delivery;

/**
 * The consumers that wait on this node for messages of one queue with one selector or none, in the
 * order in which they came. The line also determines when a shared poll is due, that is a consume
 * call for waiting consumers. Deterministic; not thread-safe.
 */
final class WaitingLine {
  /**
   * After so many polls in a row have got all they asked for, different callers share a poll too.
   * Nobody then sees which of them holds a message, but none waits for a poll of its own.
   */
  private static final int BACKLOG_POLLS = 3;

  /** Short, since only a consume call finds a lease or a delay that has ended meanwhile. */
  private static final long JUST_NANOS = 25_000_000;

  /** The most looks that the line lets watchers have in flight. */
  private static final int MAX_WIDTH = 64;

  /** Only one regular poll in so many is made for sparing watchers. */
  static final int SPARED_POLLS = 5;

  /**
   * Each named consumer polls even an empty queue this often. After 20 seconds, {@code turns.lua}
   * may forget that it was let in.
   */
  private static final long REST_NANOS = 14_000_000_000L;

  /*
   * A watcher at the front of the line is woken instead, and may then look at the queue by itself.
   * The next one is woken when that look has ended. Each look that leaves messages behind allows one
   * more in flight, so a backlog reaches all watchers within a few round trips.
   */
  private int looks;
  private int width = 1;
  private boolean isWaking;

  /** Whether a message is about to be stored, so that a look can share that round trip. */
  private boolean expectsMessage;

  private int sparedPolls;
  private long polledAt;

  /** Whether nothing but a regular poll suggests that the queue has messages. */
  private boolean isOnlyDoubted;

  /*
   * One shared poll at a time is in flight. It is due when a consumer waits and the queue is not known to be empty.
   * It fetches messages for the first consumer in the line, or for all consumers at the front of the line that
   * want one message with the same command.
   */
  private final LinkedHashSet<LongPoll> line = new LinkedHashSet<>();
  private final KnownEmptiness emptiness = new KnownEmptiness();
  private final LongSupplier nanos;
  private long justEmptiedUntil;

  /** The poll in flight, or null. */
  private SharedPoll inFlight;

  /** The consumers whose wait ends with the poll in flight. */
  private final Set<LongPoll> overdue = new LinkedHashSet<>();

  private long filledInARow;

  /**
   * A shared poll of the queue.
   *
   * @param signals the number of notifications that had come when the poll began
   * @param terms the command of the consumers that the poll is made for
   * @param max the maximum number of messages
   */
  record SharedPoll(long signals, Consume terms, int max) {
    Consume command() {
      return terms.atMost(max);
    }
  }

  /** A waiting consumer and the messages for it. */
  record Handed(LongPoll waiter, List<Delivery> deliveries) {}

  /**
   * The result of a shared poll.
   *
   * @param left messages that no waiting consumer wants
   */
  record Found(List<Handed> handed, List<Delivery> left) {}

  WaitingLine(LongSupplier nanos) {
    this.nanos = nanos;
    this.justEmptiedUntil = nanos.getAsLong();
    this.polledAt = justEmptiedUntil;
  }

  long signals() {
    return emptiness.signals();
  }

  int size() {
    return line.size();
  }

  /** Returns whether no consumer waits and no poll is in flight. */
  boolean isIdle() {
    return line.isEmpty() && !isPolling() && !isWaking && looks == 0;
  }

  void join(LongPoll waiter) {
    line.add(waiter);
  }

  /**
   * Removes a consumer, unless it has left before or has received messages. Returns whether it was
   * there.
   */
  boolean leave(LongPoll waiter) {
    return line.remove(waiter);
  }

  /**
   * Lets the wait of a consumer last until the poll in flight ends, if that may bring messages for
   * it. Returns whether it does.
   */
  boolean endsAfterPoll(LongPoll waiter) {
    boolean isServed = isPolling() && line.contains(waiter) && serves(inFlight.terms(), waiter);
    if (isServed) {
      overdue.add(waiter);
    }
    return isServed;
  }

  /** Removes the consumers whose wait has lasted only for a poll that has brought them nothing. */
  List<LongPoll> removeOverdue() {
    List<LongPoll> ended = new ArrayList<>(overdue);
    ended.removeIf(waiter -> !line.remove(waiter));
    overdue.clear();
    return ended;
  }

  /** Returns the consumers that would get so many messages of a poll now. */
  List<LongPoll> receivers(SharedPoll poll, int messages) {
    List<LongPoll> heads = new ArrayList<>();
    for (LongPoll waiter : line) {
      if (heads.size() * poll.terms().max() >= messages || !serves(poll.terms(), waiter)) {
        break;
      }
      heads.add(waiter);
    }
    return heads;
  }

  /** Counts a notification which may name a new message. */
  void signal(String message) {
    isOnlyDoubted = false;
    emptiness.signal(message);
  }

  /** Counts an interval, and returns whether the regular poll is due. */
  boolean countInterval() {
    boolean maySpare = line.stream().allMatch(it -> it.kind() == LongPoll.Kind.SPARING_WATCH);
    sparedPolls = maySpare && !line.isEmpty() ? (sparedPolls + 1) % SPARED_POLLS : 0;
    return sparedPolls == 0;
  }

  /** Returns whether the regular poll is needless if the queue has no messages at all. */
  boolean mayRest() {
    long named = line.stream().filter(it -> it.command().caller().consumer().isPresent()).count();
    // they take turns, and each turn may come an interval late
    return emptiness.isEmpty()
        && nanos.getAsLong() - polledAt < REST_NANOS / Math.max(1, 2 * named - 1);
  }

  /** Counts the regular poll as a notification, in case one was lost. */
  void regularPoll() {
    polledAt = nanos.getAsLong();
    boolean hadNews = hasNews();
    signal("");
    isOnlyDoubted = !hadNews;
  }

  /** Counts a message that is about to be stored. */
  void expectMessage() {
    expectsMessage = true;
    signal("");
  }

  boolean hasNews() {
    return !emptiness.isEmpty() && !isOnlyDoubted;
  }

  boolean isKnownEmpty() {
    return emptiness.isEmpty();
  }

  /**
   * Returns whether a watcher should join the line rather than look, as when many start at once.
   */
  boolean isCovered() {
    return emptiness.isEmpty() || (looks >= width && !expectsMessage);
  }

  /** Removes the watcher whose turn it is, if any. No other follows before {@link #endWake}. */
  Optional<LongPoll> beginWake() {
    boolean isDue =
        !isWaking
            && !isPolling()
            && !emptiness.isEmpty()
            && (expectsMessage || looks < width)
            && !line.isEmpty()
            && line.getFirst().kind() != LongPoll.Kind.POLL;
    isWaking |= isDue;
    return isDue ? Optional.of(line.removeFirst()) : Optional.empty();
  }

  void endWake() {
    isWaking = false;
  }

  /** Notes a watcher's own call, and returns the number of notifications so far. */
  long beginLook() {
    expectsMessage = false;
    looks++;
    return signals();
  }

  /**
   * @param found empty if the call has failed, which says nothing about the queue
   */
  void endLook(long signalsBefore, Optional<List<Delivery>> found) {
    looks--;
    boolean leftMore = found.filter(it -> !it.isEmpty() && !it.getLast().isLast()).isPresent();
    width = leftMore ? Math.min(width + 1, MAX_WIDTH) : 1;
    found.ifPresent(it -> consumed(signalsBefore, it));
  }

  /**
   * Takes the result of a consume call, also of one that was no shared poll.
   *
   * @param signalsBefore the number of notifications that had come when the call began
   */
  void consumed(long signalsBefore, List<Delivery> found) {
    emptiness.consumed(signalsBefore, found);
    isOnlyDoubted = false;
    if (!found.isEmpty() && found.getLast().isLast()) {
      justEmptiedUntil = nanos.getAsLong() + JUST_NANOS;
    }
  }

  /** Returns whether the last message was taken a moment ago, and no other has been announced. */
  boolean isJustEmptied() {
    return emptiness.isEmpty() && nanos.getAsLong() - justEmptiedUntil < 0;
  }

  boolean isPolling() {
    return inFlight != null;
  }

  /** Begins a shared poll if one is due. It ends with {@link #end} or {@link #fail}. */
  Optional<SharedPoll> begin(int batchMax) {
    if (isPolling()
        || line.isEmpty()
        || emptiness.isEmpty()
        || line.getFirst().kind() != LongPoll.Kind.POLL) {
      return Optional.empty();
    }
    expectsMessage = false;
    inFlight = nextPoll(batchMax);
    return Optional.of(inFlight);
  }

  private SharedPoll nextPoll(int batchMax) {
    LongPoll head = line.iterator().next();
    SharedPoll poll = pollFor(head.command(), head.sharesPolls(), batchMax);
    if (head.sharesPolls() && filledInARow >= BACKLOG_POLLS) {
      SharedPoll unmarked = pollFor(head.command().withCallerMark(""), true, batchMax);
      return unmarked.max() > poll.max() ? unmarked : poll;
    }
    return poll;
  }

  private SharedPoll pollFor(Consume terms, boolean isShared, int batchMax) {
    int count = 0;
    for (LongPoll waiter : line) {
      if (!isShared || count == batchMax || !serves(terms, waiter)) {
        break;
      }
      count++;
    }
    return new SharedPoll(signals(), terms, isShared ? count : terms.max());
  }

  /** A command without the mark of a caller serves all callers. */
  private static boolean serves(Consume terms, LongPoll waiter) {
    Consume wanted = waiter.command();
    return waiter.kind() == LongPoll.Kind.POLL
        && (wanted.equals(terms) || wanted.withCallerMark("").equals(terms));
  }

  /** Ends a shared poll, and removes from the line the consumers that get messages. */
  Found end(SharedPoll poll, List<Delivery> found) {
    inFlight = null;
    filledInARow = found.size() < poll.max() ? 0 : filledInARow + 1;
    consumed(poll.signals(), found);
    return assign(poll, found);
  }

  /**
   * Assigns the messages to the consumers at the front of the line, which may have changed during
   * the poll.
   */
  private Found assign(SharedPoll poll, List<Delivery> found) {
    List<Handed> handed = new ArrayList<>();
    int next = 0;
    for (LongPoll head : receivers(poll, found.size())) {
      line.remove(head);
      int end = Math.min(next + poll.terms().max(), found.size());
      handed.add(new Handed(head, List.copyOf(found.subList(next, end))));
      next = end;
    }
    // messages that were consumed under a request id stay leased for the client, which may repeat
    // the request
    boolean keep = poll.terms().requestId().isPresent();
    return new Found(handed, keep ? List.of() : found.subList(next, found.size()));
  }

  /** Ends a shared poll that failed, and removes all consumers, whose waits fail as well. */
  List<LongPoll> fail() {
    inFlight = null;
    return clear();
  }

  /** Ends a shared poll whose request was refused, and removes the consumers that sent it. */
  List<LongPoll> refuse(SharedPoll poll) {
    inFlight = null;
    List<LongPoll> senders = line.stream().filter(waiter -> serves(poll.terms(), waiter)).toList();
    senders.forEach(line::remove);
    overdue.clear();
    return senders;
  }

  /** Removes all consumers. */
  List<LongPoll> clear() {
    List<LongPoll> all = List.copyOf(line);
    line.clear();
    overdue.clear();
    return all;
  }
}
