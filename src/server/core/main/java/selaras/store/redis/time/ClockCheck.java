package selaras.store.redis.time;

import static selaras.store.ClusterClock.REFUSED_MILLIS;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.args.RawableFactory;
import redis.clients.jedis.exceptions.JedisDataException;
import selaras.store.ClusterClock;

/**
 * Stamps each round trip with the times that the master's clock may show, which {@code
 * store/stamp.lua} checks before a script begins. A refusal causes no election; only probes do.
 * Thread-safe.
 */
public final class ClockCheck {
  private static final Pattern REFUSAL = Pattern.compile("WRONGCLOCK (\\d+)");
  private static final long MAX_TRANSIT_MILLIS = 120_000;

  /** All nodes send the same stamp for this long, so that Redis seldom has to parse one. */
  private static final long TICK_MILLIS = 500;

  /** Sends commands, with these further arguments for each script. Returns replies and errors. */
  public interface Trip {
    List<Object> send(List<CommandArguments> commands, List<Rawable> stamp);
  }

  private record Stamp(long tick, long last, List<Rawable> words) {}

  private final ClusterClock clock;
  private volatile Stamp latest = new Stamp(0, 0, List.of());

  public ClockCheck(ClusterClock clock) {
    this.clock = clock;
  }

  public ClusterClock clock() {
    return clock;
  }

  /** Scripts that were refused only because they arrived late are sent once more. */
  public List<Object> send(List<CommandArguments> commands, Trip trip) {
    if (!clock.isVoted()) {
      return trip.send(commands, List.of());
    }
    long sentAt = now();
    List<Object> replies = trip.send(commands, stamp(sentAt, 0));
    List<Integer> late = new ArrayList<>();
    for (int place = 0; place < replies.size(); place++) {
      if (wasLate(replies.get(place), sentAt)) {
        late.add(place);
      }
    }
    if (late.isEmpty()) {
      return replies;
    }
    // a large command may take as long again
    long transit = Math.clamp(now() - sentAt, 0, MAX_TRANSIT_MILLIS);
    var again =
        trip.send(late.stream().map(commands::get).toList(), stamp(now(), transit)).iterator();
    List<Object> merged = new ArrayList<>(replies);
    late.forEach(place -> merged.set(place, again.next()));
    return merged;
  }

  /** While the time is unknown, this returns one that no clock shows. */
  private long now() {
    return clock.agreedMillis().orElse(-2 * REFUSED_MILLIS);
  }

  private boolean wasLate(Object reply, long sentAt) {
    OptionalLong shown = timeInRefusal(reply);
    return shown.isPresent()
        && shown.getAsLong() > sentAt
        && shown.getAsLong() <= now() + ClusterClock.OUTVOTED_MILLIS;
  }

  private List<Rawable> stamp(long now, long transitMillis) {
    long tick = now - Math.floorMod(now, TICK_MILLIS);
    long last = tick + TICK_MILLIS + REFUSED_MILLIS + transitMillis;
    Stamp known = latest;
    if (known.tick != tick || known.last != last) {
      String text = (tick - REFUSED_MILLIS) + " " + last;
      known = new Stamp(tick, last, List.of(RawableFactory.from(text)));
      latest = known;
    }
    return known.words;
  }

  /** Returns whether a script was refused, before it had any effect. */
  public static boolean isRefusal(Object reply) {
    return timeInRefusal(reply).isPresent();
  }

  private static OptionalLong timeInRefusal(Object reply) {
    if (!(reply instanceof JedisDataException error)) {
      return OptionalLong.empty();
    }
    Matcher refusal = REFUSAL.matcher(String.valueOf(error.getMessage()));
    return refusal.lookingAt()
        ? OptionalLong.of(Long.parseLong(refusal.group(1)))
        : OptionalLong.empty();
  }
}
