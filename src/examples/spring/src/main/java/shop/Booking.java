package shop;

import java.time.Duration;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import selaras.client.HeldLock;
import selaras.client.Selaras;
import selaras.client.outbox.Outbox;
import selaras.spring.QueueWorker;

/**
 * Takes the item of each order from the stock. The outbox publishes the order if the booking
 * commits. After a crash, a booked order can be redelivered, and is then skipped.
 */
@Component
class Booking {
  private final Selaras selaras;
  private final Outbox outbox;
  private final JdbcClient database;
  private final TransactionTemplate transaction;

  Booking(Selaras selaras, Outbox outbox, JdbcClient database, TransactionTemplate transaction) {
    this.selaras = selaras;
    this.outbox = outbox;
    this.database = database;
    this.transaction = transaction;
  }

  /**
   * Customers are waiting, so orders come first. They leave half of the pool to the back office.
   */
  @QueueWorker(queue = "boot-orders", priority = 1, threads = 4)
  void receive(Order order) {
    try (HeldLock lock = selaras.lock("boot-stock:" + order.item(), Duration.ofMinutes(1))) {
      if (stateOf(order).isEmpty()) {
        book(order, lock.token());
      }
    }
  }

  private Optional<String> stateOf(Order order) {
    return database
        .sql("select state from orders where id = ?")
        .param(order.id())
        .query(String.class)
        .optional();
  }

  private void book(Order order, long token) {
    int left = readStock(order.item(), token);
    String state = left > 0 ? "booked" : "sold-out";
    transaction.executeWithoutResult(status -> {
      writeStock(order.item(), Math.max(left - 1, 0), token);
      database
          .sql("insert into orders (id, item, cents, state) values (?, ?, ?, ?)")
          .params(order.id(), order.item(), order.cents(), state)
          .update();
      if (left > 0) {
        outbox.publish("boot-booked", order);
      }
    });
  }

  /** Raises the fence first, so that no earlier holder of the lock can write after this read. */
  private int readStock(String item, long token) {
    database
        .sql("update items set fence = greatest(fence, ?) where name = ?")
        .params(token, item)
        .update();
    return database
        .sql("select stock from items where name = ?")
        .param(item)
        .query(Integer.class)
        .single();
  }

  private void writeStock(String item, int stock, long token) {
    String update = "update items set stock = ? where name = ? and fence = ?";
    if (database.sql(update).params(stock, item, token).update() == 0) {
      throw new IllegalStateException(item + " has seen a greater token than " + token);
    }
  }
}
