package selaras.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.NoAnswerException;
import selaras.client.queue.ReceivedMessage;
import selaras.testing.Eventually;

/** A relay beside another instance. The clock of their leases moves only when a test moves it. */
final class OutboxRelayTest {
  private static final Duration BOUND = Duration.ofMinutes(1);

  /** Long enough for a takeover, and too short to count as an outage by itself. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

  private final AtomicLong clock = new AtomicLong();
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicBoolean isOutageDue = new AtomicBoolean();
  private volatile Thread thread;
  private volatile InterceptedTransport.Hook hook = (call, passOn) -> passOn.get();

  @AutoClose private final TableOnH2 database = new TableOnH2();

  @AutoClose
  private final Selaras selaras =
      InterceptedTransport.connect(
          new InMemoryCluster(),
          Options.defaults(),
          (call, passOn) -> {
            calls.incrementAndGet();
            return hook.send(call, passOn);
          });

  private final SqlStatements sql =
      OutboxPoolTest.statementsOn(
          new DriverManagerDataSource(database.url) {
            @Override
            public Connection getConnection() throws SQLException {
              thread = Thread.currentThread();
              connections.incrementAndGet();
              if (isOutageDue.getAndSet(false)) {
                clock.addAndGet(SILENCE_NANOS);
                throw new SQLException("the database fails on purpose");
              }
              return super.getConnection();
            }
          });

  private final RelayLease rival = new RelayLease(database.statements, clock::get);
  private final HeldRows held = new HeldRows(sql, selaras.declarations(), clock::get);
  private final OutboxRelay relay =
      new OutboxRelay(selaras, new OutboxTable(sql), new RelayLease(sql, clock::get), held);

  @AfterEach
  void stop() {
    relay.close();
  }

  @Test
  void rowsOfAnEarlierRun_areSentWithoutAWakeUp() {
    database.insert("queue:q", null, "left");
    relay.start();

    Eventually.holds("an empty table", BOUND, () -> database.messageIds().isEmpty());
    assertThat(messages()).containsExactly("left");
  }

  @Test
  void moreDestinationsThanShipments_allGetTheirTurn() {
    hook =
        (call, passOn) ->
            call.target().names().contains("z") || !call.method().equals("POST")
                ? passOn.get()
                : CompletableFuture.failedFuture(new NoAnswerException("lost on purpose", true));
    IntStream.range(0, 20).forEach(it -> database.insert("queue:a" + it, null, "stuck"));
    database.insert("queue:z", null, "last");
    relay.start();

    runUntil("the last destination", () -> !database.messageIds().contains("last"));
    hook = (call, passOn) -> passOn.get();
    runUntil("the others", () -> database.messageIds().isEmpty());
  }

  @Test
  void idleRelay_leavesTheLeaseToOthers() {
    database.insert("queue:q", null, "sent");
    relay.start();

    runUntil("an empty table", () -> database.messageIds().isEmpty());
    Eventually.holds("a free lease", BOUND, this::isLeaseFree);
  }

  @Test
  void relay_thatCannotReachTheCluster_leavesTheLeaseToOthers_andTriesAgain() {
    hook = (call, passOn) -> CompletableFuture.failedFuture(new NoAnswerException("cut off", true));
    database.insert("queue:q", null, "kept");
    relay.start();

    runUntil("an attempt", () -> calls.get() > 0);
    Eventually.holds("a free lease", BOUND, this::isLeaseFree);
    assertThat(database.messageIds()).containsExactly("kept");

    hook = (call, passOn) -> passOn.get();
    runUntil("an empty table", () -> database.messageIds().isEmpty());
  }

  /** A topic would discard the event while its subscription is missing. */
  @Test
  void eventOfAnEarlierRun_waitsForTheDeclarationsOfThisOne() {
    var pending = selaras.declarations().begin((isTopic, name) -> true);
    database.insert("topic:t", null, "event");
    database.insert("queue:q", null, "message");
    relay.start();

    runUntil("the message", () -> !database.messageIds().contains("message"));
    runAFewRounds();
    assertThat(database.messageIds()).containsExactly("event");

    pending.end();
    runUntil("the event", () -> database.messageIds().isEmpty());
  }

  @Test
  void outageOfTheDatabase_doesNotCountAsTheSilenceOfTheHolder() throws SQLException {
    assertThat(rival.acquire()).isTrue();
    database.insert("queue:q", null, "waiting");
    relay.start();
    runAFewRounds();

    isOutageDue.set(true);
    runAFewRounds();
    assertThat(messages()).isEmpty();

    clock.addAndGet(SILENCE_NANOS);
    runUntil("the takeover", () -> database.messageIds().isEmpty());
  }

  @Test
  void outageOfTheDatabase_doesNotCountAsTheSilenceOfAWriter() {
    database.insert("topic:t", null, "held");
    database.sql.update(
        "update selaras_outbox set refused = true, error = ?,"
            + " created_at = created_at - interval '1' hour",
        new HeldRows(database.statements, selaras.declarations(), clock::get).mark());
    relay.start();
    runAFewRounds();

    isOutageDue.set(true);
    runAFewRounds();
    assertThat(database.sql.queryForList("select refused from selaras_outbox", Boolean.class))
        .containsExactly(true);
  }

  @Test
  void close_endsTheThread_andReleasesTheLeaseOfAHungShipment() {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    hook = (call, passOn) -> resumed.thenCompose(any -> passOn.get());
    database.insert("queue:q", null, "hung");
    relay.start();
    runUntil("an attempt", () -> calls.get() > 0);

    relay.close();

    Eventually.holds("the end of the thread", BOUND, () -> !thread.isAlive());
    assertThat(isLeaseFree()).isTrue();
    assertThat(database.messageIds()).containsExactly("hung");
    resumed.complete(null);
  }

  private boolean isLeaseFree() {
    return database.sql.queryForObject(
        "select owner = '' from selaras_outbox_relay", Boolean.class);
  }

  private void runAFewRounds() {
    int before = connections.get();
    runUntil("some statements", () -> connections.get() > before + 10);
  }

  private void runUntil(String what, BooleanSupplier condition) {
    Eventually.holds(
        what,
        BOUND,
        () -> {
          relay.wake();
          return condition.getAsBoolean();
        });
  }

  private List<String> messages() {
    return selaras.queue("q").browse("", String.class).map(ReceivedMessage::content).toList();
  }
}
