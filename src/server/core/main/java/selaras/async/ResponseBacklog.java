package selaras.async;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the characters of responses that have not been written yet because their callers read
 * slowly. The count is checked before more is read for callers. Thread-safe.
 */
public final class ResponseBacklog {
  private final AtomicLong chars = new AtomicLong();
  private final long most;

  /**
   * @param most the limit in characters; responses already in flight when it is reached may exceed
   *     it
   */
  public ResponseBacklog(long most) {
    this.most = most;
  }

  public boolean isFull() {
    return chars.get() >= most;
  }

  /**
   * Returns an executor for writing one response of the given length. The response counts from now
   * until it is written.
   */
  public Executor counting(long length, Executor threads) {
    chars.addAndGet(length);
    return writing ->
        threads.execute(() -> {
          try {
            writing.run();
          } finally {
            chars.addAndGet(-length);
          }
        });
  }
}
