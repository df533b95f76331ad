package selaras.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.JedisClusterCRC16;
import redis.clients.jedis.util.JedisClusterHashTag;
import selaras.store.Fence;
import selaras.store.StoreUnavailableException;

/**
 * Adds the check of a fencing token to script calls. The script uses {@code store/fence.lua}, so
 * that the check and the change are one atomic step. A fence is the key that stores the greatest
 * token seen for a resource.
 *
 * <p>If one Redis has all keys, each resource has one fence: once any call has shown a newer token,
 * no call with an older one is carried out.
 *
 * <p>In a Redis Cluster, a script may only have keys of one slot. There a resource has a main fence
 * in a slot of its own, and one more fence in every slot that its token guards. A call first shows
 * its token to the main fence, and passes the newest token that it learns there to the fence in the
 * slot of the script. So a call is refused if a newer token was shown anywhere before the call
 * began, or is found in its own slot. One gap remains: a call with an older token that was in
 * flight when the newer one was first shown may still be carried out, in slots where the newer one
 * has not been shown yet.
 *
 * <p>Fences that exceed their memory quota are merged into a <i>floor</i>, one for each slot, which
 * keeps their highest token. Tokens rise across all resources, so new locks are above the floor and
 * cost nothing extra. A token below it passes only if it still holds its lock.
 */
public final class Fences {
  /** A glob pattern that matches all fences, and some other keys; see {@link #isFence}. */
  public static final String PATTERN = "selaras:[fs]e[ne]*";

  private static final LuaScript SHOW = LuaScript.load("store/fence").alsoWhenFull();
  private static final String FLOOR = "selaras:seen:floor";

  /** How scripts pass on that the lock table has to decide. Their replies have no users' text. */
  private static final Pattern UNDECIDED = Pattern.compile("\\?(\\d+)");

  private static final int MAX_LOOKUPS = 3;

  private final Duration memory;
  private final RedisStore store;
  private final LockLookup locks;

  /** The view of the lock table that fences need. */
  @FunctionalInterface
  public interface LockLookup {
    /** Returns whether the token holds its resource now, linearizably. */
    CompletableFuture<Boolean> isHeld(Fence fence);
  }

  /**
   * @param memory how long after its last use the newest token of a resource is kept; must be
   *     longer than a paused holder can take to continue
   */
  public Fences(Duration memory, RedisStore store, LockLookup locks) {
    this.memory = memory;
    this.store = store;
    this.locks = locks;
  }

  /** Creates fences without a lock table, which refuse every token below the floor. */
  public Fences(Duration memory, RedisStore store) {
    this(memory, store, fence -> CompletableFuture.completedFuture(false));
  }

  /** Runs a call with the check of the fence, if there is one. */
  public CompletableFuture<Object> run(ScriptCall call, Optional<Fence> fence) {
    return run(fence, guard -> store.scripts().run(guard.apply(call)));
  }

  /**
   * Does the same for a caller that sends the call itself.
   *
   * @param attempt sends the call after passing it through the given guard. It is repeated if the
   *     script has stopped because the lock table has to decide
   */
  public CompletableFuture<Object> run(
      Optional<Fence> given,
      Function<UnaryOperator<ScriptCall>, CompletableFuture<Object>> attempt) {
    if (given.isEmpty()) {
      return attempt.apply(UnaryOperator.identity());
    }
    Fence fence = given.get();
    UnaryOperator<ScriptCall> main = call -> showing(call, key(fence), fence);
    if (!store.isPartitioned()) {
      return new Check(fence, main, attempt).run();
    }
    return new Check(fence, main, guard -> store.scripts().run(guard.apply(SHOW.call())))
        .run()
        .thenCompose(
            newer -> new Check(fence, call -> inOwnSlot(call, fence, newer), attempt).run());
  }

  /** The attempts of one call at one fence. */
  private final class Check {
    private final Fence fence;
    private final UnaryOperator<ScriptCall> guard;
    private final Function<UnaryOperator<ScriptCall>, CompletableFuture<Object>> attempt;
    private int lookups;

    Check(
        Fence fence,
        UnaryOperator<ScriptCall> guard,
        Function<UnaryOperator<ScriptCall>, CompletableFuture<Object>> attempt) {
      this.fence = fence;
      this.guard = guard;
      this.attempt = attempt;
    }

    CompletableFuture<Object> run() {
      return attempt.apply(guard).thenCompose(this::decide);
    }

    private CompletableFuture<Object> decide(Object reply) {
      Matcher undecided = UNDECIDED.matcher(String.valueOf(reply));
      if (!undecided.find()) {
        return CompletableFuture.completedFuture(reply);
      } else if (++lookups > MAX_LOOKUPS) {
        throw new StoreUnavailableException("fences are being merged; try again", false, null);
      }
      return locks
          .isHeld(fence)
          .thenComposeAsync(
              isHeld -> repeat(isHeld, undecided.group(1)), store.scripts().callbacks())
          .thenCompose(this::decide);
    }

    private CompletableFuture<Object> repeat(boolean isHeld, String stamp) {
      return attempt.apply(call ->
          guard.apply(isHeld ? call.data("held_at", stamp) : call.with("is_released", true)));
    }
  }

  private ScriptCall inOwnSlot(ScriptCall call, Fence fence, Object newerToken) {
    return showing(call, key(fence, (String) call.keys().getFirst()), fence)
        .with("seen_elsewhere", Objects.toString(newerToken, ""));
  }

  private ScriptCall showing(ScriptCall call, String key, Fence fence) {
    return call.key("FENCE", key)
        .key("FLOOR", floorOf(key))
        .data("fence_token", fence.token())
        .with("fence_ms", memory);
  }

  public static boolean isFence(String key) {
    return key.startsWith("selaras:fence:") || key.startsWith("selaras:seen:{");
  }

  /** Returns the key of the floor into which a fence is merged. */
  public String floorOf(String fenceKey) {
    return store.isPartitioned() ? floorOfSlot(JedisClusterCRC16.getSlot(fenceKey)) : FLOOR;
  }

  public static boolean isFloor(String key) {
    return key.startsWith(FLOOR);
  }

  /** Returns the floors of a store that cover a floor from either a single Redis or a cluster. */
  public static List<String> floorsCovering(String floor, RedisStore store) {
    if (!store.isPartitioned()) {
      return List.of(FLOOR);
    }
    return floor.equals(FLOOR)
        ? IntStream.range(0, Protocol.CLUSTER_HASHSLOTS).mapToObj(Fences::floorOfSlot).toList()
        : List.of(floor);
  }

  private static String floorOfSlot(int slot) {
    return FLOOR + ":{" + TripCounter.tagOf(slot) + "}";
  }

  private static String key(Fence fence) {
    return "selaras:fence:" + fence.resource();
  }

  /**
   * Returns the key of the fence that is in the slot of another key, since both have the same hash
   * tag.
   */
  private static String key(Fence fence, String other) {
    return "selaras:seen:{" + JedisClusterHashTag.getHashTag(other) + "}:" + fence.resource();
  }
}
