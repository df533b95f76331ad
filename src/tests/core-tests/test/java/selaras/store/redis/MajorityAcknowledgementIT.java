package selaras.store.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import selaras.testing.neighbour.RealRedis;

final class MajorityAcknowledgementIT {
  /** A test cannot make a socket drain in one particular pass, so it edits what Redis reports. */
  @ParameterizedTest
  @CsvSource({"r, 1", "rw, 2"})
  void repliesThatHaveBackedUp_needOneMoreExchange(String events, int expected) {
    try (RealRedis redis = RealRedis.inMemory();
        Jedis jedis = new Jedis(redis.uri())) {
      var master = new SteadyMaster(redis);
      var rule = new MajorityAcknowledgement<>(master, master.record(), Duration.ofSeconds(10));
      var exchanges = new AtomicInteger();

      List<Object> replies =
          rule.send(
              List.of(new CommandArguments(Command.INCR).key("calls")),
              commands -> {
                exchanges.incrementAndGet();
                commands.forEach(jedis.getConnection()::sendCommand);
                List<Object> all = new ArrayList<>(jedis.getConnection().getMany(commands.size()));
                String last = new String((byte[]) all.removeLast(), US_ASCII);
                all.add(last.replace(" events=r ", " events=" + events + " ").getBytes(US_ASCII));
                return all;
              });

      assertThat(replies).containsExactly(1L);
      assertThat(exchanges).hasValue(expected);
    }
  }
}
