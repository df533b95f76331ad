package selaras.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import selaras.client.cache.TransactionSource;
import selaras.client.exceptions.LockLostException;
import selaras.client.exceptions.LockTimeoutException;
import selaras.client.exceptions.PartlySentException;
import selaras.client.exceptions.SelarasException;
import selaras.client.handler.HandlerContext;
import selaras.client.handler.HandlerRegistry;
import selaras.client.handler.RunningHandlers;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.DelayedTasks;
import selaras.client.http.HttpTransport;
import selaras.client.http.ServiceNodes;
import selaras.client.http.Target;
import selaras.client.http.Transport;
import selaras.client.job.JobClient;
import selaras.client.job.JobHandle;
import selaras.client.job.JobHandler;
import selaras.client.job.JobOptions;
import selaras.client.job.JobQuery;
import selaras.client.job.JoinHandle;
import selaras.client.job.JoinOptions;
import selaras.client.job.JoinParts;
import selaras.client.job.RunningJob;
import selaras.client.lease.SleepAwareClock;
import selaras.client.local.ApplicationLoader;
import selaras.client.messaging.Messaging;
import selaras.client.outage.Declarations;
import selaras.client.queue.MessageInterceptor;
import selaras.client.queue.ReceivedMessage;
import selaras.client.schedule.ManagedSchedules;
import selaras.client.temporary.NamedSubscription;
import selaras.client.temporary.Temporary;
import selaras.client.temporary.TemporaryLeases;
import selaras.client.value.LocalCacheStatistics;

/**
 * A client of a Selaras cluster, with locks, queues, jobs and a cache. Create one per process,
 * share it between all threads, and close it at the end.
 *
 * <pre>{@code
 * try (Selaras selaras = Selaras.connect("http://a:8001,http://b:8001,http://c:8001");
 *     HeldLock lock = selaras.lock("invoice-7", Duration.ofSeconds(5))) {
 *   invoices.write(invoice, lock.token());
 * }
 * }</pre>
 *
 * <p>Methods that call the service block until it responds. They throw an unchecked {@link
 * SelarasException} if the service refuses the call, if no node responds within the {@linkplain
 * Options#withTimeout timeout}, or if the thread is interrupted. A call is tried at every node
 * before it fails.
 */
public final class Selaras implements AutoCloseable {
  private static final Duration LONGEST_CLOSE = Duration.ofSeconds(1);

  /** When a close interrupts handlers, stops waiting for them, and stops waiting for sends. */
  private static final Duration INTERRUPT_AT = Duration.ofMillis(500);

  private static final Duration HANDLERS_UNTIL = Duration.ofMillis(700);
  private static final Duration SENDS_UNTIL = Duration.ofMillis(800);

  private static final Duration REACHABLE_TIMEOUT = Duration.ofSeconds(2);
  private static final int FORBIDDEN = 403;
  private static final int TOO_MANY = 429;

  /**
   * How much sooner than promised the lock of a job ends, at most. Otherwise a job whose runs are
   * as far apart as its lock lasts would find the lock of its last run, and miss every second one.
   */
  private static final Duration EARLY = Duration.ofMillis(500);

  private final Transport transport;
  private final ClientParts parts;
  private final Locker locker;
  private final ReadThrough readThrough;
  private final Producer producer;
  private final Messaging messaging;
  private final JobClient jobs;
  private final Declarations declarations;
  private final QueueWorkers workers;
  private final TemporaryLeases temporaries;
  private final Set<Leadership> leaderships = ConcurrentHashMap.newKeySet();

  private Selaras(Transport transport, ClientParts parts) {
    this.transport = transport;
    this.parts = parts;
    this.locker = new Locker(parts);
    this.readThrough = new ReadThrough(parts);
    this.declarations = new Declarations(parts.delayedTasks(), parts.options().timeout());

    Options options = parts.options();
    this.messaging =
        new Messaging(
            transport, parts.delayedTasks(), parts.clock(), options.lease(), options.timeout());
    this.jobs =
        new JobClient(
            messaging,
            new JobClient.Conversions(
                parts::json, (json, type) -> parts.value(json, GenericType.plain(type))),
            new JobClient.Responses(ServiceCalls::await, ServiceCalls::successful));
    this.producer = new Producer(parts, messaging.sender(), jobs);
    this.workers = new QueueWorkers(parts, messaging, jobs);
    this.temporaries =
        new TemporaryLeases(
            transport,
            new TemporaryLeases.Waits(parts.calls()::call, ServiceCalls::awaitEnd),
            parts.delayedTasks(),
            parts.options().lease());
  }

  /**
   * Creates a client with default options. Returns at once: the client opens no connection before
   * its first call.
   *
   * @param nodes addresses like {@code http://host:8001}, separated by commas
   * @throws IllegalArgumentException if an address is malformed or there is none
   */
  public static Selaras connect(String nodes) {
    return connect(nodes, Options.defaults());
  }

  /** Creates a client with the given options; see {@link #connect(String)}. */
  public static Selaras connect(String nodes, Options options) {
    ServiceNodes parsed = ServiceNodes.parse(nodes);
    return over(
        (delayedTasks, clock) ->
            new HttpTransport(parsed, delayedTasks, clock, options.token(), options.authority()),
        options);
  }

  /** The factory of the transport that a client sends its calls through. */
  interface Service {
    Transport begin(DelayedTasks delayedTasks, LongSupplier clock);
  }

  /**
   * Creates a client that sends its calls through the transport of the given service, which may be
   * an in-memory one.
   */
  static Selaras over(Service service, Options options) {
    DelayedTasks delayedTasks = new DelayedTasks(Optional.empty());
    LongSupplier clock = new SleepAwareClock();
    Transport transport = service.begin(delayedTasks, clock);
    ServiceCalls calls = new ServiceCalls(transport, options.timeout());
    Renewals renewals = new Renewals(calls, delayedTasks, clock, options.lease());
    LossWatch lossWatch = new LossWatch(transport);
    return new Selaras(
        transport, new ClientParts(options, calls, lossWatch, renewals, clock, delayedTasks));
  }

  /**
   * Acquires an exclusive lock on a resource. Blocks until the lock is granted or the wait time has
   * passed.
   *
   * <p>Locks are not reentrant: a thread that already holds the lock and asks for it again waits
   * until the wait time has passed, and the log says so.
   *
   * @param wait the maximum time to wait for the lock
   * @return the lock, which is renewed automatically until it is closed
   * @throws LockTimeoutException if other holders kept the lock for the whole wait time
   */
  public HeldLock lock(String resource, Duration wait) {
    return lock(LockSpec.exclusive(resource), wait);
  }

  /**
   * Acquires a lock of any kind: exclusive, shared, on several resources at once, or permits of a
   * semaphore. Otherwise like {@link #lock(String, Duration)}.
   */
  public HeldLock lock(LockSpec spec, Duration wait) {
    return tryLock(spec, wait).orElseThrow(() -> new LockTimeoutException(spec.toString(), wait));
  }

  /**
   * Acquires an exclusive lock on a resource if it is free now. Does not wait for the lock, only
   * for the response of the service.
   *
   * @return the lock, or empty if another holder has it
   */
  public Optional<HeldLock> tryLock(String resource) {
    return tryLock(LockSpec.exclusive(resource), Duration.ZERO);
  }

  /**
   * Acquires a lock of any kind. Blocks until the lock is granted or the wait time has passed.
   *
   * @param wait the maximum time to wait for the lock; zero: acquire it only if it is free now
   * @return the lock, or empty if other holders kept it for the whole wait time
   */
  public Optional<HeldLock> tryLock(LockSpec spec, Duration wait) {
    return locker.acquire(spec, wait);
  }

  /**
   * Locks a resource for a fixed time if it is free now. This lock is not renewed, and it remains
   * when this client is closed or its process dies. Most callers want {@link #lock}, whose locks
   * last as long as the work.
   *
   * @param time the duration of the lock, at least one millisecond
   * @return the reservation, or empty if another holder has the resource
   */
  public Optional<Reservation> reserve(String resource, Duration time) {
    ClientParts.checkTime("time", time);
    return locker.reserve(resource, time);
  }

  /**
   * Runs an action on the calling thread while it holds an exclusive lock. The thread is
   * interrupted if the lock is lost.
   *
   * @param wait the maximum time to wait for the lock
   * @throws LockTimeoutException if other holders kept the lock for the whole wait time
   * @throws LockLostException if the lock was lost before the action ended
   */
  public <E extends Exception> void withLock(String resource, Duration wait, LockedAction<E> work)
      throws E {
    callWithLock(LockSpec.exclusive(resource), wait, done(work));
  }

  /**
   * Runs a function on the calling thread while it holds a lock of any kind, and returns its
   * result. Otherwise like {@link #withLock}.
   */
  public <T, E extends Exception> T callWithLock(
      LockSpec spec, Duration wait, LockedCall<T, E> work) throws E {
    try (HeldLock lock = lock(spec, wait)) {
      return lock.call(work);
    }
  }

  static <E extends Exception> LockedCall<Boolean, E> done(LockedAction<E> work) {
    return lock -> {
      work.run(lock);
      return true;
    };
  }

  /**
   * Runs a job in only one of the processes that call this method at about the same time, for
   * example from a scheduler. The job runs on the calling thread. The other processes do not wait
   * for it.
   *
   * @param job the name of the job, which is also the name of its lock
   * @param atLeast for how long other processes do not run the job from now on, even if it ends
   *     sooner. It must be longer than the difference between the clocks of the processes, and not
   *     longer than the time between two runs: the lock ends up to half a second sooner, or a
   *     quarter of a shorter time, so that the next run finds it free
   * @return whether this process ran the job
   * @throws LockLostException if the lock was lost before the job ended, so that another process
   *     may have started it
   */
  public <E extends Exception> boolean runOnOneNode(
      String job, Duration atLeast, LockedAction<E> work) throws E {
    Duration reserved = atLeast.minus(CallTimeouts.shorter(atLeast.dividedBy(4), EARLY));
    Optional<HeldLock> free = tryLock(LockSpec.exclusive(job).withAtLeast(reserved), Duration.ZERO);
    if (free.isEmpty()) {
      return false;
    }
    try (HeldLock lock = free.get()) {
      return lock.call(done(work));
    }
  }

  /**
   * Takes part in a leader election, and runs an action while this process is the leader. Returns
   * at once: the action runs on a thread of its own. That thread is interrupted when the process
   * loses the leadership. When the action returns or throws, the process gives up the leadership
   * and then takes part in the election again.
   *
   * @param name the name of the lock that the leader holds
   * @return the participation in the election; close it to end the action and the participation
   */
  public Leadership lead(String name, LockedAction<?> work) {
    ClientParts.checkName("name", name);
    Objects.requireNonNull(work, "work");
    locker.checkOpen();
    HandlerContext context = jobs.container().captureContext();
    LockedAction<Exception> bound = lock -> context.call(() -> work.run(lock));
    Leadership leadership = new Leadership(locker, name, bound, parts.delayedTasks().threads());
    leaderships.removeIf(Leadership::hasEnded);
    leaderships.add(leadership);
    return leadership;
  }

  /**
   * Subscribes to the changes of all locks on a resource from now on, whichever node they are
   * requested from. If a node stops, the subscription continues at another node. Does not block.
   *
   * @param listener called for one change at a time, on a thread of {@link Options#withExecutor}
   */
  public Subscription onChange(String resource, Consumer<LockChange> listener) {
    ClientParts.checkName("resource", resource);
    return follow(Target.of("/lock/{}/events", resource), listener);
  }

  /**
   * Subscribes to the changes of the locks on all resources; see {@link #onChange(String,
   * Consumer)}.
   */
  public Subscription onChange(Consumer<LockChange> listener) {
    return follow(Target.of("/locks/events"), listener);
  }

  private Subscription follow(Target events, Consumer<LockChange> listener) {
    Objects.requireNonNull(listener, "listener");
    locker.checkOpen();
    HandlerContext context = jobs.container().captureContext();
    Consumer<LockChange> bound =
        ApplicationLoader.ofCaller()
            .listener(change -> context.execute(() -> listener.accept(change)));
    return transport.follow(
            ApiCall.get(events), event -> bound.accept(LockChange.of(event)), parts.listeners())
        ::close;
  }

  /**
   * Returns a value from the cache, or loads it. If several threads need the same value, one of
   * them loads it. A loaded value is stored in the background, so a call right after this one may
   * load it again. It is not stored if it is null, if it was evicted while it was loaded, or if
   * this client is closed before. If the cache is unavailable, each call loads the value.
   *
   * <p>A value that would not come back from JSON as it is, such as an object of a subclass, is
   * returned but not cached, and the log says why. In a transaction that this client {@linkplain
   * #followTransactions follows}, each caller loads for itself, and the value is stored after the
   * commit.
   *
   * @param ttl how long the cache keeps the value, at most 30 days; it expires up to a tenth
   *     earlier, at random
   * @param type the class that the JSON value is converted to. A loaded value is converted to JSON
   *     and back as well, so that each call returns the same
   * @param loader called on this thread if the cache does not have the value
   * @throws E if the loader throws it
   * @throws IllegalArgumentException if the loaded value cannot be converted to JSON; see {@link
   *     Options#withJson}
   * @throws IllegalStateException if this thread's loader of the same key makes the call
   */
  public <T, E extends Exception> T cached(
      String key, Duration ttl, Class<T> type, Loader<T, E> loader) throws E {
    return readThrough.get(key, ttl, type, loader);
  }

  /**
   * Returns a value of a generic type from the cache, or loads it; see {@link #cached(String,
   * Duration, Class, Loader)}.
   *
   * @param type the type of the value, for example {@code new GenericType<List<Order>>() {}}
   */
  public <T, E extends Exception> T cached(String key, Duration ttl, Type type, Loader<T, E> loader)
      throws E {
    return readThrough.get(key, ttl, GenericType.plain(type), loader);
  }

  /**
   * Removes a value from the cache. Call this method after the source of the value has changed.
   * When it returns, no node and no program serves the old value any more. In a transaction that
   * this client {@linkplain #followTransactions follows}, the value is removed again when the
   * transaction ends, since others can read and cache the old row until then.
   */
  public void evict(String key) {
    locker.checkOpen();
    readThrough.evict(key);
  }

  /**
   * Removes a value like {@link #evict}, but does not fail in an outage. It waits up to five
   * seconds, and not at all if the cache is known to be unavailable. The eviction is then retried
   * in the background, and this client does not serve the old value meanwhile.
   *
   * @return whether the cluster has confirmed it; until then, other processes may get the old value
   */
  public boolean invalidate(String key) {
    locker.checkOpen();
    ClientParts.checkName("key", key);
    return readThrough.evictions().invalidate(key);
  }

  /** Returns the number of evictions that are being retried in the background. */
  public int pendingEvictions() {
    return readThrough.evictions().overdue().size();
  }

  /**
   * Runs startup code in the background, and repeats it for as long as it fails because the cluster
   * is unavailable or overloaded. Use it to declare queues, subscriptions and schedules, and then
   * to start the workers that depend on them. Messages in an outbox wait until it has run.
   *
   * @return completed when the code has run, or with any other failure, which is also logged.
   *     Cancel it to stop the retries
   */
  public CompletableFuture<Void> whenAvailable(Runnable setup) {
    locker.checkOpen();
    return declarations.defer((isTopic, name) -> true, Objects.requireNonNull(setup, "setup"));
  }

  /**
   * Gives a test client that was created without options the JSON format of the application. Has no
   * effect on other clients.
   *
   * @param production returns the options that the application uses outside of tests
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public void adoptJson(Supplier<Options> production) {
    parts.options().adoptJson(production);
  }

  /**
   * Makes the cache follow the transactions of a framework. The Spring starter and the CDI
   * extension call this method for the clients that are beans; applications do not need it.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public void followTransactions(TransactionSource transactions) {
    readThrough.evictions().follow(transactions);
  }

  /** Returns the values of the cache, to read several or to write them, also under a lock. */
  public CacheValues values() {
    return new CacheValues(parts, readThrough, Optional.empty());
  }

  /** Returns the statistics of the {@linkplain Options#withLocalCache copies}, if any are kept. */
  public Optional<LocalCacheStatistics> localCacheStatistics() {
    return readThrough.calls().statistics();
  }

  /** Returns a part of the cache that can be emptied at once, for frameworks with caches. */
  public NamedCache cache(String name) {
    return new NamedCache(parts, readThrough, name);
  }

  /**
   * Sends a message to a queue. Returns when the service has stored the message.
   *
   * @param message any object that can be converted to JSON; see {@link Options#withJson}
   * @return the id of the message
   */
  public String send(String queue, Object message) {
    return send(queue, message, SendOptions.defaults());
  }

  /**
   * Sends a message with a key, a delay or a deduplication id; see {@link #send(String, Object)}.
   */
  public String send(String queue, Object message, SendOptions options) {
    return beginSend().send(Producer.toQueue(queue), message, options);
  }

  /**
   * Answers a request at the address in its property {@code replyTo} or {@code JMSReplyTo}. The
   * reply has the request's {@code correlationId}, and a {@code JMSCorrelationID} for JMS.
   *
   * @return the id of the reply, or empty if the caller has gone
   * @throws IllegalArgumentException if the request has no such address
   */
  public Optional<String> reply(ReceivedMessage<?> request, Object message) {
    return reply(request, message, SendOptions.defaults());
  }

  /** Answers a request with options; see {@link #reply(ReceivedMessage, Object)}. */
  public Optional<String> reply(ReceivedMessage<?> request, Object message, SendOptions options) {
    locker.checkOpen();
    return producer.reply(ReplyAddress.of(request.properties()), message, options);
  }

  /**
   * Sends up to 100 messages to a queue with one call. Returns when the service has stored them.
   *
   * @return the ids of the messages, in the same order
   * @throws PartlySentException if the service refused some of the messages
   */
  public List<String> sendAll(String queue, List<?> messages) {
    return sendAll(queue, messages, message -> SendOptions.defaults());
  }

  /**
   * Sends up to 100 messages with options for each of them; see {@link #sendAll(String, List)}.
   *
   * @param options returns the options of a message
   */
  public <T> List<String> sendAll(
      String queue, List<? extends T> messages, Function<? super T, SendOptions> options) {
    return beginSend().sendAll(Producer.toQueue(queue), messages, options);
  }

  /**
   * Sends a message to all queues that are subscribed to a topic. Returns when the service has
   * stored it; its copies reach the queues a moment later. Without subscriptions the message is
   * dropped.
   *
   * @return the id of the message in the topic
   * @see #topic
   */
  public String publish(String topic, Object message) {
    return publish(topic, message, SendOptions.defaults());
  }

  /**
   * Publishes a message with properties, a key, a delay or a deduplication id; see {@link
   * #publish(String, Object)}.
   */
  public String publish(String topic, Object message, SendOptions options) {
    return beginSend().send(Producer.toTopic(topic), message, options);
  }

  /**
   * Publishes up to 100 messages with one call, as {@link #sendAll(String, List, Function)} sends
   * them.
   */
  public <T> List<String> publishAll(
      String topic, List<? extends T> messages, Function<? super T, SendOptions> options) {
    return beginSend().sendAll(Producer.toTopic(topic), messages, options);
  }

  private Producer beginSend() {
    locker.checkOpen();
    jobs.container().beforeSend();
    return producer;
  }

  /** Returns the subscriptions of a topic, to read or change them. */
  public Topic topic(String name) {
    return new Topic(parts, name);
  }

  /**
   * Creates a queue that ends when it or this client is closed, or this process dies. Any client
   * can send to it, for example a reply. If the nodes require tokens, only this principal can read
   * it.
   */
  public Temporary temporaryQueue() {
    locker.checkOpen();
    return temporaries.create("queue");
  }

  /**
   * Creates a topic that ends like a {@linkplain #temporaryQueue temporary queue}. Only temporary
   * queues can be subscribed to it.
   */
  public Temporary temporaryTopic() {
    locker.checkOpen();
    return temporaries.create("topic");
  }

  /** Returns a subscription whose queue the cluster creates and deletes, to join or delete it. */
  public NamedSubscription subscription(String name) {
    locker.checkOpen();
    return new NamedSubscription(temporaries, ClientParts.segment("name", name));
  }

  /**
   * Consumes the messages of a queue until the subscription or this client is closed. Does not
   * block: the handler runs on the threads of {@link Options#withWorkers}.
   *
   * <p>A message is acknowledged when the handler returns. When it throws, the message is delivered
   * again as the retry policy of the queue says. The lease of the message is extended while the
   * handler runs, so that no other consumer gets it. The handler is interrupted if the lease is
   * lost, and at the queue's time limit. Delivery is at least once: a message can be delivered
   * twice.
   *
   * <p>The client requests only as many messages as it has free handlers, and its own threads do
   * not keep the program running. The log has each exception of a handler, with its stack trace and
   * the job's id. It also names a queue that does not exist yet, since its name may be wrong. A
   * queue exists from its first message.
   *
   * @param threads the maximum number of messages that are handled at the same time
   * @param type the class that the JSON messages are converted to
   * @return the subscription; close it to stop consuming
   */
  public <T> Subscription listen(
      String queue, int threads, Class<T> type, MessageHandler<T> handler) {
    return workers.listen(queue, "", threads, type, handler);
  }

  /**
   * Consumes messages of a generic type; see {@link #listen(String, int, Class, MessageHandler)}.
   *
   * @param type the type of the messages, for example {@code new GenericType<List<Order>>() {}};
   *     with {@link ReceivedMessage} the handler also receives the id of each message
   */
  public <T> Subscription listen(
      String queue, int threads, GenericType<T> type, MessageHandler<T> handler) {
    return workers.listen(queue, "", threads, GenericType.plain(type), handler);
  }

  /**
   * Consumes messages of a type that is only known when the program runs; see {@link
   * #listen(String, int, GenericType, MessageHandler)}.
   */
  public <T> Subscription listen(String queue, int threads, Type type, MessageHandler<T> handler) {
    return workers.listen(queue, "", threads, GenericType.plain(type), handler);
  }

  /**
   * Consumes only the messages that match a selector of JMS, such as {@code country = 'ID'}; see
   * {@link #listen(String, int, Class, MessageHandler)}. The others stay in their places.
   *
   * @throws IllegalArgumentException if the selector is invalid
   */
  public <T> Subscription listen(
      String queue, String selector, int threads, Class<T> type, MessageHandler<T> handler) {
    return workers.listen(queue, selector, threads, type, handler);
  }

  /** Consumes the messages of a generic type that match a selector. */
  public <T> Subscription listen(
      String queue, String selector, int threads, GenericType<T> type, MessageHandler<T> handler) {
    return workers.listen(queue, selector, threads, GenericType.plain(type), handler);
  }

  /** Begins a transaction, whose messages are sent together or not at all. Sends nothing yet. */
  public QueueTransaction transaction() {
    locker.checkOpen();
    return new QueueTransaction(parts, messaging.transactions(), jobs, false);
  }

  /**
   * Consumes messages like {@link #listen(String, int, Class, MessageHandler)}, each in a
   * transaction. What the handler sends in it takes effect together with the acknowledgement, and
   * so once for each message, even if the handler runs twice.
   */
  public <T> Subscription listenInTransaction(
      String queue, int threads, Class<T> type, QueueTransaction.Handler<T> handler) {
    return workers.listenInTransaction(queue, threads, type, handler);
  }

  /** Consumes messages of a generic type, each in a transaction. */
  public <T> Subscription listenInTransaction(
      String queue, int threads, GenericType<T> type, QueueTransaction.Handler<T> handler) {
    return workers.listenInTransaction(queue, threads, GenericType.plain(type), handler);
  }

  /**
   * Sends a job to a queue: a message whose state and result the cluster keeps. Returns when the
   * service has stored it. To submit as part of a JTA transaction, use the resource adapter's
   * {@code QueueConnectionFactory.submit} instead.
   *
   * <pre>{@code
   * Report report = selaras.submit("reports", july).result(Report.class, Duration.ofMinutes(1));
   * }</pre>
   */
  public JobHandle submit(String queue, Object message) {
    return submit(queue, message, JobOptions.defaults());
  }

  /**
   * Sends a job with an id or other options; see {@link #submit(String, Object)}. A job that is
   * sent again after an {@link selaras.client.exceptions.UnknownOutcomeException} needs an id.
   */
  public JobHandle submit(String queue, Object message, JobOptions options) {
    return beginSend().submit(queue, message, options);
  }

  /**
   * Sends up to 100 jobs to a queue with one call.
   *
   * @return their handles, in the same order
   * @throws PartlySentException if the service refused some of the jobs
   */
  public List<JobHandle> submitAll(String queue, List<?> messages) {
    return submitAll(queue, messages, message -> JobOptions.defaults());
  }

  /** Sends up to 100 jobs with options for each of them; see {@link #submitAll(String, List)}. */
  public <T> List<JobHandle> submitAll(
      String queue, List<? extends T> messages, Function<? super T, JobOptions> options) {
    return beginSend().submitAll(queue, messages, options);
  }

  /**
   * Sends a job that is delivered when other jobs or joins have all succeeded, and is cancelled
   * otherwise. Its handler gets their results from {@link RunningJob#endedJoin}. It is the last
   * step of a {@linkplain #join(JoinOptions, JoinParts.Block) join}, with a deadline of a day.
   */
  public JobHandle submitAfter(List<? extends JobHandle> earlier, String queue, Object message) {
    JoinOptions options = JoinOptions.then(queue, message).withOnlyOnSuccess();
    locker.checkOpen();
    return jobs.after(options, earlier);
  }

  /** Begins a query that lists or reruns the jobs of a queue. Sends nothing yet. */
  public JobQuery jobs(String queue) {
    return new JobQuery(jobs, ClientParts.segment("queue", queue));
  }

  /** Begins a query that lists the jobs of all queues that this client may look at. */
  public JobQuery jobs() {
    return new JobQuery(jobs, "");
  }

  /** Returns the handle of a job or a join that any process has sent. Sends nothing yet. */
  public JobHandle job(String queue, String id) {
    return jobs.job(
        ClientParts.segment("queue", queue), ClientParts.segment("id", id), () -> false);
  }

  /**
   * Creates a join, which sends a job to a queue when all its parts have ended. That job comes
   * exactly once, whatever becomes of the parts.
   *
   * <pre>{@code
   * selaras.join("reports", july, parts -> pages.forEach(page -> parts.submit("pages", page)));
   * }</pre>
   *
   * @see #join(JoinOptions, JoinParts.Block)
   */
  public <E extends Exception> JoinHandle join(
      String then, Object message, JoinParts.Block<E> block) throws E {
    return join(JoinOptions.then(then, message), block);
  }

  /**
   * Creates a join, and runs a block on the calling thread that adds its parts. When the block has
   * returned and all parts are stored, the join is sealed and this method returns. If the block
   * throws or a part is refused, this method throws. A join with a chosen id, or whose last step
   * has one, then stays open so that a retry can finish it. Any other is cancelled with its parts.
   */
  public <E extends Exception> JoinHandle join(JoinOptions options, JoinParts.Block<E> block)
      throws E {
    locker.checkOpen();
    return jobs.join(options, block);
  }

  /** Returns the handle of a join that any process has created. Sends nothing yet. */
  public JoinHandle join(String queue, String id) {
    return jobs.join(ClientParts.segment("queue", queue), ClientParts.segment("id", id));
  }

  /**
   * Returns a new pool, in which the handlers of many queues share one limit.
   *
   * @param concurrency the maximum number of messages that are handled at the same time
   */
  public WorkerPool pool(int concurrency) {
    return workers.pool(concurrency);
  }

  /**
   * Adds an interceptor to all later sends and handler calls of this client, except those of JMS.
   * Add it before you start workers. The first one added is the outermost.
   */
  public void addInterceptor(MessageInterceptor interceptor) {
    List<MessageInterceptor> one = List.of(Objects.requireNonNull(interceptor, "interceptor"));
    jobs.interceptors().add(() -> one);
  }

  /**
   * Consumes a queue like {@link #listen(String, int, Class, MessageHandler)}, with a handler whose
   * return value is the result of the job. A result that is too large for the queue, or cannot be
   * converted to JSON, fails the job without a retry. The value for a plain message is dropped.
   *
   * <pre>{@code
   * selaras.work("reports", 4, Month.class, (month, job) -> reports.render(month));
   * }</pre>
   */
  public <T> Subscription work(String queue, int threads, Class<T> type, JobHandler<T> handler) {
    return workers.work(queue, threads, type, handler);
  }

  /**
   * Handles jobs of a generic type; see {@link #listen(String, int, GenericType, MessageHandler)}.
   */
  public <T> Subscription work(
      String queue, int threads, GenericType<T> type, JobHandler<T> handler) {
    return workers.work(queue, threads, GenericType.plain(type), handler);
  }

  /** Handles jobs of a type that is only known when the program runs. */
  public <T> Subscription work(String queue, int threads, Type type, JobHandler<T> handler) {
    return workers.work(queue, threads, GenericType.plain(type), handler);
  }

  /**
   * Handles jobs like {@link #work(String, int, Class, JobHandler)}, each in a transaction. What
   * the handler sends in it takes effect together with the result.
   */
  public <T> Subscription workInTransaction(
      String queue, int threads, Class<T> type, QueueTransaction.Work<T> handler) {
    return workers.workInTransaction(queue, threads, type, handler);
  }

  /** Handles jobs of a generic type, each in a transaction. */
  public <T> Subscription workInTransaction(
      String queue, int threads, GenericType<T> type, QueueTransaction.Work<T> handler) {
    return workers.workInTransaction(queue, threads, GenericType.plain(type), handler);
  }

  /** Returns the operation of a queue: its settings, its statistics and its dead letters. */
  public ManagedQueue queue(String name) {
    return new ManagedQueue(parts, name);
  }

  /** Returns the schedules of the cluster, to declare, read or change them. */
  public ManagedSchedules schedules() {
    return new ManagedSchedules(parts.calls()::call, parts::json);
  }

  /**
   * Returns the parts on which the provider of Jakarta Messaging is built.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public Messaging messaging() {
    return messaging;
  }

  /**
   * Returns the job calls, for the resource adapter and the CDI extension.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public JobClient jobClient() {
    return jobs;
  }

  /**
   * Returns the pending declarations, for the outbox and the Spring starter.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public Declarations declarations() {
    return declarations;
  }

  /**
   * Returns whether a node that can serve locks responds, and accepts the token of this client.
   * Blocks for two seconds at most.
   */
  public boolean isReachable() {
    var answer = transport.send(ApiCall.HEALTH, CallTimeouts.of(REACHABLE_TIMEOUT));
    ServiceCalls.awaitEnd(answer, REACHABLE_TIMEOUT);
    return answer.isDone() && !answer.isCompletedExceptionally() && showsHealth(answer.join());
  }

  /** A token need not have the role to list locks, and a node that limits its caller is well. */
  private static boolean showsHealth(Answer answer) {
    return answer.isSuccess() || answer.status() == FORBIDDEN || answer.status() == TOO_MANY;
  }

  /**
   * Returns the queues on which all of this client's handlers and JMS listeners are stuck; a
   * healthy client has none. A handler is stuck if it is still running two seconds after the
   * queue's time limit, or ten seconds after its job was cancelled or its lease was lost. Does not
   * block.
   */
  public List<String> stuckQueues() {
    return messaging.handlers().stuckQueues();
  }

  /**
   * Stops the workers before a framework destroys the beans that they use. Handlers that outlast
   * the grace period are interrupted, and get a few more seconds to stop.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public void stopWorkers(Duration grace) {
    workers.stop(grace, RunningHandlers.INTERRUPT_WAIT);
  }

  /**
   * Ends the consumers of {@link #listen} and the leaderships as {@link #close} does, but leaves
   * the client open. Blocks for one second at most. The Spring starter calls this method while
   * beans are destroyed, and closes the client after them.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public void stopListening() {
    long begun = System.nanoTime();
    UnaryOperator<Duration> rest = time -> time.minusNanos(System.nanoTime() - begun);
    CompletableFuture<?>[] leadersEnded =
        leaderships.stream()
            .map(each -> CompletableFuture.runAsync(each::close, parts.delayedTasks().executor()))
            .toArray(CompletableFuture[]::new);
    workers.stop(INTERRUPT_AT, LONGEST_CLOSE.minus(INTERRUPT_AT));
    ServiceCalls.awaitEnd(CompletableFuture.allOf(leadersEnded), rest.apply(LONGEST_CLOSE));
  }

  /**
   * Releases all locks, returns all unfinished messages to their queues, and ends all calls and
   * threads. The client cannot be used afterwards. Blocks for one second at most; a lock or message
   * that could not be given back by then ends with its lease. Work under {@link #withLock} and
   * similar methods is interrupted. Message handlers are interrupted if they need more than half a
   * second to end. Other processes get their messages at once, and the delivery does not count.
   * Connections of Jakarta Messaging that use this client are closed too. Sends that other threads
   * have begun get time to finish, and otherwise throw.
   */
  @Override
  public void close() {
    AtomicLong begun = new AtomicLong(System.nanoTime());
    UnaryOperator<Duration> rest = time -> time.minusNanos(System.nanoTime() - begun.get());
    try {
      leaderships.forEach(Leadership::stop);
      stopHandlers(rest);
      // a pause of the process during that wait must not use up the time for giving things back
      begun.addAndGet(Math.max(0, -rest.apply(HANDLERS_UNTIL).toNanos()));
      giveBackAll(rest);
    } finally {
      try {
        transport.close();
      } finally {
        parts.delayedTasks().close();
      }
    }
    parts.delayedTasks().threads().awaitEnd(rest.apply(LONGEST_CLOSE));
  }

  /**
   * Ends the consumers, and then what they may use.
   *
   * @param rest returns what is left of a time that has begun with the close
   */
  private void giveBackAll(UnaryOperator<Duration> rest) {
    CompletableFuture<?> evicted = readThrough.evictions().overdue().flush();
    CompletableFuture<?> watchEnded = readThrough.calls().close();
    CompletableFuture<?> consumersClosed =
        CompletableFuture.allOf(messaging.dependents().closeAll(), workers.settled());
    ServiceCalls.awaitEnd(consumersClosed, rest.apply(INTERRUPT_AT));
    ServiceCalls.awaitEnd(messaging.sender().flush(), rest.apply(SENDS_UNTIL));
    CompletableFuture<?> deleted = temporaries.deleteAll();
    locker.close(rest.apply(LONGEST_CLOSE));
    // new sends are refused from here on, but other threads may have begun some in the meantime
    ServiceCalls.awaitEnd(messaging.sender().flush(), rest.apply(SENDS_UNTIL));
    ServiceCalls.awaitEnd(
        CompletableFuture.allOf(consumersClosed, deleted, watchEnded), rest.apply(LONGEST_CLOSE));
    ServiceCalls.awaitEnd(evicted, rest.apply(SENDS_UNTIL));
    readThrough.evictions().overdue().reportAbandoned();
  }

  private void stopHandlers(UnaryOperator<Duration> rest) {
    HandlerRegistry handlers = messaging.handlers();
    workers.close();
    handlers.stopFetching();
    ServiceCalls.awaitEnd(handlers.returned(), rest.apply(INTERRUPT_AT));
    handlers.interrupt();
    ServiceCalls.awaitEnd(handlers.returned(), rest.apply(HANDLERS_UNTIL));
    if (!handlers.returned().isDone()) {
      handlers.abandonIfExiting();
    }
  }
}
