package selaras.queue.dispatch;

/**
 * The bytes that are leased for one connection, or for all of them, and are not written yet. Small
 * and large reservations are counted apart, so that large messages never hold up small ones. Only
 * the dispatcher uses its state.
 */
public final class ByteWindow {
  /** The largest reservation that counts as small. */
  static final long SMALL = 64 << 10;

  private static final long OF_CONNECTION = 8 << 20;

  private final long limit;
  private long small;
  private long large;

  /** The {@linkplain ByteBudget round} in which a large reservation last had to wait for this. */
  long awaitedInRound = -1;

  /** Creates the window of a connection. */
  public ByteWindow() {
    this(OF_CONNECTION);
  }

  ByteWindow(long limit) {
    this.limit = limit;
  }

  /** A reservation above the limit fits when it is alone, so that no message starves. */
  boolean fits(long bytes) {
    long used = bytes > SMALL ? large : small;
    return used == 0 || used + bytes <= limit;
  }

  void add(long bytes) {
    change(bytes, bytes);
  }

  void remove(long bytes) {
    change(bytes, -bytes);
  }

  private void change(long size, long by) {
    if (size > SMALL) {
      large += by;
    } else {
      small += by;
    }
    Invariants.require(small >= 0 && large >= 0, "more bytes are released than were reserved");
  }

  long used() {
    return small + large;
  }
}
