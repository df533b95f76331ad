package selaras.queue.loss.redis;

import java.util.UUID;
import java.util.function.Function;
import selaras.async.Futures;
import selaras.store.LostMessages;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ScriptCall;

/**
 * Carries the losses that a partition has counted to the reports of the cluster, which may be on
 * another master. If that is interrupted, the next call repeats the same report.
 */
public final class PartitionLosses {
  private static final LuaScript REPORT = LuaScript.load("queue/report-losses").alsoWhenFull();

  private PartitionLosses() {}

  /**
   * Blocks until the losses are reported.
   *
   * @param place see {@link LostMessages}
   * @param partition runs a script in the partition
   */
  public static void report(
      RedisStore store, String place, Function<ScriptCall, Object> partition) {
    if (partition.apply(REPORT.call().data("id", UUID.randomUUID().toString()))
        instanceof String report) {
      String[] words = report.split(" ", 2);
      Futures.await(store.report(new LostMessages(Long.parseLong(words[0]), words[1], place)));
      var _ = partition.apply(REPORT.call().data("confirmed", report));
    }
  }
}
