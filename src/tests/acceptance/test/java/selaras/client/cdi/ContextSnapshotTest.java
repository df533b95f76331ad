package selaras.client.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.concurrent.ContextService;
import java.lang.reflect.Proxy;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ContextSnapshotTest {
  private final AtomicInteger runs = new AtomicInteger();

  /** Returns a snapshot from a server that fails to set up the first contexts. */
  private static ContextSnapshot refusing(int times) throws ReflectiveOperationException {
    AtomicInteger left = new AtomicInteger(times);
    Executor context =
        task -> {
          if (left.getAndDecrement() > 0) {
            throw new IllegalStateException("not deployed");
          }
          task.run();
        };
    return new ContextSnapshot(
        Proxy.newProxyInstance(
            ContextService.class.getClassLoader(),
            new Class<?>[] {ContextService.class},
            (service, method, arguments) -> context));
  }

  @Test
  void handler_waitsBrieflyForItsContext() throws Exception {
    refusing(3).execute(runs::incrementAndGet);
    assertThat(runs).hasValue(1);

    assertThatThrownBy(() -> refusing(1000).execute(runs::incrementAndGet))
        .hasMessage("not deployed");
  }

  @Test
  void failedHandler_isNotRepeated() {
    Runnable failing =
        () -> {
          throw new IllegalStateException("run " + runs.incrementAndGet());
        };
    assertThatThrownBy(() -> refusing(0).execute(failing)).hasMessage("run 1");
  }
}
