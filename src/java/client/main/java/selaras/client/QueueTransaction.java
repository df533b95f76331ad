package selaras.client;

import java.util.Set;
import java.util.function.Supplier;
import selaras.client.exceptions.RefusedException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.exceptions.UnknownOutcomeException;
import selaras.client.job.JobClient;
import selaras.client.job.JobDelivery;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;
import selaras.client.job.RunningJob;
import selaras.client.messaging.HandlerRun;
import selaras.client.messaging.LocalCommit;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TransactedWork;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.client.messaging.WatchedJob;

/**
 * Messages for any queues and topics that are sent together or not at all. They stay in this
 * process until the commit, so a transaction that is dropped is rolled back. Safe for use by many
 * threads.
 *
 * <pre>{@code
 * selaras.transaction().send("orders", order).publish("sales", sale).commit();
 * }</pre>
 */
public final class QueueTransaction {
  private final ClientParts parts;
  private final TransactionalQueues queues;
  private final JobClient jobs;
  private final TransactedWork work = new TransactedWork();
  private final boolean isOfHandler;
  private boolean hasEnded;

  /** The places of the jobs that existed before; null until the transaction is committed. */
  private volatile Set<Integer> duplicates;

  /** Handles a message, and sends others in the transaction that acknowledges it. */
  @FunctionalInterface
  public interface Handler<T> {
    /** The transaction is committed when this method returns, and rolled back when it throws. */
    void handle(T message, QueueTransaction transaction) throws Exception;
  }

  /** Handles a job, and sends messages in the transaction that stores its result. */
  @FunctionalInterface
  public interface Work<T> {
    /**
     * The transaction is committed when this method returns, and rolled back when it throws.
     *
     * @return the result of the job, or null for none
     */
    Object handle(T message, RunningJob job, QueueTransaction transaction) throws Exception;
  }

  QueueTransaction(
      ClientParts parts, TransactionalQueues queues, JobClient jobs, boolean isOfHandler) {
    this.jobs = jobs;
    this.parts = parts;
    this.queues = queues;
    this.isOfHandler = isOfHandler;
  }

  /**
   * Adds a message for a queue.
   *
   * @return this transaction
   * @throws IllegalStateException if the transaction has ended, or has 10,000 messages or 16 MiB
   */
  public QueueTransaction send(String queue, Object message) {
    return send(queue, message, SendOptions.defaults());
  }

  /** Adds a message with options; see {@link #send(String, Object)}. */
  public QueueTransaction send(String queue, Object message, SendOptions options) {
    ClientParts.checkName("queue", queue);
    add(queue, false, message, options.toMessageOptions());
    return this;
  }

  /**
   * Adds a job for a queue; see {@link #send(String, Object)}. The job exists from the commit on,
   * and its handle then tells whether it was a {@linkplain JobHandle#isDuplicate duplicate}. A
   * duplicate does not hinder the rest of the transaction.
   */
  public JobHandle submit(String queue, Object message) {
    return submit(queue, message, JobOptions.defaults());
  }

  /** Adds a job with options; see {@link #submit(String, Object)}. */
  public JobHandle submit(String queue, Object message, JobOptions options) {
    ClientParts.checkName("queue", queue);
    if (options.fence().isPresent()) {
      throw new IllegalArgumentException("fence: a job in a transaction has none");
    }
    MessageOptions all = options.toMessageOptions().deferred();
    int place = add(queue, false, message, all);
    return jobs.inTransaction(queue, all, () -> isDuplicate(place));
  }

  private boolean isDuplicate(int place) {
    if (duplicates == null) {
      throw new IllegalStateException("the transaction is not known to be committed");
    }
    return duplicates.contains(place);
  }

  /** Adds a message for a topic; see {@link #send(String, Object)}. */
  public QueueTransaction publish(String topic, Object message) {
    return publish(topic, message, SendOptions.defaults());
  }

  /** Adds a message with options for a topic; see {@link #send(String, Object)}. */
  public QueueTransaction publish(String topic, Object message, SendOptions options) {
    ClientParts.checkName("topic", topic);
    add(topic, true, message, options.toMessageOptions());
    return this;
  }

  /** Returns the place of the message in the transaction. */
  private int add(String name, boolean isTopic, Object message, MessageOptions given) {
    MessageOptions options = jobs.interceptors().onSend(name, given);
    var outgoing = Outgoing.ofOwnJson(name, isTopic, parts.json(message).toString(), options);
    int max = queues.entriesMax(work.messageCount());
    synchronized (work) {
      requireOpen();
      work.add(outgoing, max);
      return work.messageCount() - 1;
    }
  }

  /**
   * Sends all messages with one call, and ends the transaction. Blocks until a node responds, for
   * up to 30 seconds or the timeout of the client if that is longer.
   *
   * @throws UnknownOutcomeException if no node has responded; either all messages were sent or none
   * @throws selaras.client.exceptions.SelarasException of another kind if no message was sent
   * @throws IllegalStateException if the transaction has ended, or is that of a {@link Handler}
   */
  public void commit() {
    if (isOfHandler) {
      throw new IllegalStateException("the transaction is committed when its handler returns");
    }
    end();
    run();
  }

  /** Runs a handler, and commits what it has sent together with the acknowledgement. */
  <T> void handle(Work<T> handler, Supplier<T> content, MessageLease message, HandlerRun run)
      throws Exception {
    JobDelivery job = new JobDelivery(jobs, message);
    try {
      job.run(run::logInContext, () -> handler.handle(content.get(), job, this));
    } finally {
      end();
    }
    message.watch().ifPresent(WatchedJob::end);
    if (!message.isResultRefused() && !run.isAborted()) {
      work.add(message, 1);
      runUnlessResultIsRefused(message);
    }
  }

  private void runUnlessResultIsRefused(MessageLease message) {
    try {
      run();
    } catch (RefusedException refusal) {
      // a limit of the whole body also refuses each further attempt with this result
      String member = refusal.member("member").orElse("");
      if (!message.hasResult()
          || !Set.of("result", "receipts[0].result", "body").contains(member)) {
        throw refusal;
      }
      message.refuseResult(refusal.getMessage());
    }
  }

  private void end() {
    synchronized (work) {
      requireOpen();
      hasEnded = true;
    }
  }

  private void requireOpen() {
    if (hasEnded) {
      throw new IllegalStateException("the transaction has ended");
    }
  }

  private void run() {
    LocalCommit commit = LocalCommit.run(queues, work);
    commit.refusal().ifPresent(ServiceCalls::successful);
    if (commit.outcome() == LocalCommit.Outcome.UNKNOWN) {
      throw new UnknownOutcomeException(commit.reason(), null);
    }
    if (commit.outcome() == LocalCommit.Outcome.ROLLED_BACK) {
      throw new UnavailableException(commit.reason(), null);
    }
    duplicates = commit.duplicates();
  }
}
