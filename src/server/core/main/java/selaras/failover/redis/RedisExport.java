package selaras.failover.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;
import redis.clients.jedis.util.SafeEncoder;
import selaras.failover.Position;
import selaras.store.redis.RedisStore;
import selaras.store.redis.sockets.RedisSockets;

/**
 * Writes the keys of a sealed server as {@code RESTORE} commands, which {@code redis-cli --pipe}
 * reads. Such a server refuses {@code SYNC}. A value can be larger than the heap, so this class
 * uses the protocol of Jedis without its connections, which would read the value as one array.
 */
final class RedisExport {
  private static final int KEYS_AT_ONCE = 100;

  private final RedisInputStream in;
  private final RedisOutputStream out;
  private final OutputStream file;
  private final byte[] buffer = new byte[1 << 16];

  private RedisExport(Socket socket, OutputStream file) throws IOException {
    this.in = new RedisInputStream(socket.getInputStream());
    this.out = new RedisOutputStream(socket.getOutputStream());
    this.file = file;
  }

  /** Fails unless the server has the position before and after the export. */
  static void write(String server, JedisClientConfig config, Position position, OutputStream file)
      throws IOException {
    try (Socket socket = new RedisSockets(HostAndPort.from(server), config).createSocket()) {
      var export = new RedisExport(socket, file);
      export.logIn(config.getCredentialsProvider().get());
      export.requirePosition(position);
      export.writeAllKeys();
      export.requirePosition(position);
    } catch (JedisException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void logIn(RedisCredentials login) throws IOException {
    if (login.getPassword() != null) {
      String user = login.getUser() == null ? "default" : login.getUser();
      call(Command.AUTH, user, new String(login.getPassword()));
    }
  }

  private void requirePosition(Position expected) throws IOException {
    Object fields = call(Command.HMGET, RedisStore.POSITION_KEY, "epoch", "counter");
    if (!RedisProbe.position((List<?>) SafeEncoder.encodeObject(fields)).equals(expected)) {
      throw new IOException("the data have changed meanwhile");
    }
  }

  private void writeAllKeys() throws IOException {
    String cursor = "0";
    do {
      List<?> page = (List<?>) call(Command.SCAN, cursor, "COUNT", KEYS_AT_ONCE);
      cursor = SafeEncoder.encode((byte[]) page.getFirst());
      List<?> keys = (List<?>) page.getLast();
      for (Object key : keys) {
        send(Command.PEXPIRETIME, key);
        send(Command.DUMP, key);
      }
      out.flush();
      for (Object key : keys) {
        writeKey((byte[]) key, Math.max(0, (Long) reply()));
      }
    } while (!cursor.equals("0"));
  }

  /** Reads the reply to {@code DUMP}, which is nil if the key has expired. */
  private void writeKey(byte[] key, long expiresAt) throws IOException {
    if (in.readByte() != '$') {
      throw new IOException("DUMP is refused: " + in.readLine());
    }
    long length = in.readLongCrLf();
    if (length >= 0) {
      writeLine("*6");
      writeWord(ascii("RESTORE"));
      writeWord(key);
      writeWord(ascii(Long.toString(expiresAt)));
      writeLine("$" + length);
      copy(length + 2);
      writeWord(ascii("REPLACE"));
      writeWord(ascii("ABSTTL"));
    }
  }

  private void copy(long bytes) throws IOException {
    for (long left = bytes; left > 0; ) {
      int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
      file.write(buffer, 0, read);
      left -= read;
    }
  }

  private void writeWord(byte[] word) throws IOException {
    writeLine("$" + word.length);
    file.write(word);
    writeLine("");
  }

  private void writeLine(String text) throws IOException {
    file.write(ascii(text + "\r\n"));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(US_ASCII);
  }

  private Object call(Command command, Object... arguments) throws IOException {
    send(command, arguments);
    out.flush();
    return reply();
  }

  private void send(Command command, Object... arguments) {
    Protocol.sendCommand(out, new CommandArguments(command).addObjects(arguments));
  }

  private Object reply() {
    return Protocol.read(in, PushConsumerChainImpl.of());
  }
}
