package selaras.store.redis;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cases on the servers in {@code selaras.window.servers}, which {@code .ci/run} installs.
 */
@Tag("release")
@ParameterizedClass(name = "{0}")
@MethodSource("programs")
final class SyncWindowVersionsIT extends SyncWindowCases {
  SyncWindowVersionsIT(String program) {
    super(program);
  }

  static Stream<String> programs() {
    String programs = System.getProperty("selaras.window.servers", "");
    assumeFalse(programs.isEmpty(), "selaras.window.servers names no programs");
    return Stream.of(programs.split(","));
  }
}
