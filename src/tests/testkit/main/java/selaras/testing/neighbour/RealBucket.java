package selaras.testing.neighbour;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import selaras.testing.Eventually;
import selaras.testing.Ports;
import selaras.testing.Processes;

/** SeaweedFS on this machine, with one bucket of S3. Its program {@code weed} is on the PATH. */
public final class RealBucket implements AutoCloseable {
  public static final String ACCESS_KEY = "access";
  public static final String SECRET_KEY = "secret";

  private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
  private static final String IDENTITIES =
      """
      {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}\
      """
          .formatted(ACCESS_KEY, SECRET_KEY);

  /** The URL of each part of the server. */
  private final Map<String, String> urls = new HashMap<>();

  private final Process server;

  /** Skips the test if the program is missing. */
  public RealBucket(Path directory) throws IOException {
    Optional<Path> weed = Processes.onPath("weed");
    assumeTrue(weed.isPresent(), "weed of SeaweedFS is not on the PATH");
    List<String> command = new ArrayList<>(List.of(weed.get().toString(), "server", "-s3"));
    command.addAll(List.of("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-dir=" + directory));
    command.addAll(
        List.of("-master.volumeSizeLimitMB=64", "-volume.max=20", "-volume.minFreeSpace=0"));
    command.addAll(List.of("-master.telemetry=false", "-s3.port.iceberg=0"));
    command.add("-s3.config=" + Files.writeString(directory.resolve("s3.json"), IDENTITIES));
    for (String part : List.of("master", "volume", "filer", "s3")) {
      int port = Ports.free(2);
      command.add("-%s.port=%d".formatted(part, port));
      command.add("-%s.port.grpc=%d".formatted(part, port + 1));
      urls.put(part, "http://127.0.0.1:" + port);
    }
    server =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("seaweedfs.log").toFile())
            .start();
    try {
      // A new master takes one write, and holds the next ones for 15 s while it makes volumes.
      for (String name : List.of("0", "1", "2")) {
        Eventually.holds("SeaweedFS takes a file", READY_TIMEOUT, () -> put(name, new byte[4096]));
      }
      Eventually.holds("S3 asks for a key", READY_TIMEOUT, () -> statusOf(request(url())) == 403);
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  public String url() {
    return urls.get("s3") + "/pages";
  }

  /** Stores an object without S3, and returns whether that has worked. */
  public boolean put(String name, byte[] bytes) {
    var request = request(urls.get("filer") + "/buckets/pages/" + name);
    return statusOf(request.PUT(HttpRequest.BodyPublishers.ofByteArray(bytes))) == 201;
  }

  private static HttpRequest.Builder request(String url) {
    return HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(30));
  }

  /** Returns 0 if there is no answer. */
  private static int statusOf(HttpRequest.Builder request) {
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client
          .sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
          .handle((response, failure) -> failure == null ? response.statusCode() : 0)
          .join();
    }
  }

  @Override
  public void close() {
    Processes.kill(server);
  }
}
