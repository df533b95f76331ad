package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import selaras.testing.Directories;
import selaras.testing.Processes;

/** The wheel and the npm archive, rebuilt if outdated and installed in a directory of their own. */
public final class Packages {
  private static final String INSTALL =
      """
      set -e
      sources='src/python/selaras src/python/pyproject.toml src/node/src src/node/package.json'
      built=$(echo target/clients/*.tgz)
      if [ ! -e "$built" ] || find $sources -name __pycache__ -prune -o -type f -newer "$built" -print | grep -q .; then
        payara/release/clients.sh
      fi
      cp -R target/clients "$PLACE/archives"
      cp src/tests/acceptance/test/drivers/{driver,worker}.* src/tests/acceptance/test/hosts/*.py "$PLACE"
      cd "$PLACE"
      python3 -m pip install -q --no-index --disable-pip-version-check --target . archives/*.whl
      echo '{}' >package.json
      npm install --offline --no-audit --no-fund --no-update-notifier ./archives/*.tgz
      echo installed
      """;

  private static Path place;

  private Packages() {}

  /** Returns the commands of the drivers by their names. They run in {@link #place}. */
  static Map<String, String> drivers() {
    return Map.of(
        "threads", "python3 driver.py",
        "asyncio", "python3 driver.py asyncio",
        "node", "node driver.mjs");
  }

  /** Returns the directory in which programs find both packages. */
  public static synchronized Path place() {
    if (place == null) {
      try (FileChannel lock =
          FileChannel.open(
              Path.of("target", "packages.lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE)) {
        lock.lock(); // another JVM would build in the same directories
        Path made = Files.createTempDirectory("selaras-packages-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Directories.delete(made)));
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", INSTALL);
        shell.environment().put("PLACE", made.toString());
        assertThat(Processes.output(shell, Duration.ofMinutes(4))).endsWith("installed\n");
        place = made;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
    return place;
  }
}
