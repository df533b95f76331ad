package selaras.queue.consumer;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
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

  /*
   * One shared poll at a time is in flight. It is due when a consumer waits and the queue is not known to be empty.
   * It fetches messages for the first consumer in the line, or for all consumers at the front of the line that
   * want one message with the same command.
   *
   * How a queue is known to be empty: each message that becomes ready causes a notification. If a poll began after
   * n notifications and found nothing, then a message that becomes ready later causes notification n+1. So the
   * queue is empty as long as the number of notifications is n. This also holds for the consume calls of other
   * consumers, however late their response arrives. A notification may be lost, so the regular poll counts as a
   * notification.
   */
  private final LinkedHashSet<LongPoll> line = new LinkedHashSet<>();
  private long signals;
  private long emptyAtSignal = -1;
  private boolean polling;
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

  long signals() {
    return signals;
  }

  int size() {
    return line.size();
  }

  /** Returns whether no consumer waits and no poll is in flight. */
  boolean isIdle() {
    return line.isEmpty() && !polling;
  }

  void join(LongPoll waiter) {
    line.add(waiter);
  }

  /** Removes a consumer, unless it has left before or has received messages. */
  void leave(LongPoll waiter) {
    line.remove(waiter);
  }

  void signal() {
    signals++;
  }

  /**
   * Records that a consume call found nothing.
   *
   * @param signalsBefore the number of notifications that had come when the call began
   */
  void foundNothing(long signalsBefore) {
    emptyAtSignal = Math.max(emptyAtSignal, signalsBefore);
  }

  /** Begins a shared poll if one is due. It ends with {@link #end} or {@link #fail}. */
  Optional<SharedPoll> begin(int batchMax) {
    if (polling || line.isEmpty() || emptyAtSignal == signals) {
      return Optional.empty();
    }
    polling = true;
    LongPoll head = line.iterator().next();
    SharedPoll poll = pollFor(head.command(), head.sharesPolls(), batchMax);
    if (head.sharesPolls() && filledInARow >= BACKLOG_POLLS) {
      SharedPoll unmarked = pollFor(head.command().withCallerMark(""), true, batchMax);
      return Optional.of(unmarked.max() > poll.max() ? unmarked : poll);
    }
    return Optional.of(poll);
  }

  private SharedPoll pollFor(Consume terms, boolean isShared, int batchMax) {
    int count = 0;
    for (LongPoll waiter : line) {
      if (!isShared || count == batchMax || !serves(terms, waiter)) {
        break;
      }
      count++;
    }
    return new SharedPoll(signals, terms, isShared ? count : terms.max());
  }

  /** A command without the mark of a caller serves all callers. */
  private static boolean serves(Consume terms, LongPoll waiter) {
    Consume wanted = waiter.command();
    return wanted.equals(terms) || wanted.withCallerMark("").equals(terms);
  }

  /** Ends a shared poll, and removes from the line the consumers that get messages. */
  Found end(SharedPoll poll, List<Delivery> found) {
    polling = false;
    filledInARow = found.size() < poll.max() ? 0 : filledInARow + 1;
    if (found.isEmpty()) {
      foundNothing(poll.signals());
      return new Found(List.of(), List.of());
    }
    // there may be more messages, even if their notification was lost
    emptyAtSignal = -1;
    return assign(poll.terms(), found);
  }

  /**
   * Assigns the messages to the consumers at the front of the line, which may have changed during
   * the poll.
   */
  private Found assign(Consume terms, List<Delivery> found) {
    List<Handed> handed = new ArrayList<>();
    Iterator<LongPoll> heads = line.iterator();
    int next = 0;
    while (next < found.size() && heads.hasNext()) {
      LongPoll head = heads.next();
      if (!serves(terms, head)) {
        break;
      }
      heads.remove();
      int end = Math.min(next + terms.max(), found.size());
      handed.add(new Handed(head, List.copyOf(found.subList(next, end))));
      next = end;
    }
    // messages that were consumed under a request id stay leased for the client, which may repeat
    // the request
    boolean keep = terms.requestId().isPresent();
    return new Found(handed, keep ? List.of() : found.subList(next, found.size()));
  }

  /** Ends a shared poll that failed, and removes all consumers, whose waits fail as well. */
  List<LongPoll> fail() {
    polling = false;
    return clear();
  }

  /** Ends a shared poll whose request was refused, and removes the consumers that sent it. */
  List<LongPoll> refuse(SharedPoll poll) {
    polling = false;
    List<LongPoll> senders = line.stream().filter(waiter -> serves(poll.terms(), waiter)).toList();
    senders.forEach(line::remove);
    return senders;
  }

  /** Removes all consumers. */
  List<LongPoll> clear() {
    List<LongPoll> all = List.copyOf(line);
    line.clear();
    return all;
  }
}
