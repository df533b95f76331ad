package selaras.connector;

import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import selaras.client.job.JobClient;
import selaras.client.job.JobDelivery;
import selaras.client.json.StrictJson;
import selaras.client.messaging.MessageLease;
import selaras.connector.job.BeanJob;
import selaras.connector.job.JobContext;
import selaras.connector.job.JobListener;
import selaras.connector.recovery.PayaraRecovery;

/**
 * The method by which a bean takes messages, as JSON text or as objects. Thread-safe.
 *
 * @hidden This class is internal. It is public for the container and for the package of JMS.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public abstract class BeanMethod {
  private static final String NAME = "onMessage";
  private static final String ON_JOB = "onJob";

  private final Class<?> listener;
  private final Method method;
  private final boolean takesQueueMessage;

  protected BeanMethod(Class<?> listener, Class<?>... parameters) {
    this(listener, NAME, parameters);
  }

  private BeanMethod(Class<?> listener, String name, Class<?>... parameters) {
    this.listener = listener;
    this.takesQueueMessage =
        Stream.of(parameters).anyMatch(it -> it == QueueMessage.class || it == JobContext.class);
    try {
      this.method = listener.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the method of the beans of a factory.
   *
   * @throws IllegalArgumentException if the bean does not name the type of its messages
   */
  static BeanMethod of(MessageEndpointFactory factory) {
    Class<?> bean = factory.getEndpointClass();
    return bean != null && TypedQueueListener.class.isAssignableFrom(bean)
        ? new Typed(contentOf(bean, NAME, QueueMessage.class))
        : new Plain();
  }

  /** Returns the method of a bean that is a {@link JobListener}. */
  static BeanMethod ofJobs(Class<?> bean, JobClient calls) {
    return new OfJobs(contentOf(bean, ON_JOB, JobContext.class), calls);
  }

  private static Stream<Method> implementations(Class<?> bean, String name, Class<?> second) {
    return Stream.of(bean.getMethods())
        .filter(each -> each.getName().equals(name) && !each.isBridge())
        .filter(each -> each.getParameterCount() == 2)
        .filter(each -> each.getParameterTypes()[1] == second);
  }

  private static Type contentOf(Class<?> bean, String name, Class<?> second) {
    return implementations(bean, name, second)
        .map(each -> each.getGenericParameterTypes()[0])
        .filter(type -> !(type instanceof TypeVariable))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                bean.getName() + " has to implement " + name + " with the class of its messages"));
  }

  /**
   * Returns the method from which the container takes a delivery's transaction attribute. That is
   * normally the interface's. But for a generic listener, Payara applies {@code NOT_SUPPORTED} only
   * to the bean's own method.
   */
  Method announcedTo(MessageEndpointFactory factory) {
    if (listener.getTypeParameters().length == 0 || !PayaraRecovery.isPayara()) {
      return method;
    }
    return implementations(
            factory.getEndpointClass(), method.getName(), method.getParameterTypes()[1])
        .findFirst()
        .filter(own -> optsOutOfTransactions(factory, own))
        .orElse(method);
  }

  private boolean optsOutOfTransactions(MessageEndpointFactory factory, Method own) {
    try {
      return factory.isDeliveryTransacted(method) && !factory.isDeliveryTransacted(own);
    } catch (NoSuchMethodException | RuntimeException unknownToTheContainer) {
      return false;
    }
  }

  /** Checks that an endpoint has the method. */
  void check(MessageEndpoint endpoint) {
    if (!listener.isInstance(endpoint)) {
      throw new IllegalStateException(
          "the application contains its own copy of " + listener.getSimpleName() + ": remove it");
    }
  }

  boolean takesQueueMessage() {
    return takesQueueMessage;
  }

  /**
   * Passes a message to an endpoint.
   *
   * @param message null if the method has no such parameter
   */
  protected abstract void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease);

  /** Passes a message to an endpoint whose bean can ask whether it should stop. */
  void invoke(
      MessageEndpoint endpoint,
      QueueMessage message,
      MessageLease lease,
      BooleanSupplier shouldStop)
      throws Exception {
    call(endpoint, message, lease);
  }

  boolean returnsResult() {
    return listener == JobListener.class;
  }

  private static Object converted(QueueMessage message, Type content, StrictJson json) {
    try {
      return json.read(message.json(), content);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "the content is not a " + content.getTypeName() + ": " + e.getMessage());
    }
  }

  private static final class Plain extends BeanMethod {
    Plain() {
      super(QueueListener.class, QueueMessage.class);
    }

    @Override
    protected void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease) {
      ((QueueListener) endpoint).onMessage(message);
    }
  }

  private static final class Typed extends BeanMethod {
    /** One for each bean, since it keeps the classes of the application. */
    private final StrictJson json = new StrictJson();

    private final Type content;

    Typed(Type content) {
      super(TypedQueueListener.class, Object.class, QueueMessage.class);
      this.content = content;
    }

    @Override
    @SuppressWarnings("unchecked") // the content has the type that the bean names
    protected void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease) {
      ((TypedQueueListener<Object>) endpoint).onMessage(converted(message, content, json), message);
    }
  }

  private static final class OfJobs extends BeanMethod {
    /** One for each bean, since it keeps the classes of the application. */
    private final StrictJson json = new StrictJson();

    private final Type content;
    private final JobClient calls;

    OfJobs(Type content, JobClient shared) {
      super(JobListener.class, ON_JOB, Object.class, JobContext.class);
      this.content = content;
      this.calls = shared.with(json);
    }

    @Override
    @SuppressWarnings("unchecked") // the content has the type that the bean names
    void invoke(
        MessageEndpoint endpoint,
        QueueMessage message,
        MessageLease lease,
        BooleanSupplier shouldStop)
        throws Exception {
      Object payload = converted(message, content, json);
      JobDelivery job = new JobDelivery(calls, lease);
      JobContext context = new BeanJob(job, lease, shouldStop);
      job.run(
          loggedAfterTheRollback -> {},
          () -> ((JobListener<Object>) endpoint).onJob(payload, context));
    }

    @Override
    protected void call(MessageEndpoint endpoint, QueueMessage message, MessageLease lease) {
      throw new IllegalStateException("a job needs a stop signal, so it is delivered by invoke");
    }
  }
}
