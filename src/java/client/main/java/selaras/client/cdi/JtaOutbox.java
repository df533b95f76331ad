package selaras.client.cdi;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import javax.sql.DataSource;
import selaras.client.Selaras;
import selaras.client.outbox.Outbox;

/** Creates an {@link Outbox} that takes part in JTA transactions, with or without XA. */
public final class JtaOutbox {
  private JtaOutbox() {}

  /** Starts an outbox on a data source whose connections join the current transaction. */
  public static Outbox start(
      Selaras selaras, DataSource database, TransactionSynchronizationRegistry registry) {
    return start(selaras, database, registry, database);
  }

  /**
   * Starts an outbox whose relay has a separate pool for the same database. Use this if the
   * application's pool cannot spare a connection.
   */
  public static Outbox start(
      Selaras selaras,
      DataSource database,
      TransactionSynchronizationRegistry registry,
      DataSource relayPool) {
    return Outbox.start(
        selaras,
        relayPool,
        (insert, afterEnd) -> {
          int status = registry.getTransactionStatus();
          if (status != Status.STATUS_ACTIVE) {
            throw new IllegalStateException(
                status == Status.STATUS_NO_TRANSACTION
                    ? "the outbox needs an active transaction; add @Transactional"
                    : "the transaction has ended, has timed out, or is marked for rollback");
          }
          registry.registerInterposedSynchronization(new AfterEnd(afterEnd));
          try (Connection connection = database.getConnection()) {
            insert.run(connection);
          }
        });
  }

  private record AfterEnd(Runnable action) implements Synchronization {
    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      action.run();
    }
  }
}
