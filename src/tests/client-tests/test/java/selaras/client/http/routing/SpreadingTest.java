package selaras.client.http.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpreadingTest {
  /** The demand is in percent of one machine. All clients observe at once, the worst case. */
  @ParameterizedTest
  @CsvSource({"1, 95", "3000, 90", "3000, 130", "3000, 180"})
  void steadyLoad_spreadsOut_andNobodyReturns(int count, int demand) {
    List<Spreading> clients = Stream.generate(Spreading::new).limit(count).toList();
    List<Long> masterLoads = new ArrayList<>();
    for (int round = 0; round < 100; round++) {
      long[] at = new long[3];
      for (int i = 0; i < count; i++) {
        at[clients.get(i).isOn() ? (i + 1) % 3 : 0] += demand;
      }
      List<Long> loads = Stream.of(0, 1, 2).map(i -> Math.min(100, at[i] / count)).toList();
      clients.forEach(it -> it.observe(loads.getFirst(), loads));
      masterLoads.add(loads.getFirst());
    }
    assertThat(masterLoads.reversed()).isSorted();
    assertThat(masterLoads.getLast()).isLessThan(85);
  }

  @Test
  void allMachinesBusy_orSinglePeaks_moveNobody() {
    Spreading client = new Spreading();
    for (int round = 0; round < 100; round++) {
      client.observe(100, List.of(100L, round % 2 == 0 ? 80L : 0L));
      assertThat(client.isOn()).isFalse();
    }
  }
}
