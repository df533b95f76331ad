package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the adapter has its own copy of the client under another package name. A server makes
 * the classes of the adapter visible to all applications, and these may contain the client too.
 */
@Tag("smoke")
class AdapterArchiveIT {
  @Test
  void archive_eachClass_hasANameThatNoClientHas() throws IOException {
    try (ZipFile archive = new ZipFile(Path.of("target", "selaras.rar").toFile());
        JarInputStream jar =
            new JarInputStream(archive.getInputStream(archive.getEntry("selaras-connector.jar")))) {
      List<String> classes = classes(jar);

      assertThat(classes)
          .contains(
              "selaras/connector/QueueListener.class",
              "selaras/connector/client/http/HttpTransport.class",
              "selaras/connector/client/json/StrictJson.class",
              "selaras/connector/gson/JsonParser.class")
          .allMatch(name -> name.startsWith("selaras/connector/"));
    }
  }

  private static List<String> classes(JarInputStream jar) throws IOException {
    List<String> names = new ArrayList<>();
    for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
      if (entry.getName().endsWith(".class")) {
        names.add(entry.getName());
      }
    }
    return names;
  }
}
