package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Api;
import selaras.testing.Directories;
import selaras.testing.Eventually;
import selaras.testing.TestCluster;

/** Takes a paged backlog through a lost disk, damaged copies and a restore, with no setting. */
@Tag("release")
final class PagedBacklogIT {
  private static final int MESSAGES = 4_000;
  private static final int BATCH = 50;
  private static final String FILLING = " and so on".repeat(1_000);

  @TempDir Path directory;

  @Test
  void backlog_survivesTheLossOfDisks() throws IOException {
    Path backup = directory.resolve("backup");
    TestCluster cluster = TestCluster.sharedAndEmpty();
    Api api = cluster.api();
    Cli cli = Cli.at(cluster.httpPort(1));
    fill(api);
    Eventually.holds("pages", Duration.ofMinutes(1), () -> pagesOf(cluster, 3).size() >= 15);

    cluster.kill(3);
    List<String> pages = pagesOf(cluster, 3);
    Directories.delete(cluster.pages(3));
    cluster.start(3);
    cli.run("wait-ready").ok();
    assertThat(pagesOf(cluster, 3)).containsAll(pages);

    for (String page : pages) {
      Files.write(cluster.pages(1).resolve(page), new byte[100]);
    }
    cli.run("backup", "save", backup.toString()).ok();
    assertThat(cli.run("backup", "verify", backup.toString()).ok())
        .contains(MESSAGES + " messages");
    assertThat(drained(api)).isEqualTo(IntStream.range(0, MESSAGES).boxed().toList());
    assertThat(api.get(1, "/metrics").ok().text())
        .containsPattern("selaras_pages_lacking \\d")
        .containsPattern("selaras_pages_read_total \\d");

    cluster.wipe();
    cluster.restore(backup);
    cli.run("wait-ready").ok();
    assertThat(pagesOf(cluster, 2)).containsAll(pages);
    assertThat(drained(api)).isEqualTo(IntStream.range(0, MESSAGES).boxed().toList());
  }

  private static void fill(Api api) {
    for (int from = 0; from < MESSAGES; from += BATCH) {
      String messages =
          IntStream.range(from, from + BATCH)
              .mapToObj(number -> "{\"message\":\"" + number + FILLING + "\"}")
              .collect(Collectors.joining(","));
      api.post(1, "/queue/produce/deep", "{\"messages\":[" + messages + "]}").ok();
    }
  }

  private static List<String> pagesOf(TestCluster cluster, int node) {
    String[] files = cluster.pages(node).toFile().list();
    return files == null ? List.of() : Stream.of(files).filter(it -> it.endsWith(".page")).toList();
  }

  private static List<Integer> drained(Api api) {
    List<Integer> numbers = new ArrayList<>();
    for (int before = -1; numbers.size() > before; ) {
      before = numbers.size();
      JsonObject answer = api.get(1, "/queue/consume/deep?max=100&ack=auto").ok().json();
      for (JsonObject it : answer.getJsonArray("messages").getValuesAs(JsonObject.class)) {
        numbers.add(Integer.valueOf(it.getString("message").replace(FILLING, "")));
      }
    }
    return numbers;
  }
}
