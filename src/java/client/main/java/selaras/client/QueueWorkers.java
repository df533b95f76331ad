package selaras.client;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import selaras.client.handler.ConsumerLabel;
import selaras.client.handler.HandlerContext;
import selaras.client.handler.HandlerSlots;
import selaras.client.handler.HandlerThreads;
import selaras.client.handler.RunningHandlers;
import selaras.client.job.JobClient;
import selaras.client.job.JobDelivery;
import selaras.client.job.JobHandler;
import selaras.client.local.ApplicationLoader;
import selaras.client.local.ApplicationLoader.Scope;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.Messaging;
import selaras.client.messaging.Worker;
import selaras.client.queue.ReceivedMessage;

/** All queue workers of this client. Safe for use by many threads. */
final class QueueWorkers {
  private static final Duration MAX_CLOSE = Duration.ofSeconds(1);

  private final ClientParts parts;
  private final Messaging messaging;
  private final JobClient jobs;
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** An application's handler, as a worker calls it and as operators know it. */
  record Labelled(ConsumerLabel label, Worker.Handler handler) {}

  QueueWorkers(ClientParts parts, Messaging messaging, JobClient jobs) {
    this.jobs = jobs;
    this.parts = parts;
    this.messaging = messaging;
  }

  <T> Subscription listen(
      String queue, String selector, int threads, Type type, MessageHandler<T> handler) {
    return start(queue, selector, threads, listening(type, handler));
  }

  <T> Subscription work(String queue, int threads, Type type, JobHandler<T> handler) {
    return start(queue, "", threads, working(type, handler));
  }

  <T> Subscription listenInTransaction(
      String queue, int threads, Type type, QueueTransaction.Handler<T> handler) {
    Objects.requireNonNull(handler, "handler");
    QueueTransaction.Work<T> work =
        (message, job, transaction) -> {
          handler.handle(message, transaction);
          return null;
        };
    return start(queue, "", threads, labelled(handler, transacted(type, work).handler()));
  }

  <T> Subscription workInTransaction(
      String queue, int threads, Type type, QueueTransaction.Work<T> handler) {
    return start(queue, "", threads, transacted(type, handler));
  }

  WorkerPool pool(int concurrency) {
    return new WorkerPool(this, parts, messaging, concurrency);
  }

  @SuppressWarnings("unchecked") // the caller names the type
  <T> Labelled listening(Type type, MessageHandler<T> handler) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(handler, "handler");
    return labelled(
        handler,
        (message, run) ->
            jobs.interceptors()
                .around(
                    message,
                    run::logInContext,
                    () -> {
                      handler.handle((T) argument(message, type));
                      return null;
                    }));
  }

  @SuppressWarnings("unchecked") // the caller names the type
  <T> Labelled working(Type type, JobHandler<T> handler) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(handler, "handler");
    return labelled(
        handler,
        (message, run) -> {
          JobDelivery job = new JobDelivery(jobs, message);
          job.run(run::logInContext, () -> handler.handle((T) argument(message, type), job));
        });
  }

  @SuppressWarnings("unchecked") // the caller names the type
  <T> Labelled transacted(Type type, QueueTransaction.Work<T> handler) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(handler, "handler");
    return labelled(
        handler,
        (message, run) ->
            new QueueTransaction(parts, messaging.transactions(), jobs, true)
                .handle(handler, () -> (T) argument(message, type), message, run));
  }

  private Labelled labelled(Object own, Worker.Handler handler) {
    ConsumerLabel label =
        own instanceof ConsumerLabel.Source source
            ? source.label()
            : jobs.container()
                .application()
                .map(it -> ConsumerLabel.ofClass(it, own.getClass()))
                .orElse(ConsumerLabel.NONE);
    return new Labelled(label, handler);
  }

  private Subscription start(String queue, String selector, int threads, Labelled its) {
    if (threads < 1) {
      throw new IllegalArgumentException("threads: " + threads + "; there has to be one");
    }
    ClientParts.checkName("queue", queue);
    return start(
        newWorker(
            messaging.workerSource(queue, its.label()).withSelector(selector),
            threads,
            new RunningHandlers(queue, () -> threads),
            onEnd -> new HandlerThreads(threads, parts.workers(), onEnd),
            inCallersContext(its.handler())));
  }

  /** Returns a handler that runs with the class loader and the container context of this thread. */
  Worker.Handler inCallersContext(Worker.Handler handler) {
    ApplicationLoader loader = ApplicationLoader.ofCaller();
    HandlerContext context = jobs.container().captureContext();
    return (message, run) -> {
      Scope scope = loader.enter();
      try (scope) {
        context.call(() -> handler.handle(message, run));
      }
    };
  }

  Worker newWorker(
      MessageSource source,
      int handlers,
      RunningHandlers running,
      Function<Runnable, HandlerSlots> slots,
      Worker.Handler handler) {
    var threads = new Worker.Threads(handlers, running, slots, parts.options().workers().isEmpty());
    return new Worker(source, threads, messaging.timeout(), handler);
  }

  Subscription start(Worker worker) {
    workers.add(worker);
    messaging.handlers().add(worker.running(), () -> stopFetching(worker));
    if (closed) {
      throw new IllegalStateException("the client is closed");
    }
    worker.loop().wake();
    return new WorkerSubscription(worker);
  }

  /**
   * Closing returns the messages whose handler has not started. Messages that take longer than it
   * waits are still extended and acknowledged while the client is open.
   */
  private final class WorkerSubscription implements Subscription {
    private final Worker worker;

    WorkerSubscription(Worker worker) {
      this.worker = worker;
    }

    @Override
    public void close() {
      close(MAX_CLOSE);
    }

    @Override
    public void close(Duration atMost) {
      stopFetching(worker);
      ServiceCalls.awaitEnd(worker.loop().allSettled(), atMost);
    }

    @Override
    public void interrupt() {
      stopFetching(worker);
      worker.running().interrupt();
    }
  }

  /**
   * Returns what a handler receives.
   *
   * @param type the type of the content, or {@link ReceivedMessage} of this type
   */
  private Object argument(MessageLease message, Type type) {
    if (type instanceof ParameterizedType whole && whole.getRawType() == ReceivedMessage.class) {
      return parts.received(message, whole.getActualTypeArguments()[0]);
    }
    return parts.value(message.json(), type);
  }

  /** Refuses further workers. */
  void close() {
    closed = true;
  }

  /**
   * Returns the messages whose handlers have not started, and forgets the worker once it is idle.
   */
  private void stopFetching(Worker worker) {
    worker.loop().stop();
    worker
        .loop()
        .allSettled()
        .thenRun(() -> {
          workers.remove(worker);
          messaging.handlers().remove(worker.running());
        });
  }

  /**
   * Stops the present workers, and interrupts the handlers that outlast a grace period. Workers
   * that were interrupted before have had theirs.
   *
   * @param afterInterrupt how long to wait for the interrupted handlers
   */
  void stop(Duration grace, Duration afterInterrupt) {
    List<Worker> stopping = workers.stream().filter(it -> !it.running().isInterrupted()).toList();
    stopping.forEach(this::stopFetching);
    ServiceCalls.awaitEnd(settled(stopping), grace);
    stopping.forEach(it -> it.running().interrupt());
    ServiceCalls.awaitEnd(settled(stopping), afterInterrupt);
  }

  /** Returns a future that completes when the stopped workers have settled all their messages. */
  CompletableFuture<Void> settled() {
    return settled(workers);
  }

  private static CompletableFuture<Void> settled(Collection<Worker> which) {
    return CompletableFuture.allOf(
        which.stream().map(it -> it.loop().allSettled()).toArray(CompletableFuture[]::new));
  }
}
