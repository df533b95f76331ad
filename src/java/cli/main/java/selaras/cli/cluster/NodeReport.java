package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import selaras.cli.connection.NodeCalls;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;

/** What one node says about itself. Its parts arrive one after the other. Thread-safe. */
final class NodeReport {
  final URI address;

  /** The name under which another node knows this one; empty if the user gave the address. */
  private final String knownAs;

  private volatile JsonObject health;
  private volatile JsonObject status = new JsonObject();
  private volatile CommandFailure refusal;
  private volatile String silence = "no answer in time";
  private volatile boolean portClosed;
  private volatile boolean complete;
  private volatile boolean statusMissing;

  NodeReport(URI address, String knownAs) {
    this.address = address;
    this.knownAs = knownAs;
  }

  /** Asks the node for its health, and then for its status, which waits for Redis. */
  void collect(NodeCalls calls, String healthPath) {
    try {
      NodeCalls.NodeResponse checks = calls.get(address, healthPath);
      if (!checks.body().has("checks")) {
        throw new IOException(checks.asFailure().getMessage());
      }
      statusMissing = calls.mayAuthenticateAt(address);
      health = checks.body();
      if (statusMissing) {
        NodeCalls.NodeResponse answer = calls.get(address, "/status");
        if (answer.status() == 200) {
          status = answer.body();
        } else if (answer.status() == 401 || answer.status() == 403) {
          refusal = answer.asFailure();
        }
        statusMissing = answer.status() != 200 && refusal == null;
      }
    } catch (UnknownHostException e) {
      silence = "unknown host";
    } catch (ConnectException e) {
      silence = String.valueOf(e.getMessage());
      portClosed = true;
    } catch (IOException | IllegalArgumentException e) {
      silence = String.valueOf(e.getMessage());
    } finally {
      complete = true;
    }
  }

  boolean isComplete() {
    return complete;
  }

  boolean hasAnswered() {
    return health != null;
  }

  /** Returns whether nothing listens at the node's address, as before the end of its start. */
  boolean isPortClosed() {
    return portClosed && !hasAnswered();
  }

  /** Returns the answer to {@code /status}, which is empty if the node gave none. */
  JsonObject status() {
    return status;
  }

  /** Returns why the node refused to tell its status to this caller. */
  Optional<CommandFailure> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Returns the id of the node, which is empty if no node has told it. */
  String id() {
    return status.has("node_id") ? JsonFields.text(status, "node_id") : knownAs;
  }

  String name() {
    return id().isEmpty() ? address.getAuthority() : id();
  }

  private List<JsonObject> checks() {
    return hasAnswered() ? JsonFields.objects(health, "checks") : List.of();
  }

  /** Returns the node's role, term, leader and indexes. */
  JsonObject raft() {
    return checks().stream()
        .filter(check -> JsonFields.text(check, "name").equals("raft"))
        .map(check -> JsonFields.object(check, "data"))
        .findFirst()
        .orElseGet(JsonObject::new);
  }

  boolean leads() {
    return JsonFields.text(raft(), "role").equals("leader");
  }

  /** Returns the node's view of the Redis servers, or empty if it uses a Redis of others. */
  Optional<FailoverReport> failover() {
    return FailoverReport.of(status);
  }

  boolean lacksRedis() {
    return JsonFields.text(JsonFields.object(status, "redis"), "reachable").equals("false");
  }

  /** Returns why the node is not ready, or empty if it is. */
  Optional<String> problem() {
    if (!hasAnswered()) {
      return Optional.of(silence);
    } else if (raft().has("waits_for")) {
      return Optional.of(JsonFields.text(raft(), "waits_for")); // a whole sentence
    } else if (!raft().has("role")) {
      return Optional.of("starts or stops");
    }
    return failover()
        .flatMap(FailoverReport::outage)
        .or(() -> lacksRedis() ? Optional.of("Redis does not answer") : failedCheck());
  }

  /** Also counts a status that was requested in vain, since the node's state is then unknown. */
  Optional<String> problemOrSilence() {
    return problem()
        .or(() ->
            Optional.of("serves locks, but has not reported its status")
                .filter(any -> statusMissing));
  }

  /** Returns which copies of pages the node lacks. It serves all calls without them. */
  Optional<String> missingPages() {
    return healthDatum("page-copies");
  }

  Optional<String> healthDatum(String name) {
    return checks().stream()
        .map(check -> JsonFields.object(check, "data"))
        .filter(data -> data.has(name))
        .map(data -> JsonFields.text(data, name))
        .findFirst();
  }

  private String failureOf(String check) {
    return switch (check) {
      case "raft" -> "knows no leader";
      case "pages" -> missingPages().orElse("lacks its pages");
      default -> "fails the check " + check;
    };
  }

  private Optional<String> failedCheck() {
    return checks().stream()
        .filter(check -> !JsonFields.text(check, "status").equals("UP"))
        .map(check -> JsonFields.text(check, "name"))
        .map(this::failureOf)
        .findFirst()
        .or(() ->
            JsonFields.text(health, "status").equals("UP")
                ? Optional.empty()
                : Optional.of("is not ready"));
  }
}
