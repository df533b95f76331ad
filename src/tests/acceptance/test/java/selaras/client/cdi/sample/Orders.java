package selaras.client.cdi.sample;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Application;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.client.cdi.JtaOutbox;
import selaras.client.job.JobHandle;
import selaras.client.outbox.Outbox;

/** An application with an outbox on each of two XA pools, which have the server's defaults. */
@ApplicationScoped
@Path("/")
@DataSourceDefinition(
    name = "java:app/postgresql",
    className = "org.postgresql.xa.PGXADataSource",
    url = "${ENV=POSTGRESQL_URL}")
@DataSourceDefinition(
    name = "java:app/mariadb",
    className = "org.mariadb.jdbc.MariaDbDataSource",
    url = "${ENV=MARIADB_URL}")
public class Orders {
  @Resource(lookup = "java:app/postgresql")
  private DataSource postgresql;

  @Resource(lookup = "java:app/mariadb")
  private DataSource mariadb;

  @Resource private TransactionSynchronizationRegistry registry;
  @Resource private UserTransaction transaction;

  private Selaras selaras;
  private Map<String, Outbox> outboxes;

  /** The root of the resources. */
  @ApplicationPath("/orders")
  public static class Root extends Application {}

  @PostConstruct
  void start() {
    selaras = new InMemoryCluster().connect();
    selaras.work("orders", 4, String.class, (text, job) -> text);
    outboxes =
        Map.of(
            "postgresql", JtaOutbox.start(selaras, postgresql, registry),
            "mariadb", JtaOutbox.start(selaras, mariadb, registry));
  }

  @PreDestroy
  void stop() {
    selaras.close();
  }

  /** Returns the number of jobs that have run. */
  @GET
  public String done() {
    return "" + selaras.queue("orders").statistics().acknowledged();
  }

  /** Submits a job in each of the named databases, in one transaction, and returns a result. */
  @POST
  @Path("{databases}")
  public String place(@PathParam("databases") String databases, @QueryParam("undo") boolean undo)
      throws Exception {
    JobHandle job = null;
    transaction.begin();
    for (String database : databases.split("-", -1)) {
      job = outboxes.get(database).submit("orders", "placed");
    }
    if (undo) {
      transaction.rollback();
      return "undone";
    }
    transaction.commit();
    // like a request with an open session, this holds a connection while it waits
    try (Connection held = (databases.equals("mariadb") ? mariadb : postgresql).getConnection()) {
      held.getMetaData();
      return job.result(String.class, Duration.ofMinutes(2));
    }
  }
}
