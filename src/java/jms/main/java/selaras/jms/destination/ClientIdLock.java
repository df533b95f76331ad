package selaras.jms.destination;

import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import selaras.client.HeldLock;
import selaras.client.LockSpec;
import selaras.client.Selaras;
import selaras.client.exceptions.SelarasException;
import selaras.client.http.Names;
import selaras.client.lease.LossReason;

/**
 * The client id of a connection, which is a lock. If the lock is lost, for example in an outage, it
 * is acquired again. Only if another connection has taken it meanwhile is the id lost for good.
 * Thread-safe.
 */
final class ClientIdLock {
  private static final String LOCK_PREFIX = "jms.client-id:";
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** How long the lost lock may still be in the way, since its release takes a call too. */
  private static final Duration RELEASE_TIME = Duration.ofSeconds(2);

  private final Selaras client;
  private final String id;
  private final LockSpec spec;
  private final Consumer<JMSException> onLoss;
  private HeldLock lock;
  private boolean isClosed;
  private volatile boolean isTaken;

  private ClientIdLock(Selaras client, String id, Consumer<JMSException> onLoss) {
    this.client = client;
    this.id = id;
    this.spec = LockSpec.exclusive(Names.accepted(LOCK_PREFIX, id));
    this.onLoss = onLoss;
  }

  static ClientIdLock acquire(Selaras client, String id, Consumer<JMSException> onLoss)
      throws JMSException {
    ClientIdLock own = new ClientIdLock(client, id, onLoss);
    own.hold(
        DestinationCalls.call(() -> client.tryLock(own.spec, Duration.ZERO))
            .orElseThrow(own::taken));
    return own;
  }

  private InvalidClientIDException taken() {
    return new InvalidClientIDException("another connection has the client id " + id);
  }

  /** Throws if another connection has taken the id. */
  void check() throws InvalidClientIDException {
    if (isTaken) {
      throw taken();
    }
  }

  private void hold(HeldLock acquired) {
    if (!keep(acquired)) {
      acquired.close();
      return;
    }
    acquired.detach();
    acquired.onLost(why -> {
      if (why != LossReason.CLIENT_CLOSED) {
        acquireAgain(acquired, Duration.ZERO);
      }
    });
  }

  private synchronized boolean keep(HeldLock acquired) {
    lock = acquired;
    return !isClosed;
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  private void acquireAgain(HeldLock lost, Duration pause) {
    client.messaging().delayedTasks().after(pause, () -> replace(lost));
  }

  private void replace(HeldLock lost) {
    if (isClosed()) {
      return;
    }
    try {
      lost.close();
      Optional<HeldLock> again = client.tryLock(spec, RELEASE_TIME);
      if (again.isPresent()) {
        hold(again.get());
      } else if (!isClosed()) {
        isTaken = true;
        onLoss.accept(taken());
      }
    } catch (SelarasException e) {
      acquireAgain(lost, RETRY_PAUSE);
    } catch (IllegalStateException clientIsClosed) {
      close();
    }
  }

  /** Waits for the release like for any other call, since the id must be free afterwards. */
  void close() {
    HeldLock last;
    synchronized (this) {
      isClosed = true;
      last = lock;
    }
    last.close(client.messaging().timeout());
  }
}
