package selaras.acceptance.outbox;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.Route;
import selaras.client.outbox.JdbcTransactions;
import selaras.client.outbox.Outbox;

/** One instance of an application, with a pool of one connection that does not commit by itself. */
final class OutboxInstance implements AutoCloseable {
  final OutboxDatabase database;
  final JdbcTransactions transactions;
  final Selaras selaras;
  final Outbox outbox;
  final AtomicInteger sentMessages = new AtomicInteger();
  final AtomicInteger sends = new AtomicInteger();

  /** Gets the calls other than sends to a queue and transactions. */
  volatile InterceptedTransport.Hook otherCalls = (call, passOn) -> passOn.get();

  volatile InterceptedTransport.Hook hook = (call, passOn) -> passOn.get();

  OutboxInstance(String url, InMemoryCluster cluster) {
    database = new OutboxDatabase(url, 1);
    database.setAutoCommit(false);
    transactions = new JdbcTransactions(database);
    selaras =
        InterceptedTransport.connect(
            cluster,
            Options.defaults(),
            (call, passOn) -> {
              if (call.route() != Route.PRODUCE && call.route() != Route.TRANSACTION) {
                return otherCalls.send(call, passOn);
              }
              InterceptedTransport.Hook current = hook;
              sends.incrementAndGet();
              sentMessages.addAndGet(call.payload().messages().size());
              return current.send(call, passOn);
            });
    outbox = Outbox.start(selaras, database, transactions);
  }

  void commit(Consumer<Outbox> work) {
    try {
      transactions.call(connection -> {
        work.accept(outbox);
        return null;
      });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Holds back the sends to a queue until the returned future is completed. */
  CompletableFuture<Void> hang(String queue) {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    hook =
        (call, passOn) ->
            call.target().names().contains(queue)
                ? resumed.thenCompose(any -> passOn.get())
                : passOn.get();
    return resumed;
  }

  @Override
  public void close() {
    selaras.close();
    database.close();
  }
}
