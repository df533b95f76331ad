package selaras.client.messaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import selaras.client.handler.ConsumerLabel;

/**
 * The name by which operators know the consumers of this process: {@code program@host:pid}, or
 * {@code program:handler@host:pid}.
 */
final class ProcessName {
  private static final int MAX_PART_CHARS = 64;
  private static final int MAX_HANDLER_CHARS = 48;

  private static final Optional<String> CHOSEN =
      Optional.ofNullable(System.getProperty("selaras.program"));
  private static final String COMMAND = program(System.getProperty("sun.java.command", ""));
  private static final String HOST = host();

  private ProcessName() {}

  static String of(ConsumerLabel label) {
    String program = CHOSEN.orElse(label.application().isEmpty() ? COMMAND : label.application());
    return of(program, label.handler(), HOST, ProcessHandle.current().pid());
  }

  static String of(String program, String handler, String host, long pid) {
    String suffix = handler.isEmpty() ? "" : ":" + part(handler, MAX_HANDLER_CHARS);
    return part(program, MAX_PART_CHARS - suffix.length())
        + suffix
        + "@"
        + part(host, MAX_PART_CHARS)
        + ":"
        + pid;
  }

  /** Returns the jar or the main class of a command, without its arguments: they may be secret. */
  static String program(String command) {
    String file = command.strip().split(" ", 2)[0].replaceFirst(".*[/\\\\]", "");
    return file.matches(".*\\.(jar|war|java)") ? file : file.replaceFirst(".*\\.", "");
  }

  /** A slash and a number sign divide the name of a consumer, so a part must have neither. */
  private static String part(String text, int maxChars) {
    String plain = text.strip().replaceAll("[^A-Za-z0-9._-]", "_");
    return plain.isEmpty() ? "unknown" : plain.substring(0, Math.min(plain.length(), maxChars));
  }

  /** Does not ask the resolver, which can take many seconds. */
  private static String host() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException notLinux) {
      return Optional.ofNullable(System.getenv("COMPUTERNAME"))
          .or(() -> Optional.ofNullable(System.getenv("HOSTNAME")))
          .orElse("");
    }
  }
}
