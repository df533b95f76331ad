import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * The program that suffers the faults of {@link Staleness}. Each key of each cache has a thread
 * that reads it every 10 ms. The arguments are pairs of a server's port and the port of its link.
 *
 * <p>For each line of input, it prints for each key of the last line when the last read began that
 * returned the old value, and whether the latest read did so. Then it reads the keys that
 * begin with the new line, unless it is empty.
 */
final class ReadingProgram {
  static final int KEYS = 50;

  private static final Map<String, String> STATES = new ConcurrentHashMap<>();
  private static volatile String prefix = "";

  private ReadingProgram() {}

  public static void main(String[] args) throws IOException {
    Map<Integer, Integer> links = new HashMap<>();
    for (int i = 0; i < args.length; i += 2) {
      links.put(Integer.valueOf(args[i]), Integer.valueOf(args[i + 1]));
    }
    List<Contender> caches = Contender.shared(port -> links.getOrDefault(port, port));
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String before = prefix;
      prefix = line.isEmpty() ? "none" : line;
      STATES.forEach((key, state) -> System.out.print(key.startsWith(before) ? key + state : ""));
      System.out.println();
      for (Contender cache : caches) {
        for (int i = 0; i < KEYS && !line.isEmpty(); i++) {
          String key = line + cache.name() + i;
          Thread.ofVirtual().start(() -> read(cache, key));
        }
      }
    }
    System.exit(0);
  }

  private static void read(Contender cache, String key) {
    long lastOld = 0;
    while (key.startsWith(prefix)) {
      long begun = System.nanoTime();
      try {
        boolean isOld = "old".equals(cache.get(key));
        lastOld = isOld ? begun : lastOld;
        STATES.put(key, " " + lastOld + " " + isOld + ",");
      } catch (RuntimeException unavailable) {
        STATES.put(key, " " + lastOld + " false,");
      }
      LockSupport.parkNanos(10_000_000);
    }
  }
}
