package selaras.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.damage.UnknownFormatException;

/** What becomes of files that a newer Redis, Valkey or keeper has written. */
final class AofFormatsTest {
  private static final String CONTENT = " and bytes that only the server can read";

  private AofDirectory directory;
  private ChecksumFile store;
  private Path base;
  private Path commands;

  @BeforeEach
  void writeFiles(@TempDir Path root) throws IOException {
    directory = KeptRedis.directoryAt(root);
    store = new ChecksumFile(root);
    Path folder = Files.createDirectories(directory.folder());
    base = Files.writeString(folder.resolve("appendonly.aof.1.base.rdb"), "VCS" + CONTENT);
    commands = Files.createFile(folder.resolve("appendonly.aof.1.incr.aof"));
    writeManifest();
  }

  @ParameterizedTest
  @ValueSource(strings = {"VCS", "NEW"})
  void base_isJudgedByTheKeepersChecksum(String magic) throws IOException {
    Files.writeString(base, magic + CONTENT);
    recordChecksums();
    assertThat(prepare()).isEqualTo(AofVerdict.VERIFIED);
    assertThat(base).exists();

    Files.writeString(base, magic + CONTENT.replace("read", "reed"));
    prepare();
    assertThat(base).doesNotExist();
  }

  @Test
  void compressedBase_withoutChecksums_isUncertain() throws IOException {
    assertThat(prepare()).isEqualTo(AofVerdict.UNCERTAIN);
    assertThat(base).exists();
  }

  @Test
  void zeroedBase_withoutChecksums_isDamaged() throws IOException {
    Files.write(base, new byte[512]);
    prepare();
    assertThat(base).doesNotExist();
  }

  @Test
  void unknownBase_withoutChecksums_stopsTheStart() throws IOException {
    assertStopsTheStart(Files.writeString(base, "NEW" + CONTENT));
  }

  @Test
  void compressedCommands_stopTheStart() throws IOException {
    recordChecksums();
    assertStopsTheStart(Files.writeString(commands, "VCS" + CONTENT));
  }

  @Test
  void newKindOfFileInTheManifest_stopsTheStart() throws IOException {
    base = Files.move(base, Path.of(base + ".zst"));
    writeManifest();
    assertStopsTheStart(base);
  }

  @Test
  void checksumsWithAnotherLayout_stopTheStart() throws IOException {
    assertStopsTheStart(Files.writeString(store.path(), "SAC2" + CONTENT));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 12, 13})
  void intactChecksums_withANewVersionPhaseOrVerdict_stopTheStart(int offset) throws IOException {
    store.writeBoth(AofChecksums.EMPTY);
    int checkedBytes = 18;
    ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(store.path())).put(offset, (byte) '3');
    var crc = new CRC32();
    crc.update(file.slice(0, checkedBytes));
    assertStopsTheStart(
        Files.write(store.path(), file.putInt(checkedBytes, (int) crc.getValue()).array()));
  }

  private void writeManifest() throws IOException {
    Files.writeString(
        directory.manifest(),
        "file %s seq 1 type b\nfile %s seq 1 type i\n"
            .formatted(base.getFileName(), commands.getFileName()));
  }

  private void recordChecksums() throws IOException {
    try (var follower = new AofFollower(directory, store, AofChecksums.EMPTY)) {
      follower.step();
      follower.finish();
    }
  }

  private AofVerdict prepare() throws IOException {
    return new AofPreparation(directory, store, true).run().trust();
  }

  private void assertStopsTheStart(Path file) throws IOException {
    byte[] before = Files.readAllBytes(file);
    assertThatThrownBy(this::prepare)
        .isInstanceOf(UnknownFormatException.class)
        .hasMessageContaining(file.toString());
    assertThat(file).hasBinaryContent(before);
    assertThat(directory.evidence().reports()).isEmpty();
  }
}
