package selaras.queue.redis;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import selaras.testing.RealRedis;

/** Counts the commands that Redis runs, including those of scripts. */
final class CommandCounts {
  private static final Pattern CALLS = Pattern.compile("cmdstat_(\\w+):calls=(\\d+)");

  private CommandCounts() {}

  static Map<String, Integer> during(RealRedis redis, Runnable action) {
    try (Jedis client = new Jedis(redis.uri())) {
      client.configResetStat();
      action.run();
      Map<String, Integer> counts = new TreeMap<>();
      CALLS
          .matcher(client.info("commandstats"))
          .results()
          .forEach(it -> counts.put(it.group(1), Integer.valueOf(it.group(2))));
      return counts;
    }
  }
}
