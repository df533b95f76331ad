package selaras.queue.dispatch;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The bytes that are leased for one connection, or for all of them, and are not written yet. Small
 * and large reservations are counted apart, so that large messages never hold up small ones. Only
 * the dispatcher uses its state.
 */
public final class ByteWindow {
  /** The largest reservation that counts as small. */
  static final long SMALL = 64 << 10;

  private static final long OF_CONNECTION = 8 << 20;

  private final Account small;
  private final Account large;

  /** The reservations of one size class, and who waits for how many bytes of it. */
  static final class Account {
    final SequencedMap<Member, Long> waiting = new LinkedHashMap<>(0);
    private final long limit;
    private long used;

    private Account(long limit) {
      this.limit = limit;
    }

    /** A reservation above the limit fits when it is alone, so that no message starves. */
    boolean fits(long bytes) {
      return used == 0 || used + bytes <= limit;
    }

    void add(long bytes) {
      used += bytes;
      Invariants.require(used >= 0, "more bytes are released than were reserved");
    }
  }

  /** Creates the window of a connection. */
  public ByteWindow() {
    this(OF_CONNECTION);
  }

  ByteWindow(long limit) {
    this.small = new Account(limit);
    this.large = new Account(limit);
  }

  Account accountOf(long bytes) {
    return bytes > SMALL ? large : small;
  }

  long used() {
    return small.used + large.used;
  }
}
