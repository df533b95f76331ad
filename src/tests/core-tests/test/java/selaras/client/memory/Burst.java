package selaras.client.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import selaras.async.CallBatch;
import selaras.client.memory.ConsumerSteps.Settle;
import selaras.client.memory.Trial.Lease;

/**
 * Several programs call a node at the same moment, so that their calls share a script: each sends a
 * message, then each receives, and then all settle. Each call must get the answer that it would
 * have got if they had come one after the other.
 */
record Burst(int queue, List<Draft> drafts, int max, Settle settle) implements Step {
  @Override
  public void run(Trial trial) {
    trial.catchUp();
    together(drafts, it -> new ProducerSteps.Send(queue, List.of(it)).begin(trial));
    if (trial.model(queue).terms().hasSingleConsumer()) {
      return; // the turn is checked once for a script
    }
    int known = trial.leases.size();
    if (PageMoves.stopsAtPages(trial, true)) { // calls that wait for a page may pass each other
      trial.partsOf(queue).forEach(it -> trial.node().pages.bringInAll(trial.partition(it)));
    }
    together(drafts, any -> receive(trial));
    List<Lease> settled = trial.leases.stream().skip(known).skip(settle.pick() % 2).toList();
    together(settled, it -> settle.begin(trial, it));
  }

  private Runnable receive(Trial trial) {
    var comparison = new Receive(queue, max, 1, "", "", 1, 0, false).begin(trial);
    return () -> {
      var _ = comparison.get();
    };
  }

  /** Begins a call for each item, and then compares their answers with those of the model. */
  private static <T> void together(List<T> items, Function<T, Runnable> begin) {
    List<Runnable> comparisons = new ArrayList<>();
    CallBatch.include(() -> items.forEach(it -> comparisons.add(begin.apply(it))));
    comparisons.forEach(Runnable::run);
  }
}
