package selaras.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Processes;

/** Tests which class archive {@code payara/node/class-archive.sh} gives to the JVM. */
final class ClassArchiveTest {
  private static final String SCRIPT =
      """
      set -euo pipefail
      . payara/node/class-archive.sh
      HERE=payara SERVER=$1 DATA=$1 LIBRARIES=libraries JAVA=true
      class_path() { :; }
      log() { echo "$3"; }
      choose_class_archive
      A=$CLASS_ARCHIVE
      echo classes | tee "$A" | cksum >"$A.sum"
      eval "$2"
      choose_class_archive
      echo "${CLASS_ARCHIVE_OPTIONS[@]}"
      """;

  @TempDir private Path directory;

  @Test
  void intactArchive_isUsed() throws Exception {
    assertThat(optionsAfter("")).startsWith("-XX:AOTCache=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo clashes >$A", ": >$A", ": >$A.sum", "rm $A.sum"})
  void damagedArchive_isRemoved(String damage) throws Exception {
    assertThat(optionsAfter(damage)).contains("no matching checksum").endsWith("-Xshare:auto\n");
    assertThat(directory).isDirectoryNotContaining("glob:**.jsa");
  }

  private String optionsAfter(String damage) throws Exception {
    var bash = new ProcessBuilder("bash", "-c", SCRIPT, "test", directory.toString(), damage);
    return Processes.output(bash, Duration.ofMinutes(1));
  }
}
