package selaras.queue.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The server and the client share no code, but must read a selector alike. */
final class SelectorCopiesTest {
  @Test
  void client_hasTheSameSources() throws IOException {
    assertThat(sources("client", "selaras.client.selector"))
        .isNotEmpty()
        .isEqualTo(sources("core", "selaras.queue.selector"));
  }

  /** Returns the sources without what differs: package, prefix of the names and line breaks. */
  private static Map<String, String> sources(String module, String name) throws IOException {
    Map<String, String> sources = new HashMap<>();
    try (Stream<Path> files =
        Files.list(Path.of("src", module, "main", "java", name.replace('.', '/')))) {
      for (Path file : files.filter(it -> !it.endsWith("package-info.java")).toList()) {
        String text = Files.readString(file).replace(name, "").replace("LocalTerm", "Term");
        sources.put(
            file.getFileName().toString().replace("Local", ""),
            text.replace("LocalSelector", "Selector").replaceAll("\\s", ""));
      }
    }
    return sources;
  }
}
