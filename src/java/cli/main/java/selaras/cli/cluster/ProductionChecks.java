package selaras.cli.cluster;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.cli.terminal.JsonFields;

/** Judges what the nodes say by docs/operating/production.md#check-list-for-production. */
final class ProductionChecks {
  static final String CHANGE = "change";

  /** The file systems whose files do not outlive their machine or container. */
  static final Set<String> VOLATILE = Set.of("tmpfs", "ramfs", "overlay");

  private static final String OK = "ok";

  /** The result of a check that only the operator can decide. */
  private static final String NOTE = "note";

  private static final Map<String, String> RISKS_OF_FORMS =
      Map.of(
          "standalone",
          "Redis has one address. Unless it fails over by itself, queues stop with its machine",
          "sentinel",
          "A failover by sentinels can lose acknowledged messages. Let the nodes choose"
              + " the master",
          "cluster",
          "A failover of Redis Cluster can lose acknowledged messages");

  private final int members;
  private final Map<String, String> problems;
  private final List<JsonObject> statuses;
  private final List<JsonObject> findings = new ArrayList<>();

  /**
   * @param problems why a member is not ready, by its name
   * @param statuses the answers to {@code /status} of the members that gave one
   */
  ProductionChecks(int members, Map<String, String> problems, List<JsonObject> statuses) {
    this.members = members;
    this.problems = problems;
    this.statuses = statuses;
  }

  List<JsonObject> findings() {
    checkNodes();
    checkRedis();
    long told = statuses.stream().filter(status -> status.has("setup")).count();
    if (told < members) {
      add(
          NOTE,
          "settings",
          ("Only %d of %d nodes reported their settings. Upgrade the others, or name"
                  + " them in --nodes.")
              .formatted(told, members));
    }
    if (told > 0) {
      checkSettings();
    }
    add(
        NOTE,
        "operation",
        "No node can tell whether you have alerts and backups: docs/operating/monitoring.md#alerts, docs/operating/backup.md#back-up");
    return findings;
  }

  private void add(String result, String check, String finding) {
    findings.add(JsonFields.of("result", result, "check", check, "finding", finding));
  }

  private void check(String check, boolean isGood, String good, String remedy) {
    add(isGood ? OK : CHANGE, check, isGood ? good : remedy);
  }

  private void checkNodes() {
    if (members < 3) {
      add(
          CHANGE,
          "members",
          "The loss of one node stops all locks. Run three nodes: selaras member add");
    } else if (members % 2 == 0) {
      add(
          NOTE,
          "members",
          members
              + " nodes tolerate no more losses than "
              + (members - 1)
              + ". Add or remove one.");
    } else {
      add(OK, "members", members + " nodes tolerate the loss of " + members / 2 + ".");
    }
    problems.forEach((node, problem) ->
        add(CHANGE, "health", node + " is not ready (" + problem + "). Read its log."));
    if (problems.isEmpty()) {
      add(OK, "health", "All nodes are ready.");
    }
    if (members > 1) {
      check(
          "machines",
          statuses.stream().noneMatch(ProductionChecks::sharesHost),
          "Each node has a host of its own.",
          "Several nodes have the same host, and are lost together with it. Give each a machine of its own.");
    }
    Set<String> versions =
        new TreeSet<>(statuses.stream().map(status -> JsonFields.text(status, "version")).toList());
    if (versions.size() > 1) {
      add(
          CHANGE,
          "versions",
          "The nodes run " + String.join(" and ", versions) + ". Finish the upgrade.");
    }
  }

  private static boolean sharesHost(JsonObject status) {
    List<String> hosts =
        JsonFields.objects(status, "peers").stream()
            .map(peer -> JsonFields.text(peer, "http").replaceFirst(":\\d+$", ""))
            .toList();
    return Set.copyOf(hosts).size() < hosts.size()
        || hosts.stream().anyMatch(host -> host.matches("localhost|127\\.[0-9.]+|\\[::1]"));
  }

  private void checkRedis() {
    List<JsonObject> views =
        statuses.stream().map(status -> JsonFields.object(status, "redis")).toList();
    List<String> warnings =
        views.stream()
            .flatMap(redis -> warningsOf(redis))
            .filter(warning -> !PageReport.isAboutPages(warning))
            .map(it ->
                JsonFields.text(it, "setting")
                    + " at "
                    + JsonFields.text(it, "server")
                    + ": "
                    + JsonFields.text(it, "detail"))
            .distinct()
            .toList();
    warnings.forEach(warning -> add(CHANGE, "redis", warning));
    if (warnings.isEmpty()
        && views.stream()
            .anyMatch(redis -> redis.has("warnings") && redis.get("reachable").getAsBoolean())) {
      add(OK, "redis", "No Redis setting that risks data loss was found.");
    }
    views.stream()
        .map(redis -> RISKS_OF_FORMS.get(JsonFields.text(redis, "form")))
        .filter(Objects::nonNull)
        .distinct()
        .forEach(risk ->
            add(NOTE, "redis", risk + ": docs/reference/redis.md#fail-over-of-an-external-redis"));
    statuses.stream()
        .flatMap(status -> FailoverReport.of(status).stream())
        .max(Comparator.comparingLong(FailoverReport::epoch))
        .ifPresent(failover -> {
          checkFailover(failover);
          checkRedisVersions(failover);
        });
  }

  /** Leaves out why queues wait, which each node warns of and {@link #checkFailover} says once. */
  private static Stream<JsonObject> warningsOf(JsonObject redis) {
    JsonElement waiting = JsonFields.object(redis, "failover").get("detail");
    return JsonFields.objects(redis, "warnings").stream()
        .filter(warning -> waiting == null || !waiting.equals(warning.get("detail")));
  }

  private void checkFailover(FailoverReport failover) {
    int servers = failover.servers().size();
    if (failover.isComplete()) {
      add(
          OK,
          "fail-over",
          ("The nodes choose the Redis master. A change is acknowledged when %d of %d"
                  + " servers have it on disk.")
              .formatted(servers / 2 + 1, servers));
    } else if (failover.isServing()) {
      add(
          CHANGE,
          "fail-over",
          "Queues work, but %s: docs/operating/failures.md#a-redis-server-is-missing"
              .formatted(String.join(", and ", failover.problems())));
    } else {
      add(
          CHANGE,
          "fail-over",
          failover.summary() + " (docs/operating/failures.md#queues-wait-for-a-redis-server)");
    }
  }

  private void checkRedisVersions(FailoverReport failover) {
    List<FailoverReport.Server> known =
        failover.servers().stream().filter(server -> !server.version().isEmpty()).toList();
    List<String> versions = known.stream().map(FailoverReport.Server::version).distinct().toList();
    if (versions.size() == 1) {
      add(OK, "redis-versions", "All servers that answer run " + versions.get(0) + ".");
    } else if (versions.size() > 1) {
      add(
          CHANGE,
          "redis-versions",
          "%s. An older server may not read the copy of a newer one. Finish the upgrade: %s"
              .formatted(
                  known.stream()
                      .map(server -> server.node() + " has " + server.version())
                      .collect(Collectors.joining(", ")),
                  "docs/operating/redis.md#upgrade-redis"));
    }
  }

  private void checkTokens() {
    Optional<JsonObject> outlier =
        statuses.stream()
            .filter(it -> !tokenDifferences(it).isEmpty())
            .max(Comparator.comparingInt(it -> tokenDifferences(it).size()));
    if (outlier.isPresent()) {
      add(
          CHANGE,
          "tokens",
          "The tokens or permissions of %s differ from those of %s. Give all nodes the same token file and JWT settings."
              .formatted(
                  JsonFields.text(outlier.get(), "node_id"),
                  String.join(" and ", tokenDifferences(outlier.get()))));
      return;
    }
    check(
        "tokens",
        "Callers need a token.",
        "callers without a token have all permissions. Set security.mode=token:"
            + " docs/operating/security.md#tokens",
        setup -> !Set.of("token", "jwt").contains(JsonFields.text(setup, "security_mode")));
  }

  private static List<String> tokenDifferences(JsonObject status) {
    JsonArray nodes = status.getAsJsonArray("tokens_differ_from");
    return nodes == null
        ? List.of()
        : nodes.asList().stream().map(JsonElement::getAsString).toList();
  }

  private void checkSettings() {
    checkTokens();
    check(
        "https",
        "Callers on other machines must use HTTPS.",
        "tokens and data can travel unencrypted. Set api.tls.key, api.tls.certificate and api.tls.required=true: docs/operating/security.md#tls",
        setup -> !JsonFields.text(setup, "https").equals("required"));
    check(
        "raft-tls",
        "The nodes accept each other only with TLS.",
        "anyone who can reach the Raft port can change the locks. Configure the"
            + " raft.tls files, and unset raft.tls.mode: docs/operating/security.md#tls",
        setup -> !JsonFields.text(setup, "raft_tls").equals("require"));
    if (!nodesWhere(setup -> setup.has("certificates_end_in_ms")).isEmpty()) {
      List<String> due = CertificateReport.problems(statuses);
      check(
          "certificates",
          due.isEmpty(),
          "No certificate is about to expire.",
          String.join(" ", due) + " See docs/operating/security.md#renew-a-certificate");
    }
    check(
        "disk",
        "The locks are stored on a disk.",
        "raft.dir is in memory or inside a container. Move it to a persistent disk.",
        setup -> VOLATILE.contains(JsonFields.text(setup, "raft_file_system")));
    if (!nodesWhere(setup -> JsonFields.number(setup, "share_percent") == 100).isEmpty()) {
      add(
          NOTE,
          "share",
          "One caller can use up everyone's capacity. If teams share the cluster, set"
              + " security.share.percent.");
    }
  }

  private void check(String check, String good, String remedy, Predicate<JsonObject> isBad) {
    String nodes = nodesWhere(isBad);
    check(check, nodes.isEmpty(), good, "At " + nodes + ", " + remedy);
  }

  private String nodesWhere(Predicate<JsonObject> setup) {
    return statuses.stream()
        .filter(status -> status.has("setup") && setup.test(status.getAsJsonObject("setup")))
        .map(status -> JsonFields.text(status, "node_id"))
        .collect(Collectors.joining(", "));
  }
}
