package selaras.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import selaras.client.handler.ConsumerLabel;
import selaras.client.handler.HandlerPool;
import selaras.client.handler.RunningHandlers;
import selaras.client.job.JobHandler;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Messaging;
import selaras.client.messaging.Worker;
import selaras.client.queue.PoolShare;
import selaras.client.receive.CreditPool;

/**
 * Runs the handlers of many queues under one limit, such as the size of a database pool. A message
 * is only taken when a slot is free for it. A lone busy queue gets all slots, and a paused,
 * rate-limited, forbidden or missing queue holds up no other. Safe for use by many threads.
 *
 * <pre>{@code
 * WorkerPool pool = selaras.pool(8);
 * pool.listen("login-codes", PoolShare.defaults().withPriority(1), Code.class, mailer::send);
 * pool.work("reports", PoolShare.defaults().withConcurrency(2), Month.class, reports::render);
 * }</pre>
 */
public final class WorkerPool implements Subscription {
  private static final Duration MAX_CLOSE = Duration.ofSeconds(1);

  private final QueueWorkers workers;
  private final Messaging messaging;
  private final int concurrency;
  private final HandlerPool handlers;
  private final CreditPool credit;
  private final Map<String, Member> members = new ConcurrentHashMap<>();
  private final Map<Worker, Subscription> unfinished = new ConcurrentHashMap<>();
  private boolean isClosed;

  private record Member(PoolShare share, Worker worker) {}

  WorkerPool(QueueWorkers workers, ClientParts parts, Messaging messaging, int concurrency) {
    if (concurrency < 1) {
      throw new IllegalArgumentException("concurrency: " + concurrency + "; must be at least 1");
    }
    this.workers = workers;
    this.messaging = messaging;
    this.concurrency = concurrency;
    this.credit = messaging.subscription().newPool(concurrency, this::capacity);
    this.handlers = new HandlerPool(concurrency, parts.workers(), credit::wake);
  }

  private int capacity() {
    return Math.min(handlers.capacity(), MessageSource.MAX_BATCH);
  }

  /** Adds a queue with the default share; see {@link Selaras#listen}. */
  public <T> Subscription listen(String queue, Class<T> type, MessageHandler<T> handler) {
    return listen(queue, PoolShare.defaults(), type, handler);
  }

  /**
   * Adds a queue, whose messages are handled as by {@link Selaras#listen}.
   *
   * @return the subscription, whose end removes only this queue
   * @throws IllegalStateException if the pool is closed, or has this queue or 1,000 others already
   */
  public <T> Subscription listen(
      String queue, PoolShare share, Class<T> type, MessageHandler<T> handler) {
    return add(queue, share, workers.listening(type, handler));
  }

  /** Adds a queue with messages of a generic type. */
  public <T> Subscription listen(
      String queue, PoolShare share, GenericType<T> type, MessageHandler<T> handler) {
    return add(queue, share, workers.listening(GenericType.plain(type), handler));
  }

  /** Adds a queue of jobs with the default share; see {@link Selaras#work}. */
  public <T> Subscription work(String queue, Class<T> type, JobHandler<T> handler) {
    return work(queue, PoolShare.defaults(), type, handler);
  }

  /** Adds a queue whose handler returns the result of its job; see {@link Selaras#work}. */
  public <T> Subscription work(
      String queue, PoolShare share, Class<T> type, JobHandler<T> handler) {
    return add(queue, share, workers.working(type, handler));
  }

  /** Adds a queue with jobs of a generic type. */
  public <T> Subscription work(
      String queue, PoolShare share, GenericType<T> type, JobHandler<T> handler) {
    return add(queue, share, workers.working(GenericType.plain(type), handler));
  }

  /** Adds a queue with jobs of a type that is only known at run time. */
  public <T> Subscription work(String queue, PoolShare share, Type type, JobHandler<T> handler) {
    return add(queue, share, workers.working(GenericType.plain(type), handler));
  }

  /** Adds a queue whose jobs each run in a transaction; see {@link Selaras#workInTransaction}. */
  public <T> Subscription workInTransaction(
      String queue, PoolShare share, Class<T> type, QueueTransaction.Work<T> handler) {
    return add(queue, share, workers.transacted(type, handler));
  }

  private Subscription add(String queue, PoolShare share, QueueWorkers.Labelled its) {
    Worker worker = join(queue, share, its.label(), workers.inCallersContext(its.handler()));
    Subscription subscription = workers.start(worker);
    worker.loop().checkQueueLater();
    unfinished.put(worker, subscription);
    worker.loop().stopped().thenRun(() -> members.remove(queue, new Member(share, worker)));
    worker
        .loop()
        .stopped()
        .thenCompose(any -> worker.loop().allSettled())
        .thenRun(() -> unfinished.remove(worker));
    if (isClosed()) {
      subscription.close(Duration.ZERO);
    }
    return subscription;
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  private synchronized Worker join(
      String queue, PoolShare share, ConsumerLabel label, Worker.Handler handler) {
    ClientParts.checkName("queue", queue);
    if (isClosed) {
      throw new IllegalStateException("the pool is closed");
    } else if (members.containsKey(queue)) {
      throw new IllegalStateException("the pool already has a handler for " + queue);
    } else if (members.size() == CreditPool.MAX_QUEUES) {
      throw new IllegalStateException("a pool is limited to " + members.size() + " queues");
    }
    Worker worker = newWorker(queue, share, label, handler);
    members.put(queue, new Member(share, worker));
    return worker;
  }

  private Worker newWorker(
      String queue, PoolShare share, ConsumerLabel label, Worker.Handler handler) {
    int limit = Math.min(share.concurrency(), concurrency);
    MessageSource source =
        messaging.workerSource(queue, label).inPool(credit, share.priority(), share.weight());
    var running =
        new RunningHandlers(queue, () -> Math.min(limit, concurrency - stuckBeside(queue)));
    return workers.newWorker(source, limit, running, onEnd -> handlers.part(limit, onEnd), handler);
  }

  private int stuckBeside(String queue) {
    return members.entrySet().stream()
        .filter(it -> !it.getKey().equals(queue))
        .mapToInt(it -> it.getValue().worker().running().stuck())
        .sum();
  }

  /** Returns the most handlers that run at the same time. */
  public int concurrency() {
    return concurrency;
  }

  /** Returns how many handlers are running now. */
  public int running() {
    return handlers.running();
  }

  /** Returns the queues of the pool with their shares, sorted by name. */
  public Map<String, PoolShare> queues() {
    Map<String, PoolShare> all = new TreeMap<>();
    members.forEach((queue, member) -> all.put(queue, member.share()));
    return all;
  }

  /** Ends all of its queues, and waits for up to one second for the running handlers. */
  @Override
  public void close() {
    close(MAX_CLOSE);
  }

  @Override
  public void close(Duration atMost) {
    long end = System.nanoTime() + atMost.toNanos();
    List<Subscription> all = stop();
    all.forEach(it -> it.close(Duration.ofNanos(Math.max(0, end - System.nanoTime()))));
  }

  @Override
  public void interrupt() {
    stop().forEach(Subscription::interrupt);
  }

  private List<Subscription> stop() {
    synchronized (this) {
      isClosed = true;
    }
    List<Subscription> all = List.copyOf(unfinished.values());
    all.forEach(it -> it.close(Duration.ZERO));
    return all;
  }
}
