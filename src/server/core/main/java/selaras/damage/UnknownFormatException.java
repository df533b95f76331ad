package selaras.damage;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file that newer software seems to have written. That is not damage: all machines may have such
 * files, so they stay in place and stop the start.
 */
public final class UnknownFormatException extends IOException {
  private static final long serialVersionUID = 1;

  public UnknownFormatException(Path file) {
    super(
        file
            + " has a format that this Selaras release does not know, and was left in place;"
            + " it probably needs a newer release");
  }

  /**
   * Throws if content without a checksum begins with a format's name and a version after 1. One
   * flipped bit can turn a 1 into 3, 5 or 9, so those count as damage, and formats must skip them.
   */
  public static void rejectLaterVersion(Path file, String content, String format)
      throws UnknownFormatException {
    if (content.startsWith(format)
        && content.length() > format.length()
        && "24678".indexOf(content.charAt(format.length())) >= 0) {
      throw new UnknownFormatException(file);
    }
  }
}
