package selaras.languages;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every host of Python applications, on the oldest and the newest supported Python. */
@Tag("release")
@Tag("archive")
final class PythonHostMatrixIT {
  static Stream<Arguments> hosts() {
    return Stream.of(PythonHost.values())
        .flatMap(host -> host.pythons().map(it -> Arguments.of(host, it)));
  }

  @ParameterizedTest
  @MethodSource("hosts")
  void host_survivesASilentNode(PythonHost host, PythonHost.Python python, @TempDir Path directory)
      throws Exception {
    host.survivesASilentNode(python, directory);
  }
}
