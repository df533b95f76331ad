package selaras.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.web.ResourceMethods;
import selaras.web.http.FinishingCalls;
import selaras.web.http.Operation;

/** Checks which calls are never refused for their rate. */
final class HeldCallsTest {
  @Test
  void operations_thatKeepOrGiveBackWhatIsHeld_areHeldCalls() {
    assertThat(ResourceMethods.all().stream().flatMap(method -> Operation.of(method).stream()))
        .filteredOn(operation -> FinishingCalls.contain(operation.method(), operation.path()))
        .extracting(Operation::name)
        .containsOnly(
            "POST /lock/renew",
            "POST /locks/renew",
            "POST /unlock",
            "POST /temporaries/renew",
            "POST /temporaries/delete",
            "POST /session/{session_id}/heartbeat",
            "DELETE /session/{session_id}",
            "POST /queue/ack/{queue}",
            "POST /queue/nack/{queue}",
            "POST /queue/extend/{queue}",
            "POST /queue/heartbeat/{queue}",
            "POST /transactions/{transaction_id}/commit",
            "DELETE /transactions/{transaction_id}");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /lock",
    "GET, /unlock",
    "DELETE, /lock/renew",
    "POST, /queue/produce/ack",
    "POST, /queue/ack",
    "POST, /session/a/b/heartbeat",
  })
  void otherPaths_areNot(String method, String path) {
    assertThat(FinishingCalls.contain(method, path)).isFalse();
  }
}
