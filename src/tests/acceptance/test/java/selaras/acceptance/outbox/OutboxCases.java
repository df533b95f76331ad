package selaras.acceptance.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import selaras.client.InMemoryCluster;
import selaras.client.SendOptions;
import selaras.client.exceptions.JobTimeoutException;
import selaras.client.exceptions.RefusedException;
import selaras.client.http.Answer;
import selaras.client.http.NoAnswerException;
import selaras.client.http.wire.Payload;
import selaras.client.job.JobHandle;
import selaras.client.job.JobInfo;
import selaras.client.job.JobOptions;
import selaras.client.outbox.JdbcTransactions;
import selaras.client.outbox.Outbox;
import selaras.client.outbox.OutboxTransactions;
import selaras.client.outbox.RefusedMessage;
import selaras.client.queue.ReceivedMessage;
import selaras.testing.Eventually;
import selaras.testing.Listening;

/** What the outbox must do on every database. */
abstract class OutboxCases {
  static final Duration BOUND = Duration.ofMinutes(1);
  private static final SendOptions ANN = SendOptions.defaults().withKey("ann");

  private final InMemoryCluster cluster = new InMemoryCluster();
  @AutoClose OutboxDatabase admin;
  @AutoClose OutboxInstance one;
  @AutoClose private OutboxInstance other;
  private final List<String> sent = Collections.synchronizedList(new ArrayList<>());
  private JdbcTemplate sql;

  abstract String url();

  @BeforeEach
  void start() {
    admin = new OutboxDatabase(url(), 1);
    admin.createTables();
    sql = new JdbcTemplate(admin);
    sql.update("delete from selaras_outbox");
    sql.update("delete from selaras_outbox_relay");
    one = new OutboxInstance(url(), cluster);
  }

  @Test
  void onlyCommittedMessages_areSent() throws SQLException {
    String large = "\u0000😀".repeat(50_000);
    one.selaras.topic("news").subscribe("copies");
    assertThatThrownBy(() ->
            one.commit(it -> {
              it.send("q", "rolled back");
              throw new ArithmeticException();
            }))
        .isInstanceOf(ArithmeticException.class);
    one.transactions.call(connection -> {
      one.outbox.send("q", "before");
      var savepoint = connection.setSavepoint();
      one.outbox.send("q", "undone");
      connection.rollback(savepoint);
      one.outbox.publish("news", "published");
      return one.outbox.submit("q", large);
    });

    awaitRows(0);
    assertThat(messages("q")).containsExactly("before", large);
    assertThat(messages("copies")).containsExactly("published");
  }

  @Test
  void mistakes_failInTheCallersThread() {
    assertThatThrownBy(() -> one.outbox.send("q", "")).hasMessageContaining("needs a transaction");
    assertThatThrownBy(() -> one.commit(it -> it.send("q", "x".repeat(1 << 20))))
        .hasMessageContaining("limited to");
    assertThatThrownBy(() -> one.commit(it -> it.send("q", "", ANN.withName("n"))))
        .hasMessageContaining("as a job");
    assertThatThrownBy(() -> one.commit(it -> it.submit("q", "").await(BOUND)))
        .hasMessageContaining("after the commit");
    sql.execute("drop table selaras_outbox");
    assertThatThrownBy(() -> one.commit(it -> it.send("q", "")))
        .hasMessageContaining("create it with classpath:");
  }

  /** A cursor would skip the open row, and a delete that scans would wait for it in MariaDB. */
  @Test
  void openTransaction_blocksNobody_andIsNotSkipped() {
    other = new OutboxInstance(url(), cluster);
    other.commit(slow -> {
      slow.send("q", "late");
      one.commit(it -> numbers(40).forEach(number -> it.send("q", number)));
      awaitRows(0);
    });

    awaitRows(0);
    assertThat(messages("q")).hasSize(41).endsWith("late");
  }

  @Test
  void twoInstances_keepTheOrderOfAKey_andSendEachRowOnce() {
    other = new OutboxInstance(url(), cluster);
    for (String number : numbers(100)) {
      (number.hashCode() % 2 == 0 ? one : other).commit(it -> it.send("q", number, ANN));
    }

    awaitRows(0);
    assertThat(messages("q")).isEqualTo(numbers(100));
    assertThat(one.sentMessages.get() + other.sentMessages.get()).isEqualTo(100);
  }

  @Test
  void lostRequestsAndResponses_neitherReorderNorDuplicate() {
    one.hook =
        (call, passOn) ->
            switch (one.sends.get()) {
              case 2 -> noResponse();
              case 4 -> passOn.get().thenCompose(stored -> noResponse());
              default -> passOn.get();
            };
    one.commit(it -> numbers(250).forEach(number -> it.send("q", number, ANN)));

    awaitRows(0);
    assertThat(messages("q")).isEqualTo(numbers(250));
    assertThat(one.sends).as("three batches, two of them twice").hasValue(5);
  }

  @Test
  void refusedRowInABatchOfOneKey_isNotOvertaken() {
    cluster.defineQueue("q", "{\"message_max_bytes\":2048}");
    one.commit(it -> {
      numbers(20).forEach(number -> it.send("q", number, ANN));
      it.send("q", "x".repeat(3000), ANN);
      numbers(20).forEach(number -> it.send("q", "behind", ANN));
    });

    await(() -> one.outbox.status().refused() == 1);
    awaitRows(21);
    assertThat(messages("q")).isEqualTo(numbers(20));
  }

  /** The bulk has one key, a key for each row, or none. */
  @ParameterizedTest
  @ValueSource(strings = {"import", "reader %s", ""})
  void bulk_delaysNoOtherKey_andNoHigherPriority(String key) throws SQLException {
    SendOptions plain = SendOptions.defaults();
    SendOptions bob = plain.withKey("bob");
    Consumer<String> bulk =
        it -> one.outbox.send("q", it, key.isEmpty() ? plain : plain.withKey(key.formatted(it)));
    List<String> rows = numbers(1600);
    List<String> bobs = numbers(5).stream().map(it -> "bob " + it).toList();
    commitAged(it -> {
      rows.subList(0, 1200).forEach(bulk);
      it.send("q", "before urgent", ANN);
      it.send("q", "urgent", ANN.withPriority(9));
      it.send("q", "urgent without a key", plain.withPriority(9));
      rows.subList(1200, 1600).forEach(bulk);
      bobs.forEach(text -> it.send("q", text, bob));
    });

    awaitRows(0);
    List<String> stored = stored();
    assertThat(stored).hasSize(1608);
    assertThat(stored.subList(0, 300))
        .containsSubsequence("before urgent", "urgent")
        .contains("urgent without a key");
    assertThat(stored.subList(0, 1000)).containsSubsequence(bobs);
    if (!key.contains("%")) {
      assertThat(stored.stream().filter(it -> it.matches("\\d+"))).isEqualTo(rows);
    }
    assertThat(one.sends).hasValueLessThan(40);
  }

  @Test
  void fewLargeRows_delayNoUrgentOne() throws SQLException {
    commitAged(it -> {
      numbers(6).forEach(number -> it.send("q", "x".repeat(200_000) + number));
      numbers(6).forEach(number -> it.send("q", "y".repeat(200_000) + number));
      it.send("q", "urgent", SendOptions.defaults().withPriority(9));
    });

    awaitRows(0);
    assertThat(stored().indexOf("urgent")).isBetween(0, 6);
  }

  /** Commits rows that look as if they had been waiting, and notes the order of their sends. */
  private void commitAged(Consumer<Outbox> work) throws SQLException {
    one.hook =
        (call, passOn) -> {
          call.payload().messages().forEach(it -> sent.add(it.content().json()));
          return passOn.get();
        };
    one.transactions.call(connection -> {
      work.accept(one.outbox);
      try (Statement statement = connection.createStatement()) {
        return statement.execute(
            "update selaras_outbox set created_at = created_at - interval '2' second");
      }
    });
  }

  private List<String> stored() {
    return sent.stream().map(json -> json.substring(1, json.length() - 1)).toList();
  }

  @Test
  void messages_waitForTheDeclarationsOfTheirWriter_whoeverRelaysThem() {
    other = new OutboxInstance(url(), cluster);
    one.otherCalls = (call, passOn) -> noResponse();
    var declared = one.selaras.whenAvailable(() -> one.selaras.topic("news").subscribe("copies"));
    one.commit(it -> numbers(300).forEach(number -> it.publish("news", number, ANN)));
    other.commit(it -> it.publish("news", "later", ANN));
    other.commit(it -> it.send("q", "free"));

    awaitRows(301);
    assertThat(other.outbox.status().waiting()).isEqualTo(301);
    assertThat(other.outbox.refused()).isEmpty();
    one.otherCalls = (call, passOn) -> passOn.get();
    assertThat(declared).succeedsWithin(BOUND);
    awaitRows(0);
    assertThat(messages("copies")).hasSize(301).containsSequence(numbers(300)).endsWith("later");
    assertThat(one.outbox.unrouted() + other.outbox.unrouted()).isZero();
  }

  @Test
  void eventsWithoutASubscription_areCounted() {
    one.selaras.topic("left").subscribe("copies");
    one.selaras.topic("left").unsubscribe("copies");
    one.commit(it -> List.of("left", "unknown").forEach(topic -> it.publish(topic, "")));

    awaitRows(0);
    assertThat(one.outbox.unrouted()).isEqualTo(2);
  }

  /** That is what requests do with Spring Boot's open-in-view. */
  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false", "false, true"})
  void waitersThatHoldEveryConnection_getTheirResults(boolean canBeCopied, boolean isWrapped)
      throws Exception {
    one.outbox.close();
    one.selaras.work("q", 4, Integer.class, (number, job) -> number * 2);
    try (var pool = canBeCopied ? new HikariDataSource() : new OutboxDatabase(url(), 2);
        var callers = Executors.newFixedThreadPool(20)) {
      pool.setJdbcUrl(url());
      pool.setMaximumPoolSize(2);
      pool.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(new SimpleMeterRegistry()));
      DataSource database = isWrapped ? new LazyConnectionDataSourceProxy(pool) : pool;
      @SuppressWarnings("ThreadLocalUsage") // the threads end with the test
      ThreadLocal<JdbcTransactions> session = new ThreadLocal<>();
      OutboxTransactions transactions = (insert, afterEnd) -> session.get().join(insert, afterEnd);
      try (Outbox outbox = Outbox.start(one.selaras, database, transactions)) {
        assertThat(outbox.status().waiting()).isZero();
        if (pool instanceof OutboxDatabase shared) {
          await(() -> shared.overlaps.get() > 1); // the relay has reserved one, and exchanged it
        }
        Callable<Integer> request =
            () -> {
              try (Connection connection = database.getConnection()) {
                session.set(new JdbcTransactions(new SingleConnectionDataSource(connection, true)));
                return session
                    .get()
                    .call(any -> outbox.submit("q", 21))
                    .result(Integer.class, BOUND);
              }
            };
        assertThat(callers.invokeAll(Collections.nCopies(20, request)))
            .allSatisfy(it -> assertThat(it.get()).isEqualTo(42));
      }
    }
  }

  @Test
  void rowInTheSchemaOfATenant_isWarnedOf() {
    sql.execute("create schema tenant");
    List<String> warnings = new CopyOnWriteArrayList<>();
    Listening log = new Listening("selaras.client", warnings::add);
    try (var tenant = new OutboxDatabase(url(), 1)) {
      tenant.setSchema(url().contains(":h2:") ? "TENANT" : "tenant");
      tenant.setCatalog("tenant");
      tenant.createTables();
      var transactions = new JdbcTransactions(tenant);
      try (Outbox outbox = Outbox.start(one.selaras, admin, transactions)) {
        await(() -> {
          assertDoesNotThrow(() -> transactions.call(any -> outbox.submit("q", "")));
          return warnings.stream().anyMatch(it -> it.contains("its relay does not read"));
        });
      }
    } finally {
      log.close();
    }
  }

  @Test
  void proxyThatSplitsReads_doesNotHideRows() throws SQLException {
    one.database.splitsReads = true;
    var resumed = one.hang("q");
    JobHandle job = one.transactions.call(any -> one.outbox.submit("q", ""));

    assertThat(job.status().state()).isEqualTo(JobInfo.State.WAITING);
    resumed.complete(null);
    awaitRows(0);
  }

  @Test
  void backlog_passesAProxyThatLimitsRequests() {
    one.hook = (call, passOn) -> call.payload().length() > (1 << 20) ? noResponse() : passOn.get();
    one.commit(it -> numbers(12).forEach(number -> it.send("q", "x".repeat(99_000))));

    awaitRows(0);
    assertThat(messages("q")).hasSize(12);
  }

  @Test
  void hungSend_holdsUpNoOtherQueue_andNoConnection() {
    var resumed = one.hang("a");
    one.commit(it -> it.send("a", "hung"));
    await(() -> one.sentMessages.get() == 1);
    one.commit(it -> numbers(40).forEach(number -> it.send("q" + number, "")));

    awaitRows(1);
    resumed.complete(null);
    awaitRows(0);
  }

  @Test
  void fullQueue_holdsUpOnlyItsOwnRows() {
    cluster.defineQueue("full", "{\"depth_max\":2}");
    one.commit(it -> {
      numbers(300).forEach(number -> it.send("full", number, ANN));
      it.send("a", "");
      it.send("z", "");
    });
    awaitRows(298);
    assertThat(one.outbox.status().isStuck()).isFalse();
    sql.update("update selaras_outbox set created_at = created_at - interval '2' hour");
    assertThat(one.outbox.status().oldestAge().toHours()).isEqualTo(2);
    assertThat(one.outbox.status().isStuck()).isTrue();

    cluster.defineQueue("full", "{}");
    awaitRows(0);
    assertThat(messages("full")).isEqualTo(numbers(300));
  }

  /** The in-memory cluster has no partitions, so the hooks stand in for them. */
  @Test
  void fullPartition_holdsUpOnlyItsOwnRows_andTheirKeys() {
    one.otherCalls =
        (call, passOn) ->
            call.target().template().equals("/queue/{}")
                ? respond(200, "{\"partitions\":2}")
                : passOn.get();
    one.hook =
        (call, passOn) ->
            call.payload().text().contains("no space")
                ? respond(429, "{\"title\":\"queue full\"}")
                : passOn.get();
    one.commit(it -> {
      it.send("q", "no space", ANN);
      numbers(300).forEach(number -> it.send("q", "no space " + number));
      numbers(300).forEach(number -> it.send("q", number, ANN));
      it.send("q", "free", ANN.withKey("bob"));
    });
    awaitRows(601);
    one.commit(it -> it.send("q", "later"));
    awaitRows(601);
    assertThat(messages("q")).containsExactly("free", "later");

    one.hook = (call, passOn) -> passOn.get();
    awaitRows(0);
    assertThat(messages("q"))
        .hasSize(603)
        .containsSubsequence("no space", "0")
        .containsSubsequence(numbers(300));
  }

  @Test
  void cancel_ofARelayedJob_isOneCall() {
    JobHandle job = one.selaras.submit("q", "");
    List<String> calls = new CopyOnWriteArrayList<>();
    one.otherCalls =
        (call, passOn) -> {
          calls.add(call.target().template());
          return passOn.get();
        };

    assertThat(job.cancel()).isEqualTo(JobInfo.State.CANCELLED);
    assertThat(calls).containsExactly("/job/{}/{}/cancel");
  }

  @Test
  void cancel_ofAJobInTheOutbox_waitsForTheRelay() throws SQLException {
    var resumed = one.hang("q");
    JobHandle job = one.transactions.call(any -> one.outbox.submit("q", ""));
    one.otherCalls =
        (call, passOn) -> passOn.get().whenComplete((any, failure) -> resumed.complete(null));

    assertThat(job.cancel()).isEqualTo(JobInfo.State.CANCELLED);
  }

  @Test
  void refusedRow_holdsUpOnlyItsKey_untilItIsRetried() {
    one.hook =
        (call, passOn) ->
            call.payload().text().contains("poison")
                ? respond(413, "{\"title\":\"too large\"}")
                : passOn.get();
    one.commit(it -> {
      it.submit("q", "poison", ANN.forJob("job"));
      it.send("q", "held", ANN);
      it.send("q", "poison without a key");
      it.send("q", "free", ANN.withKey("Ann"));
    });
    await(() -> one.outbox.status().refused() == 2);
    one.commit(it -> it.send("q", "later"));
    awaitRows(3);
    assertThat(one.selaras.job("q", "job").status().error().orElseThrow()).contains("too large");

    one.hook = (call, passOn) -> passOn.get();
    List<RefusedMessage> refused = one.outbox.refused();
    assertThat(one.outbox.discard(refused.get(1).id())).isTrue();
    assertThat(one.outbox.retry(refused.get(1).id())).isFalse();
    assertThat(one.outbox.retry(refused.get(0).id())).isTrue();
    awaitRows(0);
    assertThat(messages("q")).containsExactly("free", "later", "poison", "held");
  }

  @Test
  void oldRows_loseTheirDelay_andUnreadableOnesAreRefused() throws SQLException {
    one.transactions.call(connection -> {
      one.outbox.send("q", "", SendOptions.defaults().withDedupId("broken"));
      one.outbox.send("q", "due", ANN.withDelay(Duration.ofHours(1)));
      one.outbox.send("later", "", ANN.withDelay(Duration.ofHours(3)));
      try (Statement statement = connection.createStatement()) {
        statement.execute("update selaras_outbox set entry = '{' where message_id = 'broken'");
        return statement.execute(
            "update selaras_outbox set created_at = created_at - interval '2' hour");
      }
    });

    awaitRows(1);
    await(() -> one.outbox.status().refused() == 1);
    assertThat(one.selaras.queue("q").statistics().depth()).isOne();
    assertThat(one.selaras.queue("later").statistics().delayed()).isOne();
  }

  /**
   * Nothing is sent again, so it does not matter if the outage outlasts the deduplication window.
   */
  @Test
  void databaseFailsAfterTheSend_relayBacksOff_andRepeatsNothing() {
    List<Long> attempts = new CopyOnWriteArrayList<>();
    one.database.beforeStatement =
        statement -> {
          if (one.sentMessages.get() > 0 && attempts.size() < 4) {
            attempts.add(System.nanoTime());
            throw new IllegalStateException("the database fails on purpose");
          }
        };
    one.commit(it -> it.send("q", "once"));

    awaitRows(0);
    assertThat(Duration.ofNanos(attempts.getLast() - attempts.getFirst()))
        .isGreaterThan(Duration.ofMillis(300));
    assertThat(one.sentMessages).hasValue(1);
  }

  @Test
  void job_canBeAwaitedAnywhere_beforeItIsRelayed() throws SQLException {
    other = new OutboxInstance(url(), cluster);
    var resumed = one.hang("q");
    other.hook = one.hook;
    one.selaras.work("q", 1, Integer.class, (number, job) -> number * 2);
    var early =
        one.transactions.call(any ->
            one.outbox.submit("q", 21, JobOptions.id("job")).resultAsync(Integer.class, BOUND));
    JobHandle elsewhere = other.selaras.job("q", "job");

    assertThat(elsewhere.status().state()).isEqualTo(JobInfo.State.WAITING);
    assertThatThrownBy(() -> elsewhere.await(Duration.ofMillis(50)))
        .isInstanceOf(JobTimeoutException.class);
    assertThatThrownBy(() -> other.selaras.job("q", "unknown").await(BOUND))
        .isInstanceOf(RefusedException.class);
    resumed.complete(null);
    assertThat(elsewhere.result(Integer.class, BOUND)).isEqualTo(42);
    assertThat(early.join()).isEqualTo(42);
    assertThat(one.transactions.call(any -> one.outbox.submit("idle", 1)).cancel())
        .isEqualTo(JobInfo.State.CANCELLED);
  }

  private static CompletableFuture<Answer> respond(int status, String body) {
    return CompletableFuture.completedFuture(
        new Answer(status, Payload.parse(body).members(), Duration.ZERO, 0, 0));
  }

  private static CompletableFuture<Answer> noResponse() {
    return CompletableFuture.failedFuture(new NoAnswerException("lost on purpose", true));
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  List<String> messages(String queue) {
    return one.selaras.queue(queue).browse("", String.class).map(ReceivedMessage::content).toList();
  }

  void awaitRows(int count) {
    await(() -> sql.queryForObject("select count(*) from selaras_outbox", Integer.class) == count);
  }

  private void await(BooleanSupplier condition) {
    Eventually.holds(() -> "progress from " + one.outbox.status(), BOUND, condition);
  }
}
