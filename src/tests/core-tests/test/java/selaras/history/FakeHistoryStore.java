package selaras.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import selaras.store.StoreUnavailableException;

/** Returns given samples, and keeps events until it has no more room. */
final class FakeHistoryStore implements HistoryStore {
  private final List<ClusterEvent> events = new ArrayList<>();
  Samples samples;
  int room = Integer.MAX_VALUE;

  @Override
  public CompletableFuture<String> add(String queue, QueueSample sample, Duration interval) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Samples samples(String queue) {
    return samples;
  }

  @Override
  public void add(ClusterEvent event) {
    if (events.size() >= room) {
      throw new StoreUnavailableException("away", false, null);
    }
    events.add(event);
  }

  @Override
  public List<ClusterEvent> events(ClusterEvent.Kind kind) {
    return events.stream().filter(event -> event.kind() == kind).toList().reversed();
  }
}
