package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import selaras.cli.cluster.RedisSetupChecks.Reader;

/** Gets a report from the first of the nodes that can read it from Redis. */
final class RedisReaders {
  static final String NO_NODE = "no node reaches Redis";

  interface Report<T> {
    T from(Reader node) throws IOException;
  }

  private RedisReaders() {}

  /**
   * @param otherwise gets the reason for which the last node has failed
   */
  static <T> T askInTurn(List<Reader> nodes, Report<T> report, Function<String, T> otherwise) {
    String obstacle = NO_NODE;
    for (Reader node : nodes) {
      try {
        return report.from(node);
      } catch (IOException e) {
        obstacle = String.valueOf(e.getMessage());
      }
    }
    return otherwise.apply(obstacle);
  }

  /** Returns the body of a successful response. */
  static JsonObject read(Reader node, String path) throws IOException {
    var response = node.get(path);
    if (response.status() != 200) {
      throw new IOException("a node responded with status " + response.status());
    }
    return response.body();
  }
}
