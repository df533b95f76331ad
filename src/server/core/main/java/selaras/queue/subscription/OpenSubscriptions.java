package selaras.queue.subscription;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import selaras.access.Owner;
import selaras.queue.dispatch.Dispatcher;

/** The subscriptions on this node. Thread-safe. */
public final class OpenSubscriptions implements AutoCloseable {
  private final Dispatcher dispatcher;
  private final Set<CreditSubscription> all = ConcurrentHashMap.newKeySet();
  private final Map<Name, CreditSubscription> named = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  private record Name(Owner owner, String id) {}

  public OpenSubscriptions(Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  /**
   * Opens a subscription, which has already ended if this node is stopping.
   *
   * @param id the name by which its owner can {@link #find} it
   */
  public CreditSubscription open(
      Owner owner, Optional<String> id, CreditSubscription.Client client) {
    CreditSubscription opened = new CreditSubscription(dispatcher, client);
    Optional<Name> name = id.map(it -> new Name(owner, it));
    all.add(opened);
    name.ifPresent(it -> named.put(it, opened));
    opened
        .ended()
        .thenRun(() -> {
          all.remove(opened);
          name.ifPresent(it -> named.remove(it, opened));
        });
    if (isClosed) {
      opened.close();
    }
    return opened;
  }

  public Optional<CreditSubscription> find(Owner owner, String id) {
    return Optional.ofNullable(named.get(new Name(owner, id)));
  }

  @Override
  public void close() {
    isClosed = true;
    all.forEach(CreditSubscription::close);
  }
}
