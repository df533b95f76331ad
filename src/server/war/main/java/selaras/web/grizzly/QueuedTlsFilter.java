package selaras.web.grizzly;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.ssl.SSLFilter;
import org.glassfish.grizzly.ssl.SSLUtils;

/**
 * Grizzly's TLS filter, with the expensive step of each handshake in a {@link HandshakeQueue}: the
 * response to the ClientHello, with its key exchange and signature. Until its turn, a connection is
 * not read and has no TLS engine. The remaining steps run at once on the request threads, so a
 * handshake that has begun is finished. A turn handles only the bytes that have arrived, so a slow
 * or silent client holds no capacity.
 *
 * <p>Thread-safe.
 */
final class QueuedTlsFilter extends SSLFilter {
  /** Holds a usual ClientHello. The rest of a longer one gets another turn. */
  private static final int HELLO_BYTES = 8192;

  private static final Attribute<Boolean> IS_ADMITTED =
      Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute(QueuedTlsFilter.class.getName());

  private final HandshakeQueue queue;

  QueuedTlsFilter(SSLEngineConfigurator engines, HandshakeQueue queue) {
    super(engines, null);
    this.queue = queue;
  }

  /** Returns the filter that reads from the socket, which precedes this one in the chain. */
  @Override
  protected SSLTransportFilterWrapper createOptimizedTransportFilter(TransportFilter plain) {
    return new SSLTransportFilterWrapper(plain, this) {
      @Override
      public NextAction handleRead(FilterChainContext context) throws IOException {
        return isAdmitted(context.getConnection()) ? super.handleRead(context) : enqueue(context);
      }
    };
  }

  /** An engine has a handshake session from an accepted ClientHello until the handshake ends. */
  private static boolean isAdmitted(Connection<?> connection) {
    if (IS_ADMITTED.isSet(connection)) {
      return true;
    }
    SSLEngine engine = SSLUtils.getSSLEngine(connection);
    if (engine == null || engine.getHandshakeSession() == null) {
      return false;
    }
    IS_ADMITTED.set(connection, true);
    return true;
  }

  private NextAction enqueue(FilterChainContext context) {
    var connection = (NIOConnection) context.getConnection();
    String address =
        connection.getPeerAddress() instanceof InetSocketAddress peer ? peer.getHostString() : "";
    NextAction suspension = context.getSuspendAction();
    context.suspend();
    queue.add(address, new Hello(context, connection));
    return suspension;
  }

  /** A suspended read of a connection that is not admitted yet. */
  private record Hello(FilterChainContext context, NIOConnection connection)
      implements HandshakeQueue.Handshake {
    @Override
    public void run() {
      ByteBuffer bytes = ByteBuffer.allocate(HELLO_BYTES);
      if (!readUnlessHungUp(bytes)) {
        refuse();
      } else if (bytes.position() == 0) {
        context.resume(context.getStopAction());
      } else {
        context.setMessage(Buffers.wrap(connection.getMemoryManager(), bytes.flip()));
        context.resumeNext();
      }
    }

    /** The end of the stream shows only behind the bytes that the client has sent before. */
    private boolean readUnlessHungUp(ByteBuffer bytes) {
      try {
        int count;
        do {
          count = ((SocketChannel) connection.getChannel()).read(bytes);
        } while (count > 0);
        return count == 0;
      } catch (IOException reset) {
        return false;
      }
    }

    @Override
    public void refuse() {
      connection.terminateSilently();
      context.resume(context.getStopAction());
    }
  }
}
