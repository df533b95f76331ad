package selaras.web.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import selaras.input.Bound;

/**
 * The limits for sending the status of a node to clients.
 *
 * @param watchers the maximum number of clients that follow the status of one node at once
 * @param interval the time between two snapshots, which all clients share
 * @param patience how long a snapshot waits for other nodes and for Redis
 * @param queues the maximum number of queues, topics and schedules that warnings name, each
 * @param addresses the URLs of nodes for browsers, by node name; only for nodes that browsers reach
 *     at another address than the other nodes do
 */
public record StatusFeedLimits(
    int watchers, Duration interval, Duration patience, int queues, Map<String, String> addresses) {
  /**
   * The longest interval in milliseconds. The console closes the connection to a node that has sent
   * nothing for five seconds.
   */
  private static final long LONGEST_MILLIS = 3_000;

  public StatusFeedLimits {
    Bound.within("console.interval_ms", 100, LONGEST_MILLIS, interval);
    addresses = Map.copyOf(addresses);
  }

  /** Reads {@code node-1=https://one.example.com,node-2=...}. */
  public static Map<String, String> addresses(String text) {
    Map<String, String> addresses = new TreeMap<>();
    for (String part : text.split(",")) {
      String[] nameAndAddress = part.strip().split("=", 2);
      if (nameAndAddress.length == 2 && nameAndAddress[1].matches("https?://.+")) {
        addresses.put(nameAndAddress[0].strip(), nameAndAddress[1].replaceAll("/+$", ""));
      } else if (!part.isBlank()) {
        throw new IllegalArgumentException(
            "console.nodes: not of the form name=http://host:port: '" + part.strip() + "'");
      }
    }
    return addresses;
  }
}
