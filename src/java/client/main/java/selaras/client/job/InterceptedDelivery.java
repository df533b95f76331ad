package selaras.client.job;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import selaras.client.messaging.MessageLease;
import selaras.client.queue.MessageInterceptor;

/**
 * One call of an interceptor. It succeeds only if the handler has, so that a faulty interceptor
 * cannot acknowledge work that was not done. Confined to the handler's thread.
 */
final class InterceptedDelivery implements MessageInterceptor.Delivery {
  private final MessageLease message;
  private final MessageInterceptor interceptor;
  private final Callable<?> inner;
  private final Consumer<Throwable> onFailure;
  private final Thread thread = Thread.currentThread();
  private boolean mayProceed = true;

  /** Returns or throws what the inner call did. */
  private Callable<?> outcome = this::skipped;

  InterceptedDelivery(
      MessageLease message,
      MessageInterceptor interceptor,
      Callable<?> inner,
      Consumer<Throwable> onFailure) {
    this.message = message;
    this.interceptor = interceptor;
    this.inner = inner;
    this.onFailure = onFailure;
  }

  Object run() throws Exception {
    try {
      interceptor.around(this);
    } finally {
      mayProceed = false;
    }
    return outcome.call();
  }

  private Object skipped() {
    throw new IllegalStateException(
        interceptor.getClass().getName() + " returned without calling proceed()");
  }

  @Override
  public void proceed() throws Exception {
    if (!thread.equals(Thread.currentThread()) || !mayProceed) {
      throw new IllegalStateException("call proceed() once, within around() and on its thread");
    }
    mayProceed = false;
    try {
      Object result = inner.call();
      outcome = () -> result;
    } catch (Exception | Error e) {
      outcome =
          () -> {
            throw e;
          };
      onFailure.accept(e);
      throw e;
    }
  }

  @Override
  public String queue() {
    return message.queue();
  }

  @Override
  public String id() {
    return message.id();
  }

  @Override
  public Optional<String> jobId() {
    return message.jobId();
  }

  @Override
  public int deliveries() {
    return message.deliveries();
  }

  @Override
  public Map<String, Object> properties() {
    return message.properties();
  }
}
