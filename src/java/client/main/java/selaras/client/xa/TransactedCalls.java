package selaras.client.xa;

import static javax.transaction.xa.XAResource.TMENDRSCAN;
import static javax.transaction.xa.XAResource.TMSTARTRSCAN;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.local.Newest;
import selaras.client.messaging.LocalCommit;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.TransactedWork;
import selaras.client.messaging.TransactionalQueues;
import selaras.client.messaging.TransactionalQueues.Outgoing;

/**
 * Makes the calls of transactions, and reports their outcomes by the error codes of XA. A code that
 * stands for an outcome is only used if a node has decided it. Safe for use by many threads.
 */
public final class TransactedCalls {
  private static final System.Logger LOG = System.getLogger(TransactedCalls.class.getName());

  /** The pause between two requests for the transactions to recover. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final TransactionalQueues queues;

  /** How long a thread waits for a call that is repeated in the background. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final BooleanSupplier mayWait;
  private final UnansweredCalls unanswered;
  private final Runnable onRecovery;
  private final BooleanSupplier isRecovered;

  /**
   * The latest branches with a heuristic outcome that this process has reported and the nodes do
   * not keep. The container has to be able to forget them.
   */
  private final Set<String> reported = Newest.set(1_000);

  /**
   * @param mayWait returns whether a recovery has to go on waiting for the nodes
   * @param unanswered repeats calls in the background
   * @param onRecovery called when the container has got the transactions to recover
   * @param isRecovered returns whether it has ever got those of these nodes
   */
  public TransactedCalls(
      TransactionalQueues queues,
      BooleanSupplier mayWait,
      UnansweredCalls unanswered,
      Runnable onRecovery,
      BooleanSupplier isRecovered) {
    this.queues = queues;
    this.onRecovery = onRecovery;
    this.isRecovered = isRecovered;
    this.unanswered = unanswered;
    this.mayWait = mayWait;
  }

  /** Returns the calls themselves, whose responses are not translated for XA. */
  public TransactionalQueues queues() {
    return queues;
  }

  /** Runs a task after a pause, unless the future is cancelled before. */
  Future<?> after(Duration pause, Runnable task) {
    return unanswered.tasks.after(pause, task);
  }

  /**
   * Sends a message outside of a transaction.
   *
   * @throws NoAnswerException if no node responds
   */
  public Answer send(Outgoing message) {
    return await(queues.send(message));
  }

  /** Returns whether the container completes transactions of these nodes after a crash. */
  public boolean isRecovered() {
    return isRecovered.getAsBoolean();
  }

  /**
   * Prepares a transaction. If that fails or no node responds, the transaction is rolled back.
   *
   * @param isLocal whether no container recovers it, so that the nodes roll back what is left
   */
  void prepare(String id, boolean isLocal, TransactedWork work) throws XAException {
    prepare(id, isLocal, work, Answer::isSuccess);
  }

  /**
   * Prepares the acknowledgement of a message in the same way. Returns false if the node has an
   * earlier version, in which a transaction cannot acknowledge messages.
   */
  boolean prepare(String id, MessageLease message) throws XAException {
    TransactedWork work = new TransactedWork();
    work.add(message, 1);
    Answer answer = prepare(id, false, work, it -> it.isSuccess() || it.status() == 400);
    if (!answer.isSuccess()) {
      rollBackSoon(id); // another node may have a later version, and have received the call too
      return false;
    }
    return true;
  }

  /** Prepares a job's acknowledgement and result. A refused result is noted in the message. */
  void prepareJob(String id, MessageLease job) throws XAException {
    TransactedWork work = new TransactedWork();
    work.add(job, 1);
    prepare(
        id,
        false,
        work,
        answer -> {
          if (job.hasResult() && (answer.status() == 400 || answer.status() == 413)) {
            job.refuseResult(answer.description());
          }
          return answer.isSuccess();
        });
  }

  private Answer prepare(
      String id, boolean isLocal, TransactedWork work, Predicate<Answer> isAccepted)
      throws XAException {
    work.stopExtending();
    CompletableFuture<Answer> call = queues.prepare(id, isLocal, work);
    String why;
    try {
      Answer answer = await(call);
      if (isAccepted.test(answer)) {
        return answer;
      }
      why = TransactionalQueues.reason(answer);
    } catch (NoAnswerException e) {
      why = e.getMessage();
    }
    unanswered.untilEnded(() -> queues.rollBack(id)); // an attempt without an answer may succeed
    throw failure(XAException.XA_RBROLLBACK, "prepare", id, why);
  }

  /** Commits work that was not prepared, in one call; otherwise like {@link #commitOrRollBack}. */
  void commitAtOnce(String id, TransactedWork work) throws XAException {
    LocalCommit commit = LocalCommit.run(queues, work);
    if (commit.outcome() == LocalCommit.Outcome.UNKNOWN) {
      throw heuristic(XAException.XA_HEURHAZ, "commit", id, commit.reason());
    }
    if (commit.outcome() == LocalCommit.Outcome.ROLLED_BACK) {
      throw failure(XAException.XA_RBROLLBACK, "commit", id, commit.reason());
    }
  }

  /**
   * Does what {@link #commit} does for a transaction whose commit nobody would repeat. If it fails,
   * nothing is sent; if no node responds, either all messages are sent or none.
   */
  void commitOrRollBack(String id, boolean hides) throws XAException {
    try {
      Answer answer = await(queues.commit(id, hides));
      requireNotHeuristic("commit", id, answer);
      if (!answer.isSuccess()) {
        endRefusedCommit(id, TransactionalQueues.reason(answer));
      }
    } catch (NoAnswerException e) {
      rollBackOrFinish(id);
      throw heuristic(XAException.XA_HEURHAZ, "commit", id, e.getMessage());
    }
  }

  /**
   * Rolls a transaction back whose commit was refused. Returns normally if that commit had begun
   * all the same, since its messages are then going to be sent.
   */
  private void endRefusedCommit(String id, String why) throws XAException {
    Answer rollback = rollBackSoon(id);
    if (rollback == null) {
      throw heuristic(XAException.XA_HEURHAZ, "commit", id, why);
    }
    requireNotHeuristic("commit", id, rollback);
    if (!rollback.isProblem("transaction-ended")) {
      throw failure(XAException.XA_RBROLLBACK, "commit", id, why);
    }
  }

  /**
   * Shows the messages of a decided transaction. If no node responds soon, that goes on in the
   * background.
   */
  void show(String id) {
    awaitSoon(unanswered.untilEnded(() -> queues.commit(id, false)));
  }

  /**
   * Commits a transaction in a recovery. Its messages are shown after a pause, in which the
   * container commits the other resources.
   */
  void commitRecovered(String id) throws XAException {
    commit(id, true);
    unanswered.laterUntilEnded(() -> queues.commit(id, false));
  }

  /**
   * Commits a prepared transaction.
   *
   * @param hides whether its messages stay hidden until {@link #show}
   */
  void commit(String id, boolean hides) throws XAException {
    Answer answer = decided("commit", id, queues.commit(id, hides));
    requireNotHeuristic("commit", id, answer);
    if (answer.isProblem("transaction-ended")) {
      throw heuristic(XAException.XA_HEURRB, "commit", id, answer.description());
    }
    if (answer.isProblem("not-found")) {
      throw failure(XAException.XAER_NOTA, "commit", id, answer.description());
    }
    requireSuccess("commit", id, answer);
  }

  /** Repeats a commit that has failed in the background. */
  void keepCommitting(String id) {
    unanswered.untilEnded(() -> queues.commit(id, false));
  }

  /** See {@link UnansweredCalls#whenOver}. */
  CompletableFuture<Void> whenRepetitionsAreOver(Duration atMost) {
    return unanswered.whenOver(atMost);
  }

  /** Throws an exception if an operator has ended the transaction. */
  private static void requireNotHeuristic(String verb, String id, Answer answer)
      throws XAException {
    String outcome = answer.string("heuristic");
    if (!outcome.isEmpty()) {
      int code = outcome.equals("committed") ? XAException.XA_HEURCOM : XAException.XA_HEURRB;
      throw failure(code, verb, id, answer.description());
    }
  }

  /**
   * Rolls a prepared transaction back. If no node responds soon, that goes on in the background. A
   * transaction whose commit was decided is finished instead: its container has forgotten it since
   * all other resources have committed.
   */
  void rollBack(String id) throws XAException {
    Answer answer = rollBackSoon(id);
    if (answer == null) {
      if (unanswered.tasks.isClosed()) {
        throw failure(XAException.XAER_RMFAIL, "rollback", id, "the client is closed");
      }
      return;
    }
    requireNotHeuristic("rollback", id, answer);
    if (answer.isProblem("transaction-ended")) {
      throw heuristic(XAException.XA_HEURCOM, "rollback", id, answer.description());
    }
    if (TransactionalQueues.wasUnknown(answer)) {
      throw XaErrors.of(XAException.XAER_NOTA, id + " is not known");
    }
  }

  /** Returns the response to a rollback, or null if the rollback goes on in the background. */
  private Answer rollBackSoon(String id) {
    CompletableFuture<Answer> ended = rollBackOrFinish(id);
    awaitSoon(ended);
    return ended.getNow(null);
  }

  private CompletableFuture<Answer> rollBackOrFinish(String id) {
    AtomicReference<Answer> last = new AtomicReference<>();
    return unanswered
        .untilEnded(() -> queues.rollBack(id).whenComplete((answer, failure) -> last.set(answer)))
        .thenApply(ended -> {
          if (last.get().isProblem("transaction-ended")) {
            unanswered.untilEnded(() -> queues.commit(id, false));
          }
          return last.get();
        });
  }

  /** Removes the heuristic outcome of a transaction. */
  void forget(String id) throws XAException {
    if (reported.remove(id)) {
      return;
    }
    Answer answer = decided("forget", id, queues.forget(id));
    if (answer.status() == 404) {
      throw XaErrors.of(XAException.XAER_NOTA, id + " has no heuristic outcome");
    }
    requireSuccess("forget", id, answer);
  }

  /** Waits a few seconds for something that goes on in the background after that. */
  public static void awaitSoon(CompletableFuture<?> ended) {
    try {
      ended.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // it is repeated in the background
    }
  }

  /**
   * Returns all prepared and heuristically ended branches of this caller at the start of a scan,
   * and nothing in the later steps of the scan.
   */
  Xid[] recover(int flags) throws XAException {
    XaErrors.requireFlags(flags, 0, TMSTARTRSCAN, TMENDRSCAN, TMSTARTRSCAN | TMENDRSCAN);
    Xid[] branches = (flags & TMSTARTRSCAN) == 0 ? new Xid[0] : awaitBranches();
    onRecovery.run();
    return branches;
  }

  /** Returns the same branches as a scan, but fails if no node responds. */
  Xid[] listBranches() throws XAException {
    try {
      Answer answer = await(queues.list());
      if (!answer.isSuccess()) {
        throw XaErrors.of(XAException.XAER_RMFAIL, answer.description());
      }
      return parse(TransactionalQueues.ids(answer));
    } catch (NoAnswerException e) {
      throw XaErrors.of(XAException.XAER_RMFAIL, e.getMessage());
    }
  }

  private static Xid[] parse(List<String> ids) {
    return ids.stream().flatMap(id -> XidText.parse(id).stream()).toArray(Xid[]::new);
  }

  /**
   * Returns the branches. In Payara, blocks until the service responds or the adapter stops,
   * because that server recovers only once, when it starts, and then forgets which transactions it
   * has decided to commit. Other servers ask again, and a wait would hold up their other resources.
   */
  private Xid[] awaitBranches() throws XAException {
    while (true) {
      try {
        return listBranches();
      } catch (XAException e) {
        if (!mayWait.getAsBoolean()) {
          throw e;
        }
        LOG.log(Level.WARNING, "the recovery of transactions waits: {0}", e.getMessage());
      }
      pause();
    }
  }

  private static void pause() throws XAException {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure(XAException.XAER_RMFAIL, "recover", "", "interrupted");
    }
  }

  private static Answer decided(String verb, String id, CompletableFuture<Answer> call)
      throws XAException {
    try {
      return await(call);
    } catch (NoAnswerException e) {
      throw failure(XAException.XAER_RMFAIL, verb, id, e.getMessage());
    }
  }

  /**
   * Throws an exception if the call was refused. The refusal may be temporary, for example if a
   * queue is full, so its code leaves the transaction as it is.
   */
  private static void requireSuccess(String verb, String id, Answer answer) throws XAException {
    if (!answer.isSuccess()) {
      throw failure(XAException.XAER_RMFAIL, verb, id, answer.description());
    }
  }

  private static Answer await(CompletableFuture<Answer> call) {
    try {
      return call.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof NoAnswerException none ? none : e;
    }
  }

  /** Creates the exception for a heuristic outcome that the nodes do not keep. */
  private XAException heuristic(int code, String verb, String id, String why) {
    reported.add(id);
    return failure(code, verb, id, why);
  }

  /** Creates the exception and logs its reason, since the container logs at most the code. */
  private static XAException failure(int code, String verb, String id, String why) {
    LOG.log(Level.WARNING, "{0} of transaction {1}: {2}", verb, id, why);
    return XaErrors.of(code, verb + ": " + why);
  }
}
