package selaras.consensus.ratis.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import selaras.damage.UnknownFormatException;

/** Repeats a read that fails, so that a transient error does not condemn healthy files. */
final class Rereading {
  private static final int ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Reads files, and changes nothing. */
  interface Read<T> {
    T run() throws IOException;
  }

  private Rereading() {}

  static <T> T of(Read<T> read) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read.run();
      } catch (IOException e) {
        if (e instanceof DamagedException
            || e instanceof UnknownFormatException
            || attempt == ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }
}
