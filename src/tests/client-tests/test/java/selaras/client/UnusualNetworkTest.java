package selaras.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.client.exceptions.RefusedException;
import selaras.client.exceptions.UnknownOutcomeException;
import selaras.client.http.wire.ScriptedServer;
import selaras.client.http.wire.ScriptedServer.Script;
import selaras.testing.Eventually;

/** Tests the client, as an application uses it, with gateways and options that are less common. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(60)
final class UnusualNetworkTest {
  private static final Duration WAIT = Duration.ofSeconds(20);
  private static final Options PATIENT = Options.defaults().withTimeout(WAIT);
  private static final String SENT = "{\"success\":true,\"queue\":\"a\",\"message_id\":\"m\"}";
  private static final String EVENTS = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n";
  private static final String EVENT = "id: 1\nevent: lost\ndata: {\"resource_id\":\"a\"}\n\n";

  private ScriptedServer server;
  private Selaras selaras;

  private void start(Options options, Script script) throws IOException {
    server = new ScriptedServer(script);
    selaras = Selaras.connect(server.address(), options);
  }

  @AfterEach
  void close() {
    selaras.close();
    server.close();
  }

  private static String problem(String type) {
    return "{\"type\":\"urn:selaras:problem:" + type + "\",\"title\":\"" + type + "\"}";
  }

  @Test
  void gatewayCompressesUnlessItIsTold_messageIsSent() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(SENT.getBytes(UTF_8));
    }
    start(
        PATIENT,
        call -> {
          boolean isPlain = call.head().contains("Accept-Encoding: identity");
          call.answer(200, isPlain ? SENT : packed.toString(ISO_8859_1));
        });
    assertThat(selaras.send("a", "b")).isEqualTo("m");
  }

  @Test
  void firewallDemandsAUserAgent_messageIsSent() throws IOException {
    start(PATIENT, call -> call.answer(call.head().contains("User-Agent: ") ? 200 : 403, SENT));
    assertThat(selaras.send("a", "b")).isEqualTo("m");
  }

  @Test
  void gatewayHasACache_readsDoNotComeFromIt() throws IOException {
    String hit = "{\"success\":true,\"key\":\"a\",\"value\":\"%s\"}";
    start(
        PATIENT,
        call ->
            call.answer(
                200, hit.formatted(call.head().contains("Control: no-cache") ? "new" : "old")));
    Eventually.holds(
        "read", WAIT, () -> selaras.cached("a", WAIT, String.class, () -> "").equals("new"));
  }

  @ParameterizedTest
  @ValueSource(ints = {404, 408, 421})
  void gatewayRefusesAllOnOneConnection_anotherOneIsOpened(int status) throws IOException {
    start(
        PATIENT,
        call ->
            call.answer(call.connection() == 1 ? status : 200, call.connection() == 1 ? "" : SENT));
    assertThat(selaras.send("a", "b")).isEqualTo("m");
  }

  @Test
  void serverClosesAConnectionJustAsItIsUsedAgain_messageIsSent() throws IOException {
    start(
        PATIENT,
        call -> {
          call.answer(200, SENT);
          call.in().read();
          call.socket().close();
        });
    for (int i = 0; i < 3; i++) {
      assertThat(selaras.send("a", "b")).isEqualTo("m");
    }
  }

  /** Loses the response to the first request, and passes the others to a script. */
  private static Script afterALostResponse(Script others) {
    return call -> {
      if (call.connection() == 1) {
        call.body();
        call.socket().close();
      } else {
        others.run(call);
      }
    };
  }

  @ParameterizedTest
  @CsvSource({"429, too-many-calls", "429, queue-busy", "401, unauthorized"})
  void repetitionIsTurnedAway_outcomeIsUnknown(int status, String type) throws IOException {
    start(
        Options.defaults().withTimeout(Duration.ofSeconds(3)),
        afterALostResponse(call -> call.answer(status, problem(type))));
    assertThatThrownBy(() -> selaras.send("a", "b")).isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void repetitionIsTurnedAwayOnce_nextOneTellsTheOutcome() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    start(
        PATIENT,
        afterALostResponse(call -> {
          boolean isFirst = calls.getAndIncrement() == 0;
          call.answer(isFirst ? 429 : 200, isFirst ? problem("too-many-calls") : SENT);
        }));
    assertThat(selaras.send("a", "b")).isEqualTo("m");
  }

  @Test
  void repetitionFindsTheQueueFull_isRefused() throws IOException {
    start(PATIENT, afterALostResponse(call -> call.answer(429, problem("queue-full"))));
    assertThatThrownBy(() -> selaras.send("a", "b")).isInstanceOf(RefusedException.class);
  }

  @Test
  void onlyAttemptIsTurnedAway_isRefused() throws IOException {
    start(PATIENT, call -> call.answer(429, problem("too-many-calls")));
    assertThatThrownBy(() -> selaras.send("a", "b")).isInstanceOf(RefusedException.class);
  }

  @Test
  void executorThrows_watchGoesOn() throws IOException {
    AtomicInteger offered = new AtomicInteger();
    start(
        PATIENT.withExecutor(task -> {
          offered.incrementAndGet();
          throw new IllegalStateException("the application has stopped");
        }),
        call -> call.write(EVENTS + EVENT));
    assertWatchGetsTheEvent();
    assertThat(offered).hasPositiveValue();
  }

  @Test
  void responseCannotBeRead_callFailsAtOnce() throws IOException {
    String odd = "{\"type\":\"urn:selaras:problem:x\",\"may_have_been_applied\":{}}";
    start(PATIENT, call -> call.answer(503, odd));
    assertThatThrownBy(() -> selaras.send("a", "b"))
        .isInstanceOf(UnknownOutcomeException.class)
        .hasRootCauseInstanceOf(UnsupportedOperationException.class);
  }

  private void assertWatchGetsTheEvent() {
    List<LockChange> changes = new CopyOnWriteArrayList<>();
    selaras.onChange("a", changes::add);
    Eventually.holds("delivered", WAIT, () -> !changes.isEmpty());
    assertThat(changes.getFirst().kind()).isEqualTo(LockChange.Kind.LOST);
  }

  @Test
  void supplierOfTheTokenFailsWithAnError_watchGoesOn() throws IOException {
    AtomicInteger tokens = new AtomicInteger();
    start(
        PATIENT.withToken(() -> {
          if (tokens.incrementAndGet() == 2) {
            throw new NoClassDefFoundError("of the vault's client");
          }
          return "t";
        }),
        afterALostResponse(call -> call.write(EVENTS + EVENT)));
    assertWatchGetsTheEvent();
  }

  @Test
  void gatewayAddsEventsOfItsOwn_watchGoesOn() throws IOException {
    start(PATIENT, call -> call.write(EVENTS + "data: ping\n\n" + EVENT));
    assertWatchGetsTheEvent();
  }
}
