package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.exceptions.JobTimeoutException;
import selaras.client.exceptions.ResultDroppedException;
import selaras.client.exceptions.UnavailableException;
import selaras.client.exceptions.UnknownOutcomeException;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Dialogue;
import selaras.client.http.EventReader;
import selaras.client.http.NoAnswerException;
import selaras.client.http.Route;
import selaras.client.http.ServerEvent;
import selaras.client.http.Transport;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;
import selaras.client.job.JoinOptions;
import selaras.client.memory.subscription.InMemorySubscription;
import selaras.testing.Eventually;

/** Tests which calls jobs and joins make, and what they do if calls fail. */
final class JobTrafficTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final InMemoryCluster cluster = new InMemoryCluster();
  private final Selaras direct = cluster.connect();
  private final List<ApiCall> calls = new CopyOnWriteArrayList<>();
  private final List<Selaras> clients = new ArrayList<>(List.of(direct));

  /** Stands between a client and the cluster. The supplier passes the call on. */
  private interface Network
      extends BiFunction<ApiCall, Supplier<CompletableFuture<Answer>>, CompletableFuture<Answer>> {}

  private Selaras through(Network network) {
    return through(Duration.ofHours(1), network);
  }

  private Selaras through(Duration lease, Network network) {
    Transport real = direct.messaging().transport();
    Transport transport =
        new Transport() {
          @Override
          public CompletableFuture<Answer> send(ApiCall call, CallTimeouts timeouts) {
            calls.add(call);
            return network.apply(call, () -> real.send(call, timeouts));
          }

          @Override
          public Dialogue open(ApiCall call, Dialogue.Listener listener) {
            return new InMemorySubscription(this, listener);
          }

          @Override
          public EventReader follow(ApiCall call, Consumer<ServerEvent> listener) {
            return real.follow(call, listener);
          }

          @Override
          public void close() {}
        };
    clients.add(0, Selaras.over((tasks, clock) -> transport, Options.defaults().withLease(lease)));
    return clients.get(0);
  }

  private Selaras recorded() {
    return through((call, real) -> real.get());
  }

  @AfterEach
  void close() {
    clients.forEach(Selaras::close);
  }

  private static CompletableFuture<Answer> refusal(int status, String detail) {
    JsonObject problem = new JsonObject();
    problem.addProperty("detail", detail);
    return CompletableFuture.completedFuture(new Answer(status, problem, Duration.ZERO, 0, 0));
  }

  private static CompletableFuture<Answer> silence() {
    return CompletableFuture.failedFuture(new NoAnswerException("no answer", true));
  }

  private List<JsonObject> bodies(Route route) {
    return calls.stream()
        .filter(it -> it.route() == route)
        .map(it -> it.payload().members())
        .toList();
  }

  @Test
  void thousandsOfLongWaits_makeFewCalls_andHoldUpNoShortWait() {
    direct.submit("slow", 1, JobOptions.id("long"));
    direct.submit("slow", 2, JobOptions.id("short"));
    Selaras client =
        through((call, real) ->
            call.target().toString().contains("long") ? new CompletableFuture<>() : real.get());
    for (int i = 0; i < 2_000; i++) {
      client.job("slow", "long").resultAsync(String.class, Duration.ofHours(1));
    }

    assertThat(calls).hasSizeLessThan(300);
    assertThatThrownBy(() -> client.job("slow", "short").await(Duration.ofMillis(100)))
        .isInstanceOf(JobTimeoutException.class);
  }

  @Test
  void close_waitsForASendThatIsUnderWay() {
    CompletableFuture<Void> arrival = new CompletableFuture<>();
    Selaras client = through((call, real) -> arrival.thenCompose(any -> real.get()));
    var sent = CompletableFuture.supplyAsync(() -> client.send("events", 1));
    Eventually.holds("the send has begun", WAIT, () -> !calls.isEmpty());
    Eventually.holds("it is tracked", WAIT, () -> !client.messaging().sender().flush().isDone());
    // the client's timer drops this task once the transport is closed
    client.messaging().delayedTasks().after(Duration.ofMillis(100), () -> arrival.complete(null));

    client.close();

    assertThat(sent).succeedsWithin(WAIT);
  }

  @Test
  void result_afterSilenceAndRefusedWaits_stillComes() {
    Queue<CompletableFuture<Answer>> faults =
        new ConcurrentLinkedQueue<>(
            List.of(silence(), refusal(429, "waits"), silence(), refusal(400, "wait_ms")));
    Selaras client =
        through((call, real) ->
            call.route() == Route.JOB && !faults.isEmpty() ? faults.remove() : real.get());
    direct.work("q", 1, Integer.class, (number, job) -> number);

    assertThat(client.submit("q", 7).result(Integer.class, WAIT)).isEqualTo(7);
    assertThat(faults).isEmpty();
  }

  @Test
  void result_whileNoNodeResponds_endsAtItsTimeout() {
    Selaras client = through((call, real) -> silence());

    assertThatThrownBy(() -> client.job("q", "id").await(Duration.ofMillis(100)))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> client.submit("q", 1))
        .isExactlyInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void jobWhoseAcknowledgementIsLost_runsAgain_andHasItsResult() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Selaras client =
        through((call, real) -> {
          if (call.route() != Route.ACK || !isFirst.getAndSet(false)) {
            return real.get();
          }
          JsonObject receipt = new JsonObject();
          receipt.add("receipt", call.payload().members().get("receipt"));
          direct
              .messaging()
              .transport()
              .send(ApiCall.post(Route.NACK.of("q"), receipt), CallTimeouts.of(WAIT));
          return silence();
        });
    client.work("q", 1, Integer.class, (number, job) -> number);

    assertThat(direct.submit("q", 7).result(Integer.class, WAIT)).isEqualTo(7);
  }

  @Test
  void runningJobs_shareTheirExtensions_andPlainMessagesHaveNone() {
    direct.send("q", 0);
    direct.submitAll("q", List.of(1, 2, 3));

    recorded().listen("q", 4, Integer.class, number -> new CountDownLatch(1).await());

    Eventually.holds("they are extended twice", WAIT, () -> bodies(Route.EXTEND).size() >= 2);
    assertThat(bodies(Route.EXTEND).get(1).getAsJsonArray("receipts")).hasSize(3);
  }

  /** A pause of the JVM can split any one round, so the test may need several. */
  @Test
  void firstRenewalOfAPoll_waitsForTheOthers() {
    Eventually.holds("it has shared its call", WAIT, () -> firstRenewal().has("receipts"));
  }

  private JsonObject firstRenewal() {
    String queue = "q" + clients.size();
    IntStream.range(0, 4).forEach(number -> direct.send(queue, number));
    CompletableFuture<JsonObject> first = new CompletableFuture<>();
    Network network =
        (call, real) -> {
          if (call.route() == Route.EXTEND) {
            first.complete(call.payload().members());
          }
          return real.get();
        };
    through(Duration.ofSeconds(4), network).listen(queue, 4, Integer.class, number -> first.get());
    return first.orTimeout(WAIT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void results_shareCalls_unlessTheyAreLarge() {
    CompletableFuture<Void> firstAck = new CompletableFuture<>();
    List<JobHandle> jobs = direct.submitAll("q", IntStream.range(0, 40).boxed().toList());
    Selaras client =
        through((call, real) ->
            call.route() == Route.ACK ? firstAck.thenCompose(any -> real.get()) : real.get());
    client.work("q", 40, Integer.class, (number, job) -> "x".repeat(number < 5 ? 50_000 : 1));

    Eventually.holds(
        "a call is shared",
        WAIT,
        () -> bodies(Route.ACK).stream().anyMatch(it -> it.has("results")));
    firstAck.complete(null);

    assertThat(jobs).allMatch(job -> job.result(String.class, WAIT).startsWith("x"));
    assertThat(bodies(Route.ACK))
        .filteredOn(it -> it.has("results"))
        .allMatch(it -> it.toString().length() < 50_000);
  }

  @Test
  void progress_whileAReportIsUnderWay_isReplacedByTheLatest() {
    CompletableFuture<Void> allReported = new CompletableFuture<>();
    Selaras client =
        through((call, real) ->
            call.route() == Route.EXTEND ? allReported.thenCompose(any -> real.get()) : real.get());
    client.work(
        "q",
        1,
        Integer.class,
        (steps, job) -> {
          IntStream.rangeClosed(1, steps).forEach(job::progress);
          return allReported.complete(null);
        });

    direct.submit("q", 1_000).await(WAIT);

    assertThat(bodies(Route.EXTEND))
        .filteredOn(it -> it.has("progress"))
        .map(it -> it.get("progress").getAsInt())
        .containsExactly(1, 1_000);
  }

  @Test
  void parts_goInBatchesOfALimitedSize_beforeTheSeal() {
    recorded()
        .join(
            JoinOptions.in("joins"),
            parts ->
                IntStream.range(0, 1_200)
                    .forEach(i -> parts.submit("q", "x".repeat(i < 600 ? 1 : 2_000))));

    List<ApiCall> batches = calls.subList(1, calls.size() - 1);
    assertThat(batches).hasSizeBetween(3, 600).allMatch(it -> it.payload().length() < 300_000);
    assertThat(batches)
        .allMatch(it -> it.payload().members().getAsJsonArray("parts").size() <= 500);
    assertThat(calls.get(calls.size() - 1).target().template()).endsWith("/seal");
    assertThat(direct.queue("q").statistics().depth()).isEqualTo(1_200);
  }

  @Test
  void join_whosePartsMayNotBeStored_isNotSealed() {
    Selaras client =
        through(
            (call, real) -> call.target().template().endsWith("/parts") ? silence() : real.get());

    assertThatThrownBy(
            () -> client.join(JoinOptions.in("joins").withId("j"), parts -> parts.submit("q", 1)))
        .isInstanceOf(UnknownOutcomeException.class);

    assertThatThrownBy(() -> direct.join("joins", "j").results(String.class))
        .hasMessageContaining("not sealed");
  }

  @Test
  void resultThatAJoinHasDropped_isAnError() {
    JsonObject page =
        JsonParser.parseString("{parts:[{queue:q,job_id:a,state:succeeded,reason:result_dropped}]}")
            .getAsJsonObject();
    Selaras client =
        through((call, real) ->
            CompletableFuture.completedFuture(new Answer(200, page, Duration.ZERO, 0, 0)));

    assertThatThrownBy(() ->
            client
                .join("joins", "j")
                .parts()
                .map(it -> it.result(String.class))
                .forEach(result -> {}))
        .isInstanceOf(ResultDroppedException.class)
        .hasMessageContaining("job a of q");
  }
}
