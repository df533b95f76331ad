package selaras.acceptance.outbox;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.outbox.Outbox;
import selaras.spring.outbox.SpringOutbox;
import selaras.testing.Credentials;
import selaras.testing.Pause;

/**
 * The application that {@link OutboxKillIT} kills. Each input line has an order's ID and the {@link
 * Step} at which to stop. It prints the line on getting there.
 */
public final class Shop {
  /** A point between the insert and the release of the lease, and the statement that follows it. */
  enum Step {
    NONE("no statement"),
    BEFORE_COMMIT("select 'commit'"),
    BEFORE_LEASE("set owner = ?"),
    BEFORE_SEND("select entry from"),
    BEFORE_DELETE("delete from"),
    BEFORE_RELEASE("set owner = ''");

    private final String statement;

    Step(String statement) {
      this.statement = statement;
    }
  }

  /** The padding makes the relay read the row separately, just before it sends it. */
  record Order(long id, String padding) {}

  private Shop() {}

  /** The arguments are the database's URL, the nodes and the queue. */
  public static void main(String[] arguments) {
    try (var database = new OutboxDatabase(arguments[0], 2);
        Selaras selaras =
            Selaras.connect(
                arguments[1],
                Credentials.inherited()
                    .addTo(Options.defaults())
                    .withTimeout(Duration.ofSeconds(2)))) {
      Outbox outbox = SpringOutbox.start(selaras, database);
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(line -> place(database, outbox, arguments[2], line));
    }
  }

  private static void place(OutboxDatabase database, Outbox outbox, String queue, String line) {
    long id = Long.parseLong(line.split(" ", 2)[0]);
    Step step = Step.valueOf(line.split(" ", 2)[1]);
    database.beforeStatement =
        statement -> {
          if (statement.contains(step.statement)) {
            System.out.println("reached " + line);
            Pause.of(Duration.ofMinutes(10));
          }
        };
    JdbcTemplate sql = new JdbcTemplate(database);
    new TransactionTemplate(new DataSourceTransactionManager(database))
        .executeWithoutResult(status -> {
          sql.update("insert into orders values (?)", id);
          outbox.submit(
              queue,
              new Order(id, "x".repeat(10_000)),
              SendOptions.defaults().withKey("ann").forJob());
          sql.queryForList("select 'commit', ?", id);
        });
    System.out.println("committed " + line);
  }
}
