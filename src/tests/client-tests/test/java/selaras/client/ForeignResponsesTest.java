package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.exceptions.UnavailableException;
import selaras.client.http.wire.ScriptedServer;
import selaras.client.lease.LossReason;
import selaras.testing.Eventually;

/** The response of a gateway or of another service decides nothing. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("faults")
final class ForeignResponsesTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | <html>Please sign in</html>
          200 | {}
          200 | {"success":true,"message":"ok"}
          200 | {"value":"other","key":"a"}
          204 | ''
          302 | {"location":"/login"}
          401 | {"message":"Unauthorized"}
          403 | {"message":"Forbidden"}
          404 | {"message":"no such route"}
          404 | {"type":"about:blank","title":"Not Found","status":404}
          409 | {"type":{"a":1}}
          429 | {"message":"slow down"}
          502 | Bad Gateway
          """)
  void noCallSucceeds(int status, String body) throws IOException {
    Options options = Options.defaults().withTimeout(Duration.ofMillis(200));
    try (ScriptedServer gateway = new ScriptedServer(call -> call.answer(status, body));
        Selaras selaras = Selaras.connect(gateway.address(), options)) {
      assertThat(selaras.isReachable()).isFalse();
      assertThat(selaras.cached("a", WAIT, String.class, () -> "loaded")).isEqualTo("loaded");
      List<ThrowingCallable> calls =
          List.of(
              () -> selaras.evict("a"),
              () -> selaras.cache("a").evictAll(),
              () -> selaras.send("a", "b"),
              () -> selaras.tryLock("a"),
              () -> selaras.queue("a").redrive());
      for (ThrowingCallable call : calls) {
        assertThatThrownBy(call).isInstanceOf(UnavailableException.class);
      }
    }
  }

  @Test
  void gatewayLosesItsRouteForAMoment_lockIsKept() throws IOException {
    String granted = "{\"success\":true,\"lock_id\":\"l\",\"fencing_token\":1}";
    AtomicBoolean hasRoute = new AtomicBoolean(true);
    try (ScriptedServer gateway =
            new ScriptedServer(
                call -> call.answer(hasRoute.get() ? 200 : 404, hasRoute.get() ? granted : "{}"));
        Selaras selaras =
            Selaras.connect(
                gateway.address(), Options.defaults().withLease(Duration.ofSeconds(6)))) {
      HeldLock lock = selaras.lock("a", WAIT);
      AtomicBoolean wasRefused = new AtomicBoolean();
      lock.onLost(why -> wasRefused.set(why == LossReason.REFUSED));
      hasRoute.set(false);
      Eventually.holds(
          "the renewal is repeated",
          WAIT,
          () -> gateway.calls().stream().filter(it -> it.path().equals("/lock/renew")).count() > 1);
      hasRoute.set(true);
      assertThat(wasRefused).isFalse();
    }
  }
}
