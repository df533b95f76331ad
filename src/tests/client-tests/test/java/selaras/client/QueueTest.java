package selaras.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static selaras.client.StubCluster.WAIT;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.http.Answer;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Route;
import selaras.client.http.WrittenCalls;
import selaras.testing.Eventually;

/** Tests sending and handling messages with an in-memory queue. */
final class QueueTest {
  /**
   * The lease of messages. It is so long that it cannot expire during a test, even on a busy
   * machine.
   */
  private static final Duration LEASE = Duration.ofHours(1);

  /**
   * The age of a message whose request is so old that its lease is extended as soon as its handler
   * starts.
   */
  private static final Duration OLD = Duration.ofMinutes(25);

  private static final CompletableFuture<Answer> UNAVAILABLE =
      CompletableFuture.completedFuture(new Answer(503, new JsonObject(), Duration.ZERO, 0, 0));

  private static final Executor VIRTUAL = Executors.newVirtualThreadPerTaskExecutor();

  /** The logger of the client, which is quiet here since the tests cause failures on purpose. */
  private static final Logger LOG = Logger.getLogger("selaras.client");

  private final WatchedQueue queue = new WatchedQueue();
  private final Options options = Options.defaults().withLease(LEASE).withWorkers(VIRTUAL);
  private final Selaras selaras = queue.client(options);
  private final List<Mail> handled = new CopyOnWriteArrayList<>();

  record Mail(String to) {}

  @BeforeEach
  void logLess() {
    LOG.setLevel(Level.SEVERE);
  }

  @AfterEach
  void close() {
    selaras.close();
    LOG.setLevel(null);
  }

  @Test
  void send_withOptions_sendsThemUnderARequestId() {
    SendOptions later =
        SendOptions.defaults().withKey("k").withDelay(Duration.ofSeconds(2)).withDedupId("d");
    assertThat(selaras.send("mails", new Mail("ann"), later)).isNotEmpty();
    assertThat(queue.requests("produce").get(0))
        .matches(
            "/queue/produce/mails \\{\"messages\":\\[\\{\"message\":\\{\"to\":\"ann\"},\"key\":\"k\","
                + "\"dedup_id\":\"d\",\"delay_ms\":2000}],\"request_id\":\"own\"}");
  }

  @Test
  void listen_handlerReturns_messageIsAcknowledged() {
    selaras.listen("mails", 1, Mail.class, handled::add);
    selaras.send("mails", new Mail("ann"));
    selaras.send("mails", new Mail("bob"));
    Eventually.holds("done", WAIT, () -> queue.requests("ack").size() == 2);
    assertThat(handled).containsExactly(new Mail("ann"), new Mail("bob"));
    assertThat(queue.requests("ack").get(0)).contains("receipt", "request_id");
    assertThat(queue.requests("nack")).isEmpty();
  }

  @Test
  void listen_closedBeforeItsFirstResponse_givesUpItsTurn() {
    queue.losesPolls = true;
    var listener = selaras.listen("mails", 1, Mail.class, handled::add);
    Eventually.holds("it polls", WAIT, () -> !queue.requests("consume").isEmpty());

    listener.close();

    Eventually.holds("it tells the cluster", WAIT, () -> !queue.requests("heartbeat").isEmpty());
    assertThat(queue.requests("heartbeat")).singleElement().asString().contains("\"closed\":true");
  }

  @Test
  void listen_closedOnAQueueWithoutTurns_sendsNoHeartbeat() {
    var listener = selaras.listen("mails", 1, Mail.class, handled::add);
    selaras.send("mails", new Mail("ann"));
    Eventually.holds("done", WAIT, () -> !handled.isEmpty());

    listener.close();

    assertThat(queue.requests("heartbeat")).isEmpty();
  }

  @Test
  void listen_handlerThrowsOrCannotRead_messageIsGivenBack() {
    selaras.listen(
        "mails",
        1,
        Mail.class,
        mail -> {
          throw new IOException("meant to fail");
        });
    selaras.sendAll("mails", List.of(new Mail("ann"), "no mail"));
    Eventually.holds("given back", WAIT, () -> nacksOfFirstDeliveries().size() == 2);
    assertThat(nacksOfFirstDeliveries()).noneMatch(one -> one.contains("delay_ms"));
    assertThat(queue.requests("ack")).isEmpty();
  }

  private List<String> nacksOfFirstDeliveries() {
    return queue.requests("nack").stream().filter(one -> one.contains(".1.")).toList();
  }

  @Test
  void listen_acknowledgementFails_redeliveredMessageIsOnlyAcknowledged() {
    queue.losesAcknowledgements = true;
    selaras.listen("mails", 1, Mail.class, handled::add);
    selaras.send("mails", new Mail("ann"));
    Eventually.holds("redelivered", WAIT, () -> queue.requests("ack").size() > 1);
    queue.losesAcknowledgements = false;
    selaras.send("mails", new Mail("bob"));
    Eventually.holds("done", WAIT, () -> handled.contains(new Mail("bob")));
    assertThat(handled).containsExactly(new Mail("ann"), new Mail("bob"));
  }

  @Test
  void listen_allThreadsWork_nothingIsFetched() {
    CountDownLatch end = new CountDownLatch(1);
    selaras.sendAll("mails", List.of(new Mail("ann"), new Mail("bob"), new Mail("cy")));
    selaras.listen(
        "mails",
        2,
        Mail.class,
        mail -> {
          handled.add(mail);
          end.await();
        });
    Eventually.holds("two at work", WAIT, () -> handled.size() == 2);
    assertThat(queue.requests("consume")).hasSize(1).allMatch(one -> one.contains("\"max\":2"));
    end.countDown();
    Eventually.holds("all done", WAIT, () -> handled.size() == 3);
  }

  @Test
  void listen_handlerWorksOn_leaseIsExtended() {
    queue.age = OLD;
    selaras.listen(
        "mails",
        1,
        Mail.class,
        mail -> Eventually.holds("extended", WAIT, () -> !queue.requests("extend").isEmpty()));
    selaras.send("mails", new Mail("ann"));
    Eventually.holds("done", WAIT, () -> !queue.requests("ack").isEmpty());
  }

  @Test
  void listen_leaseIsLostAtWork_handlerIsInterrupted() {
    queue.age = OLD;
    queue.refusesToExtend = true;
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    selaras.listen("mails", 1, Mail.class, mail -> awaitInterruption(interrupted));
    selaras.send("mails", new Mail("ann"));
    assertThat(interrupted.join()).isTrue();
    Eventually.holds("given back", WAIT, () -> !queue.requests("nack").isEmpty());
  }

  @Test
  void listen_handlerSwallowsTheLossOfItsLease_messageIsNotAcknowledged() {
    queue.age = OLD;
    queue.refusesToExtend = true;
    selaras.listen(
        "mails",
        1,
        Mail.class,
        mail -> {
          while (!Thread.interrupted()) {
            LockSupport.park();
          }
        });
    selaras.send("mails", new Mail("ann"));
    Eventually.holds(
        "failed", WAIT, () -> queue.requests("nack").toString().contains("lease was lost"));
    assertThat(queue.requests("ack")).isEmpty();
  }

  private static void awaitInterruption(CompletableFuture<Boolean> interrupted)
      throws InterruptedException {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      interrupted.complete(true);
      throw e;
    }
  }

  @Test
  void listen_leaseMayBeOver_messageIsNotBegunBeforeItIsExtended() {
    queue.age = LEASE;
    queue.refusesToExtend = true;
    selaras.listen("mails", 1, Mail.class, handled::add);
    selaras.send("mails", new Mail("ann"));
    Eventually.holds("given back", WAIT, () -> !queue.requests("nack").isEmpty());
    assertThat(queue.requests("nack").get(0)).contains("\"untried\":true");
    assertThat(handled).isEmpty();
    queue.refusesToExtend = false;
    Eventually.holds("done", WAIT, () -> !queue.requests("ack").isEmpty());
    assertThat(handled).containsExactly(new Mail("ann"));
  }

  @Test
  void listen_executorRefuses_messageIsGivenBackAndFetchedAgain() {
    Queue<Executor> refusing = new ConcurrentLinkedQueue<>();
    refusing.add(task -> {
      throw new RejectedExecutionException("for once");
    });
    Executor threads = task -> Optional.ofNullable(refusing.poll()).orElse(VIRTUAL).execute(task);
    Selaras other = queue.client(options.withWorkers(threads));
    other.listen("mails", 1, Mail.class, handled::add);
    other.send("mails", new Mail("ann"));
    Eventually.holds("done", WAIT, () -> !queue.requests("ack").isEmpty());
    assertThat(queue.requests("nack")).hasSize(1).allMatch(one -> one.contains("untried"));
    assertThat(handled).containsExactly(new Mail("ann"));
    other.close();
  }

  @Test
  void listen_messageWaitsForAThread_itsLeaseIsExtended() {
    queue.age = OLD;
    List<Runnable> waiting = new CopyOnWriteArrayList<>();
    try (Selaras busy = queue.client(options.withWorkers(waiting::add))) {
      busy.listen("mails", 1, Mail.class, handled::add);
      busy.send("mails", new Mail("ann"));
      Eventually.holds("extended", WAIT, () -> !queue.requests("extend").isEmpty());
      assertThat(handled).isEmpty();
    }
  }

  @Test
  void listen_serviceRefuses_asksAgain() {
    queue.refuseOnce(429);
    queue.refuseOnce(403);
    selaras.listen("mails", 1, Mail.class, handled::add);
    selaras.send("mails", new Mail("ann"));
    Eventually.holds("done", WAIT, () -> !queue.requests("ack").isEmpty());
  }

  @Test
  void sendAndListen_overHttp_eachCallIsRepeatedAsItWas() throws IOException {
    Map<String, CompletableFuture<Answer>> known = new ConcurrentHashMap<>();
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.setExecutor(VIRTUAL);
    node.createContext("/", exchange -> answerTheSecondTime(exchange, known));
    node.start();
    String address = "http://127.0.0.1:" + node.getAddress().getPort();
    AtomicInteger asked = new AtomicInteger();
    Options its = options.withTimeout(WAIT).withToken(() -> token(asked.getAndIncrement()));
    try (Selaras remote = Selaras.connect(address, its)) {
      remote.send("my mails", new Mail("ann"));
      remote.listen("my mails", 3, Mail.class, handled::add);
      Eventually.holds("done", WAIT, () -> queue.requests("ack").size() == 1);
    } finally {
      node.stop(0);
    }
    assertThat(handled).containsExactly(new Mail("ann"));
    assertThat(queue.requests("produce")).hasSize(1);
  }

  private static String token(int number) {
    if (number == 0) {
      throw new IllegalStateException("there is none for once");
    }
    return "token";
  }

  private void answerTheSecondTime(
      HttpExchange exchange, Map<String, CompletableFuture<Answer>> known) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      ApiCall call =
          WrittenCalls.call(exchange.getRequestMethod(), "" + exchange.getRequestURI(), body);
      Answer answer = known.compute("" + call + body, (same, last) -> answer(call, last)).join();
      byte[] text = StubNode.text(answer).getBytes(UTF_8);
      exchange.sendResponseHeaders(answer.status(), text.length);
      exchange.getResponseBody().write(text);
    }
  }

  /**
   * Returns 503 for the first attempt of each call. After that, a call with a body is carried out
   * once, and its retries get the same response.
   */
  private CompletableFuture<Answer> answer(ApiCall call, CompletableFuture<Answer> last) {
    if (call.route() == Route.RECEIVE) {
      return ReceiveOverHttp.of(queue, call);
    } else if (last == null) {
      return UNAVAILABLE;
    }
    boolean isDone = last != UNAVAILABLE && !call.payload().isNone();
    return isDone ? last : queue.send(call, CallTimeouts.of(WAIT));
  }

  @Test
  void close_messageIsNotBegun_isGivenBackUntried() {
    List<Runnable> waiting = new CopyOnWriteArrayList<>();
    Selaras busy = queue.client(options.withWorkers(waiting::add));
    busy.listen("mails", 1, Mail.class, handled::add);
    busy.send("mails", new Mail("ann"));
    Eventually.holds("fetched", WAIT, () -> !waiting.isEmpty());

    busy.close();

    Eventually.holds("given back", WAIT, () -> !queue.requests("nack").isEmpty());
    assertThat(queue.requests("nack")).hasSize(1).allMatch(one -> one.contains("untried"));
    waiting.forEach(Runnable::run);
    assertThat(handled).isEmpty();
  }

  @Test
  void close_handlerIsAtWork_isInterruptedAndItsMessageGivenBack() {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    selaras.listen(
        "mails",
        1,
        Mail.class,
        mail -> {
          begun.complete(true);
          awaitInterruption(interrupted);
        });
    selaras.send("mails", new Mail("ann"));
    begun.join();

    selaras.close();

    assertThat(interrupted.join()).isTrue();
    Eventually.holds("given back", WAIT, () -> !queue.requests("nack").isEmpty());
    assertThat(queue.requests("nack").get(0)).contains("\"untried\":true");
  }

  @Test
  void closeOfSubscription_fetchesNoMore() {
    Subscription worker = selaras.listen("mails", 1, Mail.class, handled::add);
    Eventually.holds("waits", WAIT, () -> queue.waiting() == 1);
    worker.close();
    Eventually.holds("hung up", WAIT, () -> queue.waiting() == 0);
    int asked = queue.requests("consume").size();
    selaras.send("mails", new Mail("ann"));
    assertThat(handled).isEmpty();
    assertThat(queue.requests("consume")).hasSize(asked);
  }
}
