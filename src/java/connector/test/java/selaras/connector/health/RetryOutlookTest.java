package selaras.connector.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetryOutlookTest {
  private static final Instant NOW = Instant.EPOCH;

  @Test
  void outlook_ofMessageWithTimeToLive_namesItsExpiry() {
    assertThat(RetryOutlook.of(Optional.empty(), NOW)).doesNotContain("expire");
    assertThat(RetryOutlook.of(Optional.of(NOW.plusMillis(800)), NOW))
        .startsWith("expires in 800 ms");
    assertThat(RetryOutlook.of(Optional.of(NOW), NOW))
        .startsWith("has expired")
        .doesNotContain("redeliver");
  }
}
