package selaras.consensus.roles;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import selaras.cluster.NodeId;

/**
 * What only a node itself knows. It is sent as a line of text.
 *
 * @param offered see {@link RedisView#offered}
 * @param at when it was made or received, in nanoseconds of this node's clock
 */
public record SelfReport(NodeId node, int offered, Set<Handicap> handicaps, long at) {
  private static final String PREFIX = "offer ";
  private static final long REPEAT = Duration.ofMillis(250).toNanos();

  /** Returns empty for any other message. Unknown handicaps are ignored. */
  public static Optional<SelfReport> parse(String text, long now) {
    if (!text.startsWith(PREFIX)) {
      return Optional.empty();
    }
    List<String> words = List.of(text.split(" "));
    Set<Handicap> named = EnumSet.allOf(Handicap.class);
    named.removeIf(it -> words.lastIndexOf(it.name()) < 3);
    return Optional.of(
        new SelfReport(new NodeId(words.get(1)), Integer.parseInt(words.get(2)), named, now));
  }

  public String text() {
    return PREFIX
        + node
        + " "
        + offered
        + handicaps.stream().map(it -> " " + it).collect(Collectors.joining());
  }

  public boolean isBlank() {
    return offered == 0 && handicaps.isEmpty();
  }

  /** A change is sent at once, and only a healthy node then stays silent. */
  public boolean isDueAfter(SelfReport sent) {
    return offered != sent.offered
        || !handicaps.equals(sent.handicaps)
        || (!isBlank() && at - sent.at >= interval());
  }

  boolean holdsAt(long now) {
    return now - at < 3 * interval();
  }

  private long interval() {
    return offered > 0 ? REPEAT : 4 * REPEAT;
  }
}
