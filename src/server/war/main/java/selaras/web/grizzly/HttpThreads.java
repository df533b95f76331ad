package selaras.web.grizzly;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import selaras.async.ElasticExecutor;

/**
 * The threads that serve requests, from the first request on. The server's own pool has a thread
 * for each request of a burst, and wakes them in turn. With a few threads a request takes a tenth
 * less processor time. {@code preboot.asadmin} has these threads also read from the connections,
 * which saves another switch of threads.
 */
@WebListener
public class HttpThreads implements ServletContextListener {
  /** The maximum number of requests that can block a thread, such as those that arrive slowly. */
  private static final int MAX_THREADS = 256;

  @Inject private ServerListener server;
  private Runnable end = () -> {};
  private boolean ended;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    server.known().thenAccept(this::replaceThreads);
  }

  private synchronized void replaceThreads(TCPNIOTransport listener) {
    if (ended) {
      return;
    }
    ExecutorService before = listener.getWorkerThreadPool();
    ElasticExecutor few = new ElasticExecutor(MAX_THREADS, factory());
    listener.setWorkerThreadPool(few);
    end =
        () -> {
          listener.setWorkerThreadPool(before);
          few.close();
        };
  }

  /** Returns a factory of threads that find the server's classes, not those of this application. */
  private ThreadFactory factory() {
    ThreadFactory ofGrizzly = GrizzlyThreads.named("http");
    return task -> {
      Thread thread = ofGrizzly.newThread(task);
      thread.setContextClassLoader(TCPNIOTransport.class.getClassLoader());
      return thread;
    };
  }

  @Override
  public synchronized void contextDestroyed(ServletContextEvent event) {
    ended = true;
    end.run();
  }
}
