package selaras.cli.process;

import java.util.concurrent.atomic.AtomicReference;
import selaras.cli.terminal.ExitStatus;

/** Lets long work end between two of its steps when a signal asks for that. Thread-safe. */
public final class StopRequest {
  private final AtomicReference<String> signal = new AtomicReference<>();

  /** Takes over the signals. A second one ends the process at once. */
  public StopRequest() {
    Signals.onEnding(name -> {
      if (!signal.compareAndSet(null, name)) {
        Runtime.getRuntime().halt(Signals.exitStatus(name));
      }
    });
  }

  public boolean isMade() {
    return signal.get() != null;
  }

  /** Returns the exit status of work that has had no failure. */
  public int exitStatus() {
    return isMade() ? Signals.exitStatus(signal.get()) : ExitStatus.OK;
  }
}
