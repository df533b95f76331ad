package selaras.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.consensus.DiskRecord;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.ratis.storage.MarkFile;
import selaras.consensus.ratis.storage.RaftDirectory;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;
import selaras.damage.UnknownFormatException;

/** The files of a real node with a purged log, of which each test damages copies. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DamagedFilesIT {
  private static final int SEEDS = Integer.getInteger("damage.seeds", 2);

  /** Ratis begins raft-meta with a comment of about this length. */
  private static final int COMMENT_BYTES = 33;

  private GuardedCluster node;
  private Path image;
  private int commands;

  @BeforeAll
  void writeALog(@TempDir Path dir) throws Exception {
    node = new GuardedCluster(dir, 1);
    node.startAll();
    while (node.view(1).commitIndex() < 3 * RaftServers.SNAPSHOT_ENTRIES + 30) {
      node.submit(1, 1);
    }
    commands = node.confirmed;
    long end = node.view(1).commitIndex();
    node.stop(1);
    // without the snapshot of the clean stop, the end of the log matters
    for (Path file : node.files(1, "snapshot.*" + end + "(\\.md5)?")) {
      Files.delete(file);
    }
    image = node.image(1);
  }

  @BeforeEach
  void restore() throws IOException {
    node.rollBack(1, image);
    node.confirmed = commands;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log_inprogress_.*",
        "log_1\\d\\d-.*",
        "raft-meta",
        "raft-meta.conf",
        "snapshot.*\\d\\d",
        "snapshot.*md5",
        "disk"
      })
  void anyHarmToAFile_isFound_andTheFileIsKept(String names) throws IOException {
    for (int seed = 0; seed < SEEDS * Harm.values().length; seed++) {
      restore();
      Harm harm = Harm.values()[seed % Harm.values().length];
      Path file = node.files(1, names).getLast();
      int from = names.equals("raft-meta") ? COMMENT_BYTES : 0;
      int offset = new SplittableRandom(seed).nextInt(from, (int) Files.size(file) - 1);
      harm.applyTo(file, offset);
      Optional<byte[]> harmed =
          Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();

      if (open(directory()).stage() == Stage.NEW) {
        assertThat(directory().mustRejoin()).isTrue();
        assertThat(node.findings(1)).containsExactly(Kind.RAFT_LOG);
        harmed.ifPresent(bytes -> assertThat(node.kept(1, file)).hasBinaryContent(bytes));
      } else {
        // a higher term, or a bit without meaning
        assertThat(harm).as("%s at %d", file, offset).isEqualTo(Harm.FLIPPED_BIT);
        assertThat(names).isIn("raft-meta", "raft-meta.conf", "disk");
        assertOpensWhole();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"log_inprogress_.*", "raft-meta", "raft-meta.conf"})
  void outdatedFile_isFound(String names) throws Exception {
    Path file = node.files(1, names).getLast();
    assertOpensWhole();
    Files.copy(node.in(image, 1, file), file, StandardCopyOption.REPLACE_EXISTING);

    assertThat(open(directory()).stage()).isEqualTo(Stage.NEW);
  }

  @ParameterizedTest
  @EnumSource
  void harmToTheMark_makesTheLogUncertain_unlessOneSlotIsLeft(Harm harm) throws IOException {
    harm.applyTo(mark(), 20);

    boolean leavesASlot = harm == Harm.FLIPPED_BIT || harm == Harm.ZEROED_SECTOR;
    assertThat(opensUncertain()).isEqualTo(!leavesASlot);
    assertThat(opensUncertain()).as("after another restart").isEqualTo(!leavesASlot);
  }

  @ParameterizedTest
  @CsvSource({"disk, 13", "log_inprogress_.*, 7", "synced, 0"})
  void fileOfALaterVersion_stopsTheStart_andStays(String name, int versionAt) throws IOException {
    Path file = node.files(1, name).getLast();
    byte[] bytes = Files.readAllBytes(file);
    bytes[versionAt]++;
    if (file.equals(mark())) {
      int checkedBytes = 508;
      var checksum = new CRC32C();
      checksum.update(bytes, 0, checkedBytes);
      ByteBuffer.wrap(bytes).putInt(checkedBytes, (int) checksum.getValue());
    }
    Files.write(file, bytes);

    assertThatThrownBy(() -> open(directory())).isInstanceOf(UnknownFormatException.class);
    assertThatThrownBy(() -> node.start(1)).hasMessageContaining("newer release");
    assertThat(file).hasBinaryContent(bytes);
    assertThat(node.findings(1)).isEmpty();
  }

  @Test
  void snapshotOfALaterVersion_stopsTheStart_andStays() throws IOException {
    Path file = node.files(1, "snapshot.*\\d\\d").getLast();
    byte[] bytes = Files.readAllBytes(file);
    bytes[0]++;
    Files.write(file, bytes);
    MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());

    assertThat(open(directory()).stage()).isEqualTo(Stage.FOUNDED);
    assertThatThrownBy(() -> node.start(1)).hasStackTraceContaining("unknown format");
    assertThat(file).hasBinaryContent(bytes);
    assertThat(node.findings(1)).isEmpty();
  }

  @Test
  void filesOfAReleaseWithoutMarks_areCertainAndWhole() throws IOException {
    for (Path file : node.files(1, "synced.*")) {
      Files.delete(file);
    }
    assertThat(opensUncertain()).isFalse();
    assertOpensWhole();
    assertThat(node.findings(1)).isEmpty();
  }

  /** An older release ignores the mark, so it stays as it was. */
  @Test
  void markFromBeforeADowngrade_isNoDamage() throws Exception {
    node.start(1);
    node.submit(1, 2 * RaftServers.SNAPSHOT_ENTRIES);
    node.stop(1);
    Files.copy(node.in(image, 1, mark()), mark(), StandardCopyOption.REPLACE_EXISTING);

    assertThat(opensUncertain()).isFalse();
    assertThat(node.findings(1)).isEmpty();
  }

  @Test
  void singleNode_withHarmOnlyToWhatASnapshotReplaces_opensWhole() throws IOException {
    assertOpensWhole();
    Harm.EMPTIED.applyTo(node.files(1, "snapshot.*md5").getFirst(), 0);
    Harm.TRUNCATED.applyTo(node.files(1, "log_inprogress_.*").getFirst(), 30);

    assertOpensWhole();
    assertThat(node.findings(1)).containsExactly(Kind.RAFT_LOG, Kind.RAFT_LOG);
  }

  @Test
  void singleNode_withAPurgedLogButNoSnapshotOrNoDigest_isRefusedUntilTheyAreBack()
      throws IOException {
    for (String lost : List.of("snapshot.*", "snapshot.*\\.md5")) {
      List<Path> files = node.files(1, lost);
      for (Path file : files) {
        Files.delete(file);
      }
      assertThatThrownBy(() -> node.start(1))
          .rootCause()
          .hasMessageContainingAll("snapshot", "put the files back");
      for (Path file : files) {
        Files.copy(node.in(image, 1, file), file);
      }
    }
    assertOpensWhole();
  }

  @Test
  void singleNode_withACorruptEntry_isRefusedAndChangesNothing() throws IOException {
    Path log = node.files(1, "log_inprogress_.*").getFirst();
    Harm.FLIPPED_BIT.applyTo(log, 30);
    byte[] damaged = Files.readAllBytes(log);

    assertThatThrownBy(() -> node.start(1)).isInstanceOf(IllegalStateException.class);
    assertThat(log).hasBinaryContent(damaged);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void singleNode_withoutAMark_raisesTheAlarmIfItCutsOffIntactEntries(boolean hasGap)
      throws IOException {
    for (Path file : node.files(1, "synced.*")) {
      Files.delete(file);
    }
    Path log = node.files(1, "log_inprogress_.*").getFirst();
    byte[] entries = Files.readAllBytes(log);
    Harm.tear(log);
    if (hasGap) {
      Files.write(log, Arrays.copyOf(entries, entries.length + 1024));
      Files.write(log, entries, StandardOpenOption.APPEND);
    }
    open(new RaftDirectory(node.stateDir(1), false));

    assertThat(node.findings(1)).containsExactly(hasGap ? Kind.RAFT_LOG : Kind.TORN_END);
  }

  @Test
  void start_onADiskThatCannotWrite_waitsForItInsteadOfEnding() throws IOException {
    Path markDraft = Files.createDirectories(node.stateDir(1).resolve("new-synced/obstacle"));
    Path probeDraft = Files.createDirectories(node.dir(1).resolve("new-write-probe/obstacle"));
    node.start(1);
    node.awaitReason(1, "cannot write to raft.dir");

    for (Path obstacle : List.of(markDraft, markDraft.getParent(), probeDraft)) {
      Files.delete(obstacle);
    }
    node.restartWhenDue(1);
    node.submit(1, 1);
  }

  @Test
  void crashAfterTheFilesWereSetAside_neverFoundsACluster() throws IOException {
    directory().setAside(Damage.of(Kind.RAFT_LOG, "a test"));

    assertThatThrownBy(() -> node.start(1)).hasMessageContaining("is damaged");
  }

  @Test
  void backgroundCheck_findsHarm_andMendsTheMark() throws IOException {
    RaftDirectory directory = directory();
    try (MarkFile mark = directory.begin(open(directory))) {
      assertThat(directory.check(mark.current(), 0)).isEmpty();
      assertThat(directory.check(mark.current(), Long.MAX_VALUE))
          .contains("the latest snapshot is missing");
      Harm.DELETED.applyTo(mark(), 0);
      assertThat(mark.mend()).isTrue();
      assertThat(mark.mend()).isFalse();
      Harm.ZEROED_END.applyTo(node.files(1, "log_inprogress_.*").getFirst(), 30);
      assertThat(directory.check(mark.current(), 0)).isPresent();
    }
  }

  private Path mark() {
    return node.stateDir(1).resolve("synced");
  }

  /** Returns the directory as a node with peers sees it. */
  private RaftDirectory directory() {
    return new RaftDirectory(node.stateDir(1), true);
  }

  private static DiskRecord open(RaftDirectory directory) throws IOException {
    return directory.open((members, history, end) -> Optional.empty()).current();
  }

  private boolean opensUncertain() throws IOException {
    RaftDirectory directory = directory();
    DiskRecord disk = open(directory);
    assertThat(disk.stage()).isEqualTo(Stage.FOUNDED);
    try (MarkFile mark = directory.begin(disk)) {
      return mark.current().isUncertain();
    }
  }

  private void assertOpensWhole() {
    node.start(1);
    node.submit(1, 1);
    node.stop(1);
  }
}
