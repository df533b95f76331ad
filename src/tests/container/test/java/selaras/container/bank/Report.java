package selaras.container.bank;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import java.util.concurrent.atomic.AtomicInteger;
import selaras.client.cdi.OnOneNode;

/** A job that is scheduled every second, but runs only once an hour in the whole cluster. */
@Singleton
public class Report {
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger timeouts = new AtomicInteger();

  @OnOneNode(atLeast = "PT1H")
  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  public void send() {
    sent.incrementAndGet();
  }

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  public void count() {
    timeouts.incrementAndGet();
  }

  /** Returns how often the job has been due. */
  public int timeouts() {
    return timeouts.get();
  }

  public int sent() {
    return sent.get();
  }
}
