package selaras.jms.transaction;

import static javax.transaction.xa.XAResource.TMFAIL;
import static javax.transaction.xa.XAResource.TMJOIN;
import static javax.transaction.xa.XAResource.TMNOFLAGS;
import static javax.transaction.xa.XAResource.TMRESUME;
import static javax.transaction.xa.XAResource.TMSTARTRSCAN;
import static javax.transaction.xa.XAResource.TMSUCCESS;
import static javax.transaction.xa.XAResource.TMSUSPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.jms.transaction.SessionsInMemory.consumer;
import static selaras.jms.transaction.SessionsInMemory.next;
import static selaras.jms.transaction.SessionsInMemory.send;

import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.NoAnswerException;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.TransactionalQueues.Outgoing;
import selaras.client.xa.BranchResource;
import selaras.client.xa.ResourceManager;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.UnansweredCalls;
import selaras.client.xa.XidText;

/** Tests what is special to sessions. The adapter's tests cover the protocol of the resource. */
@Tag("faults")
class XaSessionTest {
  private static final Xid ONE = XidText.parse("xa-1.AQ.AQ").orElseThrow();
  private static final Xid TWO = XidText.parse("xa-1.Ag.AQ").orElseThrow();

  private final SessionsInMemory cluster = new SessionsInMemory();
  private XAConnection connection;
  private XASession session;
  private XAResource resource;

  @BeforeEach
  void connect() throws JMSException {
    connection = cluster.factory.createXAConnection();
    connection.start();
    session = connection.createXASession();
    resource = session.getXAResource();
    cluster.fill("a", "b");
  }

  @AfterEach
  void close() throws JMSException {
    connection.close();
    cluster.close();
  }

  private static void assertFails(int code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
  }

  private MessageConsumer work() throws Exception {
    resource.start(ONE, TMNOFLAGS);
    MessageConsumer consumer = consumer(session);
    assertThat(next(consumer) + next(consumer)).isEqualTo("a1b1");
    send(session, "x");
    send(session, "y");
    resource.end(ONE, TMSUCCESS);
    return consumer;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commit_afterTheConnectionIsClosed_doesAllTheWork(boolean isOnePhase) throws Exception {
    work();
    connection.close();
    if (!isOnePhase) {
      assertThat(resource.prepare(ONE)).isEqualTo(XAResource.XA_OK);
    }
    assertThat(cluster.sent()).isEmpty();
    assertThat(cluster.in().inFlight()).isEqualTo(2);

    resource.commit(ONE, isOnePhase);
    assertThat(cluster.sent()).containsExactly("x", "y");
    assertThat(cluster.in().acknowledged()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rollback_redeliversInOrder(boolean isPrepared) throws Exception {
    MessageConsumer consumer = work();
    if (isPrepared) {
      resource.prepare(ONE);
    }
    resource.rollback(ONE);
    assertThat(next(consumer) + next(consumer)).isEqualTo("a2b2");
    assertThat(cluster.sent()).isEmpty();
  }

  @Test
  void join_twoSessionsShareABranch() throws Exception {
    work();
    XASession other = connection.createXASession();
    assertThat(other.getXAResource().isSameRM(resource)).isTrue();
    other.getXAResource().start(ONE, TMJOIN);
    send(other, "z");
    assertFails(XAException.XAER_PROTO, () -> resource.prepare(ONE));
    other.getXAResource().end(ONE, TMSUCCESS);
    resource.commit(ONE, true);
    assertThat(cluster.sent()).containsExactly("x", "y", "z");
  }

  @Test
  void suspend_workBelongsToTheBranchOfItsTime() throws Exception {
    MessageConsumer consumer = consumer(session);
    resource.start(ONE, TMNOFLAGS);
    next(consumer);
    resource.end(ONE, TMSUSPEND);
    send(session, "outside");
    resource.start(TWO, TMNOFLAGS);
    next(consumer);
    send(session, "inner");
    resource.end(TWO, TMSUCCESS);
    resource.rollback(TWO);
    resource.start(ONE, TMRESUME);
    send(session, "outer");
    resource.end(ONE, TMSUCCESS);
    resource.commit(ONE, true);

    assertThat(cluster.sent()).containsExactly("outside", "outer");
    assertThat(next(consumer)).isEqualTo("b2");
  }

  @Test
  void recover_anotherResourceManagerCommitsAtOnce() throws Exception {
    work();
    resource.prepare(ONE);
    XAResource restarted = newManager().xa(() -> {}).resource();
    assertThat(restarted.isSameRM(resource)).isFalse();
    assertThat(restarted.recover(TMSTARTRSCAN)).containsExactly(ONE);
    restarted.commit(ONE, false);

    assertThat(restarted.recover(TMSTARTRSCAN)).isEmpty();
    assertThat(cluster.sent()).containsExactly("x", "y");
    assertThat(cluster.in().acknowledged()).isEqualTo(2);
  }

  private SessionTransactions newManager() {
    return managerOf(cluster.client);
  }

  private static XaSessionTransaction prepared(SessionTransactions manager, Xid xid)
      throws Exception {
    XaSessionTransaction transaction = manager.xa(() -> {});
    transaction.resource().start(xid, TMNOFLAGS);
    transaction.send(new Outgoing("out", false, "\"x\"", MessageOptions.defaults()));
    transaction.resource().end(xid, TMSUCCESS);
    transaction.resource().prepare(xid);
    return transaction;
  }

  @Test
  void close_waitsForAPreparedBranch_unlessAnotherResourceManagerHasEndedIt() throws Exception {
    Xid inDoubt = XidText.parse("xa-1.Aw.AQ").orElseThrow();
    SessionTransactions manager = newManager();
    XaSessionTransaction waiting = prepared(manager, inDoubt);
    CompletableFuture<Void> closed =
        CompletableFuture.allOf(prepared(manager, ONE).close(), prepared(manager, TWO).close());

    resource.commit(ONE, false);
    resource.rollback(TWO);
    assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
    assertThat(waiting.close()).isNotDone();

    waiting.resource().commit(inDoubt, false);
    assertThat(waiting.close()).isDone();
    assertThat(cluster.sent()).containsExactly("x", "x");
  }

  @Test
  void timeout_givesTheMessagesBack_andIsTheReasonOfTheRollback() throws Exception {
    MessageConsumer consumer = consumer(session);
    assertThat(resource.setTransactionTimeout(1)).isTrue();
    resource.start(ONE, TMNOFLAGS);
    try {
      next(consumer);
    } catch (TransactionRolledBackException e) {
      // on a slow machine the time is over already
    }
    consumer.close();
    MessageConsumer other = consumer(connection.createXASession());
    assertThat(next(other).charAt(0) + next(other).charAt(0)).isEqualTo('a' + 'b');

    assertThatThrownBy(() -> send(session, "late"))
        .isInstanceOf(TransactionRolledBackException.class);
    resource.end(ONE, TMSUCCESS);
    assertFails(XAException.XA_RBTIMEOUT, () -> resource.prepare(ONE));
  }

  @Test
  void timeout_alsoEndsAFailedBranchThatNobodyRollsBack() throws Exception {
    XaSessionTransaction transaction = newManager().xa(() -> {});
    transaction.resource().setTransactionTimeout(1);
    transaction.resource().start(ONE, TMNOFLAGS);
    transaction.resource().end(ONE, TMFAIL);
    assertThat(transaction.close()).succeedsWithin(Duration.ofMinutes(1));
  }

  /** Returns the resources of a client that is quick to give a branch up. */
  private ResourceManager impatientManager() {
    var messaging = cluster.client.messaging();
    var unanswered = new UnansweredCalls(messaging.delayedTasks(), () -> true);
    return new ResourceManager(
        new TransactedCalls(
            messaging.transactions(), () -> false, unanswered, () -> {}, () -> true),
        Duration.ofMillis(50));
  }

  @ParameterizedTest
  @ValueSource(ints = {TMSUCCESS, TMFAIL, TMSUSPEND, TMNOFLAGS})
  void abandonedBranchWithoutATimeout_isRolledBack_butNotOneInUse(int end) throws Exception {
    ResourceManager manager = impatientManager();
    BranchResource inUse = manager.newResource();
    Xid outer = XidText.parse("xa-1.BA.AQ").orElseThrow();
    inUse.start(outer, TMNOFLAGS);
    inUse.end(outer, TMSUSPEND);
    inUse.start(TWO, TMNOFLAGS);
    XaSessionTransaction abandoned = new XaSessionTransaction(manager.newResource(), () -> {});
    abandoned.resource().start(ONE, TMNOFLAGS);
    if (end != TMNOFLAGS) {
      abandoned.resource().end(ONE, end);
    }

    assertThat(abandoned.close()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(inUse.hasFailed()).isFalse();
    inUse.end(TWO, TMSUCCESS);
    inUse.start(outer, TMRESUME);
    assertThat(inUse.hasFailed()).isFalse();
  }

  /** Returns a client whose calls a test can answer itself. */
  private Selaras intercepted(InterceptedTransport.Hook hook) {
    return InterceptedTransport.connect(new InMemoryCluster(), Options.defaults(), hook);
  }

  private static SessionTransactions managerOf(Selaras client) {
    var messaging = client.messaging();
    return new SessionTransactions(messaging.transactions(), messaging.delayedTasks());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void close_waitsForAnUnansweredCommitOrRollback(boolean commits) throws Exception {
    AtomicBoolean isDown = new AtomicBoolean();
    try (Selaras client =
        intercepted((call, passOn) ->
            isDown.get()
                ? CompletableFuture.failedFuture(new NoAnswerException("meant to fail", false))
                : passOn.get())) {
      XaSessionTransaction transaction = prepared(managerOf(client), ONE);
      CompletableFuture<Void> closed = transaction.close();
      isDown.set(true);
      if (commits) {
        assertFails(XAException.XAER_RMFAIL, () -> transaction.resource().commit(ONE, false));
      } else {
        transaction.resource().rollback(ONE);
      }
      assertThat(closed).isNotDone();

      isDown.set(false);
      assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
      assertThat(transaction.resource().recover(TMSTARTRSCAN)).isEmpty();
      assertThat(client.queue("out").browse("", Object.class)).hasSize(commits ? 1 : 0);
    }
  }

  @Test
  void close_doesNotWaitForAHeuristicOutcomeToBeForgotten() throws Exception {
    try (Selaras client =
        intercepted((call, passOn) -> {
          if (!call.target().template().equals("/transactions")) {
            return passOn.get();
          }
          return passOn
              .get()
              .thenApply(listed -> {
                listed.body().add("heuristic", listed.body().remove("transactions"));
                return listed;
              });
        })) {
      assertThat(prepared(managerOf(client), ONE).close()).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unexpectedException_endsTheBranch(boolean isOnePhase) throws Exception {
    try (Selaras client =
        intercepted((call, passOn) -> CompletableFuture.failedFuture(new ArithmeticException()))) {
      XaSessionTransaction transaction = managerOf(client).xa(() -> {});
      XAResource its = transaction.resource();
      its.start(ONE, TMNOFLAGS);
      transaction.send(new Outgoing("out", false, "1", MessageOptions.defaults()));
      its.end(ONE, TMSUCCESS);
      ThrowingCallable step = isOnePhase ? () -> its.commit(ONE, true) : () -> its.prepare(ONE);

      assertThatThrownBy(step).hasRootCauseInstanceOf(ArithmeticException.class);
      assertThat(transaction.close()).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void rollback_afterTheClientIsClosed_isNotReportedAsDone() throws Exception {
    XAResource late = prepared(newManager(), ONE).resource();
    cluster.client.close();
    assertFails(XAException.XAER_RMFAIL, () -> late.rollback(ONE));
  }

  @Test
  void rollbackByAnotherThread_laterWorkIsRefusedUntilTheNextTransaction() throws Exception {
    resource.start(ONE, TMNOFLAGS);
    var reaper =
        new FutureTask<Void>(() -> {
          resource.end(ONE, TMFAIL);
          resource.rollback(ONE);
          return null;
        });
    new Thread(reaper).start();
    reaper.get();
    assertThatThrownBy(() -> send(session, "late"))
        .isInstanceOf(TransactionRolledBackException.class);

    resource.start(TWO, TMNOFLAGS);
    resource.end(TWO, TMSUCCESS);
    assertThat(resource.prepare(TWO)).isEqualTo(XAResource.XA_RDONLY);
    send(session, "outside");
    assertThat(cluster.sent()).containsExactly("outside");
  }

  @Test
  void commitAndRollbackOfTheSession_areRefused() {
    assertThatThrownBy(session::commit).isInstanceOf(TransactionInProgressException.class);
    assertThatThrownBy(session::rollback).isInstanceOf(TransactionInProgressException.class);
  }
}
