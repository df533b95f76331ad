package selaras.consensus.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ReadErrorsTest {
  private final IOException broken = new FileSystemException("log", null, "Input/output error");

  @Test
  void transientError_isRetried() throws IOException {
    var attempts = new AtomicInteger();
    String read =
        Rereading.of(() -> {
          if (attempts.incrementAndGet() == 1) {
            throw broken;
          }
          return "whole";
        });
    assertThat(read).isEqualTo("whole");
  }

  @Test
  void lastingErrorOnOpen_isDamage_unlessTheProcessIsAtFault() throws IOException {
    assertThatThrownBy(() ->
            Rereading.of(() -> {
              throw broken;
            }))
        .isSameAs(broken);
    assertThat(DamagedException.findingOf(broken)).contains("cannot be read");
    var exhausted = new FileSystemException("log", null, "Too many open files");
    assertThatThrownBy(() -> DamagedException.findingOf(exhausted)).isSameAs(exhausted);
  }
}
