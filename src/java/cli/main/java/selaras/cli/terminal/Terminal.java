package selaras.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;

/** The standard streams of a command. It writes UTF-8 in every locale. Thread-safe. */
public final class Terminal {
  private static final String ERASE_LINE = "\r\033[K";

  private final InputStream in;
  private final OutputStream out;
  private final PrintStream err;
  private final BooleanSupplier interactive;
  private volatile boolean json;

  /** The text in the line of progress; empty if there is none. */
  private String shownProgress = "";

  /**
   * @param interactive whether a person reads the output and can answer
   */
  public Terminal(InputStream in, OutputStream out, OutputStream err, BooleanSupplier interactive) {
    this.in = in;
    this.out = out;
    this.err = new PrintStream(err, true, UTF_8);
    this.interactive = interactive;
  }

  public static Terminal ofProcess() {
    return new Terminal(
        System.in,
        new FileOutputStream(FileDescriptor.out),
        new FileOutputStream(FileDescriptor.err),
        Terminal::hasConsole);
  }

  @SuppressWarnings("SystemConsoleNull") // Java 25 has none without a terminal
  private static boolean hasConsole() {
    return System.console() != null;
  }

  public void setJson(boolean json) {
    this.json = json;
  }

  public boolean isJson() {
    return json;
  }

  /** Returns whether a person reads the output. */
  public boolean isInteractive() {
    return interactive.getAsBoolean();
  }

  public InputLines input() {
    return new InputLines(in);
  }

  public PrintWriter helpWriter() {
    return new PrintWriter(out, true, UTF_8);
  }

  /** Writes a line of the result. Ends the command if the line cannot be written. */
  public synchronized void line(String text) {
    endProgress();
    try {
      out.write((escaped(text) + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      boolean isPipe = String.valueOf(e.getMessage()).contains("Broken pipe");
      throw new CommandFailure(
          isPipe ? ExitStatus.OUTPUT_CLOSED : ExitStatus.FAILED,
          "cannot write the output: " + e.getMessage());
    }
  }

  /** Writes a result as JSON or as a sentence, whichever the user wants. */
  public void result(JsonElement value, String sentence) {
    line(json ? value.toString() : sentence);
  }

  /** Writes a line for people to the standard error. */
  public synchronized void note(String text) {
    endProgress();
    err.println(escaped(text));
  }

  public void warning(String text) {
    note("warning: " + text);
  }

  public void error(String text) {
    note("error: " + text);
  }

  /** Passes on what another program has written to its standard error. */
  public void copyToError(byte[] bytes, int length) {
    err.write(bytes, 0, length);
  }

  /** Shows how far long work has come, in a line that the next output replaces. */
  public synchronized void progress(String text) {
    // of a text that is wider than the terminal, only the last line can be erased
    if (interactive.getAsBoolean() && !text.equals(shownProgress)) {
      err.print(ERASE_LINE + escaped(text));
      shownProgress = text;
    }
  }

  private void endProgress() {
    if (!shownProgress.isEmpty()) {
      err.print(ERASE_LINE);
      shownProgress = "";
    }
  }

  /** Asks before something is destroyed, and ends the command unless the answer is yes. */
  void confirm(String action) {
    if (!interactive.getAsBoolean()) {
      throw CommandFailure.usage("this would " + action + "; add --yes to do so");
    }
    err.print(escaped("This will " + action + ". Continue? [y/N] "));
    if (!input().next().orElse("").strip().matches("(?i)y|yes")) {
      throw new CommandFailure("nothing was changed");
    }
  }

  /**
   * Replaces the characters that a terminal would obey, or that reorder text. The replacements are
   * those of JSON, so a JSON text keeps its meaning.
   */
  static String escaped(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints()
        .forEach(letter -> {
          if (letter == '\n') {
            safe.append("\\n");
          } else if (isUnsafe(letter)) {
            safe.append("\\u").append(HexFormat.of().toHexDigits((char) letter));
          } else {
            safe.appendCodePoint(letter);
          }
        });
    return safe.toString();
  }

  private static boolean isUnsafe(int letter) {
    return (Character.isISOControl(letter) && letter != '\t')
        || Character.getType(letter) == Character.SURROGATE
        || (letter >= 0x2028 && letter <= 0x202E)
        || (letter >= 0x2066 && letter <= 0x2069);
  }
}
