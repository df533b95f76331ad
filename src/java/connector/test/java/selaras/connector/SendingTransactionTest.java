package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import jakarta.resource.ResourceException;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.DelayedTasks;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.XidText;
import selaras.testing.Eventually;

/** Tests a connection that takes part in the transactions of a container. */
class SendingTransactionTest {
  private static final Logger LOG = Logger.getLogger(TransactedCalls.class.getName());
  private static final String ID = "xa-7.Z3Ry.YnJhbmNo";
  private static final Xid XID = XidText.parse(ID).orElseThrow();

  private final TransactionsInMemory service = new TransactionsInMemory();
  private final AtomicBoolean isRunning = new AtomicBoolean(true);
  private final DelayedTasks tasks = new DelayedTasks(Optional.of(Runnable::run));
  private final ContainerInMemory container = new ContainerInMemory(new Chance(1));
  private final TransactedCalls calls = service.calls(tasks, isRunning::get);
  private final ManagedQueueConnection managed =
      new ManagedQueueConnection(
          new ConcurrentHashMap<>(), () -> calls, new ThreadTransaction(container, false));
  private final XAResource transaction = managed.getXAResource();
  private final QueueConnection connection;

  SendingTransactionTest() throws ResourceException {
    connection = (QueueConnection) managed.getConnection(null, null);
  }

  @BeforeEach
  void beQuiet() {
    LOG.setLevel(Level.OFF);
  }

  @AfterEach
  void speakAgain() {
    tasks.close();
    LOG.setLevel(null);
  }

  private void sendInTransaction() throws Exception {
    transaction.start(XID, XAResource.TMNOFLAGS);
    connection.send("orders", "k", "{\"a\":1.50}");
    transaction.end(XID, XAResource.TMSUCCESS);
  }

  private static void fails(int code, ThrowingCallable step) {
    assertThat(catchThrowableOfType(XAException.class, step).errorCode).isEqualTo(code);
  }

  @Test
  void send_noTransaction_atOnce() throws ResourceException {
    connection.send("a/b", "7");
    assertThat(service.calls).containsExactly("POST /queue/produce/a%2Fb");
    assertThat(service.bodies.get(0)).contains("\"message\":7", "\"request_id\"");
  }

  private record Order(int id) {}

  @Test
  void send_objectWithOptions_converted() throws Exception {
    DeliveryOptions options =
        DeliveryOptions.defaults()
            .withKey("k")
            .withDelay(Duration.ofSeconds(2))
            .withDedupId("order-7");
    transaction.start(XID, XAResource.TMNOFLAGS);
    connection.send("orders", new Order(7), options);
    transaction.end(XID, XAResource.TMSUCCESS);
    transaction.prepare(XID);
    assertThat(service.bodies.get(0))
        .isEqualTo(
            "{\"messages\":[{\"message\":{\"id\":7},\"key\":\"k\",\"dedup_id\":\"order-7\","
                + "\"delay_ms\":2000,\"queue\":\"orders\"}]}");

    Object text = "{\"id\":8}"; // JSON text, whatever the type of the variable
    connection.send("orders", text);
    assertThat(service.bodies.get(1)).contains("\"message\":{\"id\":8}");
    assertThatThrownBy(() -> connection.send("orders", new Object[] {Double.NaN}))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void send_noTransaction_failuresAreTold() {
    service.refuses("POST", 429, "queue full");
    assertThatThrownBy(() -> connection.send("orders", "1")).hasMessageContaining("queue full");
    service.isSilentTo("POST");
    assertThatThrownBy(() -> connection.send("orders", "1")).hasMessageContaining("may have been");
  }

  @Test
  void send_noJsonOrNoQueue_refusedAtOnce() {
    assertThatThrownBy(() -> connection.send("orders", "{")).hasMessageContaining("not JSON");
    assertThatThrownBy(() -> connection.send("..", "1")).hasMessageContaining("queue");
    assertThat(service.calls).isEmpty();
  }

  @Test
  void send_closedConnection_refused() {
    connection.close();
    assertThatThrownBy(() -> connection.send("orders", "1")).hasMessageContaining("closed");
  }

  @Test
  void commit_inTwoPhases_storedThenShown() throws Exception {
    sendInTransaction();
    assertThat(service.calls).isEmpty();

    assertThat(transaction.prepare(XID)).isEqualTo(XAResource.XA_OK);
    assertThat(service.calls)
        .containsExactly("PUT /transactions/" + ID + "?coordinator=xa&when_full=keep");
    assertThat(service.bodies.get(0))
        .isEqualTo(
            "{\"messages\":[{\"message\":{\"a\":1.50},\"key\":\"k\",\"queue\":\"orders\"}]}");

    transaction.commit(XID, false);
    assertThat(service.calls)
        .endsWith("POST /transactions/" + ID + "/commit?coordinator=xa")
        .hasSize(2);
  }

  @Test
  void commit_inOnePhase_isOneCall() throws Exception {
    sendInTransaction();
    transaction.commit(XID, true);
    assertThat(service.calls).containsExactly("POST /queue/produce/orders");
  }

  @Test
  void prepare_nothingSent_readOnly() throws Exception {
    transaction.start(XID, XAResource.TMNOFLAGS);
    transaction.end(XID, XAResource.TMSUCCESS);
    assertThat(transaction.prepare(XID)).isEqualTo(XAResource.XA_RDONLY);
    assertThat(service.calls).isEmpty();
  }

  @Test
  void prepare_refusedOrUnanswered_rolledBack() throws Exception {
    service.refuses("PUT", 413, "too large");
    sendInTransaction();
    fails(XAException.XA_RBROLLBACK, () -> transaction.prepare(XID));

    service.isSilentTo("PUT");
    sendInTransaction();
    fails(XAException.XA_RBROLLBACK, () -> transaction.prepare(XID));
    assertThat(service.calls).endsWith("DELETE /transactions/" + ID + "?coordinator=xa");
  }

  /** Payara sleeps for a minute after any other code that stands for a rollback. */
  @Test
  void commit_inOnePhaseAndRefused_rolledBackAtOnce() throws Exception {
    service.refuses("POST", 403, "forbidden");
    sendInTransaction();
    fails(XAException.XA_RBROLLBACK, () -> transaction.commit(XID, true));

    service.isSilentTo("POST");
    sendInTransaction();
    fails(XAException.XA_HEURHAZ, () -> transaction.commit(XID, true));
  }

  @Test
  void commit_withOtherResources_shownWhenAllHaveCommitted() throws Exception {
    container.transaction.status = Status.STATUS_ACTIVE;
    sendInTransaction();
    transaction.prepare(XID);
    transaction.commit(XID, false);
    assertThat(service.calls)
        .endsWith("POST /transactions/" + ID + "/commit?visible=later&coordinator=xa");

    container.transaction.ends(Status.STATUS_COMMITTED);
    assertThat(service.calls)
        .endsWith("POST /transactions/" + ID + "/commit?coordinator=xa")
        .hasSize(3);
  }

  @Test
  void commit_ofRecoveredBranch_shownLater() throws Exception {
    transaction.commit(XID, false);
    assertThat(service.calls)
        .containsExactly("POST /transactions/" + ID + "/commit?visible=later&coordinator=xa");
    Eventually.holds(
        "shown",
        () -> service.calls.contains("POST /transactions/" + ID + "/commit?coordinator=xa"));
  }

  @Test
  void send_moreThanTheNodesAccept_refusedAtOnce() throws Exception {
    service.answers("GET", 200, "{'messages_max':11,'transactions':[]}");
    transaction.start(XID, XAResource.TMNOFLAGS);
    for (int i = 0; i < 11; i++) {
      connection.send("orders", "1");
    }
    assertThatThrownBy(() -> connection.send("orders", "1")).hasMessageContaining("at most 11 ");
    assertThat(service.calls).containsExactly("GET /transactions?whose=mine");
  }

  @Test
  void send_failed_transactionCannotCommit() {
    container.transaction.status = Status.STATUS_ACTIVE;
    assertThatThrownBy(() -> connection.send("orders", "{")).hasMessageContaining("not JSON");
    assertThat(container.transaction.getRollbackOnly()).isTrue();
  }

  @Test
  void commit_notDecided_theBranchIsKept() {
    service.isSilentTo("POST");
    fails(XAException.XAER_RMFAIL, () -> transaction.commit(XID, false));
    service.refuses("POST", 429, "queue full");
    fails(XAException.XAER_RMFAIL, () -> transaction.commit(XID, false));
  }

  @Test
  void commit_endedOtherwise_saysHow() {
    service.refuses("POST", 409, "transaction ended");
    fails(XAException.XA_HEURRB, () -> transaction.commit(XID, false));
    service.refuses("POST", 404, "not found");
    fails(XAException.XAER_NOTA, () -> transaction.commit(XID, false));
  }

  @Test
  void rollback_notPrepared_nobodyIsAsked() throws Exception {
    sendInTransaction();
    transaction.rollback(XID);
    assertThat(service.calls).isEmpty();
  }

  @Test
  void rollback_prepared_repeatedUntilANodeResponds() throws Exception {
    sendInTransaction();
    transaction.prepare(XID);
    service.isSilentTo("DELETE");
    transaction.rollback(XID);
    service.calls.clear();
    service.answers("DELETE", 200, "{}");
    Eventually.holds(
        "repeated", () -> service.calls.contains("DELETE /transactions/" + ID + "?coordinator=xa"));
  }

  @Test
  void rollback_commitWasDecided_finishesIt() {
    service.refuses("DELETE", 409, "transaction ended");
    fails(XAException.XA_HEURCOM, () -> transaction.rollback(XID));
    assertThat(service.calls).endsWith("POST /transactions/" + ID + "/commit?coordinator=xa");
  }

  @Test
  void start_resumed_messagesOfBothPartsAreSent() throws Exception {
    transaction.start(XID, XAResource.TMNOFLAGS);
    connection.send("orders", "1");
    transaction.end(XID, XAResource.TMSUSPEND);
    transaction.start(XID, XAResource.TMRESUME);
    connection.send("orders", "2");
    transaction.end(XID, XAResource.TMSUCCESS);
    transaction.prepare(XID);
    assertThat(service.bodies.get(0)).contains("\"message\":1", "\"message\":2");
  }

  @Test
  void recover_startOfTheScan_allBranchesOfTheAdapter() throws XAException {
    service.answers(
        "GET",
        200,
        "{'transactions':[{'transaction_id':'other'},{'transaction_id':'" + ID + "'}]}");
    assertThat(transaction.recover(XAResource.TMSTARTRSCAN)).containsExactly(XID);
    assertThat(transaction.recover(XAResource.TMNOFLAGS)).isEmpty();
    assertThat(service.calls).containsExactly("GET /transactions?whose=mine");
  }

  @Test
  void recover_noAnswer_waitsForOneWhileTheAdapterRuns() throws Exception {
    service.isSilentTo("GET");
    var recovery =
        CompletableFuture.supplyAsync(() -> {
          try {
            return transaction.recover(XAResource.TMSTARTRSCAN).length;
          } catch (XAException e) {
            return e.errorCode;
          }
        });
    Eventually.holds("it has asked twice", () -> service.calls.size() >= 2);
    assertThat(recovery).isNotDone();
    isRunning.set(false);
    assertThat(recovery.get(5, TimeUnit.SECONDS)).isEqualTo(XAException.XAER_RMFAIL);
  }
}
