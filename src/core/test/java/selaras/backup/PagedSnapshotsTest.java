package selaras.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.consensus.Backup;
import selaras.page.DiskPages;
import selaras.page.PageFile;
import selaras.page.PageName;
import selaras.page.PageStoreContract;

/** Takes pages through the file of a backup onto an empty disk. */
final class PagedSnapshotsTest implements StoreSnapshot {
  private final PageFile needed = PageStoreContract.page("0123abcd", "needed");

  @TempDir private Path directory;
  private DiskPages before;

  @BeforeEach
  void fillDisk() throws IOException {
    before = new DiskPages(directory.resolve("before"), () -> 0);
    before.write(needed);
    before.write(PageStoreContract.page("0123abcd", "orphan"));
  }

  @Override
  public void copyTo(KeyChunk.Sink sink) throws IOException {
    sink.accept(chunk(KeyChunk.Type.SORTED_SET, "pages", "1", needed.name().text()));
    sink.accept(chunk(KeyChunk.Type.SORTED_SET, "dedup:0::}:pages", "1", "no page"));
    sink.accept(chunk(KeyChunk.Type.SORTED_SET, "pages:thin", "1", needed.name().text()));
    sink.accept(chunk(KeyChunk.Type.HASH, "pages:index", needed.name().text(), "index"));
    sink.accept(chunk(KeyChunk.Type.HASH, "pages:out", needed.name().text(), "1:1"));
    sink.accept(chunk(KeyChunk.Type.HASH, "counts", "paged", "7"));
    sink.accept(chunk(KeyChunk.Type.HASH, "body", "8", "text"));
  }

  private static KeyChunk chunk(KeyChunk.Type type, String name, String... words) {
    List<byte[]> bytes = Stream.of(words).map(it -> it.getBytes(US_ASCII)).toList();
    return new KeyChunk(type, "selaras:q:{orders/0}:" + name, 0, 0, 1, bytes);
  }

  @Override
  public void close() {}

  private RestoreFile save() throws IOException {
    Path path = directory.resolve("restore");
    try (OutputStream out = Files.newOutputStream(path)) {
      out.write(("selaras-restore " + Instant.now().getEpochSecond() + "\n").getBytes(US_ASCII));
      var source = new PagedSnapshots(() -> List.of(this), before, (age, time) -> {});
      new ClusterBackups(() -> new Backup(1, 2, new byte[] {3}), source).writeTo(out);
    }
    return RestoreFile.at(path).orElseThrow();
  }

  @Test
  void restore_writesThePagesThatTheKeysName_underTheIdOfTheNewCatalog() throws IOException {
    var after = new DiskPages(directory.resolve("after"), () -> 0);
    List<KeyChunk> keys = new ArrayList<>();
    RestoreFile file = save();

    file.copyTo(PagedSnapshots.restoring(after, () -> "ffff0000", keys::add));

    PageName name = needed.name().in("ffff0000");
    assertThat(after.names()).containsExactly(name);
    assertThat(after.read(name).orElseThrow().texts().getFirst().packed())
        .asString(US_ASCII)
        .isEqualTo("needed");
    assertThat(keys.stream().flatMap(it -> it.words().stream()).map(it -> new String(it, US_ASCII)))
        .filteredOn(name.text()::equals)
        .hasSize(4);
    assertThat(keys).hasSize(7);
    assertThat(BackupScope.includes("selaras:q:{catalog}:page-id")).isFalse();
    assertThat(new String(Files.readAllBytes(file.path()), US_ASCII))
        .contains("messages=8 dead=0 keys=7");
  }

  @Test
  void backup_withoutACopyOfAPage_fails() throws IOException {
    before.delete(needed.name());

    RestoreFile file = save();

    assertThatThrownBy(file::verify).hasMessageContaining("incomplete");
    assertThat(new String(Files.readAllBytes(file.path()), US_ASCII))
        .endsWith("failed page " + needed.name() + " has no copy\n");
  }
}
