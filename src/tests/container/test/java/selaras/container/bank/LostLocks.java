package selaras.container.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.ObservesAsync;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import selaras.client.LostLock;

/** The locks whose loss the application has observed. */
@ApplicationScoped
public class LostLocks {
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  void onLost(@ObservesAsync LostLock lock) {
    names.add(lock.lock());
  }

  public boolean contains(String name) {
    return names.contains(name);
  }
}
