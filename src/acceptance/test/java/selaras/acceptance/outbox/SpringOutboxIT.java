package selaras.acceptance.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.acceptance.outbox.Shop.Fault;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.Modules;
import selaras.testing.Processes;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.neighbour.RealPostgres;

/** Runs the manual's outbox, Spring Modulith on PostgreSQL, in a process that can be killed. */
@Tag("release")
final class SpringOutboxIT {
  private static final Duration BOUND = Duration.ofMinutes(2);
  private static final String QUEUE = "placed-orders";

  @AutoClose private static RealPostgres database;
  private static Path jar;

  private final TestCluster cluster = TestCluster.shared();
  private final Path log = Directories.fresh("outbox-logs").resolve("shop.log");
  private Process shop;

  @BeforeAll
  static void build() throws IOException, InterruptedException {
    database = new RealPostgres();
    database.numbers("create table orders (id text primary key)");
    jar = ShopProject.build();
  }

  /**
   * Two sends that hang keep all later events waiting. They would also prevent the next order, if
   * the listener held a connection.
   */
  @BeforeEach
  void startShop() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(Processes.jvmOptions());
    command.addAll(
        List.of(
            "-jar",
            jar.toString(),
            "--selaras.nodes=" + cluster.addresses(),
            "--selaras.timeout=2s",
            "--spring.datasource.url=jdbc:postgresql://127.0.0.1:%d/%s"
                .formatted(database.port(), RealPostgres.DATABASE),
            "--spring.datasource.username=" + RealPostgres.USER,
            "--spring.datasource.hikari.maximum-pool-size=2",
            "--spring.task.execution.pool.core-size=2"));
    shop =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
  }

  @AfterEach
  void removeWhatIsLeft() {
    Processes.kill(shop);
    database.numbers("truncate orders; drop table if exists event_publication");
    takeMessages();
  }

  /** An unsent event can be in three states, and Modulith treats each in its own way. */
  @Test
  void killedBetweenCommitAndSend_messagesComeAfterTheRestart() throws IOException {
    String retried = place(Fault.SEND_THROWS);
    String begun = place(Fault.HANGS_BEFORE_SEND);
    String alsoBegun = place(Fault.HANGS_BEFORE_SEND);
    String waiting = place(Fault.NONE);
    awaitEvent(begun, "status = 'PROCESSING'");
    awaitEvent(alsoBegun, "status = 'PROCESSING'");
    awaitEvent(waiting, "status = 'PUBLISHED'");
    awaitEvent(retried, "status = 'RESUBMITTED'");
    assertThat(takeMessages()).isEmpty();

    killAndRestartLater();

    awaitEmptyOutbox(4);
    assertThat(takeMessages()).containsExactlyInAnyOrder(retried, begun, alsoBegun, waiting);
  }

  @Test
  void killedBetweenSendAndCompletion_messageComesOnce() throws IOException {
    String order = place(Fault.HANGS_AFTER_SEND);
    await("the message comes", () -> takeMessages().equals(List.of(order)));
    awaitEvent(order, "status = 'PROCESSING'");

    killAndRestartLater();

    awaitEmptyOutbox(1);
    assertThat(takeMessages()).isEmpty();
  }

  @Test
  void rollback_sendsNothing() throws IOException {
    place(Fault.ROLLBACK);
    String committed = place(Fault.NONE);

    awaitEmptyOutbox(1);
    assertThat(takeMessages()).containsExactly(committed);
  }

  /** The nodes come back during a retry, and may then still carry out the send that failed. */
  @Test
  void noNodeResponds_messageComesOnceWithoutARestart() throws IOException {
    String before = place(Fault.NONE);
    awaitEmptyOutbox(1);
    String during;
    try {
      TestCluster.NODES.forEach(cluster::pause);
      during = place(Fault.NONE);
      awaitEvent(during, "completion_attempts > 1");
    } finally {
      TestCluster.NODES.forEach(cluster::resume);
      cluster.up();
    }

    awaitEmptyOutbox(2);
    assertThat(takeMessages()).containsExactly(before, during);
  }

  /** Returns the id of the order, without waiting for the shop. */
  private String place(Fault fault) throws IOException {
    String id = UUID.randomUUID().toString();
    shop.outputWriter().append(id + " " + fault + "\n").flush();
    return id;
  }

  /** Makes the events older, in place of waiting until they are stale. */
  private void killAndRestartLater() throws IOException {
    Processes.kill(shop);
    database.numbers(
        """
        update event_publication set
          publication_date = publication_date - interval '1 minute',
          last_resubmission_date = last_resubmission_date - interval '1 minute'
        """);
    startShop();
  }

  private void awaitEvent(String order, String condition) {
    String count = "select count(*) from event_publication where serialized_event like '%";
    await(condition, () -> database.number(count + order + "%' and " + condition) == 1);
  }

  private void awaitEmptyOutbox(int orders) {
    await(
        orders + " orders are committed, and no event is left",
        () ->
            database.number("select count(*) from orders") == orders
                && database.number("select count(*) from event_publication") == 0);
  }

  private void await(String what, BooleanSupplier condition) {
    Eventually.holds(
        () -> what + "\n" + Modules.read(log),
        BOUND,
        () -> {
          assertThat(shop.isAlive()).as(() -> Modules.read(log)).isTrue();
          return condition.getAsBoolean();
        });
  }

  /** Empties the queue, and returns the ids of the orders that were in it. */
  private List<String> takeMessages() {
    Answer answer = cluster.api().get(1, "/queue/consume/" + QUEUE + "?ack=auto&max=100").ok();
    return answer.json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
        .map(message -> message.getJsonObject("message").getString("id"))
        .toList();
  }
}
