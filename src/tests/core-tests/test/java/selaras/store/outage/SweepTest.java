package selaras.store.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import selaras.async.Background;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.store.StoreUnavailableException;
import selaras.store.StoreUnavailableException.Extent;
import selaras.testing.Eventually;
import selaras.testing.Listening;

class SweepTest {
  private final List<Extent> visited = new ArrayList<>();

  private Object fail(Extent extent) {
    visited.add(extent);
    throw new StoreUnavailableException(extent.name(), false, null, extent);
  }

  @Test
  void sweep_endsOnlyWhenAllIsUnavailable_andThrowsWhatNobodyHasLogged() {
    var items = List.of(Extent.PART, Extent.CALL, Extent.LASTING_PART, Extent.ALL, Extent.PART);
    assertThatThrownBy(() -> Sweep.each(items, this::fail)).hasMessage("CALL");
    assertThat(visited).isEqualTo(items.subList(0, 4));
  }

  @Test
  void gaps_hideNeitherAWholeOutageNorAnUnreadablePage() {
    Gaps gaps = Gaps.allowed();
    assertThat(gaps.read("a", () -> fail(Extent.PART))).isEmpty();
    assertThatThrownBy(() -> gaps.read("b", () -> fail(Extent.ALL))).hasMessage("ALL");
    assertThatThrownBy(() -> gaps.read("c", () -> fail(Extent.CALL))).hasMessage("CALL");
    assertThat(gaps.reasons()).isEqualTo(Map.of("a", "PART"));
  }

  @Test
  void repeatedTask_leavesAnOutageToItsSource_butWarnsOfAFailureAfterIt() {
    List<String> log = new CopyOnWriteArrayList<>();
    var listening = new Listening(Rounds.class, log::add);
    try (var timer = Background.serial()) {
      timer.repeat(
          Task.QUEUE_SWEEP,
          Duration.ofMillis(1),
          () -> fail(visited.isEmpty() ? Extent.ALL : Extent.CALL));
      String first =
          Eventually.found(
              "a warning",
              Duration.ofMinutes(1),
              () ->
                  log.stream().filter(it -> it.startsWith(Task.QUEUE_SWEEP.purpose())).findFirst());
      assertThat(first).endsWith("CALL");
    } finally {
      listening.close();
    }
  }
}
