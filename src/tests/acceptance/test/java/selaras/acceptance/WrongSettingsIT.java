package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.testing.cluster.OwnNode;

@Tag("release")
@Tag("own-nodes")
class WrongSettingsIT {
  /** The error of a conversion would only show the value. */
  @ParameterizedTest
  @CsvSource({"cache.capacity,many", "api.value.max_bytes,5XB", "queue.deliveries.max,0"})
  void node_withAWrongNumber_namesTheKey(String key, String value) {
    assertThatThrownBy(() -> new OwnNode(Map.of(key, value)).close())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(key);
  }

  /**
   * Each of these errors prevents only the start of the access filter. The node must then refuse to
   * start, because it would serve requests without the filter.
   */
  @ParameterizedTest
  @CsvSource({"api.body.max_bytes,100", "security.tokens.file,none"})
  void node_withAWrongSettingOfItsFirstFilter_refusesToStart(String key, String value) {
    Map<String, String> settings =
        Map.of(
            "security.mode",
            "token",
            "security.tokens",
            "ann reader " + "0".repeat(64),
            key,
            value);
    assertThatThrownBy(() -> new OwnNode(settings).close())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(key);
  }
}
