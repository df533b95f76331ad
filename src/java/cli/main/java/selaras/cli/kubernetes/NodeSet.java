package selaras.cli.kubernetes;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import selaras.cli.kubernetes.NodePod.State;
import selaras.client.http.Authority;

/** The nodes' StatefulSet, reached through the Kubernetes API with this pod's service account. */
final class NodeSet {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static {
    // read once, when the JDK's HTTP client is first used
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
  }

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .sslContext(Authority.read(ACCOUNT.resolve("ca.crt")).context())
          .build();
  private final String name;
  private final String setUrl;
  private final String podsUrl;

  NodeSet(String name) throws IOException {
    String host = bracketed(System.getenv("KUBERNETES_SERVICE_HOST"));
    String server = "https://" + host + ":" + System.getenv("KUBERNETES_SERVICE_PORT");
    String namespace = Files.readString(ACCOUNT.resolve("namespace")).strip();
    this.name = name;
    setUrl = server + "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name;
    podsUrl = server + "/api/v1/namespaces/" + namespace + "/pods/";
  }

  /** Returns one entry for each replica, whether or not its pod exists. */
  List<NodePod> pods() throws IOException, InterruptedException {
    JsonElement set = bodyOf(call("GET", setUrl, ""));
    if (!text(set, "metadata", "generation").equals(text(set, "status", "observedGeneration"))) {
      throw new IOException("Kubernetes has not processed the latest change yet");
    }
    if (!text(set, "spec", "updateStrategy", "type").equals("OnDelete")) {
      throw new IOException("the update strategy is not OnDelete, so Kubernetes replaces the pods");
    }
    List<NodePod> pods = new ArrayList<>();
    for (int n = 0; n < at(set, "spec", "replicas").getAsInt(); n++) {
      pods.add(pod(name + "-" + n, text(set, "status", "updateRevision")));
    }
    return pods;
  }

  /** Fails if the disruption budget does not allow the eviction now. */
  void evict(NodePod pod) throws IOException, InterruptedException {
    String eviction =
        """
        {"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s"},"deleteOptions":%s}\
        """
            .formatted(pod.name(), unlessReplaced(pod));
    requireSuccess(call("POST", podsUrl + pod.name() + "/eviction", eviction));
  }

  void delete(NodePod pod) throws IOException, InterruptedException {
    requireSuccess(call("DELETE", podsUrl + pod.name(), unlessReplaced(pod)));
  }

  private static String unlessReplaced(NodePod pod) {
    return "{\"preconditions\":{\"uid\":\"" + pod.uid() + "\"}}";
  }

  private NodePod pod(String podName, String revision) throws IOException, InterruptedException {
    HttpResponse<String> response = call("GET", podsUrl + podName, "");
    if (response.statusCode() == 404) {
      return new NodePod(podName, "", "", State.ABSENT, false);
    }
    JsonElement pod = bodyOf(response);
    return new NodePod(
        podName,
        text(pod, "metadata", "uid"),
        text(pod, "status", "podIP"),
        stateOf(pod),
        !text(pod, "metadata", "labels", "controller-revision-hash").equals(revision));
  }

  private static State stateOf(JsonElement pod) {
    if (!text(pod, "metadata", "deletionTimestamp").isEmpty()) {
      return State.ABSENT;
    }
    if (list(pod, "status", "conditions")
        .anyMatch(it -> text(it, "type").equals("Ready") && text(it, "status").equals("True"))) {
      return State.READY;
    }
    return list(pod, "status", "containerStatuses")
            .anyMatch(
                it -> text(it, "name").equals("selaras") && text(it, "started").equals("true"))
        ? State.STARTED
        : State.NOT_STARTED;
  }

  /**
   * Asks the node itself, because Kubernetes takes up to a minute to notice a lost machine. DNS may
   * still have the address of an earlier pod, so this uses the IP address. A service mesh needs the
   * name of the headless service as well, to choose mutual TLS.
   */
  void requireServing(NodePod pod) throws IOException, InterruptedException {
    URI probe = URI.create("http://" + bracketed(pod.ip()) + ":8001/health/locks?with=own-redis");
    try {
      requireSuccess(send(HttpRequest.newBuilder(probe).header("Host", name + "-nodes:8001")));
    } catch (IOException e) {
      throw new IOException(pod.name() + " fails its health check: " + e.getMessage(), e);
    }
  }

  /** Reads the token for every request, because Kubernetes rotates it. */
  private HttpResponse<String> call(String method, String url, String body)
      throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(url))
            .header("Authorization", "Bearer " + Files.readString(ACCOUNT.resolve("token")).strip())
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body)));
  }

  private HttpResponse<String> send(HttpRequest.Builder builder)
      throws IOException, InterruptedException {
    HttpRequest request = builder.build();
    var response = http.sendAsync(request, BodyHandlers.ofString());
    try {
      return response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IOException(request.uri() + " failed: " + e.getCause(), e);
    } catch (TimeoutException e) {
      response.cancel(true);
      throw new IOException(request.uri() + " timed out", e);
    }
  }

  private static void requireSuccess(HttpResponse<String> response) throws IOException {
    if (response.statusCode() / 100 != 2) {
      throw new IOException("HTTP " + response.statusCode() + " " + response.body().strip());
    }
  }

  private static JsonElement bodyOf(HttpResponse<String> response) throws IOException {
    requireSuccess(response);
    return JsonParser.parseString(response.body());
  }

  private static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /** Returns an empty object for a missing field. */
  private static JsonElement at(JsonElement from, String... path) {
    JsonElement found = from;
    for (String field : path) {
      found = found.getAsJsonObject().asMap().getOrDefault(field, new JsonObject());
    }
    return found;
  }

  private static String text(JsonElement from, String... path) {
    JsonElement found = at(from, path);
    return found.isJsonPrimitive() ? found.getAsString() : "";
  }

  private static Stream<JsonElement> list(JsonElement from, String... path) {
    JsonElement found = at(from, path);
    return found.isJsonArray() ? found.getAsJsonArray().asList().stream() : Stream.empty();
  }
}
