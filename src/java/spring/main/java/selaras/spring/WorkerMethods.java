package selaras.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import selaras.client.Selaras;

/**
 * Finds the methods with {@link QueueWorker} in all beans. They receive messages from the end of
 * the start of the application until it stops. They stop before all other beans, which they may
 * use.
 */
final class WorkerMethods
    implements DestructionAwareBeanPostProcessor,
        SmartLifecycle,
        ApplicationListener<ContextClosedEvent> {
  private static final Logger LOG = System.getLogger("selaras.client");
  private static final Duration INTERRUPT_WAIT = Duration.ofSeconds(5);

  private final ConfigurableListableBeanFactory beans;

  /** Guarded by itself, like the changes of {@link #isRunning}. */
  private final List<Owned> workers = new ArrayList<>();

  /** A worker with its bean, which is without its proxies. */
  private record Owned(Object bean, WorkerMethod worker) {}

  private volatile boolean isRunning;
  private volatile WorkerLayout layout;

  /** Keeps an application alive that has workers and nothing else, such as no web server. */
  private volatile Thread alive;

  /** Gets its beans when it starts, because a post-processor is created before all other beans. */
  WorkerMethods(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  private static Map<Method, QueueWorker> methods(Class<?> type) {
    return AnnotationUtils.isCandidateClass(type, QueueWorker.class)
        ? MethodIntrospector.selectMethods(type, WorkerMethods::annotationOf)
        : Map.of();
  }

  /** Returns the annotation of a worker, or null for another method. */
  private static QueueWorker annotationOf(Method method) {
    QueueWorker worker = AnnotatedElementUtils.findMergedAnnotation(method, QueueWorker.class);
    if (worker == null && WorkerDeclarations.areOn(method)) {
      throw new IllegalStateException(
          method + " needs @QueueWorker for its rate limits or its schedule");
    }
    return worker;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!ScopedProxyUtils.isScopedTarget(name)) { // the worker calls the proxy of such a bean
      Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
      methods(type).forEach((method, worker) -> add(bean, name, type, method, worker));
    }
    return bean;
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return !methods(AopProxyUtils.ultimateTargetClass(bean)).isEmpty();
  }

  /** Ends the workers of a bean that is destroyed while the application goes on. */
  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    Object target = withoutProxies(bean);
    List<WorkerMethod> ended;
    synchronized (workers) {
      ended = workers.stream().filter(each -> each.bean() == target).map(Owned::worker).toList();
      workers.removeIf(each -> each.bean() == target);
    }
    if (isRunning) {
      stop(ended);
    }
  }

  private static Object withoutProxies(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : withoutProxies(target);
  }

  /**
   * Returns a bean as other beans see it. A bean in a circular reference comes to a post-processor
   * without its proxy, and so without its transactions.
   */
  private Supplier<Object> finished(Object bean, String name) {
    return () ->
        beans.containsSingleton(name) && !beans.isCurrentlyInCreation(name)
            ? beans.getBean(name)
            : bean;
  }

  private void add(Object bean, String name, Class<?> type, Method method, QueueWorker annotation) {
    var resolver = new EmbeddedValueResolver(beans);
    WorkerMethod worker =
        new WorkerMethod(
            finished(bean, name), type, method, annotation, resolver::resolveStringValue);
    boolean isLate;
    synchronized (workers) {
      workers.forEach(other -> worker.requireAgreementWith(other.worker()));
      workers.add(new Owned(withoutProxies(bean), worker));
      isLate = isRunning;
    }
    if (isLate) {
      start(worker);
    }
  }

  /** Returns the workers that wait for the cluster to accept their declarations. */
  List<String> waiting() {
    synchronized (workers) {
      return workers.stream()
          .map(Owned::worker)
          .filter(WorkerMethod::isWaiting)
          .map(WorkerMethod::toString)
          .toList();
    }
  }

  /** Only the first worker that meets an outage delays the application's start. */
  private void start(WorkerMethod worker) {
    if (layout.runs(worker.queue())) {
      String application =
          beans.getBean(Environment.class).getProperty("spring.application.name", "");
      worker.start(beans.getBean(Selaras.class), application, layout, !waiting().isEmpty());
    }
  }

  Optional<Map<String, Object>> describePool() {
    return isRunning ? layout.describePool() : Optional.empty();
  }

  @Override
  public void start() {
    if (isRunning || !beans.getBean(SelarasProperties.class).workers().enabled()) {
      return;
    }
    createLazyWorkers();
    layout =
        new WorkerLayout(
            () -> beans.getBean(Selaras.class), beans.getBean(SelarasProperties.class).workers());
    synchronized (workers) {
      layout.requireKnown(workers.stream().map(each -> each.worker().queue()).toList());
    }
    List<WorkerMethod> found = setRunning(true);
    found.forEach(this::start);
    if (!found.isEmpty()) {
      alive = new Thread(this::stayAlive, "selaras-workers");
      alive.setDaemon(false);
      alive.start();
    }
  }

  /**
   * Creates the beans with workers that nobody may ever ask for: lazy ones, the products of
   * factories, and the proxies of scoped ones.
   */
  private void createLazyWorkers() {
    for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = beans.getType(name, false);
      if (type == null || methods(type).isEmpty()) {
        continue;
      }
      if (ScopedProxyUtils.isScopedTarget(name)) {
        beans.getBean(ScopedProxyUtils.getOriginalBeanName(name));
      } else if (beans.isSingleton(name)) {
        beans.getBean(name);
      }
    }
  }

  /** Returns the workers that were found before this change. */
  private List<WorkerMethod> setRunning(boolean now) {
    synchronized (workers) {
      isRunning = now;
      return workers.stream().map(Owned::worker).toList();
    }
  }

  private void stayAlive() {
    while (isRunning) {
      LockSupport.park(this);
    }
  }

  /**
   * Stops the workers before any phase is stopped. No phase is higher than the default one, so the
   * application's own beans could otherwise stop first.
   */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // the event of a child context comes here too
    if (event.getApplicationContext() instanceof ConfigurableApplicationContext context
        && isRunning
        && context.getBeanFactory() == beans) {
      stop();
    }
  }

  /** The close must wait for the workers, also if the application sends events on other threads. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public void stop() {
    List<WorkerMethod> found = setRunning(false);
    LockSupport.unpark(alive);
    stop(found);
  }

  /** Lets running methods finish, and interrupts the rest while their beans still work. */
  private void stop(List<WorkerMethod> found) {
    Duration patience = beans.getBean(SelarasProperties.class).workers().stopTimeout();
    found.forEach(worker -> worker.stop(Duration.ZERO));
    List<WorkerMethod> late = stillRunningAfter(patience, found);
    for (WorkerMethod worker : late) {
      LOG.log(Level.WARNING, "{0} did not end within {1}, and is interrupted", worker, patience);
      worker.interrupt();
    }
    stillRunningAfter(INTERRUPT_WAIT, late)
        .forEach(worker -> LOG.log(Level.WARNING, "{0} has ignored the interrupt", worker));
  }

  private static List<WorkerMethod> stillRunningAfter(Duration wait, List<WorkerMethod> stopping) {
    long end = System.nanoTime() + wait.toNanos();
    return stopping.stream()
        .filter(worker -> !worker.stop(Duration.ofNanos(Math.max(0, end - System.nanoTime()))))
        .toList();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }
}
