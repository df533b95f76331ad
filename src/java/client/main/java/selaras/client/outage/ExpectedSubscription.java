package selaras.client.outage;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A durable JMS subscription that a container has yet to open. It holds back the topic's messages
 * in all outboxes of the JVM. Thread-safe.
 *
 * <p>The resource adapter shares no classes with an application's client, so the state is in one
 * system property per topic. That lists {@code name=deadline}, by {@link System#nanoTime}.
 */
public record ExpectedSubscription(String topic, String name) {
  private static final String PROPERTY = "selaras-expected-subscriptions.";
  private static final Duration INDEFINITELY = Duration.ofDays(3650);

  public void announce() {
    update(all -> all.put(key(), System.nanoTime() + INDEFINITELY.toNanos()));
  }

  /** Gives the container one more minute, unless it has already subscribed. */
  public void expireSoon() {
    update(all -> all.replace(key(), System.nanoTime() + DeferredSetup.GRACE.toNanos()));
  }

  public void end() {
    update(all -> all.remove(key()));
  }

  static boolean existsFor(String topic) {
    return !unexpired(System.getProperty(PROPERTY + topic)).isEmpty();
  }

  private String key() {
    return URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  private void update(Consumer<Map<String, Long>> change) {
    System.getProperties()
        .compute(
            PROPERTY + topic,
            (property, text) -> {
              Map<String, Long> all = unexpired((String) text);
              change.accept(all);
              return all.isEmpty()
                  ? null
                  : all.entrySet().stream()
                      .map(it -> it.getKey() + "=" + it.getValue())
                      .collect(Collectors.joining(","));
            });
  }

  private static Map<String, Long> unexpired(String text) {
    Map<String, Long> all = new HashMap<>();
    if (text != null) {
      for (String entry : text.split(",", -1)) {
        String[] parts = entry.split("=", 2);
        all.put(parts[0], Long.valueOf(parts[1]));
      }
      all.values().removeIf(deadline -> System.nanoTime() - deadline > 0);
    }
    return all;
  }
}
