package selaras.client.cdi;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import selaras.client.handler.HandlerContext;
import selaras.client.handler.HostContainer;

/** Gives an injected client's handlers their application's context, and guards its jobs. */
final class JakartaContainer implements HostContainer {
  private static final System.Logger LOG = System.getLogger("selaras.client");

  private final BeanManager beans;
  private final String advice;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * @param advice what to do in this container instead of sending inside a transaction
   */
  JakartaContainer(BeanManager beans, String advice) {
    this.beans = beans;
    this.advice = advice;
  }

  @Override
  public HandlerContext captureContext() {
    HandlerContext application = ContextSnapshot.ofCaller();
    return task -> application.execute(() -> runAsRequest(task));
  }

  @Override
  @SuppressWarnings("BanJNDI") // the name is a constant
  public Optional<String> application() {
    try {
      return Optional.of(InitialContext.doLookup("java:app/AppName"));
    } catch (NamingException withoutJndi) {
      return Optional.of("");
    }
  }

  /** Gives each call its own request scope, as for a message-driven bean. */
  private void runAsRequest(Runnable task) {
    Instance<RequestContextController> controllers =
        beans.createInstance().select(RequestContextController.class);
    RequestContextController request = controllers.get();
    request.activate();
    try {
      task.run();
    } finally {
      request.deactivate();
      controllers.destroy(request);
    }
  }

  @Override
  public void beforeSend() {
    if (!hasWarned.get() && openTransaction().isPresent() && !hasWarned.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          "Selaras.send, publish, submit and join are not part of the current JTA transaction: their"
              + " messages may arrive before the commit, and even after a rollback. "
              + advice
              + " This warning is logged only once.");
    }
  }

  @Override
  public void beforeAccess(String queue, String jobId) {
    Optional<TransactionSynchronizationRegistry> open = openTransaction();
    if (open.isPresent()
        && open.get().getResource(HostContainer.uncommittedJobKey(queue, jobId)) != null) {
      throw new IllegalStateException(
          "job "
              + jobId
              + " of "
              + queue
              + " was submitted in the current transaction and does not"
              + " exist until that commits; return its ID, and use it after the commit");
    }
  }

  /** Uses no lambda, which would need Jakarta Transactions even where there is no registry. */
  private static Optional<TransactionSynchronizationRegistry> openTransaction() {
    Optional<TransactionSynchronizationRegistry> registry = Registries.find();
    return registry.isPresent() && registry.get().getTransactionStatus() == Status.STATUS_ACTIVE
        ? registry
        : Optional.empty();
  }
}
