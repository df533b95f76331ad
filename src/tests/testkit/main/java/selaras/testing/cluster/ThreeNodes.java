package selaras.testing.cluster;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import selaras.testing.Eventually;
import selaras.testing.http.Api;

/** Three real nodes, numbered from 1, with a Redis beside each. Every wait has a timeout. */
public abstract class ThreeNodes {
  public static final List<Integer> NODES = List.of(1, 2, 3);

  /** The maximum number of clients that can follow the lock events of a node at the same time. */
  public static final int FOLLOWERS = 100;

  static final Map<String, String> SETTINGS =
      Map.of(
          "API_TLS_RELOAD_MS",
          "500",
          "LOCK_EVENTS_FOLLOWERS_MAX",
          "" + FOLLOWERS,
          "QUEUE_WEBHOOK_HOSTS",
          "127.0.0.1,hooks.example.com");

  public abstract Api api();

  /** Returns the URL at which applications reach a node. */
  public abstract String address(int node);

  /** Returns the directory with the log of a node. */
  abstract Path folder(int node);

  /** Returns the addresses of all nodes in the form in which clients are configured. */
  public String addresses() {
    return NODES.stream().map(this::address).collect(Collectors.joining(","));
  }

  boolean isComplete() {
    return NODES.stream().allMatch(node -> isHealthy(node, "/health/ready"));
  }

  /** Returns whether a node has started. */
  public boolean isLive(int node) {
    return isHealthy(node, "/health/live");
  }

  private boolean isHealthy(int node, String check) {
    try {
      return api().get(node, check).status() == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  /** Counts the lines in the logs of all nodes, without the frames of stack traces. */
  public long logLines() {
    return NODES.stream()
        .flatMap(node -> log(node).stream())
        .filter(line -> !line.startsWith("\t"))
        .count();
  }

  private List<String> endOfLog(int node) {
    List<String> all = log(node);
    return all.subList(Math.max(0, all.size() - 20), all.size());
  }

  /** Returns what a node has logged since its last start. */
  public List<String> log(int node) {
    return log(node, "node.log.0");
  }

  List<String> log(int node, String name) {
    try {
      return Files.readAllLines(folder(node).resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the status that each node reports and the end of its log, for the message of a failed
   * test.
   */
  public String describe() {
    StringBuilder all = new StringBuilder();
    for (int node : NODES) {
      all.append("%n--- node-%d: ".formatted(node));
      try {
        all.append(api().get(node, "/status").text());
      } catch (UncheckedIOException e) {
        all.append(e);
      }
      endOfLog(node).forEach(line -> all.append("%n    %s".formatted(line)));
    }
    return all.toString();
  }

  /**
   * Returns the node whose Redis is the master. Waits until all servers have a vote, so that any of
   * them can be lost.
   */
  public int master() {
    return Eventually.found("all servers are in step", Duration.ofMinutes(2), this::masterOfAll);
  }

  private Optional<Integer> masterOfAll() {
    int asked = NODES.stream().filter(this::isLive).findFirst().orElseThrow();
    List<String> roles =
        api()
            .get(asked, "/status")
            .json()
            .getJsonObject("redis")
            .getJsonObject("failover")
            .getJsonArray("servers")
            .getValuesAs(JsonObject.class)
            .stream()
            .filter(server -> server.getBoolean("vote"))
            .map(server -> server.getString("role"))
            .toList();
    return Optional.of(roles.indexOf("master") + 1)
        .filter(node -> node > 0 && Collections.frequency(roles, "replica") == 2);
  }

  /**
   * Returns the node, among those given, that reports to be the leader. Waits up to 30 s for one.
   */
  public int leader(Integer... among) {
    return Eventually.found(
        "a leader among " + List.of(among),
        Duration.ofSeconds(30),
        () -> IntStream.of(ints(among)).filter(this::leads).boxed().findFirst());
  }

  public int leader() {
    return leader(1, 2, 3);
  }

  /** Returns the other nodes in ascending order. */
  public static List<Integer> othersThan(int node) {
    return NODES.stream().filter(other -> other != node).toList();
  }

  private boolean leads(int node) {
    return api().get(node, "/status").string("role").equals("leader");
  }

  private static int[] ints(Integer[] numbers) {
    return List.of(numbers).stream().mapToInt(Integer::intValue).toArray();
  }
}
