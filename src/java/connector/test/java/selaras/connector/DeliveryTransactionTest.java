package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonParser;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
import selaras.client.http.Answer;
import selaras.client.http.DelayedTasks;
import selaras.client.messaging.MessageLease;
import selaras.client.messaging.MessageSource;
import selaras.client.messaging.UnfinishedCommit;
import selaras.client.receive.SharedSubscription;
import selaras.client.xa.BranchResource;
import selaras.client.xa.Container;
import selaras.client.xa.TransactedCalls;
import selaras.client.xa.XidText;

/** Tests a message that is acknowledged in the transaction of its bean. */
class DeliveryTransactionTest {
  private static final Logger LOG = Logger.getLogger(TransactedCalls.class.getName());
  private static final String ID = "xa-7.Z3Ry.YnJhbmNo";
  private static final Xid XID = XidText.parse(ID).orElseThrow();
  private static final String DELIVERY =
      "{\"message_id\":\"0-1-a\",\"receipt\":\"0-1-a.1.b\",\"message\":1,\"deliveries\":1}";

  private final TransactionsInMemory service = new TransactionsInMemory();
  private final DelayedTasks tasks = new DelayedTasks(Optional.of(Runnable::run));
  private final PassingTime time = new PassingTime();
  private final TransactedCalls calls = service.calls(tasks, () -> true);
  private final ContainerInMemory container = new ContainerInMemory(new Chance(1));
  private final ThreadTransaction caller = new ThreadTransaction(container, false);
  private final DeliveryTransaction transaction = new DeliveryTransaction(calls, caller);

  @BeforeEach
  void deliver() throws XAException {
    LOG.setLevel(Level.OFF);
    service.answers("PUT", 200, "{'success':true,'receipts':1}");
    deliver(message(), XID);
  }

  private void deliver(MessageLease message, Xid xid) throws XAException {
    transaction.begin(message);
    transaction.start(xid, XAResource.TMNOFLAGS);
    transaction.hasBegun();
    transaction.end(xid, XAResource.TMSUCCESS);
  }

  private MessageLease message() {
    return message(DELIVERY);
  }

  private MessageLease message(String delivery) {
    var answer =
        new Answer(
            200,
            JsonParser.parseString(delivery).getAsJsonObject(),
            Duration.ZERO,
            time.getAsLong(),
            time.getAsLong());
    return new MessageSource(
            new SharedSubscription(service, tasks, time),
            "orders",
            Duration.ofSeconds(30),
            Duration.ofSeconds(1))
        .messages(answer)
        .get(0);
  }

  @AfterEach
  void close() {
    tasks.close();
    LOG.setLevel(null);
  }

  /** Does what a container does that completes transactions after a crash. */
  private void recover() throws XAException {
    new DeliveryTransaction(calls, caller).recover(XAResource.TMENDRSCAN);
  }

  @Test
  void commit_containerDoesNotRecover_acknowledgedAfterwards() throws XAException {
    assertThat(transaction.prepare(XID)).isEqualTo(XAResource.XA_OK);
    transaction.commit(XID, false);
    assertThat(transaction.isCommitted()).isTrue();
    assertThat(transaction.isHeld()).isFalse();
    assertThat(service.calls).isEmpty();
  }

  @Test
  void commit_inOnePhase_acknowledgedAfterwards() throws XAException {
    recover();
    transaction.commit(XID, true);
    assertThat(transaction.isHeld()).isFalse();
    assertThat(service.calls).isEmpty();
  }

  @Test
  void commit_inTwoPhases_acknowledgesInTheTransaction() throws XAException {
    recover();
    assertThat(transaction.prepare(XID)).isEqualTo(XAResource.XA_OK);
    assertThat(service.bodies)
        .containsExactly("{\"receipts\":[{\"receipt\":\"0-1-a.1.b\",\"queue\":\"orders\"}]}");
    transaction.commit(XID, false);
    assertThat(service.calls)
        .containsExactly(
            "PUT /transactions/" + ID + "?coordinator=xa&when_full=keep",
            "POST /transactions/" + ID + "/commit?coordinator=xa");
    assertThat(transaction.isHeld()).isTrue();
  }

  @Test
  void commit_noAnswer_leftToTheContainer() throws XAException {
    recover();
    transaction.prepare(XID);
    service.isSilentTo("POST");
    fails(XAException.XAER_RMFAIL, () -> transaction.commit(XID, false));
    assertThat(transaction.isHeld()).isTrue();
  }

  /** Containers repeat a failed commit with the same resource, whatever it does by then. */
  @Test
  void commit_ofAnEarlierDelivery_hasNoEffectOnThePresentOne() throws XAException {
    recover();
    transaction.prepare(XID);
    service.isSilentTo("POST");
    fails(XAException.XAER_RMFAIL, () -> transaction.commit(XID, false));
    service.answers("POST", 200, "{}");
    service.calls.clear();
    deliver(message(), XidText.parse("xa-7.Z3Ry.").orElseThrow());
    transaction.commit(XID, false);
    assertThat(service.calls)
        .containsExactly("POST /transactions/" + ID + "/commit?visible=later&coordinator=xa");
    assertThat(transaction.isCommitted()).isFalse();
    transaction.rollback(XID);
    assertThat(service.calls).endsWith("DELETE /transactions/" + ID + "?coordinator=xa");
  }

  @Test
  void rollback_prepared_messageCanBeReturned() throws XAException {
    recover();
    transaction.prepare(XID);
    transaction.rollback(XID);
    assertThat(service.calls).endsWith("DELETE /transactions/" + ID + "?coordinator=xa");
    assertThat(transaction.isHeld()).isFalse();
    assertThat(transaction.isCommitted()).isFalse();
  }

  @Test
  void prepare_nodeOfEarlierVersion_acknowledgedAfterwards() throws XAException {
    recover();
    service.refuses("PUT", 400, "bad request");
    assertThat(transaction.prepare(XID)).isEqualTo(XAResource.XA_OK);
    transaction.commit(XID, false);
    assertThat(transaction.isHeld()).isFalse();
    assertThat(service.calls)
        .containsExactly(
            "PUT /transactions/" + ID + "?coordinator=xa&when_full=keep",
            "DELETE /transactions/" + ID + "?coordinator=xa");
  }

  @Test
  void prepare_refusedOrLeaseEnded_rolledBack() throws XAException {
    recover();
    service.refuses("PUT", 409, "receipt not the latest");
    fails(XAException.XA_RBROLLBACK, () -> transaction.prepare(XID));
    assertThat(transaction.isHeld()).isFalse();

    deliver(message(), XID);
    time.pass(Duration.ofSeconds(31));
    fails(XAException.XA_RBTIMEOUT, () -> transaction.prepare(XID));
  }

  @Test
  void rollback_afterAVoteAgainstTheCommit_callsNoNode() throws XAException {
    recover();
    service.answers("DELETE", 200, "{'success':true,'unknown':true}");
    time.pass(Duration.ofSeconds(31));
    fails(XAException.XA_RBTIMEOUT, () -> transaction.prepare(XID));

    transaction.rollback(XID);

    assertThat(service.calls).isEmpty();
  }

  @Test
  void commit_inOnePhaseOfABranchThatOnlyReceives_letsItsSessionKeepWhatItHasFetched()
      throws XAException {
    List<Runnable> atTheEnd = new ArrayList<>();
    Container watching =
        new Container() {
          @Override
          public boolean whenEnded(Runnable task) {
            return atTheEnd.add(task);
          }
        };
    var session = new BranchResource(new ConcurrentHashMap<>(), () -> calls, watching);
    AtomicBoolean returnsFetched = new AtomicBoolean();
    session.start(XID, XAResource.TMNOFLAGS);
    session.branch().receive(message(), () -> returnsFetched.set(true));
    session.end(XID, XAResource.TMSUCCESS);

    session.commit(XID, true);
    atTheEnd.get(0).run();

    assertThat(service.calls).containsExactly("POST /queue/ack/orders");
    assertThat(returnsFetched).isFalse();
  }

  /** Open Liberty commits what its log has, also if the service had no part in it. */
  @Test
  void commit_inARecovery_unknownTransactionIsAccepted() throws XAException {
    service.refuses("POST", 404, "not found");
    new DeliveryTransaction(calls, caller).commit(XID, false);
    assertThat(service.calls)
        .containsExactly("POST /transactions/" + ID + "/commit?visible=later&coordinator=xa");
    service.isSilentTo("POST");
    fails(XAException.XAER_RMFAIL, () -> new DeliveryTransaction(calls, caller).commit(XID, false));
  }

  @Test
  void end_withFailure_isNotCommitted() throws XAException {
    transaction.start(XID, XAResource.TMJOIN);
    transaction.end(XID, XAResource.TMFAIL);
    fails(XAException.XA_RBROLLBACK, () -> transaction.prepare(XID));
    fails(XAException.XA_RBROLLBACK, () -> transaction.commit(XID, true));
    assertThat(transaction.isCommitted()).isFalse();
  }

  @Test
  void anyCall_otherBranchOrInvalidFlags_isRefused() {
    Xid other = XidText.parse("xa-7.Z3Ry.").orElseThrow();
    fails(XAException.XAER_NOTA, () -> transaction.end(other, XAResource.TMSUCCESS));
    fails(XAException.XAER_NOTA, () -> transaction.prepare(other));
    fails(XAException.XAER_NOTA, () -> transaction.commit(other, true));
    fails(XAException.XAER_DUPID, () -> transaction.start(XID, XAResource.TMNOFLAGS));
    fails(XAException.XAER_INVAL, () -> transaction.end(XID, XAResource.TMJOIN));
    fails(XAException.XAER_INVAL, () -> transaction.recover(XAResource.TMJOIN));
  }

  @Test
  void anyCall_inTheWrongState_isRefused() throws XAException {
    fails(XAException.XAER_PROTO, () -> transaction.commit(XID, false));
    transaction.prepare(XID);
    fails(XAException.XAER_PROTO, () -> transaction.prepare(XID));
    fails(XAException.XAER_PROTO, () -> transaction.commit(XID, true));
    assertThat(transaction.isCommitted()).isFalse();
  }

  @Test
  void commit_afterTheRollbackOfATimeout_isRefused() throws XAException {
    transaction.rollback(XID);
    fails(XAException.XA_RBROLLBACK, () -> transaction.commit(XID, true));
    fails(XAException.XA_RBROLLBACK, () -> transaction.prepare(XID));
    assertThat(transaction.isCommitted()).isFalse();
  }

  private void prepareInAContainer(String delivery) throws XAException {
    recover();
    container.transaction.status = Status.STATUS_ACTIVE;
    transaction.rollback(XID);
    deliver(message(delivery), XID);
    transaction.prepare(XID);
  }

  /** Otherwise the bean gets the next message with this key before the rows of this one. */
  @Test
  void commit_messageWithAKey_isAcknowledgedAfterTheDatabase() throws XAException {
    prepareInAContainer(DELIVERY.replace("{", "{\"key\":\"k\","));
    transaction.commit(XID, false);
    TransactionInMemory thread = container.transaction;
    var database = new CompletableFuture<Void>();
    UnfinishedCommit.of(thread::getResource, thread::putResource).lastsUntil(database);
    thread.ends(Status.STATUS_COMMITTED);
    assertThat(service.calls).hasSize(2).last().asString().contains("visible=later");

    transaction.begin(message());
    database.complete(null);
    assertThat(service.calls).endsWith("POST /transactions/" + ID + "/commit?coordinator=xa");
  }

  @Test
  void rollback_messageWithAKey_isNotAcknowledged() throws XAException {
    prepareInAContainer(DELIVERY.replace("{", "{\"key\":\"k\","));
    transaction.rollback(XID);
    container.transaction.ends(Status.STATUS_ROLLEDBACK);
    assertThat(service.calls).noneMatch(call -> call.startsWith("POST"));
  }

  @Test
  void commit_messageWithoutAKey_needsOneCall() throws XAException {
    prepareInAContainer(DELIVERY);
    transaction.commit(XID, false);
    container.transaction.ends(Status.STATUS_COMMITTED);
    assertThat(service.calls)
        .hasSize(2)
        .endsWith("POST /transactions/" + ID + "/commit?coordinator=xa");
  }

  private static void fails(int code, ThrowingCallable step) {
    assertThat(catchThrowableOfType(XAException.class, step).errorCode).isEqualTo(code);
  }
}
