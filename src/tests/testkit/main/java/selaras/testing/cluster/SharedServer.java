package selaras.testing.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.testing.Directories;
import selaras.testing.Ports;

/**
 * The unpacked server with the built WAR and a class data sharing archive, which halves the
 * processor time of a start. All test clusters run from it, including those of other JVMs.
 */
public final class SharedServer {
  private static final Path HOME = Path.of("target", "server-it").toAbsolutePath();
  private static final Path APP = HOME.resolve("app");
  private static final Path WAR = Path.of("target", "selaras.war");

  private SharedServer() {}

  /** Installs the shared server before the tests, so that no test has to. */
  public static void main(String[] none) {
    boolean wasInstalled = Files.exists(APP);
    app();
    if (wasInstalled) {
      install(); // the archive may have been recorded by another JDK
    }
  }

  /**
   * Returns the directory of the shared server. Installs the server first if it is missing or
   * belongs to another build.
   */
  static synchronized Path app() {
    try {
      Files.createDirectories(HOME);
      try (FileChannel file = FileChannel.open(HOME.resolve("lock"), CREATE, WRITE)) {
        file.lock(); // until it is closed
        prepare();
      }
      return APP;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the unpacked WAR, without the libraries of others. */
  static Path war() {
    try (Stream<Path> files = Files.list(app())) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("war-"))
          .findFirst()
          .orElseThrow()
          .resolve("selaras");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the name of the server's directory with the libraries of the WAR. */
  static String libraries() {
    try {
      return Files.readString(war().resolveSibling("libraries")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes the cluster with this state directory run from the shared server. */
  public static void linkInto(Path home) {
    app();
    try {
      Files.createDirectories(home);
      Path link = home.resolve("app");
      if (!Files.isSymbolicLink(link)) {
        Directories.delete(link);
        Files.createSymbolicLink(link, APP);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void prepare() throws IOException {
    if (!hasArchive()) {
      Directories.delete(APP);
    } else if (Files.mismatch(WAR, APP.resolve("selaras.war")) == -1) {
      return;
    }
    install();
    if (!hasArchive()) {
      // the next attempt deletes the log
      throw new IllegalStateException(
          "payara/cluster.sh install wrote no class archive:\n" + recordingLog());
    }
  }

  private static String recordingLog() throws IOException {
    Optional<Path> log = fileEndingWith(".jsa.log");
    return log.isPresent() ? Files.readString(log.get()) : "the recording left no log";
  }

  private static boolean hasArchive() throws IOException {
    return fileEndingWith(".jsa").isPresent();
  }

  private static Optional<Path> fileEndingWith(String suffix) throws IOException {
    if (!Files.exists(APP)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(APP)) {
      return files.filter(file -> file.toString().endsWith(suffix)).findAny();
    }
  }

  private static void install() {
    ClusterScript script =
        new ClusterScript(
            HOME,
            environment -> {
              environment.put("HTTP_PORT", "" + Ports.free(1));
              environment.put("RAFT_PORT", "" + Ports.free(1));
              environment.put("REDIS_PORT", "" + Ports.free(1));
            });
    script.run("install");
  }
}
