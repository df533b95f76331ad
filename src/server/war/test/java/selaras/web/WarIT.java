package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the content of the WAR. */
@Tag("smoke")
class WarIT {
  /**
   * Checks that there is a directory with the unpacked name of each library. It prevents the server
   * from reading all classes of the library at each start.
   */
  @Test
  void war_itsLibraries_areLeftOutOfTheSearchForAnnotations() throws IOException {
    try (ZipFile war = new ZipFile("target/selaras.war")) {
      List<String> libraries =
          war.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".jar")).toList();
      assertThat(libraries)
          .hasSizeGreaterThan(10)
          .allSatisfy(library -> assertThat(war.getEntry(unpackedName(library))).isNotNull());
    }
  }

  private static String unpackedName(String library) {
    return library.replaceAll("[/ ]", "__").replace(".jar", "_jar");
  }
}
