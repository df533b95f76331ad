package selaras.store.redis.keys;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import selaras.store.ClusterClock;
import selaras.store.Polling;
import selaras.store.ScanCursor;
import selaras.store.ScanPage;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.time.DeferredExpiry;

/**
 * Deletes the keys whose {@linkplain DeferredExpiry deferred expiry} is due. It also defers the
 * expiries that an earlier release or a restore has written, and hands them all back to Redis if
 * the cluster can no longer outvote a clock.
 *
 * <p>An index would double the size of these keys and slow down every call. So this scans, as Redis
 * does for its own expiries: slowly, unless many keys are due. It writes only if some are. Several
 * nodes may sweep at the same time. For one thread.
 */
public final class ExpirySweep {
  private static final LuaScript EXPIRE =
      LuaScript.load("store/expire").alsoWhenFull().expendable();

  /** Cached values, and the keys of a partition that {@code store/lifetimes.lua} never handles. */
  private static final Pattern LEFT_TO_REDIS =
      Pattern.compile(
          "selaras:(\\{c\\d+}:entry:|q:\\{[^}]+/\\d+}:"
              + "(?!answer|dedup|repeated|version|gone|sources|permits|counted))");

  /** Only the data of elected servers have this key, so no others have deferred expiries. */
  private static final String ELECTED = RedisStore.POSITION_KEY + ":marker";

  /** A step that finds fewer keys to change than this, among about a thousand, is a quiet one. */
  private static final int MANY = 50;

  private static final int QUIET_STEPS = 4;
  private static final long MAX_NANOS = Duration.ofSeconds(2).toNanos();

  /** New keys may replace as many old ones, so only this many runs in a row are skipped. */
  private static final int MAX_RESTS = 15;

  private final RedisStore store;
  private final KeyScan scan;
  private ScanCursor cursor = ScanCursor.START;
  private boolean defers;
  private boolean hasHandedBack;

  /** The number of keys when the latest scan began, and the first deadline that it has met. */
  private Object keyCount;

  private long nextDeadline;
  private int rests;

  public ExpirySweep(RedisStore store) {
    this.store = store;
    this.scan = new KeyScan(store, "selaras:*");
  }

  /** Continues the scan, at most to its end. Blocks. */
  public void run() {
    if (defers != store.clock().isVoted()) {
      defers = !defers;
      hasHandedBack = false;
      nextDeadline = 0;
      cursor = ScanCursor.START;
    }
    if (defers && cursor.equals(ScanCursor.START) && mayRest()) {
      return;
    }
    try {
      if (!hasHandedBack && (!mayHaveDeferredKeys() || sweep())) {
        hasHandedBack = !store.clock().isVoted();
      }
    } catch (RuntimeException e) {
      nextDeadline = 0; // a failed scan is no reason to rest
      throw e;
    }
  }

  /** Returns whether another scan would find what the last one has found. */
  private boolean mayRest() {
    Object count =
        store.inspect(master(), List.of(new CommandArguments(Command.DBSIZE))).getFirst();
    if (count.equals(keyCount) && dueBefore() <= nextDeadline && rests++ < MAX_RESTS) {
      return true;
    }
    keyCount = count;
    nextDeadline = Long.MAX_VALUE;
    rests = 0;
    return false;
  }

  private String master() {
    return store.setup().servers().stream()
        .findFirst()
        .orElseThrow(() -> StoreUnavailableException.noMaster("Redis has no master"));
  }

  /** A deadline may have been set by a clock that was this far behind. */
  private long dueBefore() {
    return store.clock().millis() - ClusterClock.REFUSED_MILLIS;
  }

  private boolean mayHaveDeferredKeys() {
    return defers
        || (!store.isPartitioned()
            && Polling.get(() -> store.call(redis -> redis.exists(ELECTED))));
  }

  /** Returns whether the scan has reached its end. */
  private boolean sweep() {
    long start = System.nanoTime();
    int quietSteps = 0;
    while (quietSteps < QUIET_STEPS && System.nanoTime() - start < MAX_NANOS) {
      ScanPage<String> page = scan.step(cursor);
      List<String> due =
          dueAmong(
              page.items().stream().filter(it -> !LEFT_TO_REDIS.matcher(it).lookingAt()).toList());
      if (!due.isEmpty()) {
        nextDeadline = 0;
        store.scripts().runAndWait(EXPIRE.call().key("KEYS", due));
      }
      cursor = page.next().orElse(ScanCursor.START);
      if (page.next().isEmpty()) {
        return true;
      }
      quietSteps += due.size() < MANY ? 1 : 0;
    }
    return false;
  }

  /** Returns the candidates; the script decides. */
  private List<String> dueAmong(List<String> keys) {
    if (keys.isEmpty()) {
      return keys;
    }

    List<Object> expiries =
        store.inspect(
            master(),
            keys.stream().map(it -> new CommandArguments(Command.PEXPIRETIME).key(it)).toList());
    for (Object it : expiries) {
      if (it instanceof Long expiry && DeferredExpiry.isDeferred(expiry)) {
        nextDeadline = Math.min(nextDeadline, DeferredExpiry.deadline(expiry));
      }
    }
    long now = dueBefore();
    return IntStream.range(0, keys.size())
        .filter(i -> expiries.get(i) instanceof Long expiry && isDue(expiry, now))
        .mapToObj(keys::get)
        .toList();
  }

  private boolean isDue(long expiry, long now) {
    return DeferredExpiry.isDeferred(expiry)
        ? !defers || DeferredExpiry.deadline(expiry) < now
        : defers && expiry > 0;
  }
}
