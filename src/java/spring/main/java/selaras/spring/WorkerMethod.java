package selaras.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;
import selaras.client.Selaras;
import selaras.client.Subscription;
import selaras.client.exceptions.SelarasException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.handler.ConsumerLabel;
import selaras.client.job.JobHandler;
import selaras.client.job.RunningJob;
import selaras.client.queue.PoolShare;

/** A method of a bean that handles the messages of a queue. */
final class WorkerMethod {
  private static final Logger LOG = System.getLogger("selaras.client");

  private final Supplier<Object> bean;
  private final Method method;
  private final Type type;
  private final String queue;
  private final String topic;
  private final String filter;
  private final PoolShare share;
  private final boolean takesJob;
  private final boolean takesMessage;
  private final boolean isAsync;
  private final WorkerDeclarations declarations;
  private final AtomicInteger running = new AtomicInteger();
  private volatile Subscription subscription = () -> {};

  /** Identifies the start that waits for the cluster, or is null. A stop clears it. */
  private volatile Runnable deferred;

  private volatile Future<?> lateStart = CompletableFuture.completedFuture(null);

  /**
   * @param bean returns the object to call, which may be a proxy
   * @param beanClass the class of the bean without its proxy
   * @param resolver replaces the placeholders and expressions in a text
   * @throws IllegalStateException if the method cannot handle messages
   */
  WorkerMethod(
      Supplier<Object> bean,
      Class<?> beanClass,
      Method method,
      QueueWorker settings,
      UnaryOperator<String> resolver) {
    this.method = method;
    this.queue = resolver.apply(settings.queue());
    this.topic = settings.topic().isEmpty() ? "" : resolver.apply(settings.topic());
    this.filter = settings.filter().isEmpty() ? "" : resolver.apply(settings.filter());
    require(filter.isEmpty() || !topic.isEmpty(), "needs a topic for its filter");
    List<Class<?>> parameters = List.of(method.getParameterTypes());
    this.takesJob = parameters.contains(RunningJob.class);
    this.takesMessage = !parameters.isEmpty() && parameters.get(0) != RunningJob.class;
    require(
        parameters.size() == (takesMessage ? 1 : 0) + (takesJob ? 1 : 0)
            && (takesMessage
                || AnnotatedElementUtils.hasAnnotation(method, ScheduledMessage.class)),
        "needs one parameter, the message, and may have a RunningJob after it;"
            + " only a method with @ScheduledMessage may omit the message");
    require(settings.threads() > 0, "needs at least one thread");
    this.share = new PoolShare(settings.threads(), settings.priority(), settings.weight());
    this.isAsync =
        AnnotatedElementUtils.hasAnnotation(method, Async.class)
            || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
    require(
        !isAsync || Future.class.isAssignableFrom(method.getReturnType()),
        "is @Async and must return a future, or its message is acknowledged before the work");
    this.declarations = new WorkerDeclarations(method, queue, resolver);
    this.bean = bean;
    this.type =
        takesMessage
            ? GenericTypeResolver.resolveType(method.getGenericParameterTypes()[0], beanClass)
            : Object.class;
  }

  /** Throws if another worker declares the same pace or schedule differently. */
  void requireAgreementWith(WorkerMethod other) {
    require(
        !declarations.contradicts(other.declarations),
        "would overwrite the queue settings, rate limits or schedule of "
            + other.method
            + "; a queue has one set of rate limits, and each schedule needs its own name");
  }

  private void require(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalStateException("@QueueWorker on " + method + " " + rule);
    }
  }

  /** Makes the declarations and then consumes. In an outage, both happen in the background. */
  void start(Selaras selaras, String application, WorkerLayout layout, boolean isOutageKnown) {
    Object target = bean.get();
    // the method of the proxy, so that transactions and other aspects apply
    Method callable = AopUtils.selectInvocableMethod(method, target.getClass());
    require(
        !AopUtils.isCglibProxy(target) || !Modifier.isFinal(method.getModifiers()),
        "must not be final, since the proxy of its bean would run it without the bean's fields");
    ReflectionUtils.makeAccessible(callable);
    if (isAsync) {
      AsyncCall.install(target);
    }
    var handler =
        new LabelledHandler(
            new ConsumerLabel(application, toString()),
            (message, job) -> handle(target, callable, message, job));
    Runnable consume = () -> subscription = layout.start(queue, share, type, handler);
    if (!isOutageKnown && tryToDeclare(selaras)) {
      consume.run();
    } else {
      LOG.log(Level.WARNING, "{0} will start when the cluster is available", this);
      deferred = consume;
      lateStart =
          selaras
              .declarations()
              .defer(
                  (isTopic, name) -> isTopic && name.equals(topic),
                  () -> startLate(selaras, consume));
    }
  }

  private record LabelledHandler(ConsumerLabel label, JobHandler<Object> target)
      implements JobHandler<Object>, ConsumerLabel.Source {
    @Override
    public Object handle(Object message, RunningJob job) throws Exception {
      return target.handle(message, job);
    }
  }

  private boolean tryToDeclare(Selaras selaras) {
    try {
      declare(selaras);
      return true;
    } catch (UnavailableException e) {
      return false;
    }
  }

  private void declare(Selaras selaras) {
    declarations.declare(selaras);
    if (!topic.isEmpty()) {
      selaras.topic(topic).subscribe(queue, filter);
    }
  }

  private void startLate(Selaras selaras, Runnable consume) {
    try {
      if (deferred == consume) {
        declare(selaras);
      }
    } catch (SelarasException e) {
      // a refusal can no longer fail the application's start, so it is retried until corrected
      throw new UnavailableException(this + " cannot start: " + e.getMessage(), e);
    }
    synchronized (this) {
      if (deferred == consume) {
        consume.run();
        deferred = null;
      }
    }
  }

  String queue() {
    return queue;
  }

  boolean isWaiting() {
    return deferred != null;
  }

  private Object handle(Object target, Method callable, Object message, RunningJob job)
      throws Exception {
    running.incrementAndGet();
    try (AsyncCall call = AsyncCall.begin(isAsync)) {
      Object[] arguments =
          Arrays.copyOfRange(new Object[] {message, job}, takesMessage ? 0 : 1, takesJob ? 2 : 1);
      Object result = callable.invoke(target, arguments);
      return WorkerResult.await(result, call);
    } catch (InvocationTargetException e) {
      throw WorkerResult.failure(e.getCause());
    } finally {
      running.decrementAndGet();
    }
  }

  /** Fetches no more messages, and returns whether the running calls have ended in time. */
  boolean stop(Duration atMost) {
    lateStart.cancel(false);
    synchronized (this) {
      deferred = null;
    }
    subscription.close(atMost);
    return running.get() == 0;
  }

  void interrupt() {
    subscription.interrupt();
  }

  @Override
  public String toString() {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }
}
