package selaras.client.cdi;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import selaras.client.Selaras;
import selaras.client.cache.CacheTransaction;
import selaras.client.cache.CacheTransaction.Reads;
import selaras.client.cache.Evictions;
import selaras.client.cache.TransactionSource;

/** Lets the cache of an injected client follow the transactions of Jakarta EE. Thread-safe. */
final class JakartaTransactions implements TransactionSource {
  private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";

  /** Null until a thread of the application has found it; other threads have no such name. */
  private volatile TransactionSynchronizationRegistry registry;

  private JakartaTransactions() {}

  /** Makes a client follow the transactions, and returns it. */
  static Selaras followedBy(Selaras client) {
    if (client != null) {
      client.followTransactions(new JakartaTransactions());
    }
    return client;
  }

  @Override
  public Optional<CacheTransaction> current(Evictions client) {
    if (!hasRegistry() || registry.getTransactionKey() == null) {
      return Optional.empty();
    }
    int status = registry.getTransactionStatus();
    if (status == Status.STATUS_COMMITTED || status == Status.STATUS_NO_TRANSACTION) {
      return Optional.empty();
    }
    try {
      return Optional.of(joined(client));
    } catch (IllegalStateException e) {
      // the transaction is being rolled back, or its commit is beyond the point of joining
      return Optional.of(new CacheTransaction(client, Reads.UNRELIABLE));
    }
  }

  private CacheTransaction joined(Evictions client) {
    if (registry.getResource(client) instanceof CacheTransaction known) {
      return known;
    }
    CacheTransaction transaction = new CacheTransaction(client, Reads.OWN_CHANGES);
    TransactionEnd.of(registry).add(transaction);
    registry.putResource(client, transaction);
    return transaction;
  }

  @SuppressWarnings("BanJNDI") // the name is a constant, and injection fails without transactions
  private boolean hasRegistry() {
    if (registry == null) {
      try {
        registry = (TransactionSynchronizationRegistry) new InitialContext().lookup(REGISTRY);
      } catch (NamingException | NoClassDefFoundError e) {
        return false;
      }
    }
    return true;
  }
}
