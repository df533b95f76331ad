package selaras.acceptance.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.atomikos.icatch.jta.TransactionSynchronizationRegistryImp;
import com.atomikos.icatch.jta.UserTransactionManager;
import com.atomikos.jdbc.AtomikosDataSourceBean;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import selaras.client.cdi.JtaOutbox;
import selaras.client.outbox.Outbox;
import selaras.testing.Directories;

/** What the outbox must also do on every database server. */
abstract class OutboxServerCases extends OutboxCases {
  @Test
  void script_doesNotWaitForAnOpenTransaction() {
    one.commit(it -> {
      it.send("q", "open");
      assertThat(CompletableFuture.runAsync(admin::createTables)).succeedsWithin(BOUND);
    });
  }

  @Test
  void serializablePool_doesNotMakeTheRelayWaitForAnOpenTransaction() throws Exception {
    one.outbox.close();
    try (var strict = new OutboxDatabase(url(), 1)) {
      strict.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
      one.commit(it -> it.send("q", "committed"));
      one.commit(it -> {
        it.send("q", "open");
        Outbox relay = Outbox.start(one.selaras, strict, one.transactions);
        awaitRows(0);
        relay.close();
      });
    }
    assertThat(messages("q")).containsExactly("committed");
  }

  @Test
  void connectionOutsideATransaction_isRefused() {
    try (Outbox outbox =
        Outbox.start(
            one.selaras,
            admin,
            (insert, afterEnd) -> {
              try (Connection connection = admin.getConnection()) {
                insert.run(connection);
              }
            })) {
      assertThatThrownBy(() -> outbox.send("q", "")).hasMessageContaining("not part of");
    }
  }

  /** Atomikos enlists late, has a pool of one, and passes on the XA driver's auto-commit flag. */
  @Test
  void atomikos_withTheXaDriver() throws Exception {
    one.outbox.close();
    System.setProperty("com.atomikos.icatch.log_base_dir", "" + Directories.fresh("atomikos"));
    var manager = new UserTransactionManager();
    var pool = new AtomikosDataSourceBean();
    pool.setUniqueResourceName(getClass().getSimpleName());
    pool.setXaDataSourceClassName(OutboxDatabase.xaDriver(url()));
    // Atomikos needs this for MySQL and MariaDB, which cannot join a branch
    pool.getXaProperties().setProperty("url", url() + "&pinGlobalTxToPhysicalConnection=true");
    manager.setForceShutdown(true);
    manager.init();
    try (Outbox outbox =
        JtaOutbox.start(one.selaras, pool, new TransactionSynchronizationRegistryImp())) {
      manager.begin();
      outbox.send("q", "undone");
      manager.rollback();
      manager.begin();
      outbox.send("q", "first");
      outbox.send("q", "second");
      manager.commit();

      awaitRows(0);
      assertThat(messages("q")).containsExactly("first", "second");
    } finally {
      pool.close();
      manager.close();
    }
  }
}
