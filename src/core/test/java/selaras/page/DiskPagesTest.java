package selaras.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskPagesTest extends PageFolderContract {
  private Path directory;
  private DiskPages disk;
  private long reserve;

  @BeforeEach
  void emptyDisk(@TempDir Path root) {
    directory = root.resolve("pages");
    disk = new DiskPages(directory, () -> reserve);
  }

  @Override
  protected PageFolder store() {
    return disk;
  }

  @Override
  protected void put(String fileName, byte[] bytes) throws IOException {
    Files.write(directory.resolve(fileName), bytes);
  }

  @Test
  void write_intoTheReserve_isRefused_whileReadsGoOn() throws IOException {
    PageFile page = written("a");
    reserve = Long.MAX_VALUE;

    assertThatThrownBy(() -> written("b")).hasMessageContaining("to Raft and Redis");
    assertThat(directory.toFile().list()).containsExactly(page.name().fileName());
    assertReadable(page);
  }

  @Test
  void write_afterACrash_removesTheUnfinishedFile() throws IOException {
    Files.createDirectories(directory);
    put("a.unfinished", new byte[1]);

    PageFile page = written("a");

    assertThat(directory.toFile().list()).containsExactly(page.name().fileName());
  }
}
