import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** The ports of the servers that local-cache.sh has started on 127.0.0.1. */
final class Servers {
  static final String HOST = "127.0.0.1";
  static final List<Integer> NODES = ports("HTTP_PORT", 0, 3);
  static final List<Integer> REDIS = ports("REDIS_PORT", 0, 3);
  static final List<Integer> SENTINELS = ports("REDIS_PORT", 3, 3);
  static final List<Integer> HAZELCAST = ports("HAZELCAST_PORT", 0, 2);

  private Servers() {}

  private static List<Integer> ports(String variable, int offset, int count) {
    int first = Integer.parseInt(System.getenv(variable)) + offset;
    return IntStream.range(first, first + count).boxed().toList();
  }

  /**
   * Returns addresses.
   *
   * @param route the port at which a client reaches the server with the given one
   */
  static String[] addresses(String scheme, List<Integer> ports, IntUnaryOperator route) {
    return ports.stream()
        .map(port -> scheme + HOST + ":" + route.applyAsInt(port))
        .toArray(String[]::new);
  }
}
