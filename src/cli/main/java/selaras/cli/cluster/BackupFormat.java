package selaras.cli.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.JsonFields;

/**
 * Checks a backup: one line that describes it, and then bytes. The digest at the end of the line is
 * that of the rest of the line and of the bytes.
 */
final class BackupFormat {
  private static final int MAX_LINE = 200;
  private static final Pattern LINE =
      Pattern.compile(
          "(selaras-backup 1 term=(\\d{1,18}) index=(\\d{1,18}) bytes=(\\d{1,10})) sha256=([0-9a-f]{64})\n");

  private BackupFormat() {}

  /**
   * Copies a backup, and returns what its line says. Ends the command if the backup is not whole.
   *
   * @param source what the backup is called in a message
   */
  static JsonObject copy(InputStream in, OutputStream out, String source) throws IOException {
    byte[] start = in.readNBytes(MAX_LINE);
    String text = new String(start, US_ASCII);
    Matcher line = LINE.matcher(text);
    if (!line.lookingAt()) {
      boolean isOther = text.startsWith("selaras-backup ") && !text.startsWith("selaras-backup 1 ");
      throw new CommandFailure(
          source
              + (isOther
                  ? " is a backup in a format that this release cannot read"
                  : " is not a backup"));
    }
    MessageDigest digest = sha256();
    digest.update(line.group(1).getBytes(US_ASCII));
    digest.update(start, line.end(), start.length - line.end());
    out.write(start);
    new DigestInputStream(in, digest).transferTo(out);
    if (!HexFormat.of().formatHex(digest.digest()).equals(line.group(5))) {
      throw new CommandFailure(source + " is incomplete or damaged");
    }
    return JsonFields.of(
        "term",
        Long.valueOf(line.group(2)),
        "index",
        Long.valueOf(line.group(3)),
        "bytes",
        Long.valueOf(line.group(4)));
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
