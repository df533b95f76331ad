package selaras.connector;

import static javax.transaction.xa.XAResource.TMJOIN;
import static javax.transaction.xa.XAResource.TMNOFLAGS;
import static javax.transaction.xa.XAResource.TMSUCCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.ResourceException;
import jakarta.transaction.Status;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.DelayedTasks;
import selaras.client.xa.Branch;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.XidText;

/**
 * Tests a connection that stays open while the transaction of its thread changes. Containers do not
 * tell a resource when they suspend a transaction.
 */
class KeptConnectionTest {
  private static final Xid OUTER = XidText.parse("xa-7.AA.").orElseThrow();
  private static final Xid INNER = XidText.parse("xa-7.AQ.").orElseThrow();

  private final TransactionsInMemory service = new TransactionsInMemory();
  private final DelayedTasks tasks = new DelayedTasks(Optional.of(Runnable::run));
  private final TransactedCalls calls = service.calls(tasks, () -> true);
  private final ContainerInMemory container = new ContainerInMemory(new Chance(1));
  private final TransactionInMemory thread = container.transaction;
  private final QueueResourceAdapter adapter = new QueueResourceAdapter();
  private final ConcurrentMap<String, Branch> branches = new ConcurrentHashMap<>();
  private final ManagedQueueConnection first = connect();
  private final ManagedQueueConnection second = connect();
  private final QueueConnection kept;

  /** The connection that the pool hands out next. */
  private ManagedQueueConnection next = first;

  KeptConnectionTest() throws ResourceException {
    adapter.start(container);
    var factory = new ManagedQueueConnectionFactory();
    factory.setResourceAdapter(adapter);
    kept =
        new PooledConnectionFactory(factory, (any, request) -> next.getConnection(null, null))
            .getConnection();
    next = second;
  }

  private ManagedQueueConnection connect() {
    return new ManagedQueueConnection(
        branches, () -> calls, new ThreadTransaction(container, false));
  }

  @AfterEach
  void close() {
    adapter.stop();
    tasks.close();
  }

  private void threadHas(Object key, int status) {
    thread.key = key;
    thread.status = status;
  }

  private void begin(Xid xid, ManagedQueueConnection enlisted) throws Exception {
    threadHas(xid, Status.STATUS_ACTIVE);
    enlisted.getXAResource().start(xid, TMNOFLAGS);
  }

  private static void commit(Xid xid, ManagedQueueConnection enlisted) throws Exception {
    enlisted.getXAResource().end(xid, TMSUCCESS);
    enlisted.getXAResource().commit(xid, true);
  }

  @Test
  void send_inAnInnerTransaction_belongsToThatOne() throws Exception {
    begin(OUTER, first);
    begin(INNER, second);
    kept.send("orders", "1");
    commit(INNER, second);
    assertThat(service.bodies).first().asString().contains("\"message\":1");

    threadHas(OUTER, Status.STATUS_ACTIVE);
    kept.send("orders", "2");
    commit(OUTER, first);
    assertThat(service.bodies.get(1)).contains("\"message\":2").doesNotContain("\"message\":1");
  }

  @Test
  void send_whileTheTransactionIsSuspended_isSentAtOnce() throws Exception {
    begin(OUTER, first);
    threadHas(null, Status.STATUS_NO_TRANSACTION);
    kept.send("orders", "1");
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void send_whileALocalTransactionIsSuspended_neitherJoinsNorFailsIt() throws Exception {
    threadHas(OUTER, Status.STATUS_ACTIVE);
    first.getLocalTransaction().begin();
    threadHas(null, Status.STATUS_NO_TRANSACTION);
    kept.send("orders", "1");
    assertThatThrownBy(() -> kept.send("orders", "{")).hasMessageContaining("not JSON");
    first.getLocalTransaction().commit();
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void send_byAHelperThreadWithoutATransaction_staysInTheTransaction() throws Exception {
    begin(OUTER, first);
    threadHas(null, Status.STATUS_NO_TRANSACTION);
    var send =
        new FutureTask<Void>(() -> {
          kept.send("orders", "1");
          return null;
        });
    Thread.startVirtualThread(send);
    send.get(30, TimeUnit.SECONDS);
    assertThat(service.calls).isEmpty();
    assertThat(branches.get(OUTER.toString()).work().messageCount()).isEqualTo(1);
  }

  @Test
  void send_openedBeforeATransactionThatHasTimedOut_isRefused() throws Exception {
    begin(OUTER, second);
    kept.send("orders", "1");
    second.getXAResource().rollback(OUTER);
    thread.status = Status.STATUS_ROLLEDBACK;
    assertThatThrownBy(() -> kept.send("orders", "2")).hasMessageContaining("rolled back");
    assertThat(service.calls).isEmpty();

    threadHas(null, Status.STATUS_NO_TRANSACTION);
    kept.send("orders", "3");
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void send_poolHasTakenTheConnectionBack_transactionCannotCommit() throws Exception {
    begin(OUTER, first);
    first.destroy();
    assertThatThrownBy(() -> kept.send("orders", "1")).hasMessageContaining("closed");
    assertThat(thread.getRollbackOnly()).isTrue();
  }

  @Test
  void cleanup_branchWasRolledBackThroughAnotherConnection_nextUserCanSend() throws Exception {
    begin(OUTER, first);
    second.getXAResource().start(OUTER, TMJOIN);
    first.getXAResource().end(OUTER, XAResource.TMFAIL);
    first.getXAResource().rollback(OUTER);
    second.cleanup();
    threadHas(null, Status.STATUS_NO_TRANSACTION);
    second.getLocalTransaction().begin();
    second.getLocalTransaction().rollback();
    ((QueueConnection) second.getConnection(null, null)).send("orders", "1");
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void send_afterTheCommit_isSentAtOnce() throws Exception {
    begin(OUTER, first);
    commit(OUTER, first);
    thread.status = Status.STATUS_COMMITTED;
    kept.send("orders", "1");
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void rollback_ofAnotherBranch_leavesThePresentOneAlone() throws Exception {
    begin(OUTER, first);
    kept.send("orders", "1");
    service.answers("DELETE", 200, "{'unknown':true}");
    assertThatThrownBy(() -> first.getXAResource().rollback(INNER))
        .hasMessageContaining("not known");
    commit(OUTER, first);
    assertThat(service.bodies.get(1)).contains("\"message\":1");
  }
}
