package selaras.web.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Checks that the server keeps an idle connection for longer than load balancers do. Otherwise a
 * balancer sends a request on a connection that the server is closing, and answers 502.
 */
final class IdleTimeoutTest {
  private static final String KEY =
      "configs.config.server-config.network-config.protocols.protocol.http-listener.http.timeout-seconds";

  /** The time in seconds for which the most patient of the common balancers reuses a connection. */
  private static final int LONGEST_REUSE = 600;

  @Test
  void server_isMorePatientThanBalancers() throws IOException {
    assertThat(Files.readAllLines(Path.of("payara/preboot.asadmin")))
        .filteredOn(line -> line.startsWith("set " + KEY + "="))
        .singleElement()
        .satisfies(line ->
            assertThat(Integer.parseInt(line.substring(line.indexOf('=') + 1)))
                .isGreaterThan(LONGEST_REUSE));
  }
}
