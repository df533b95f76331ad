package selaras.client.memory;

import java.time.Duration;
import redis.clients.jedis.Jedis;

/**
 * A clock for the scripts that moves only when the test says so. Redis expires keys by its own
 * clock, so their lives are adjusted to match, to within a second.
 */
final class RedisClock {
  static final String REAL = "redis.call('TIME')";
  static final String VIRTUAL = "redis.call('LRANGE', 'clock', 0, 1)";

  private static final long MAX_DRIFT_MILLIS = 400;
  private static final String SET =
      """
      redis.call('DEL', 'clock')
      redis.call('RPUSH', 'clock', ARGV[1], ARGV[2])
      for _, key in ipairs(redis.call('KEYS', '*')) do
        local life = redis.call('PTTL', key)
        if life >= 0 then
          redis.call('PEXPIRE', key, string.format('%.0f', life + ARGV[3]))
        end
      end\
      """;

  private final Jedis redis;
  private long now = System.currentTimeMillis();
  private long setAtNanos = System.nanoTime();

  RedisClock(Jedis redis) {
    this.redis = redis;
    pass(0);
  }

  long now() {
    return now;
  }

  void pass(long millis) {
    long drift = drift();
    now += millis;
    setAtNanos = System.nanoTime();
    redis.eval(SET, 0, "" + now / 1000, "" + now % 1000 * 1000, "" + (drift - millis));
  }

  /** Gives the keys back the real time that has passed. */
  void standStill() {
    if (drift() > MAX_DRIFT_MILLIS) {
      pass(0);
    }
  }

  private long drift() {
    return Duration.ofNanos(System.nanoTime() - setAtNanos).toMillis();
  }
}
