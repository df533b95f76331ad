package selaras.web.grizzly;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import selaras.async.Background;
import selaras.async.Task;
import selaras.cluster.Topology;
import selaras.lifecycle.NodeState;

/**
 * Sends this node its first requests, so that no client pays for them. One makes the {@link
 * ServerListener} known, which the {@link TlsPort} and {@link VerbatimPaths} need. The next has the
 * server create the API's servlet, which takes seconds. The node is not ready before that.
 */
@WebListener
public class FirstRequest implements ServletContextListener {
  /** web.xml maps this path to the API's servlet. It needs no token, and has an empty response. */
  public static final String WARM_UP_PATH = "/health/warm-up";

  private static final System.Logger LOG = System.getLogger(FirstRequest.class.getName());

  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int RESPONSE_MILLIS = 30_000;

  /** A node that others can call, but that cannot call itself, still has to become ready. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @Inject private ServerListener server;
  @Inject private ListenAddress listen;
  @Inject private Topology topology;
  @Inject private NodeState state;

  private final Background background = Background.serial();
  private long firstAttempt = Long.MAX_VALUE;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    String address =
        listen.hostInUrl().orElse(topology.me().host()) + ":" + topology.me().httpPort();
    String url = "http://" + address + event.getServletContext().getContextPath();
    background.repeat(Task.FIRST_REQUEST, () -> send(url));
  }

  private void send(String base) {
    if (!server.hasSeenRequest()) {
      isAnswered(base + "/health/live");
    } else if (state.hasBegun() && isWarmUpOver(base)) {
      state.warmedUp();
      background.closeGently();
    }
  }

  private boolean isWarmUpOver(String base) {
    firstAttempt = Math.min(firstAttempt, System.nanoTime());
    return isAnswered(base + WARM_UP_PATH) || System.nanoTime() - firstAttempt > PATIENCE.toNanos();
  }

  private static boolean isAnswered(String url) {
    try {
      var request = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
      request.setConnectTimeout(TIMEOUT_MILLIS);
      request.setReadTimeout(RESPONSE_MILLIS);
      request.getResponseCode();
      request.disconnect();
      return true;
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "{0} does not answer yet: {1}", url, e);
      return false;
    }
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    background.close();
  }
}
