package selaras.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

/** SHA-256 digests of texts. */
public final class Sha256 {
  private Sha256() {}

  /** Returns a digest of lines that depends neither on their order nor on repetitions. */
  public static String ofSet(Stream<String> lines) {
    return of(String.join("\n", lines.sorted().distinct().toList()));
  }

  /** Returns the digest of the text in UTF-8, as 64 hexadecimal digits. */
  public static String of(String text) {
    try {
      byte[] sum = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return HexFormat.of().formatHex(sum);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
