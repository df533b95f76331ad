import java.time.Duration;
import java.util.Collections;
import selaras.client.Selaras;

/** The Java client of Selaras. */
record SelarasClient(Selaras selaras) implements MeasuredClient {
  static final Duration WAIT = Duration.ofSeconds(10);

  @Override
  public void lockAndUnlock(String name) {
    selaras.lock(name, WAIT).close();
  }

  @Override
  public void send(String text) {
    selaras.send("bulk", text);
  }

  @Override
  public void sendTen(String text) {
    selaras.sendAll("bulk", Collections.nCopies(10, text));
  }

  @Override
  public AutoCloseable work(int handlers, Runnable handler) {
    return selaras.listen("bulk", handlers, String.class, text -> handler.run());
  }

  @Override
  public void close() {
    selaras.close();
  }
}
