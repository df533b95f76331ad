package selaras.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.aof.AofKeeper;
import selaras.testing.Directories;
import selaras.testing.Processes;

/** Tests {@code payara/node/redis-files.sh}. SupervisorTest starts a real Redis after it. */
@Tag("faults")
final class RedisFilesTest {
  /** Tells the scripts where the keeper is, which they otherwise take from the release. */
  static final Map<String, String> KEEPER =
      Map.of(
          "JAVA_HOME",
          System.getProperty("java.home"),
          "KEEPER_CLASS_PATH",
          Path.of(
                  URI.create(
                      "" + AofKeeper.class.getProtectionDomain().getCodeSource().getLocation()))
              .toString());

  private static final String SNAPSHOT = "REDIS0010\u00ff" + "\0".repeat(8);
  private static final String COMMAND = "*2\r\n$3\r\nDEL\r\n$3\r\na\0\0\r\n";
  private static final String ZEROS = "\0".repeat(4_096);

  @TempDir private Path directory;
  private Path base;
  private Path earlier;
  private Path last;

  @BeforeEach
  void writeFiles() throws IOException {
    Path logs = Files.createDirectory(directory.resolve("appendonlydir"));
    Files.writeString(
        logs.resolve("a.manifest"),
        """
        file a.1.base.rdb seq 1 type b
        file a.9.incr.aof seq 9 type i
        file a.10.incr.aof seq 10 type i startoffset 7
        """);
    base = Files.writeString(logs.resolve("a.1.base.rdb"), SNAPSHOT, ISO_8859_1);
    earlier = Files.writeString(logs.resolve("a.9.incr.aof"), COMMAND);
    last = Files.writeString(logs.resolve("a.10.incr.aof"), COMMAND);
  }

  /**
   * @param standIns functions in the place of programs
   */
  private String prepare(String standIns) throws Exception {
    String script =
        """
        set -euo pipefail
        say() { printf '%s\\n' "$*"; }
        . payara/node/redis-files.sh
        eval "$2"
        prepare_redis_files "$1"
        """;
    var bash = new ProcessBuilder("bash", "-c", script, "test", directory.toString(), standIns);
    bash.environment().putAll(KEEPER);
    bash.environment().put("APPEND_FILENAME", "a");
    return Processes.output(bash, Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 65_514, 65_536, 200_000})
  void zerosAtTheEnd_areCutOff_andTheOriginalIsKept(int zeros) throws Exception {
    String original = COMMAND + "\0".repeat(zeros);
    Files.writeString(last, original);

    assertThat(prepare("")).contains("ended with " + zeros + " zeros");
    assertThat(prepare("")).isEmpty();

    assertThat(Files.readString(last)).isEqualTo(COMMAND);
    assertThat(Files.readString(directory.resolve("damaged/000001-torn-end/a.10.incr.aof")))
        .isEqualTo(original);
  }

  @Test
  void zerosBeforeACommand_stay() throws Exception {
    Files.writeString(earlier, COMMAND + ZEROS);
    Files.writeString(last, COMMAND + ZEROS + COMMAND);

    assertThat(prepare("HAS_PEERS=no")).contains("no other node can repair it");

    assertThat(Files.readString(earlier)).isEqualTo(COMMAND + ZEROS);
    assertThat(Files.readString(last)).isEqualTo(COMMAND + ZEROS + COMMAND);
  }

  @Test
  void zerosBeforeAFileWithoutCommands_areCutOff_butNotThoseOfTheSnapshot() throws Exception {
    Files.writeString(earlier, COMMAND + ZEROS);
    Files.writeString(last, ZEROS);

    assertThat(prepare("").lines()).hasSize(2);

    assertThat(Files.readString(earlier)).isEqualTo(COMMAND);
    assertThat(last).isEmptyFile();
    assertThat(Files.readString(base, ISO_8859_1)).isEqualTo(SNAPSHOT);
  }

  @Test
  void longFile_hasOnlyItsEndKept() throws Exception {
    String commands = COMMAND.repeat(200_000);
    int from = commands.length() - (4 << 20);
    Files.writeString(last, commands + ZEROS);

    prepare("");

    assertThat(Files.readString(last)).isEqualTo(commands);
    String kept = "damaged/000001-torn-end/a.10.incr.aof.from-byte-";
    assertThat(Files.readString(directory.resolve(kept + from)))
        .isEqualTo(commands.substring(from));
    assertThat(Files.readString(directory.resolve(kept + commands.length()))).isEqualTo(ZEROS);
  }

  @Test
  void truncatedReserve_isMadeAgain() throws Exception {
    Path reserve = Files.writeString(directory.resolve("reserve"), "x");
    prepare("free_kb() { echo 100000; }");
    assertThat(reserve).hasSize(8 << 20);
  }

  @Test
  void originalThatCannotBeKept_isNotChanged() throws Exception {
    Files.writeString(last, COMMAND + ZEROS);
    Files.createFile(directory.resolve("damaged"));
    assertThat(prepare("")).contains("is not repaired");
    assertThat(Files.readString(last)).isEqualTo(COMMAND + ZEROS);
  }

  @Test
  void filesOfOldCopies_areDeleted() throws Exception {
    List<Path> needless =
        List.of(
            directory.resolve("dump.rdb"),
            directory.resolve("temp-1798.77.rdb"),
            directory.resolve("temp-rewriteaof-bg-77.aof"),
            last.resolveSibling("temp-a.incr"));
    for (Path file : needless) {
      Files.writeString(file, "x");
    }

    assertThat(prepare("")).contains("dump.rdb was deleted");

    assertThat(needless).noneMatch(Files::exists);
    assertThat(List.of(base, earlier, last)).allMatch(Files::exists);
  }

  @Test
  void reserve_isMadeWhileThereIsRoom_andGivenUpOnAFullDisk() throws Exception {
    Path reserve = directory.resolve("reserve");
    assertThat(prepare("free_kb() { echo 100000; }")).isEmpty();
    assertThat(prepare("free_kb() { echo 5000; }")).isEmpty();
    assertThat(reserve).hasSize(8 << 20);

    assertThat(prepare("free_kb() { echo 0; }")).contains("the disk is full");
    assertThat(prepare("free_kb() { echo 8192; }")).isEmpty();
    assertThat(reserve).doesNotExist();
  }

  @Test
  void dumpWithoutAppendOnlyFiles_stays() throws Exception {
    Directories.delete(last.getParent());
    Path dump = Files.writeString(directory.resolve("dump.rdb"), "x");
    assertThat(prepare("")).isEmpty();
    assertThat(dump).exists();
  }
}
