package selaras.web.access;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import selaras.async.Throttle;
import selaras.temporary.QueueFeed;
import selaras.temporary.Temporaries;

/**
 * Remembers the feeds of temporary queues briefly, so that checking a limited consumer's
 * permissions seldom needs Redis. Thread-safe.
 */
@Singleton
class RecentFeeds implements Function<String, QueueFeed> {
  private static final int MAX_ENTRIES = 20_000;

  private final Throttle expiries = new Throttle(Duration.ofSeconds(5), System.nanoTime());
  private final Map<String, QueueFeed> feeds = new ConcurrentHashMap<>();

  @Inject private Temporaries temporaries;

  @Override
  public QueueFeed apply(String queue) {
    if (feeds.size() >= MAX_ENTRIES || expiries.allows(System.nanoTime())) {
      feeds.clear();
    }
    QueueFeed feed = feeds.get(queue);
    if (feed == null) {
      feed = temporaries.feedsOf(List.of(queue)).get(queue);
      feeds.put(queue, feed);
    }
    return feed;
  }
}
