package selaras.client.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import selaras.testing.Eventually;
import selaras.testing.http.Api;
import selaras.testing.neighbour.RealMySql;
import selaras.testing.neighbour.RealPostgres;

/** {@link JtaOutbox} on Payara, with the XA drivers of PostgreSQL and MariaDB. */
@Tag("faults")
@Tag("own-nodes")
final class OutboxOnPayaraIT {
  /** Ten times the default size of Payara's pools. */
  private static final int REQUESTS = 320;

  @Test
  void jobs_followTheirTransactions_whileThePoolIsOverloaded() throws Exception {
    try (var postgres = new RealPostgres();
        var mariaDb = RealMySql.mariaDb()) {
      List<JdbcTemplate> databases =
          List.of(withTables(postgres.url(), "postgresql"), withTables(mariaDb.url(), "mariadb"));
      try (var server =
          new SampleServer(
              "/orders",
              List.of("Orders", "Orders$Root"),
              List.of(PGXADataSource.class, MariaDbDataSource.class),
              Map.of("POSTGRESQL_URL", postgres.url(), "MARIADB_URL", mariaDb.url()))) {
        Api api = server.api();
        assertThat(place(api, "postgresql-mariadb?undo=true")).isEqualTo("undone");
        assertThat(place(api, "postgresql-mariadb")).isEqualTo("placed");
        assertThat(placeAtOnce(api, "postgresql")).containsOnly("placed");
        assertThat(placeAtOnce(api, "mariadb")).containsOnly("placed");

        for (JdbcTemplate sql : databases) {
          Eventually.holds(
              "the outbox is empty",
              () -> sql.queryForList("select id from selaras_outbox").isEmpty());
        }
        assertThat(api.get(1, "/orders").text()).isEqualTo("" + (2 + 2 * REQUESTS));
      }
    }
  }

  private static JdbcTemplate withTables(String url, String script) {
    var database = new DriverManagerDataSource(url);
    new ResourceDatabasePopulator(new ClassPathResource("selaras/client/outbox/" + script + ".sql"))
        .execute(database);
    return new JdbcTemplate(database);
  }

  private static String place(Api api, String path) {
    return api.send("POST", 1, "/orders/" + path, "text/plain", "").text();
  }

  private static List<String> placeAtOnce(Api api, String path) throws InterruptedException {
    Callable<String> request = () -> place(api, path);
    try (var callers = Executors.newFixedThreadPool(REQUESTS)) {
      return callers.invokeAll(Collections.nCopies(REQUESTS, request)).stream()
          .map(Future::resultNow)
          .toList();
    }
  }
}
