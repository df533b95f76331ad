package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.http.wire.ScriptedServer;
import selaras.testing.Eventually;

/** A node that refuses the token of a client is of no use to it. */
final class ReachableTest {
  @ParameterizedTest
  @CsvSource({"200, true", "401, false", "403, true", "429, true"})
  void isReachable_dependsOnTheToken(int status, boolean isReachable) throws IOException {
    AtomicInteger current = new AtomicInteger(200);
    try (ScriptedServer node = new ScriptedServer(call -> answer(call, current.get()));
        Selaras selaras = Selaras.connect(node.address(), Options.defaults())) {
      // in a cold JVM on a busy machine, the first call can outlast the two seconds of the check
      Eventually.holds("the client has connected", selaras::isReachable);
      current.set(status);

      assertThat(selaras.isReachable()).isEqualTo(isReachable);
    }
  }

  private static void answer(ScriptedServer.Call call, int status) throws IOException {
    call.answer(
        status,
        status == 200 ? "{\"success\":true,\"locks\":[]}" : "{\"type\":\"urn:selaras:problem:a\"}");
  }
}
