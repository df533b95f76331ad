package selaras.page.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.page.PageFile;
import selaras.page.PageFolder;
import selaras.page.PageFolderContract;
import selaras.page.PageName;
import selaras.testing.Ports;

/** Runs against SeaweedFS on this machine. Its program {@code weed} must be on the PATH. */
@Tag("release")
final class BucketPagesIT extends PageFolderContract {
  private static final String IDENTITIES =
      """
      {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "access", "secretKey": "secret"}]}]}""";
  private static final Client S3 =
      Client.s3()
          .region("us-east-1")
          .accessKey("access")
          .secretKey("secret")
          .retryMaxAttempts(1)
          .build();

  private static Process server;
  private static String endpoint;

  private final String prefix = "cluster/" + UUID.randomUUID() + "/";
  private final BucketPages pages =
      new BucketPages(settings(endpoint + "/pages", "secret"), 2, Duration.ofSeconds(30));

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Optional<Path> weed =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(it -> Path.of(it, "weed"))
            .filter(Files::isExecutable)
            .findFirst();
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
      endpoint = "http://127.0.0.1:" + port;
    }
    server =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "seaweedfs.log").toFile())
            .start();
    createBucket();
  }

  private static void createBucket() throws InterruptedException {
    long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (true) {
      try {
        S3.url(endpoint + "/pages").method(HttpMethod.PUT).response();
        // A new master takes one write, and holds the next ones for 15 s while it makes volumes.
        for (int i = 0; i < 3; i++) {
          S3.url(endpoint + "/pages/" + i).method(HttpMethod.PUT).requestBody("a").execute();
        }
        return;
      } catch (RuntimeException e) {
        if (!server.isAlive() || System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(250);
      }
    }
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private BucketSettings settings(String url, String secret) {
    return new BucketSettings(url, prefix, "us-east-1", "access", secret);
  }

  @Override
  protected PageFolder store() {
    return pages;
  }

  @Override
  protected void put(String fileName, byte[] bytes) {
    S3.url(endpoint + "/pages/" + prefix + fileName)
        .method(HttpMethod.PUT)
        .requestBody(bytes)
        .execute();
  }

  @Test
  void names_ofSeveralListings_areAllThoseDirectlyUnderThePrefix() throws IOException {
    Set<PageName> names = new HashSet<>();
    for (int i = 0; i < 5; i++) {
      names.add(written("a").name());
    }
    put("other-cluster/" + PageName.newIn(CATALOG).fileName(), new byte[1]);

    assertThat(pages.names()).isEqualTo(names);
  }

  @Test
  void calls_withAWrongKey_failWithTheReason() throws IOException {
    PageFile page = written("a");
    var refused = new BucketPages(settings(endpoint + "/pages", "wrong"));

    assertThatThrownBy(() -> refused.read(page.name())).hasMessageContaining("403 Signature");
    assertThatThrownBy(() -> refused.write(page)).hasMessageContaining("403 Signature");
    assertThatThrownBy(refused::names).hasMessageContaining("403 Signature");
  }

  @Test
  void read_fromAMissingBucket_doesNotSayThatThePageIsMissing() {
    var elsewhere = new BucketPages(settings(endpoint + "/missing", "secret"));

    assertThatThrownBy(() -> elsewhere.read(PageName.newIn(CATALOG)))
        .hasMessageContaining("NoSuchBucket");
  }

  @Test
  void write_toAServerThatNeverReads_fails() throws IOException {
    try (var silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      BucketSettings bucket = settings("http://127.0.0.1:" + silent.getLocalPort(), "secret");
      var cutOff = new BucketPages(bucket, 2, Duration.ofSeconds(1));

      assertThatThrownBy(() -> cutOff.write(largePage())).hasMessage("the bucket does not answer");
    }
  }
}
