package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.ManualPage;
import selaras.client.JavaExamples;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;
import selaras.testing.cluster.ServerProcess;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Api;

/** Deploys the manual's beans on Payara Micro, and checks the rows and messages that they write. */
@Tag("faults")
final class ManualBeansIT {
  private static final ManualPage GUIDE = ManualPage.of("docs/programming/jakarta-ee.md");
  private static final ManualPage TRANSACTIONS = ManualPage.of("docs/programming/transactions.md");

  private static final String CALLER =
      """
      import jakarta.inject.Inject;
      import jakarta.persistence.*;
      import jakarta.ws.rs.*;

      @jakarta.enterprise.context.ApplicationScoped @Path("{name}")
      public class Caller {
        @ApplicationPath("/") public static class Root extends jakarta.ws.rs.core.Application {}

        @Inject Accounts accounts;
        @Inject Shop shop;
        @jakarta.annotation.Resource(lookup = "jms/shop") jakarta.jms.ConnectionFactory factory;
        @jakarta.annotation.Resource(lookup = "jms/invoices") jakarta.jms.Queue invoices;
        @PersistenceContext EntityManager database;

        @POST @Path("order") public void order(@PathParam("name") String name) {
          Account row = new Account();
          row.name = name;
          shop.order(row);
        }

        @POST @Path("deposit") public void deposit(@PathParam("name") String name) {
          accounts.deposit(name, 10);
        }

        @GET @Path("queue") public String queue() throws jakarta.jms.JMSException {
          factory.createContext().close();
          return invoices.getQueueName();
        }

        @GET public String balance(@PathParam("name") String name) {
          return "" + database.createNativeQuery("select balance from account where name = ?")
              .setParameter(1, name).getResultList();
        }
      }
      """;

  private static Process server;
  private static Api shop;
  private static JobApplication jobs;
  private static Path log;

  @BeforeAll
  static void deploy() throws IOException {
    Path home = Directories.fresh("manual-beans").toAbsolutePath();
    int port = Ports.free(1);
    log = home.resolve("log");
    jobs = new JobApplication(TestCluster.shared().connect(), TestCluster.shared().api(), port);
    List<String> line =
        List.of(
            ServerProcess.MAIN,
            "--port",
            "" + port,
            "--postbootcommandfile",
            "" + commands(home),
            "--deploy",
            "" + application(home));
    var builder = new ProcessBuilder(ServerProcess.command(home, "", line));
    builder.environment().putAll(TestCluster.shared().environment());
    server = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    shop = new Api(port, Duration.ofMinutes(1));
    Eventually.holds("the application serves", Duration.ofMinutes(3), ManualBeansIT::isReady);
  }

  private static Path commands(Path home) throws IOException {
    Stream<String> pool =
        TRANSACTIONS.code("# before-boot").lines().filter(it -> it.startsWith("create-connector"));
    String adapter =
        ManualPage.of("docs/reference/jakarta-ee.md")
            .code("create-admin-object")
            .replace("selaras.rar", "" + Path.of("target", "selaras.rar").toAbsolutePath());
    return Files.write(home.resolve("after-boot"), Stream.concat(adapter.lines(), pool).toList());
  }

  private static Path application(Path home) throws IOException {
    Path classes = home.resolve("shop/WEB-INF/classes");
    JobApplication.writeTo(home.resolve("shop"), "queue/shop");
    List<String> sources =
        Stream.of(
                GUIDE.code("void deposit("),
                GUIDE.code("class Invoices"),
                TRANSACTIONS.code("class Shop"),
                CALLER)
            .map(it ->
                "package shop;\n" + it.replaceAll("\"(orders|invoices|paid)\"", "\"printed-$1\""))
            .toList();
    JavaExamples.compile(sources, "21", classes);
    return home.resolve("shop");
  }

  private static boolean isReady() {
    try {
      return shop.get(1, "/shop/nobody").status() == 200;
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  @AfterAll
  static void stop() {
    Processes.kill(server);
    jobs.close();
  }

  @Test
  void order_storesItsRowAndMessage_andEachDepositCounts() {
    for (String action : List.of("order", "deposit", "deposit", "deposit")) {
      assertThat(shop.post(1, "/shop/ann/" + action, "").status()).isEqualTo(204);
    }

    assertThat(shop.get(1, "/shop/ann").text()).isEqualTo("[30]");
    assertThat(TestCluster.shared().api().get(1, "/queue/stats/printed-orders").number("depth"))
        .isOne();
  }

  @Test
  void invoice_isPublishedAsPaid() {
    Api node = TestCluster.shared().api();
    node.send("PUT", 1, "/topic/printed-paid/subscriptions/printed-books", "application/json", "{}")
        .ok();
    node.post(1, "/queue/produce/printed-invoices", "{\"message\":\"invoice 7\"}").ok();

    assertThat(node.get(1, "/queue/consume/printed-books?wait_ms=14000").ok().text())
        .contains("invoice 7");
  }

  @Test
  void resourcesOfTheServer_areInjected() {
    assertThat(shop.get(1, "/shop/ann/queue").ok().text()).isEqualTo("invoices");
  }

  @Test
  void jobs_commitTogetherWithTheirRows() {
    jobs.passesAllChecks(log);
  }

  @Test
  void health_includesTheClientsChecks() {
    assertThat(shop.get(1, "/health").text()).contains("selaras-client", "selaras-workers");
  }
}
