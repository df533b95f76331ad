import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * What wrk cannot measure of Selaras or etcd, both driven by the same code; beside-etcd.sh runs it:
 *
 * <pre>
 *   java BesideEtcd.java hand-over SYSTEM CHAINS URL...   ms from each release to the next grant
 *   java BesideEtcd.java fail-over SYSTEM PID SIGNAL URL  sends it to PID; longest ms without a grant
 * </pre>
 *
 * SYSTEM is selaras or etcd. etcd must have the leases 1 to 51, one for each caller.
 */
final class BesideEtcd {
  static final int WAITERS = 50;
  static final int WARM_UP_CHAINS = 100;
  static final Duration CALL_LIMIT = Duration.ofSeconds(30);

  /** One HTTP call; without a body it is a GET. */
  record Call(String path, String body) {}

  /** How a system is asked for a lock. Callers are numbered from 1. */
  sealed interface Dialect {
    /** Waits if it is held. */
    Call lock(String resource, int caller);

    Call unlock(String resource, int caller);

    /** Shows the holder and the waiters. */
    Call look(String resource);

    /** The member that the answer to look has once for each of them. */
    String one();
  }

  record Selaras() implements Dialect {
    public Call lock(String resource, int caller) {
      return new Call("/lock", body(resource, caller, ",\"wait_ms\":30000"));
    }

    public Call unlock(String resource, int caller) {
      return new Call("/unlock", body(resource, caller, ""));
    }

    public Call look(String resource) {
      return new Call("/lock/" + resource, null);
    }

    public String one() {
      return "\"holder_id\"";
    }

    private static String body(String resource, int caller, String more) {
      return """
          {"resource_id":"%s","holder_id":"caller-%d"%s}""".formatted(resource, caller, more);
    }
  }

  /** The caller's number is its lease. The key of a lock is its name, a slash and the lease. */
  record Etcd() implements Dialect {
    public Call lock(String resource, int caller) {
      return new Call(
          "/v3/lock/lock",
          """
          {"name":"%s","lease":%d}""".formatted(base64(resource), caller));
    }

    public Call unlock(String resource, int caller) {
      String key = resource + "/" + Long.toHexString(caller);
      return new Call(
          "/v3/lock/unlock",
          """
          {"key":"%s"}""".formatted(base64(key)));
    }

    public Call look(String resource) {
      String end = resource + (char) ('/' + 1);
      return new Call(
          "/v3/kv/range",
          """
          {"key":"%s","range_end":"%s"}""".formatted(base64(resource + "/"), base64(end)));
    }

    public String one() {
      return "\"create_revision\"";
    }

    private static String base64(String text) {
      return Base64.getEncoder().encodeToString(text.getBytes());
    }
  }

  private final Dialect dialect;
  private final List<String> nodes;
  private volatile long releasedAt;

  BesideEtcd(Dialect dialect, List<String> nodes) {
    this.dialect = dialect;
    this.nodes = nodes;
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("http.maxConnections", "100"); // that stay open to each node
    Dialect dialect = args[1].equals("etcd") ? new Etcd() : new Selaras();
    int first = args[0].equals("fail-over") ? 4 : 3;
    BesideEtcd run = new BesideEtcd(dialect, List.of(args).subList(first, args.length));
    switch (args[0]) {
      case "hand-over" -> run.handOver(Integer.parseInt(args[2])).forEach(BesideEtcd::print);
      case "fail-over" -> print(run.failOver(args[2], args[3]));
      default -> throw new IllegalArgumentException(args[0]);
    }
    System.exit(0); // calls without an answer are not waited for
  }

  private static void print(long nanos) {
    System.out.printf("%.3f%n", nanos / 1e6);
  }

  // --- hand-over: all wait on one lock, each releases it as soon as it has it ---

  List<Long> handOver(int chains) throws Exception {
    List<Long> all = new ArrayList<>();
    for (int chain = -WARM_UP_CHAINS; chain < chains; chain++) {
      List<Long> times = chain("chain" + System.nanoTime());
      if (chain >= 0) {
        all.addAll(times);
      }
    }
    return all;
  }

  private List<Long> chain(String resource) throws Exception {
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      int first = WAITERS + 1;
      send(first, dialect.lock(resource, first));
      List<Future<Long>> waiting = new ArrayList<>();
      for (int n = 1; n <= WAITERS; n++) {
        int caller = n;
        waiting.add(callers.submit(() -> waitAndPassOn(resource, caller)));
      }
      awaitQueue(resource);
      release(resource, first);
      List<Long> times = new ArrayList<>();
      for (Future<Long> time : waiting) {
        times.add(time.get());
      }
      return times;
    }
  }

  private long waitAndPassOn(String resource, int caller) throws Exception {
    send(caller, dialect.lock(resource, caller));
    long waited = System.nanoTime() - releasedAt;
    release(resource, caller);
    return waited;
  }

  private void release(String resource, int caller) throws Exception {
    releasedAt = System.nanoTime();
    send(caller, dialect.unlock(resource, caller));
  }

  private void awaitQueue(String resource) throws Exception {
    for (int tries = 0; tries < 1000; tries++) {
      String seen = send(1, dialect.look(resource));
      if (seen.split(dialect.one(), -1).length - 1 == WAITERS + 1) {
        return;
      }
      Thread.sleep(10);
    }
    throw new IllegalStateException("the queue of " + resource + " did not fill");
  }

  // --- fail-over: a free lock is asked for every 10 ms, answered or not, so that a call which went
  // down with the leader does not hide that the others are served again ---

  long failOver(String leader, String signal) throws Exception {
    Queue<Long> grants = new ConcurrentLinkedQueue<>();
    ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    lockFreeOnes(200, calls, grants);
    grants.clear();
    grants.add(System.nanoTime());
    signal(signal, leader);
    lockFreeOnes(500, calls, grants);
    if (signal.equals("STOP")) {
      signal("CONT", leader);
    }
    lockFreeOnes(500, calls, grants);
    grants.add(System.nanoTime());
    return longestGap(List.copyOf(grants));
  }

  private static void signal(String signal, String process) throws Exception {
    if (new ProcessBuilder("kill", "-" + signal, process).start().waitFor() != 0) {
      throw new IllegalStateException("no process " + process);
    }
  }

  private void lockFreeOnes(int count, ExecutorService calls, Queue<Long> grants) throws Exception {
    for (int n = 0; n < count; n++) {
      String resource = "free" + System.nanoTime();
      calls.submit(
          () -> {
            send(1, dialect.lock(resource, 1));
            return grants.add(System.nanoTime());
          });
      Thread.sleep(10);
    }
  }

  private static long longestGap(List<Long> times) {
    long longest = 0;
    for (int i = 1; i < times.size(); i++) {
      longest = Math.max(longest, times.get(i) - times.get(i - 1));
    }
    return longest;
  }

  // --- HTTP ---

  /** Callers go round the nodes. Each reads the answer in its own thread, which costs the least. */
  private String send(int caller, Call call) throws IOException {
    URI url = URI.create(nodes.get(caller % nodes.size()) + call.path());
    HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection();
    http.setConnectTimeout((int) CALL_LIMIT.toMillis());
    http.setReadTimeout((int) CALL_LIMIT.toMillis());
    if (call.body() != null) {
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      http.getOutputStream().write(call.body().getBytes(UTF_8));
    }
    if (http.getResponseCode() != 200) {
      throw new IOException(url + ": " + http.getResponseCode());
    }
    try (InputStream answer = http.getInputStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    }
  }
}
