package selaras.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The folders of the modules below {@code src/}, for tests that read the project itself. */
public final class Modules {
  private static final Path SOURCES = Path.of("src");
  private static final Path TESTKIT = SOURCES.resolve("testkit");

  private Modules() {}

  /** Returns a folder, such as {@code main/java}, of each module of the product that has it. */
  public static List<Path> folders(String folder) {
    try (Stream<Path> modules = Files.list(SOURCES)) {
      return modules
          .filter(module -> !module.equals(TESTKIT))
          .filter(module -> !module.getFileName().toString().startsWith("example"))
          .map(module -> module.resolve(folder))
          .filter(Files::isDirectory)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all files in these {@linkplain #folders folders}. */
  public static List<Path> files(String folder) {
    return folders(folder).stream().flatMap(root -> filesIn(root).stream()).toList();
  }

  /** Returns all files in a folder and below it. */
  public static List<Path> filesIn(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
