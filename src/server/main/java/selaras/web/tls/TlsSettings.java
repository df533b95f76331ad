package selaras.web.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings for HTTPS.
 *
 * @param files key and certificate; if empty, HTTPS is off
 * @param port the port for HTTPS; plain HTTP has its own port
 * @param required whether callers on other machines must use HTTPS
 * @param reload the interval between two checks whether the files have changed
 */
public record TlsSettings(Optional<TlsFiles> files, int port, boolean required, Duration reload) {
  public TlsSettings {
    if (required && files.isEmpty()) {
      throw new IllegalArgumentException(
          "api.tls.required=true needs api.tls.key and api.tls.certificate");
    }
  }

  /**
   * Returns the two files, or empty if neither is set. Throws an {@link IllegalArgumentException}
   * if only one is set.
   */
  public static Optional<TlsFiles> files(Optional<Path> key, Optional<Path> certificate) {
    if (key.isPresent() != certificate.isPresent()) {
      throw new IllegalArgumentException(
          "api.tls.key and api.tls.certificate must be set together");
    }
    return key.map(file -> new TlsFiles(file, certificate.orElseThrow()));
  }
}
