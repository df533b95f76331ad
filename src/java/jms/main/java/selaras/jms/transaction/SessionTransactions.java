package selaras.jms.transaction;

import selaras.client.http.DelayedTasks;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.xa.ResourceManager;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.UnansweredCalls;

/**
 * Creates the transactions of the sessions of one client. Their XA resources are one resource
 * manager, so they can join each other's branches. Thread-safe.
 */
public final class SessionTransactions {
  private final TransactedCalls calls;
  private final ResourceManager resourceManager;

  /**
   * @param tasks repeats calls in the background, until it is closed
   */
  public SessionTransactions(TransactionalQueues queues, DelayedTasks tasks) {
    this.calls =
        new TransactedCalls(
            queues, () -> false, new UnansweredCalls(tasks, () -> true), () -> {}, () -> true);
    this.resourceManager = new ResourceManager(calls);
  }

  /**
   * Returns the transactions of a transacted session.
   *
   * @param beforeRedelivery runs before a rollback gives received messages back, so that the
   *     session can first give back the later ones that it has fetched ahead
   */
  public SessionTransaction local(Runnable beforeRedelivery) {
    return new LocalSessionTransaction(calls.queues(), beforeRedelivery);
  }

  /**
   * Returns the transactions of an XA session.
   *
   * @param beforeRedelivery as for {@link #local}, but on any thread, also after the session is
   *     closed
   */
  public XaSessionTransaction xa(Runnable beforeRedelivery) {
    return new XaSessionTransaction(resourceManager.newResource(), beforeRedelivery);
  }
}
