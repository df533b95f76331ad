package selaras.store;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import selaras.cluster.NodeId;
import selaras.damage.CheckedFile;
import selaras.damage.Damages;
import selaras.store.AcknowledgedTrips.Count;

/**
 * Keeps the counts of {@link AcknowledgedTrips} across a restart of the node, one on each line. An
 * old or missing file can hide a loss but cannot feign one, so no damage here stops the node. A
 * changed digit could, so the file has a checksum.
 *
 * <p>Thread-safe.
 */
public final class TripsFile {
  private static final System.Logger LOG = System.getLogger(TripsFile.class.getName());
  private static final String NAME = "redis-trips";
  private static final int SHARDS_MAX = 16_384;
  private static final Pattern LINE =
      Pattern.compile("(-1|\\d{1,5}) (\\d{1,5}) (\\d{1,18}) (\\d{1,15})");

  private final NodeId owner;
  private final CheckedFile file;
  private boolean isFailing;

  public TripsFile(NodeId owner, Path directory, Damages damages) {
    this.owner = owner;
    this.file = new CheckedFile(directory.resolve(NAME), damages);
  }

  /** Returns the node whose counts these are. */
  public NodeId owner() {
    return owner;
  }

  /** Returns the counts, or none if the file is missing, damaged or that of another node. */
  public synchronized List<Count> read() {
    try {
      return file.read(this::parse);
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "{0} is ignored, so this node cannot tell whether Redis lost data before this start: {1}",
          file,
          e.getMessage());
      return List.of();
    }
  }

  private List<Count> parse(List<String> lines) throws IOException {
    if (!lines.isEmpty() && !lines.getFirst().equals(owner.value())) {
      throw new IOException("it is not the file of " + owner.value());
    }
    List<Count> counts = new ArrayList<>();
    for (String line : lines.stream().skip(1).toList()) {
      Matcher fields = LINE.matcher(line);
      if (!fields.matches() || Integer.parseInt(fields.group(1)) >= SHARDS_MAX) {
        throw new CheckedFile.MalformedLineException("a line is malformed");
      }
      counts.add(
          new Count(
              Integer.parseInt(fields.group(1)),
              Integer.parseInt(fields.group(2)),
              Long.parseLong(fields.group(3)),
              Long.parseLong(fields.group(4))));
    }
    return List.copyOf(counts);
  }

  /** Replaces the file if the counts have changed. Logs the first of several failures in a row. */
  public synchronized void write(List<Count> counts) {
    Stream<String> lines =
        counts.stream()
            .map(it -> it.shard() + " " + it.index() + " " + it.number() + " " + it.atMillis());
    try {
      file.write(
          counts.isEmpty() ? List.of() : Stream.concat(Stream.of(owner.value()), lines).toList());
      isFailing = false;
    } catch (IOException e) {
      LOG.log(isFailing ? Level.DEBUG : Level.WARNING, file + " cannot be written: " + e);
      isFailing = true;
    }
  }
}
