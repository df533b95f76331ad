package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangeMarkTest {
  private static final String HEALTHY =
      """
      run_id:a
      aof_rewrites:1
      aof_current_size:100
      aof_last_write_status:ok
      aof_last_bgrewrite_status:ok
      aof_rewrite_in_progress:0
      aof_rewrite_scheduled:0
      aof_buffer_length:0
      """;

  private static Optional<String> markWith(String field) {
    return ServerInfo.parse(HEALTHY + field).changeMark();
  }

  @ParameterizedTest
  @ValueSource(strings = {"run_id:b", "aof_rewrites:2", "aof_current_size:101"})
  void mark_afterAWriteRewriteOrRestart_differs(String field) {
    assertThat(markWith(field)).isPresent().isNotEqualTo(markWith(""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aof_current_size:",
        "aof_last_write_status:err",
        "aof_last_bgrewrite_status:err",
        "aof_rewrite_in_progress:1",
        "aof_rewrite_scheduled:1",
        "aof_buffer_length:9"
      })
  void mark_whileChangesMayBeMissingFromTheFile_isAbsent(String field) {
    assertThat(markWith(field)).isEmpty();
  }

  @Test
  void mark_afterAPublishedMessage_isTheSame() {
    assertThat(markWith("master_repl_offset:7")).isPresent().isEqualTo(markWith(""));
  }
}
