package selaras.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.container.bank.Accounts;
import selaras.container.bank.LostLocks;
import selaras.container.bank.Report;
import selaras.container.bank.Teller;
import selaras.testing.Eventually;

/** The injected client and the annotations of methods, with the server's transactions. */
abstract class InjectedClientCases {
  static final Duration WAIT = Duration.ofMinutes(1);

  @Inject Selaras selaras;
  @Inject Accounts accounts;
  @Inject UserTransaction transaction;
  @Inject private Teller teller;
  @Inject private Report report;
  @Inject private LostLocks lost;
  @Resource private ManagedExecutorService executor;
  @ArquillianResource private URI application;

  @AfterEach
  void endTheTransactionOfAFailedTest() throws SystemException {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void readsAndWritesOfOneRow_locked_noneIsLost() throws Exception {
    accounts.open("joint");
    Callable<Void> tenDeposits =
        () -> {
          for (int i = 0; i < 10; i++) {
            accounts.deposit("joint", 1);
          }
          return null;
        };

    for (Future<Void> caller : executor.invokeAll(Collections.nCopies(10, tenDeposits))) {
      caller.get();
    }

    assertThat(accounts.balance("joint")).isEqualTo(100);
  }

  @Test
  void transactionOfTheCaller_keepsTheLockUntilItHasEnded() throws Exception {
    transaction.begin();
    accounts.deposit("twice", 0);
    accounts.deposit("twice", 0);
    assertThat(accounts.isLocked("twice")).isTrue();
    transaction.commit();

    assertThat(accounts.isLocked("twice")).isFalse();
  }

  @Test
  void transactionOfAnEjb_keepsTheLockUntilItHasEnded() throws SQLException {
    List<Boolean> isLockedBeforeCommit = new ArrayList<>();

    teller.deposit("teller", isLockedBeforeCommit);

    assertThat(isLockedBeforeCommit).containsExactly(true);
    assertThat(accounts.isLocked("teller")).isFalse();
  }

  @Test
  void transaction_losesItsLockBeforeTheCommit_isRolledBack() throws Exception {
    accounts.open("disowned");
    transaction.begin();
    accounts.deposit("disowned", 1);
    removeAsOperator("account/disowned");

    assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
    assertThat(accounts.balance("disowned")).isZero();
  }

  /** Returns when the application has observed the loss. */
  private void removeAsOperator(String lock) {
    try (Client http = ClientBuilder.newClient()) {
      http.target(node("/lock/" + lock)).request().delete(String.class);
    }
    Eventually.holds("the loss is observed", WAIT, () -> lost.contains(lock));
  }

  static String node(String path) {
    return System.getProperty("selaras.nodes") + path;
  }

  @Test
  void cache_inTransactions_givesOnlyCommittedRows() throws Exception {
    assertThat(selaras.localCacheStatistics()).as("set by the application").isPresent();
    transaction.begin();
    selaras.evict("tea");
    CompletableFuture.runAsync(this::cacheOldRow, task -> new Thread(task).start()).join();
    transaction.commit();
    assertThat(price("tea", 200)).isEqualTo(200);

    transaction.begin();
    price("rice", 1);
    transaction.rollback();
    assertThat(price("rice", 100)).isEqualTo(100);

    transaction.begin();
    price("salt", 300);
    transaction.commit();
    assertThat(price("salt", null)).isEqualTo(300);
  }

  private void cacheOldRow() {
    Eventually.holds(
        "the old row is cached",
        WAIT,
        () -> price("tea", 100) != null && price("tea", null) != null);
  }

  private Integer price(String item, Integer row) {
    return selaras.cached(item, Duration.ofMinutes(10), Integer.class, () -> row);
  }

  @Test
  void methodOnOneNode_dueEverySecond_runsOnceInItsTime() {
    Eventually.holds(
        "its timer has fired thrice", WAIT, () -> report.timeouts() >= 3 && report.sent() > 0);

    assertThat(report.sent()).isOne();
  }

  @Test
  void health_namesTheClientAndTheBeans() {
    try (Client http = ClientBuilder.newClient()) {
      URI health = URI.create("http://127.0.0.1:" + application.getPort() + "/health");

      assertThat(http.target(health).request().get(String.class))
          .contains("selaras-client", "selaras-beans")
          .doesNotContain("DOWN");
    }
  }
}
