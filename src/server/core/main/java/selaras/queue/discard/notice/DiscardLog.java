package selaras.queue.discard.notice;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import selaras.async.Throttle;
import selaras.temporary.TemporaryName;

/** Warns of each queue or topic and cause once in a period, and of only so many. Thread-safe. */
public final class DiscardLog {
  static final Duration PERIOD = Duration.ofMinutes(10);
  static final int MAX_LINES = 20;

  private final Consumer<String> log;
  private final LongSupplier nanos;
  private final Throttle periods;
  private final Set<String> logged = new HashSet<>();

  public DiscardLog(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.periods = new Throttle(PERIOD, nanos.getAsLong());
  }

  public void note(DiscardNotice notice) {
    String line = notice.cause().explain(notice.name());
    if (!TemporaryName.isAny(notice.name()) && isDue(line)) {
      log.accept(line);
    }
  }

  private synchronized boolean isDue(String line) {
    if (periods.allows(nanos.getAsLong())) {
      logged.clear();
    }
    return logged.size() < MAX_LINES && logged.add(line);
  }
}
