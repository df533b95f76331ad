package selaras.store.redis.sockets;

import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.SSLSocketWrapper;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.IOUtils;

/**
 * Opens sockets to a Redis server that close without waiting for it. When the JDK closes a TLS 1.3
 * socket, it waits one read timeout for the peer's last bytes. That would double every timeout on a
 * silent server, and delay its failover by seconds.
 */
public final class RedisSockets extends DefaultJedisSocketFactory {
  private static final class PromptlyClosing extends SSLSocketWrapper {
    PromptlyClosing(SSLSocket socket) throws IOException {
      super(socket, socket);
    }

    @Override
    public synchronized void close() throws IOException {
      try {
        if (!isClosed()) {
          setSoTimeout(1);
        }
      } finally {
        super.close();
      }
    }
  }

  public RedisSockets(HostAndPort server, JedisClientConfig config) {
    super(server, config);
  }

  @Override
  public Socket createSocket() {
    Socket socket = super.createSocket();
    try {
      return socket instanceof SSLSocket tls ? new PromptlyClosing(tls) : socket;
    } catch (IOException e) {
      IOUtils.closeQuietly(socket);
      throw new JedisConnectionException("Failed to create socket.", e);
    }
  }
}
