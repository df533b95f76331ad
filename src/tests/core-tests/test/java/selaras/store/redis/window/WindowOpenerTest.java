package selaras.store.redis.window;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WindowOpenerTest {
  @ParameterizedTest
  @CsvSource({
    "7.0.10, , false",
    "7.0.15, , true",
    "7.2.11, , true",
    "8.0.2, , false",
    "8.8.0, , true",
    "8.8.240, , false",
    "8.10.0, , false",
    "7.2.4, 8.1.1, false",
    "7.2.4, 9.1.0, true",
    "7.2.4, 9.2.0, false",
    "'', , false"
  })
  void windows_areOnlyForTestedVersions(String redis, String valkey, boolean isTested) {
    String info = "redis_version:" + redis + (valkey == null ? "" : "\r\nvalkey_version:" + valkey);

    assertThat(WindowOpener.isTested(info + "\r\n")).isEqualTo(isTested);
  }
}
