package selaras.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.access.Revocations;

final class CheckedFileTest {
  @Test
  void intactFile_ofALaterRelease_stopsTheStart_andStays(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("revoked-tokens");
    new CheckedFile(file, new Damages()).write(List.of("a new kind of entry"));

    assertThatThrownBy(() -> new Revocations(directory, () -> 0, new Damages()))
        .hasCauseInstanceOf(UnknownFormatException.class);
    assertThat(file).content().contains("a new kind of entry");
    assertThat(directory.resolve(Evidence.FOLDER)).doesNotExist();
  }
}
