package selaras.client.receive;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Makes unique IDs without the lock that all users of random UUIDs share. */
final class PollIds {
  private static final String PREFIX = UUID.randomUUID() + "-";
  private static final AtomicLong COUNT = new AtomicLong();

  private PollIds() {}

  static String next() {
    return PREFIX + COUNT.incrementAndGet();
  }
}
