import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.jms.SelarasConnectionFactory;

/**
 * Runs all loads of {@code deployed.sh} on Selaras: messages through JMS, and the rest through the
 * Java client. The arguments are the URLs for locks, and those for everything else.
 */
final class SelarasSpeed {
  private static final String TOKEN = System.getenv("SELARAS_TOKEN");
  private static final String AUTHORITY = System.getenv("SELARAS_AUTHORITY");
  private static final Duration MAX_WAIT = Duration.ofSeconds(MessageLoads.MAX_WAIT_SECONDS);
  private static final String JOBS = "jobs";
  private static final int JOB_HANDLERS = 16;

  private SelarasSpeed() {}

  public static void main(String[] arguments) throws Exception {
    var factory = new SelarasConnectionFactory(arguments[1]);
    factory.setToken(TOKEN);
    factory.setAuthority(AUTHORITY);
    try (Selaras locks = connect(arguments[0]);
        Selaras client = connect(arguments[1]);
        Selaras worker = connect(arguments[1])) {
      worker.work(JOBS, JOB_HANDLERS, String.class, (text, job) -> text.length());
      JmsSpeed.serve(
          factory,
          JMSContext.AUTO_ACKNOWLEDGE,
          Map.of(
              "lock", (name, thread) -> locks.lock(name, MAX_WAIT).close(),
              "miss", (name, thread) -> client.values().get(name, String.class),
              "job", (name, thread) -> runJob(client)));
    }
  }

  static Selaras connect(String urls) {
    return Selaras.connect(
        urls, Options.defaults().withToken(TOKEN).withAuthority(Path.of(AUTHORITY)));
  }

  private static void runJob(Selaras client) {
    int length = client.submit(JOBS, MessageLoads.TEXT).result(Integer.class, MAX_WAIT);
    MessageLoads.check(length == MessageLoads.TEXT.length());
  }
}
