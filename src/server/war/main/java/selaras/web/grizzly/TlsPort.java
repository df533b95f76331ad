package selaras.web.grizzly;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.glassfish.grizzly.filterchain.Filter;
import org.glassfish.grizzly.filterchain.FilterChain;
import org.glassfish.grizzly.filterchain.FilterChainBuilder;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.nio.transport.TCPNIOBindingHandler;
import org.glassfish.grizzly.nio.transport.TCPNIOServerConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.ssl.SSLFilter;
import selaras.async.Background;
import selaras.async.Task;
import selaras.pem.TlsFiles;
import selaras.web.tls.TlsSettings;

/**
 * The port for HTTPS. It is a second port of the server's listener, with the same threads and
 * limits, except for the {@link HandshakeQueue}. A renewed certificate is used for new connections,
 * and existing connections stay open.
 */
@WebListener
public class TlsPort implements ServletContextListener {
  /*
   * Payara's own ports for HTTPS are not used. They need keystores, and they load a new certificate
   * only when the port is restarted, which ends the requests that are waiting there.
   */
  private static final System.Logger LOG = System.getLogger(TlsPort.class.getName());

  private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

  @Inject private TlsSettings settings;
  @Inject private ListenAddress address;
  @Inject private ServerListener server;

  private final FailedHandshakes failedHandshakes =
      new FailedHandshakes(System::nanoTime, line -> LOG.log(Level.WARNING, line));

  private final Background opening = Background.serial();
  private SSLContext context;
  private HandshakeQueue handshakes;
  private TCPNIOServerConnection port;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    settings.files().ifPresent(this::begin);
  }

  private synchronized void begin(TlsFiles files) {
    context = contextOf(files);
    var limits = HandshakeQueue.Limits.forProcessors(Runtime.getRuntime().availableProcessors());
    handshakes = new HandshakeQueue(limits, GrizzlyThreads.named("tls-handshakes"));
    opening.repeat(Task.HTTPS_PORT, this::ensureOpen);
    // the listener is known from the first request on, which is answered after the port is open
    server.known().thenAccept(this::open);
  }

  private static SSLContext contextOf(TlsFiles files) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {files.keyManager()}, null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Opens the port if the listener is known and the first attempt has failed. */
  private void ensureOpen() {
    TCPNIOTransport known = server.known().getNow(null);
    if (known != null) {
      open(known);
    }
  }

  private synchronized void open(TCPNIOTransport listener) {
    if (port == null) {
      try {
        port =
            TCPNIOBindingHandler.builder(listener)
                .processor(chain(listener))
                .build()
                .bind(address.at(settings.port()));
        opening.closeGently();
        LOG.log(Level.INFO, "HTTPS at port {0}", "" + settings.port());
      } catch (IOException e) {
        throw new UncheckedIOException("port " + settings.port() + ": " + e.getMessage(), e);
      }
    }
  }

  /** Returns the filter chain of the listener with TLS added. */
  private FilterChain chain(TCPNIOTransport listener) {
    SSLEngineConfigurator engines = new SSLEngineConfigurator(context, false, false, false);
    engines.setEnabledProtocols(VERSIONS);
    FilterChainBuilder chain = FilterChainBuilder.stateless();
    for (Filter filter : (FilterChain) listener.getProcessor()) {
      chain.add(filter);
      if (filter instanceof TransportFilter) {
        SSLFilter tls = new QueuedTlsFilter(engines, handshakes);
        tls.addHandshakeListener(failedHandshakes);
        chain.add(tls).add(failedHandshakes);
      }
    }
    return chain.build();
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    if (handshakes != null) {
      opening.close(); // the port is closed with the listener
      handshakes.close();
    }
  }
}
