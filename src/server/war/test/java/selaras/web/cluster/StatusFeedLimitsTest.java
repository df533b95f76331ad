package selaras.web.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StatusFeedLimitsTest {
  @Test
  void addresses_areReadByName() {
    assertThat(StatusFeedLimits.addresses("")).isEmpty();
    assertThat(StatusFeedLimits.addresses("node-1=http://a:1, node-2=https://b/"))
        .isEqualTo(Map.of("node-1", "http://a:1", "node-2", "https://b"));
  }

  @Test
  void wrongSettings_areRefusedWithTheirKey() {
    assertThatThrownBy(() -> StatusFeedLimits.addresses("node-1=javascript:alert(1)"))
        .hasMessageContaining("console.nodes");
    assertThatThrownBy(() ->
            new StatusFeedLimits(1, Duration.ofSeconds(4), Duration.ofSeconds(1), 1, Map.of()))
        .hasMessageContaining("console.interval_ms");
  }
}
