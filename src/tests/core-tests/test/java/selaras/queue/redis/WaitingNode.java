package selaras.queue.redis;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import selaras.access.Capacity;
import selaras.access.PrincipalShare;
import selaras.job.JobWaits;
import selaras.job.redis.FormerQueues;
import selaras.job.redis.RedisJobs;
import selaras.queue.Consume;
import selaras.queue.Delivery;
import selaras.queue.WorkQueue;
import selaras.queue.consumer.ConsumeOutcome;
import selaras.queue.consumer.ConsumeOutcome.Delivered;
import selaras.queue.consumer.ConsumerLimits;
import selaras.queue.consumer.LongPolls;
import selaras.queue.consumer.Settlements;
import selaras.queue.consumer.Subscriber;
import selaras.queue.consumer.redis.QueueNotifications;
import selaras.queue.dispatch.Dispatcher;
import selaras.store.redis.pubsub.SubscriptionSettings;

/** The parts of a node for queues and waiting consumers, assembled as in the server. */
final class WaitingNode implements AutoCloseable {
  static final Duration LEASE = Duration.ofSeconds(30);
  static final Duration LONG = Duration.ofSeconds(60);

  final RedisQueues redis;
  final Dispatcher dispatcher;
  final LongPolls longPolls;
  final JobWaits jobWaits;
  private final Settlements settlements = new Settlements();
  private final QueueNotifications messages;
  private final ExecutorService answers = Executors.newFixedThreadPool(4);

  /**
   * @param poll the interval of the polls of queues; if it is long, only notifications wake a
   *     consumer
   */
  WaitingNode(URI uri, Duration poll, int waitersOfQueue) {
    this(uri, poll, waitersOfQueue, UnaryOperator.identity());
  }

  /**
   * @param faults adds faults to the calls of the queue
   */
  WaitingNode(URI uri, Duration poll, int waitersOfQueue, UnaryOperator<WorkQueue> faults) {
    this(new RedisQueues(uri), poll, waitersOfQueue, faults);
  }

  WaitingNode(
      RedisQueues redis, Duration poll, int waitersOfQueue, UnaryOperator<WorkQueue> faults) {
    this.redis = redis;
    messages =
        new QueueNotifications(
            redis.store,
            new SubscriptionSettings(
                Duration.ofMillis(200), Duration.ofSeconds(1), Duration.ofMillis(100)),
            settlements);
    WorkQueue work = faults.apply(redis.work);
    var limits = new ConsumerLimits(LONG, waitersOfQueue, 10_000, poll, 10, 10);
    dispatcher =
        new Dispatcher(
            work,
            messages,
            limits.ofDispatcher(RedisQueues.LIMITS, PrincipalShare.WHOLE, 32 << 20),
            answers);
    dispatcher.start();
    longPolls = new LongPolls(dispatcher, work);
    jobWaits =
        new JobWaits(
            new RedisJobs(
                redis.catalog,
                redis.calls,
                new FormerQueues(redis.store, redis.catalog, redis.work)),
            Capacity.ofNode("waiters", waitersOfQueue, PrincipalShare.WHOLE),
            poll,
            answers,
            messages.address());
    messages.onJobEnded(jobWaits::ended);
  }

  /** Starts the subscription to notifications. */
  WaitingNode listening() {
    messages.start(dispatcher);
    return this;
  }

  CompletableFuture<ConsumeOutcome> await(String queue) {
    return await(queue, command(1, Optional.empty()), LONG);
  }

  CompletableFuture<ConsumeOutcome> await(String queue, Consume command, Duration wait) {
    return longPolls.consume(queue, command, wait, new LongPolls.Connection(() -> true));
  }

  Subscriber subscribe(String queue, int credit) {
    return subscribe(queue, credit, LEASE);
  }

  Subscriber subscribe(String queue, int credit, Duration lease) {
    var terms = new Consume(credit, Optional.of(lease), false, Optional.empty());
    return new Subscriber(
        dispatcher, settlements, new Subscriber.Options(queue, terms, () -> lease), () -> true);
  }

  static Consume command(int max, Optional<String> requestId) {
    return new Consume(max, Optional.of(LEASE), false, requestId);
  }

  /** Blocks until a wait ends, and returns its messages. */
  static List<Delivery> deliveries(CompletableFuture<ConsumeOutcome> outcome) {
    return ((Delivered) outcome.orTimeout(10, TimeUnit.SECONDS).join()).deliveries();
  }

  static String body(CompletableFuture<ConsumeOutcome> outcome) {
    return deliveries(outcome).get(0).message().body();
  }

  @Override
  public void close() {
    dispatcher.close();
    jobWaits.close();
    messages.close();
    answers.shutdown();
    redis.close();
  }
}
