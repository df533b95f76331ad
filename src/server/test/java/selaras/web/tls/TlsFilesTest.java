package selaras.web.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Certificate;

/** Checks the settings of HTTPS, and the messages for invalid files. */
final class TlsFilesTest {
  @TempDir private static Path directory;
  private static Certificate good;
  private static Certificate other;

  @BeforeAll
  static void make() throws IOException {
    good = Certificate.in(Files.createDirectory(directory.resolve("good")));
    other = Certificate.in(Files.createDirectory(directory.resolve("other")));
  }

  @Test
  void read_whatIsWrong_isNamedWithItsKey() {
    assertThat(new TlsFiles(good.key(), good.pem()).read().getProtocol()).isEqualTo("TLS");
    refused(directory.resolve("none"), good.pem(), "api.tls.key", "cannot be read");
    refused(other.key(), good.pem(), "api.tls.key", "not the key of the certificate");
    refused(good.key(), good.key(), "api.tls.certificate", "has no certificate");
  }

  @Test
  void settings_thatDoNotFit_areRefused() {
    assertThatThrownBy(() -> TlsSettings.files(Optional.of(good.key()), Optional.empty()))
        .hasMessageContaining("must be set together");
    Duration second = Duration.ofSeconds(1);
    assertThatThrownBy(() -> new TlsSettings(Optional.empty(), 8443, true, second))
        .hasMessageContaining("api.tls.required");
  }

  private static void refused(Path key, Path certificate, String name, String why) {
    assertThatThrownBy(() -> new TlsFiles(key, certificate).read())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(name)
        .hasMessageContaining(why);
  }
}
