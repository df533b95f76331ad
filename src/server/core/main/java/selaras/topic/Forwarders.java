package selaras.topic;

import static selaras.async.Task.TOPIC_SWEEP;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import selaras.async.Background;
import selaras.async.Lull;
import selaras.async.ReportedFailure;
import selaras.store.Polling;

/**
 * Runs a {@link Forwarder} for each topic that this node forwards, when a notification says that
 * there are messages, and at an interval in case that one was lost. The topics share a few threads,
 * and take turns after each round. Thread-safe.
 */
public final class Forwarders implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Forwarders.class.getName());

  /** One node may forward for the whole cluster. */
  private static final int THREADS = 16;

  private final TopicLog log;
  private final CopyRule.Factory rules;
  private final Predicate<String> isOwnedHere;
  private final Predicate<String> isForwardedHere;
  private final Map<String, Task> tasks = new ConcurrentHashMap<>();
  private final Background threads = Background.limitedTo(THREADS);
  private volatile Set<String> owned = Set.of();

  /**
   * @param isOwnedHere whether this node reports a topic's metrics
   */
  public Forwarders(
      TopicLog log,
      CopyRule.Factory rules,
      Predicate<String> isOwnedHere,
      Predicate<String> isForwardedHere) {
    this.log = log;
    this.rules = rules;
    this.isOwnedHere = isOwnedHere;
    this.isForwardedHere = isForwardedHere;
  }

  public void start(Duration interval, Lull lull) {
    lull.repeat(threads, TOPIC_SWEEP, interval, this::sweep);
  }

  /** Returns the topics that this node owned in the latest sweep. */
  public Set<String> owned() {
    return owned;
  }

  /** Returns whether a topic has failed, and needs the next sweep to continue. */
  private boolean sweep() {
    Set<String> all = Polling.get(log::names);
    owned = all.stream().filter(isOwnedHere).collect(Collectors.toUnmodifiableSet());
    Set<String> forwarded = all.stream().filter(isForwardedHere).collect(Collectors.toSet());
    tasks.keySet().retainAll(forwarded);
    forwarded.forEach(topic -> tasks.computeIfAbsent(topic, Task::new).poll());
    return tasks.values().stream().anyMatch(it -> it.isFailing);
  }

  /** Has the messages of a topic forwarded, if that is this node's task. Returns at once. */
  public void wake(String topic) {
    if (isForwardedHere.test(topic)) {
      tasks.computeIfAbsent(topic, Task::new).wake();
    }
  }

  @Override
  public void close() {
    threads.close();
  }

  private final class Task implements Runnable {
    private final String topic;
    private final Forwarder forwarder;

    /** The calls of {@link #wake} that no round has answered yet. Above zero, one is under way. */
    private final AtomicInteger wishes = new AtomicInteger();

    private final AtomicBoolean expectsMessages = new AtomicBoolean();
    private Future<?> retry;
    private volatile boolean isFailing;

    Task(String topic) {
      this.topic = topic;
      this.forwarder = new Forwarder(topic, log, rules, System::nanoTime);
    }

    void wake() {
      expectsMessages.set(true);
      poll();
    }

    void poll() {
      if (wishes.getAndIncrement() == 0) {
        threads.execute(this);
      }
    }

    @Override
    public void run() {
      int answered = wishes.get();
      if (round()) {
        threads.after(forwarder.gathering(), this);
      } else if (wishes.addAndGet(-answered) > 0) {
        threads.execute(this);
      }
    }

    /** Returns whether there is more to do at once. After a failure, the next sweep continues. */
    private boolean round() {
      try {
        boolean isMore =
            expectsMessages.getAndSet(false) ? forwarder.round() : Polling.get(forwarder::round);
        expectsMessages.compareAndSet(false, isMore);
        isFailing = false;
        boolean isCurrent = tasks.get(topic) == this;
        if (!isMore && isCurrent) {
          forwarder.nextRetry().ifPresent(this::retryAfter);
        }
        return isMore && isCurrent;
      } catch (RuntimeException | Error e) {
        Level level =
            isFailing || threads.isClosed() || !ReportedFailure.needsWarning(e)
                ? Level.DEBUG
                : Level.WARNING;
        LOG.log(level, "the topic " + topic + " was not read, and will be retried: " + e);
        isFailing = true;
        return false;
      }
    }

    private void retryAfter(Duration pause) {
      if (retry != null) {
        retry.cancel(false);
      }
      retry = threads.after(pause, this::wake);
    }
  }
}
