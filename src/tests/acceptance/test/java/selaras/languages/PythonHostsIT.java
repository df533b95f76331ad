package selaras.languages;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The most demanding hosts. {@link PythonHostMatrixIT} has all of them. */
@Tag("faults")
final class PythonHostsIT {
  @ParameterizedTest
  @CsvSource({
    "GUNICORN_GEVENT_PRELOAD, NEWEST",
    "GUNICORN_GEVENT, OLDEST",
    "UWSGI, OLDEST",
    "UVICORN, NEWEST"
  })
  void host_survivesASilentNode(PythonHost host, PythonHost.Python python, @TempDir Path directory)
      throws Exception {
    host.survivesASilentNode(python, directory);
  }
}
