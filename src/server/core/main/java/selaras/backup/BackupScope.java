package selaras.backup;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Says which keys belong into a backup, and what they count as in its summary. */
public final class BackupScope {
  /** The key whose members are the names of the queues. */
  public static final String QUEUES = "selaras:q:{catalog}:names";

  /** The key whose members are the names of the topics. */
  public static final String TOPICS = "selaras:q:{catalog}:topics";

  /** The key that tells the nodes how far a restore has come. */
  public static final String RESTORE = "selaras:restore";

  /** The names in the summary, in their order. */
  static final List<String> COUNTED = List.of("queues", "topics", "messages", "dead");

  private static final String PREFIX = "selaras:";

  /** What would mislead another cluster, or the same one at a later time. */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          String.join(
              "|",
              "position(:marker)?", // the epoch and the counter of these servers
              "\\{[^}]*}:trips|losses", // what these servers have acknowledged
              "q:members|q:upgraded:.*|libraries", // the heartbeats and releases of these nodes
              "q:\\{pools}:.*", // the workers of this cluster
              "locks", // the mirror, which the leader writes again
              "\\{c(\\d+|ache)}.*", // cached values, which would be old but pass for fresh
              "q:\\{catalog}:page-id", // two catalogs with one id would delete each other's pages
              "restore|backup"),
          Pattern.DOTALL);

  private BackupScope() {}

  public static boolean includes(String key) {
    return key.startsWith(PREFIX) && !LEFT_OUT.matcher(key.substring(PREFIX.length())).matches();
  }

  /** Returns whether the members of a chunk are the names of pages. */
  static boolean namesPages(KeyChunk chunk) {
    return chunk.type() == KeyChunk.Type.SORTED_SET
        && (isOfPartition(chunk, "pages") || isOfPartition(chunk, "archive:pages"));
  }

  /** Returns the place of the first word that is the name of a page, if every second one is. */
  static OptionalInt firstPageNameIn(KeyChunk chunk) {
    if (namesPages(chunk) || isOfPartition(chunk, "pages:thin")) {
      return OptionalInt.of(1);
    }
    return isOfPartition(chunk, "pages:index") || isOfPartition(chunk, "pages:out")
        ? OptionalInt.of(0)
        : OptionalInt.empty();
  }

  /** Returns the number of a partition's messages in pages, if this chunk has that count. */
  static long pagedMessagesIn(KeyChunk chunk) {
    boolean hasCounts = chunk.type() == KeyChunk.Type.HASH && isOfPartition(chunk, "counts");
    for (int i = 0; hasCounts && i < chunk.words().size(); i += 2) {
      if (new String(chunk.words().get(i), StandardCharsets.US_ASCII).equals("paged")) {
        return Long.parseLong(new String(chunk.words().get(i + 1), StandardCharsets.US_ASCII));
      }
    }
    return 0;
  }

  private static boolean isOfPartition(KeyChunk chunk, String name) {
    String key = chunk.key();
    return key.startsWith(PREFIX + "q:{") && key.substring(key.indexOf('}') + 1).equals(":" + name);
  }

  /** Returns what the elements of a chunk are, if the summary counts them. */
  static Optional<String> countedAs(KeyChunk chunk) {
    String key = chunk.key();
    if (key.equals(QUEUES) || key.equals(TOPICS)) {
      return Optional.of(key.equals(QUEUES) ? "queues" : "topics");
    } else if (chunk.type() == KeyChunk.Type.STREAM) {
      return Optional.of("messages"); // those that wait in a topic
    } else if (chunk.type() != KeyChunk.Type.HASH) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        key.endsWith("}:body") ? "messages" : key.endsWith("}:grave") ? "dead" : null);
  }
}
