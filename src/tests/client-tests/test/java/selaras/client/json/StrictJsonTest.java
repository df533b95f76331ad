package selaras.client.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A value comes back as it was, or it is refused with the name of its member. */
@SuppressWarnings("UnusedVariable") // the conversion reads the fields
final class StrictJsonTest {
  private static final StrictJson JSON = new StrictJson();

  private record Box(String name, Object content) {}

  private static class User {
    String name = "nobody";
    Object more;
  }

  private static Object copy(Object value) {
    return JSON.read(JSON.write(value), value.getClass());
  }

  @Test
  void samples_comeBackAsTheyWere() {
    Samples.all()
        .forEach((name, value) ->
            assertThat(copy(value)).as(name).usingRecursiveComparison().isEqualTo(value));
  }

  /** The values in the file were written by the first releases of the client. */
  @Test
  void samplesOfTheFirstRelease_areRead() throws IOException {
    Map<String, Object> samples = Samples.all();
    List<String> lines;
    try (InputStream in = StrictJsonTest.class.getResourceAsStream("/selaras/release/values.tsv")) {
      lines = new String(in.readAllBytes(), UTF_8).lines().toList();
    }
    assertThat(lines).hasSameSizeAs(samples.keySet());
    for (String line : lines) {
      String[] parts = line.split("\t");
      Object value = samples.get(parts[0]);
      assertThat(JSON.read(parts[1], value.getClass()))
          .as(parts[0])
          .usingRecursiveComparison()
          .isEqualTo(value);
    }
  }

  @Test
  void times_areIsoText() {
    Instant time = Instant.parse("2026-12-21T16:40:24.781Z");
    String text = "\"2026-12-21T16:40:24.781Z\"";
    assertThat(JSON.write(time)).isEqualTo(text);
    assertThat(JSON.write(Date.from(time))).isEqualTo(text);
    assertThat(JSON.read("\"2026-12-21T23:40:24.781+07:00\"", Date.class))
        .isEqualTo(Date.from(time));
  }

  @Test
  void numbersWithoutAType_keepTheirDigits() {
    List<?> numbers =
        List.of(
            1234567890123456789L,
            BigInteger.TWO.pow(70),
            0.1,
            1e300,
            new BigDecimal("0.12345678901234567890"),
            new BigDecimal("1e400"));
    Map<?, ?> back = (Map<?, ?>) JSON.read(JSON.write(Map.of("a", numbers)), Map.class);
    assertThat(back.get("a")).isEqualTo(numbers);
  }

  /** A field that has a value by default would come back with it. */
  @Test
  void nulls_areKept() {
    User user = new User();
    user.name = null;
    assertThat(((User) copy(user)).name).isNull();
    Map<String, Object> map = new HashMap<>(Collections.singletonMap("a", null));
    assertThat(copy(map)).isEqualTo(map);
  }

  @Test
  @SuppressWarnings("DoubleBraceInitialization") // programs have it
  void anonymousSubclasses_areWrittenAsTheirSuperclass() {
    Object user =
        new User() {
          {
            name = "ann";
          }
        };
    Object map =
        new HashMap<String, Integer>() {
          {
            put("a", 1);
          }
        };
    assertThat(JSON.write(new Box("", List.of(user, map))))
        .isEqualTo("{\"name\":\"\",\"content\":[{\"name\":\"ann\",\"more\":null},{\"a\":1}]}");
  }

  static Stream<Arguments> refused() {
    class Local {}
    User itself = new User();
    itself.more = itself;
    User cycle = new User();
    cycle.more = List.of(cycle);
    Object anonymous =
        new Object() {
          final int number = 1;
        };
    Callable<String> lambda = () -> "x";
    return Stream.of(
        Arguments.of(lambda, "lambda"),
        Arguments.of(new Local(), "Local is declared in a method"),
        Arguments.of(anonymous, "anonymous"),
        Arguments.of(Optional.of("x"), "java.util.Optional"),
        Arguments.of(new ThreadLocal<>(), "java.lang.ThreadLocal"),
        Arguments.of(String.class, "java.lang.Class"),
        Arguments.of(Double.NaN, "has to be finite"),
        Arguments.of("🍵".substring(1), "an unpaired surrogate"),
        Arguments.of(Collections.singletonMap(null, 1), "null as a key"),
        Arguments.of(itself, "refers to itself"),
        Arguments.of(cycle, "contains itself"));
  }

  @ParameterizedTest
  @MethodSource
  void refused(Object value, String why) {
    List<Object> second = new ArrayList<>(Arrays.asList(null, value));
    assertThatThrownBy(() -> JSON.write(new Box("", Map.of("a", second))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why)
        .satisfies(e ->
            assertThat(why.equals("contains itself") || e.getMessage().startsWith("content.a[]"))
                .as(e.getMessage())
                .isTrue());
  }

  @Test
  void unreadable_isRefusedWithItsMember() {
    assertThatThrownBy(() -> JSON.read("{\"name\":\"x\",\"color\":\"BLUE\"}", Samples.Item.class))
        .hasMessageContaining("$.color");
    assertThatThrownBy(() -> JSON.read("{\"at\":\"noon\"}", Samples.Item.class))
        .hasMessageContaining("$.at");
    class Local {}
    assertThatThrownBy(() -> JSON.read("{}", Local.class)).hasMessageContaining("Local");
  }
}
