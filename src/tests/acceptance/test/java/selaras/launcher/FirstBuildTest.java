package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Processes;

/** Tests the build on first use in a checkout, with a stand-in for Maven. */
final class FirstBuildTest {
  private static final String TWO_COMMANDS =
      """
      set -euo pipefail
      . payara/cluster/build.sh
      ROOT=$0 JAVA=java SELARAS_BUILD=yes
      cd "$ROOT" && touch pom.xml
      say() { echo "$*" | tee -a said; }
      stale_server() { :; }
      is_stale() { [ ! -e built ]; }
      mvn() {
        echo "$*" >>builds
        until grep -q waiting said || [ $SECONDS -gt 20 ]; do sleep 0.05; done
        touch built
      }
      build_with_cli & build_with_cli
      wait $! && echo succeeded
      """;

  private static final String WITH_AN_OLD_JAVA =
      """
      set -euo pipefail
      . payara/cluster/build.sh
      export JAVA_HOME=/old
      ROOT=$0 JAVA=/new/bin/java
      say() { :; }
      java() { :; }
      mvn() { echo "$JAVA_HOME" >used; }
      build_modules ,:selaras
      """;

  @Test
  void build_usesTheJavaOfTheNodes(@TempDir Path root) throws Exception {
    var shell =
        new ProcessBuilder("bash", "-c", WITH_AN_OLD_JAVA, root.toAbsolutePath().toString());

    Processes.output(shell, Duration.ofMinutes(1));

    assertThat(root.resolve("used")).hasContent("/new");
  }

  @Test
  void commandsStartedTogether_buildOnce(@TempDir Path root) throws Exception {
    assumeTrue(Processes.onPath("flock").isPresent(), "flock is missing");
    var shell = new ProcessBuilder("bash", "-c", TWO_COMMANDS, root.toAbsolutePath().toString());

    assertThat(Processes.output(shell, Duration.ofMinutes(1))).contains("succeeded");
    assertThat(root.resolve("builds")).content().hasLineCount(1).contains("-pl :selaras-cli -am");
  }
}
