package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.http.wire.ScriptedServer;
import selaras.client.http.wire.ScriptedServer.Call;
import selaras.client.http.wire.ScriptedServer.Script;
import selaras.testing.Eventually;

/**
 * Tests calls to a single address whose connections die, and many calls at once. The clock of the
 * timeouts moves only when a test says so. Thus no attempt is ever old enough to count as lost.
 */
@Timeout(120)
final class HttpTransportTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final CallTimeouts PATIENT =
      CallTimeouts.of(Duration.ofHours(3), Duration.ofHours(1));
  private static final CallTimeouts POLL =
      new CallTimeouts(Duration.ofHours(2), Duration.ofHours(1), true, false);
  private static final CallTimeouts HASTY = CallTimeouts.of(WAIT, Duration.ofMillis(50));
  private static final CallTimeouts OF_CACHE = CallTimeouts.of(Duration.ofSeconds(1));
  private static final String SUCCESS = "{\"success\":true,\"lock_id\":1,\"queue\":1,\"key\":1}";
  private static final int IDLE = 20;
  private static final int SLOTS = 100;
  private static final int CONNECTIONS = 4;

  /** Tasks of the client wait here while {@link #holdsTasks} is set. */
  private final BlockingQueue<Runnable> heldTasks = new LinkedBlockingQueue<>();

  /** The latest of them, by the thread that submitted it. */
  private final Map<Thread, Runnable> lastHeld = new ConcurrentHashMap<>();

  private final List<Call> ignored = new CopyOnWriteArrayList<>();
  private volatile boolean holdsTasks;
  private volatile boolean isSilent = true;
  private final DelayedTasks delayedTasks = new DelayedTasks(Optional.of(this::execute));
  private final AtomicLong clock = new AtomicLong();
  private ScriptedServer server;
  private HttpTransport transport;

  /** The connections up to this number are dead. */
  private volatile int deadUpTo;

  private void start(Script script) throws IOException {
    server = new ScriptedServer(script);
    transport =
        new HttpTransport(
            ServiceNodes.inOrder(List.of(URI.create(server.address()))),
            delayedTasks,
            clock::get,
            Optional::empty,
            Optional.empty());
  }

  private void execute(Runnable task) {
    if (holdsTasks) {
      lastHeld.put(Thread.currentThread(), task);
      heldTasks.add(task);
    } else {
      Thread.ofVirtual().start(task);
    }
  }

  @AfterEach
  void close() {
    transport.close();
    delayedTasks.close();
    server.close();
  }

  private CompletableFuture<Answer> post(String path, CallTimeouts timeouts) {
    return transport.send(ApiCall.post(WrittenCalls.target(path), new JsonObject()), timeouts);
  }

  /** Leaves idle connections in the pool, whose requests go to the given script from then on. */
  private void startWithDeadConnections(Script dead) throws IOException {
    CountDownLatch together = new CountDownLatch(IDLE);
    start(call -> {
      call.body();
      together.countDown();
      together.await();
      if (call.connection() <= deadUpTo) {
        dead.run(call);
      } else {
        call.respond(200, SUCCESS);
      }
    });
    Stream.generate(() -> post("/lock", POLL)).limit(IDLE).toList().forEach(it -> it.join());
    deadUpTo = server.accepted();
  }

  private long requestsOnDeadConnections() {
    return server.calls().stream().filter(call -> call.connection() <= deadUpTo).count() - IDLE;
  }

  @ParameterizedTest
  @ValueSource(strings = {"/queue/produce/a", "/lock/renew", "/cache"})
  void idleConnectionsAreSilent_callTakesANewOne_andTheOthersAreClosed(String path)
      throws IOException {
    startWithDeadConnections(call -> {});
    assertThat(post(path, HASTY).join().isSuccess()).isTrue();
    assertThat(requestsOnDeadConnections()).isLessThanOrEqualTo(1);
    Eventually.holds("closed", WAIT, () -> server.open() < IDLE / 2);
  }

  @Test
  void idleConnectionsAreSilent_waitTakesANewOne() throws IOException {
    startWithDeadConnections(call -> {});
    assertThat(post("/lock", CallTimeouts.ofWait(WAIT)).join().isSuccess()).isTrue();
  }

  @Test
  void idleConnectionsAreReset_callTakesANewOne() throws IOException {
    startWithDeadConnections(call -> call.socket().close());
    assertThat(post("/lock/renew", PATIENT).join().isSuccess()).isTrue();
    assertThat(requestsOnDeadConnections()).isOne();
  }

  @Test
  void consumeIsSilent_isRepeatedOnlyWhenItIsLost() throws IOException {
    startWithDeadConnections(call -> {});
    CompletableFuture<Answer> answer = transport.send(ApiCall.get(Route.CONSUME.of("a")), HASTY);
    Eventually.holds("the others are closed", WAIT, () -> server.open() < IDLE / 2);
    assertThat(answer).isNotDone();
    clock.addAndGet(Duration.ofSeconds(6).toNanos());
    assertThat(answer.join().isSuccess()).isTrue();
  }

  @Test
  void longWait_isReplacedBeforeItIsClosed() throws IOException {
    List<Integer> openAtRequest = new CopyOnWriteArrayList<>();
    start(call -> {
      call.body();
      openAtRequest.add(server.open());
    });
    post("/lock", CallTimeouts.ofWait(WAIT));
    Eventually.holds("sent", WAIT, () -> openAtRequest.size() == 1);
    clock.addAndGet(Duration.ofSeconds(6).toNanos());
    Eventually.holds("replaced", WAIT, () -> openAtRequest.size() == 2 && server.open() == 1);
    assertThat(openAtRequest).containsExactly(1, 2);
  }

  @Test
  void manyCallsOfOneKindAreOpen_otherKindsGoOn() throws IOException {
    startIgnoringSilentPaths();
    for (int i = 0; i < 600; i++) {
      post("/queue/consume/silent", POLL);
      Stream.of("/cache", "/queue/produce", "/queue/ack")
          .forEach(it -> post(it + "/silent", PATIENT));
    }
    assertThat(post("/queue/consume/a", POLL).join().isSuccess()).isTrue();
    for (String path : List.of("/lock/renew", "/queue/extend/a", "/lock")) {
      assertThat(post(path, PATIENT).join().isSuccess()).isTrue();
    }
  }

  private void startIgnoringSilentPaths() throws IOException {
    start(call -> {
      call.body();
      if (!isSilent || !call.path().endsWith("/silent")) {
        call.respond(200, SUCCESS);
      } else {
        ignored.add(call);
      }
    });
  }

  private void startWithAllSlotsTaken() throws IOException {
    startIgnoringSilentPaths();
    IntStream.range(0, SLOTS).forEach(slot -> post("/queue/produce/silent", PATIENT));
    Eventually.holds("sent", WAIT, () -> ignored.size() == CONNECTIONS);
  }

  @Test
  void callTimesOutWaitingForAConnection_closesNoOther() throws Exception {
    startIgnoringSilentPaths();
    IntStream.range(0, CONNECTIONS).forEach(slot -> post("/queue/produce/silent", PATIENT));
    Eventually.holds("sent", WAIT, () -> server.calls().size() == CONNECTIONS);
    post("/lock", PATIENT).join(); // leaves an idle connection
    CompletableFuture<Answer> late =
        post("/queue/produce/a", CallTimeouts.of(Duration.ofMillis(90)));
    clock.addAndGet(Duration.ofMillis(90).toNanos());

    assertThatThrownBy(late::join).hasCauseInstanceOf(NoAnswerException.class);
    assertThat(post("/lock", PATIENT)).succeedsWithin(WAIT);
    assertThat(server.calls().getLast().connection())
        .isEqualTo(server.calls().get(CONNECTIONS).connection());
  }

  @Test
  void callHasTimedOutInLine_isNotSentWhenItsTurnComes() throws Exception {
    startWithAllSlotsTaken();
    holdsTasks = true;
    CompletableFuture<Answer> late =
        post("/queue/produce/late", CallTimeouts.of(Duration.ofMillis(1)));
    clock.addAndGet(Duration.ofSeconds(1).toNanos());
    while (!lastHeld.containsKey(Thread.currentThread())) {
      heldTasks.take().run(); // the calls that wait for a connection have timers too
    }
    Runnable report = lastHeld.get(Thread.currentThread());
    holdsTasks = false;
    isSilent = false;
    for (Call call : ignored) {
      call.respond(200, SUCCESS); // frees a slot and a connection
    }
    assertThat(post("/queue/produce/next", PATIENT)).succeedsWithin(WAIT);
    report.run();
    assertThat(late).isCompletedExceptionally();
    assertThat(server.calls()).map(Call::path).doesNotContain("/queue/produce/late");
  }

  /** Lets the clock pass some seconds, and runs the next timer of the only call. */
  private void wakeAfter(int seconds) throws InterruptedException {
    Runnable timer = heldTasks.take();
    clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
    timer.run();
  }

  @Test
  void responseArrivesSlowly_isNotRequestedAgain() throws Exception {
    // more than the sockets hold, so that the client has read some of it when the write returns
    String part = " ".repeat(16 << 20);
    start(call -> {});
    holdsTasks = true;
    CompletableFuture<Answer> answer = transport.send(ApiCall.get(Route.CONSUME.of("a")), HASTY);
    Eventually.holds("sent", WAIT, () -> server.calls().size() == 1);
    Call first = server.calls().getFirst();
    first.write("HTTP/1.1 200 OK\r\n\r\n" + part);
    wakeAfter(7);
    holdsTasks = false;
    first.write(SUCCESS);
    first.socket().close();
    assertThat(answer).succeedsWithin(WAIT).matches(it -> !it.isToRepetition());
  }

  @Test
  void largeRequestTakesLong_isNotStartedAgain() throws Exception {
    start(Call::body);
    holdsTasks = true;
    ApiCall large =
        WrittenCalls.call(
            "POST", "/queue/produce/a", "{\"a\":\"%s\"}".formatted(" ".repeat(1 << 20)));
    CompletableFuture<Answer> answer = transport.send(large, HASTY);
    Eventually.holds("sent", WAIT, () -> server.calls().size() == 1);
    wakeAfter(7);
    holdsTasks = false;
    server.calls().getFirst().respond(200, SUCCESS);
    assertThat(answer).succeedsWithin(WAIT).matches(it -> !it.isToRepetition());
  }

  private List<CompletableFuture<Answer>> readCache(int keys) {
    return IntStream.range(0, keys)
        .mapToObj(key -> transport.send(ApiCall.get(Route.CACHE_KEY.of("" + key)), OF_CACHE))
        .toList();
  }

  @Test
  void cacheReadsWaitBehindOthersThatSucceed_theirTimeoutDoesNotCountThat() throws IOException {
    int waves = 10;
    Semaphore responses = new Semaphore(1, true);
    Map<String, CompletableFuture<Void>> turns = new ConcurrentHashMap<>(); // shared by retries
    start(call -> {
      turns
          .computeIfAbsent(
              call.path(),
              any ->
                  CompletableFuture.runAsync(
                      responses::acquireUninterruptibly, Thread::startVirtualThread))
          .join();
      call.answer(200, SUCCESS);
    });
    readCache(1).getFirst().join(); // finds out that there is no link
    List<CompletableFuture<Answer>> reads = readCache(waves * SLOTS);
    Semaphore ended = new Semaphore(0);
    reads.forEach(read -> read.whenComplete((answer, failure) -> ended.release()));
    for (int wave = 0; wave < waves; wave++) {
      clock.addAndGet(Duration.ofMillis(400).toNanos());
      responses.release(SLOTS);
      ended.acquireUninterruptibly(SLOTS);
    }
    assertThat(reads).allMatch(read -> read.join().isSuccess());
  }

  @Test
  void cacheIsSilent_readsInLineFailAfterThreeSeconds_andLaterOnesAfterOne() throws IOException {
    start(call -> {});
    List<CompletableFuture<Answer>> first = readCache(5 * SLOTS);
    assertFailAfter(1, first.subList(0, SLOTS));
    assertThat(first.subList(SLOTS, first.size())).noneMatch(CompletableFuture::isDone);
    assertFailAfter(2, first);
    assertFailAfter(1, readCache(5 * SLOTS));
  }

  private void assertFailAfter(int seconds, List<CompletableFuture<Answer>> reads) {
    clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
    for (CompletableFuture<Answer> read : reads) {
      assertThatThrownBy(read::join).hasCauseInstanceOf(NoAnswerException.class);
    }
  }

  @Test
  void eventStream_skipsPagesOfOthers_andContinuesAfterTheLastEvent() throws Exception {
    String events = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream;charset=UTF-8\r\n\r\n";
    List<String> responses =
        List.of(
            "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\nid: 9\ndata: {}\n\n",
            events + "id: 1\r\ndata: {}\r\n\r\nid: 2\ndata: {",
            events + "id: 2\rdata: {}\r\r");
    start(call -> {
      if (call.connection() <= responses.size()) {
        call.write(responses.get(call.connection() - 1));
        call.socket().close();
      }
    });
    BlockingQueue<ServerEvent> received = new LinkedBlockingQueue<>();
    transport.follow(ApiCall.get(Target.of("/locks/events")), received::add);
    List<String> ids = List.of(received.take().id(), received.take().id());
    assertThat(ids).containsExactly("1", "2");
    assertThat(server.calls()).map(Call::head).element(2).asString().contains("Last-Event-ID: 1");
  }
}
