import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * Copies the licences and notices out of the libraries of a release.
 *
 * <p>Usage: {@code java Licenses.java TO SERVER_JAR UNPACKED_SERVER}. Fails if a library has none
 * and is not listed in {@code TO/README.txt} either, into which it writes the version of Payara.
 */
final class Licenses {
  private static final String TEXTS = "META-INF/(license/)?[^/]*(LICENSE|NOTICE)[^/]*";
  private static final String BRANDING = "MICRO-INF/domain/branding/glassfish-version.properties";

  private Licenses() {}

  public static void main(String[] arguments) throws IOException {
    Path to = Path.of(arguments[0]);
    Path server = Path.of(arguments[2]);
    Path readme = to.resolve("README.txt");
    String version = payaraVersion(Path.of(arguments[1]));
    Files.writeString(readme, Files.readString(readme).replace("@PAYARA_VERSION@", version));
    List<String> listed = Files.readAllLines(readme);
    copy(server.resolve("runtime/jakarta.faces.jar"), TEXTS, to.resolve("jakarta.faces"));
    copy(Path.of(arguments[1]), "MICRO-INF/legal/.+", to.resolve("payara"));
    try (Stream<Path> libraries = Files.list(server.resolve("libraries"))) {
      for (Path library : libraries.sorted().toList()) {
        String name = library.getFileName().toString().replaceFirst("-[0-9].*", "");
        boolean isListed = listed.stream().anyMatch(line -> line.startsWith(name + " "));
        if (!copy(library, TEXTS, to.resolve(name)) && !isListed) {
          throw new IOException("payara/release/licenses.txt does not list " + name);
        }
      }
    }
  }

  private static String payaraVersion(Path server) throws IOException {
    Properties parts = new Properties();
    try (JarFile jar = new JarFile(server.toFile())) {
      parts.load(jar.getInputStream(jar.getEntry(BRANDING)));
    }
    return Stream.of("major_version", "minor_version", "update_version")
        .map(parts::getProperty)
        .collect(Collectors.joining("."));
  }

  /** Returns whether the archive has such a file. */
  private static boolean copy(Path archive, String names, Path to) throws IOException {
    try (JarFile jar = new JarFile(archive.toFile())) {
      List<? extends ZipEntry> found =
          jar.stream().filter(one -> one.getName().matches(names)).toList();
      for (ZipEntry one : found) {
        Files.createDirectories(to);
        try (InputStream text = jar.getInputStream(one)) {
          Files.copy(text, to.resolve(Path.of(one.getName()).getFileName()));
        }
      }
      return !found.isEmpty();
    }
  }
}
