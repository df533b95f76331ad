package selaras.acceptance.sick;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.http.Api;

/** Observes the machines from outside, as a monitoring system would. */
record Health(Api api, List<Host> hosts, int firstRedisPort) {
  /** Enough for three nodes to start on a busy machine, and less than the clients keep retrying. */
  static final Duration PATIENCE = Duration.ofMinutes(4);

  private static final Duration POLL_PAUSE = Duration.ofMillis(150);

  record Roles(Host leader, Host master) {}

  /** Waits until every node is ready, and every copy has caught up and has its vote. */
  Roles awaitWhole() {
    var now = new AtomicReference<JsonObject>();
    await(
        "the cluster is whole",
        () -> hosts.stream().allMatch(it -> isReady(it) && isRedisListening(it)));
    await("the leader responds", () -> now.updateAndGet(any -> statusOfLeader()) != null);
    JsonObject before = now.get();
    await(
        "all copies have caught up",
        () -> hasAdvanced(before, now.updateAndGet(any -> statusOfLeader())));
    return roles(now.get());
  }

  void makeLeader(Host wanted) {
    await(
        wanted + " leads",
        () -> {
          Host leader = named(status(wanted).getString("leader"));
          if (leader != wanted) {
            api.post(leader.number(), "/cluster/leader", "{\"node_id\":\"" + wanted + "\"}");
          }
          return leader == wanted;
        });
  }

  /** Throws while a role is vacant. */
  Roles rolesSeenBy(Host host) {
    return roles(status(host));
  }

  boolean overlapsSyncs(Host host) {
    return status(host).getJsonObject("redis").getString("sync_overlap", "").equals("on");
  }

  /** Returns names such as "node-1 raft". */
  List<String> slowDisks(Host witness) {
    return status(witness).getJsonArray("disks").stream()
        .map(JsonValue::asJsonObject)
        .filter(it -> it.getBoolean("slow"))
        .map(it -> it.getString("node_id") + " " + it.getString("disk"))
        .toList();
  }

  private Roles roles(JsonObject status) {
    JsonObject master =
        servers(status).filter(it -> it.getString("role").equals("master")).findAny().orElseThrow();
    return new Roles(named(status.getString("leader")), named(master.getString("node")));
  }

  /** Requires progress of each Redis, since the leader's view of it may predate the fault. */
  private boolean hasAdvanced(JsonObject before, JsonObject now) {
    api.post(1, "/cache", "{\"key\":\"health\",\"value\":1}");
    List<JsonValue> old = servers(before).map(it -> it.get("position")).toList();
    List<String> voters =
        servers(now)
            .filter(it -> it.getBoolean("vote") && !old.contains(it.get("position")))
            .map(it -> it.getString("role"))
            .sorted()
            .toList();
    return voters.equals(List.of("master", "replica", "replica"))
        && hosts.stream()
            .allMatch(it ->
                isReady(it) && status(it).getInt("applied_index") >= before.getInt("commit_index"));
  }

  private static Stream<JsonObject> servers(JsonObject status) {
    return status.getValue("/redis/failover/servers").asJsonArray().stream()
        .map(JsonValue::asJsonObject);
  }

  private JsonObject statusOfLeader() {
    return status(named(status(hosts.getFirst()).getString("leader")));
  }

  private JsonObject status(Host host) {
    return api.get(host.number(), "/status").json();
  }

  private Host named(String name) {
    return hosts.stream().filter(it -> it.toString().equals(name)).findAny().orElseThrow();
  }

  boolean isReady(Host host) {
    return api.get(host.number(), "/health/ready").status() == 200;
  }

  boolean isNodeListening(Host host) {
    try {
      return api.get(host.number(), "/health/live").status() == 200;
    } catch (UncheckedIOException down) {
      return false;
    }
  }

  boolean isRedisListening(Host host) {
    try (var socket = new Socket("127.0.0.1", firstRedisPort + host.number() - 1)) {
      return socket.isConnected();
    } catch (IOException down) {
      return false;
    }
  }

  /** Polls at a leisurely pace, and shows the status of all nodes if it times out. */
  void await(String what, BooleanSupplier condition) {
    var isFirst = new AtomicBoolean(true);
    Eventually.holds(
        () -> what + describeAll(),
        PATIENCE,
        () -> {
          if (!isFirst.getAndSet(false)) {
            Pause.of(POLL_PAUSE);
          }
          return condition.getAsBoolean();
        });
  }

  String describeAll() {
    return hosts.stream().map(this::describe).collect(Collectors.joining());
  }

  private String describe(Host host) {
    try {
      return "\n"
          + host
          + ": "
          + api.get(host.number(), "/health/ready").text()
          + " "
          + status(host);
    } catch (RuntimeException e) {
      return "\n" + host + ": " + e;
    }
  }
}
