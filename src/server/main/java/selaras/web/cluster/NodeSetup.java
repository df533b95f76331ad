package selaras.web.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.function.Supplier;
import selaras.web.http.JsonAnswer;

/** The settings of this node that decide whether it is fit for production. None is a secret. */
public final class NodeSetup {
  private final Protection protection;
  private final Path raftDirectory;
  private final Collection<Supplier<Instant>> certificateEnds;
  private volatile String fileSystem;

  /** How the node is protected, in the words of {@code /status}. */
  public record Protection(String securityMode, String https, String raftTls, int sharePercent) {}

  public NodeSetup(
      Protection protection, Path raftDirectory, Collection<Supplier<Instant>> certificateEnds) {
    this.protection = protection;
    this.raftDirectory = raftDirectory;
    this.certificateEnds = certificateEnds;
  }

  JsonAnswer describe() {
    return new JsonAnswer()
        .with("security_mode", protection.securityMode())
        .with("https", protection.https())
        .with("raft_tls", protection.raftTls())
        .with("share_percent", protection.sharePercent())
        .with("raft_file_system", fileSystem())
        .with("overcommit_memory", overcommitMemory())
        .with(
            "certificates_end_in_ms",
            certificateEnds.stream()
                .map(Supplier::get)
                .min(Comparator.naturalOrder())
                .map(end -> Duration.between(Instant.now(), end).toMillis())
                .orElse(null));
  }

  /** Returns the setting {@code vm.overcommit_memory} of Linux, or null on another system. */
  private static Integer overcommitMemory() {
    try (BufferedReader in = Files.newBufferedReader(Path.of("/proc/sys/vm/overcommit_memory"))) {
      return Integer.valueOf(in.readLine());
    } catch (IOException | NumberFormatException e) {
      return null;
    }
  }

  /** Returns the type of the file system, or null while the directory does not exist. */
  private String fileSystem() {
    if (fileSystem == null) {
      try {
        fileSystem = Files.getFileStore(raftDirectory).type();
      } catch (IOException e) {
        return null;
      }
    }
    return fileSystem;
  }
}
