package selaras.client.http.socket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** A conduit with TLS, whose peer has shown a trusted certificate for the host of the node. */
final class TlsConduit implements Conduit {
  /**
   * Limits the handshakes that compute at once in this JVM. Hundreds of them would end no sooner,
   * and would leave the application's threads almost no processor time.
   */
  private static final Semaphore COMPUTING =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  private interface Step {
    void run() throws IOException;
  }

  private final SocketChannel channel;
  private final SSLEngine engine;

  /** Guards {@link #outgoing}. The reading thread writes too, when the peer changes its keys. */
  private final ReentrantLock writing = new ReentrantLock();

  /** The bytes between position and limit wait for the socket. */
  private final ByteBuffer outgoing;

  /** The bytes before the position are the start of a record. */
  private ByteBuffer incoming;

  /** Ends all waits for a turn, since a trust manager may hold one while it calls a server. */
  private final long lastTurn = System.nanoTime() + Handshake.MAX_TIME.toNanos() / 2;

  private TlsConduit(SocketChannel channel, SSLEngine engine) {
    this.channel = channel;
    this.engine = engine;
    int size = engine.getSession().getPacketBufferSize();
    this.outgoing = ByteBuffer.allocate(size).flip();
    this.incoming = ByteBuffer.allocate(size);
  }

  /** Blocks until the handshake on a connected socket is done. */
  static TlsConduit open(SocketChannel channel, Address node, SSLContext context, SocketWait wait)
      throws IOException {
    TlsConduit conduit = new TlsConduit(channel, engine(node, context));
    conduit.shakeHands(wait);
    return conduit;
  }

  private static SSLEngine engine(Address node, SSLContext context) {
    String host = node.host().replaceFirst("\\.$|%.*", ""); // as a certificate names it
    SSLEngine engine = context.createSSLEngine(host, node.port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (!host.matches("[\\d.]+|.*:.*")) {
      // the JDK sends only names with a dot by itself, but those of services often have none
      parameters.setServerNames(List.of(new SNIHostName(host)));
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  private void shakeHands(SocketWait wait) throws IOException {
    ByteBuffer early = ByteBuffer.allocate(READ_BYTES);
    inTurn(engine::beginHandshake);
    continueHandshake();
    while (isShakingHands() || outgoing.hasRemaining()) {
      wait.until(channel, outgoing.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
      inTurn(() -> {
        continueHandshake();
        if (!read(early) || early.position() > 0) {
          throw new EOFException("the connection ended during the TLS handshake");
        }
      });
    }
  }

  private void inTurn(Step step) throws IOException {
    try {
      boolean hasTurn = COMPUTING.tryAcquire(lastTurn - System.nanoTime(), TimeUnit.NANOSECONDS);
      try {
        step.run();
      } finally {
        COMPUTING.release(hasTurn ? 1 : 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the client is closed");
    }
  }

  private boolean isShakingHands() {
    return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Does what the engine needs besides more input. Returns false if the socket is full. */
  private boolean continueHandshake() throws IOException {
    for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
      task.run();
    }
    return write(ByteBuffer.allocate(0));
  }

  @Override
  public SocketChannel channel() {
    return channel;
  }

  @Override
  public boolean write(ByteBuffer bytes) throws IOException {
    writing.lock();
    try {
      while (flush()) {
        if (!bytes.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
          return true;
        }
        SSLEngineResult result = wrap(bytes);
        if (result.bytesProduced() == 0 && (bytes.hasRemaining() || needsWrap(result))) {
          throw new SSLException("TLS takes no data: " + result.getStatus());
        }
      }
      return false;
    } finally {
      writing.unlock();
    }
  }

  private static boolean needsWrap(SSLEngineResult result) {
    return result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
  }

  private SSLEngineResult wrap(ByteBuffer bytes) throws SSLException {
    try {
      return engine.wrap(bytes, outgoing.clear());
    } finally {
      outgoing.flip();
    }
  }

  private boolean flush() throws IOException {
    return SocketWrites.write(channel, outgoing);
  }

  /** Decrypts all complete records, since the selector would not report those that are left. */
  @Override
  public boolean read(ByteBuffer into) throws IOException {
    boolean isOpen = channel.read(incoming) >= 0;
    incoming.flip();
    while (incoming.hasRemaining() && !engine.isInboundDone() && unwrap(into)) {
      // the next record
    }
    incoming.compact();
    int size = engine.getSession().getPacketBufferSize();
    if (size > incoming.capacity()) {
      incoming = ByteBuffer.allocate(size).put(incoming.flip());
    }
    return isOpen && !engine.isInboundDone();
  }

  /** Decrypts a record. Returns false if it is not complete. */
  private boolean unwrap(ByteBuffer into) throws IOException {
    SSLEngineResult result = engine.unwrap(incoming, into);
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      throw new SSLException("a TLS record is too large");
    }
    boolean needsMore =
        needsWrap(result) || result.getHandshakeStatus() == HandshakeStatus.NEED_TASK;
    if (result.getStatus() == Status.OK && needsMore && !continueHandshake()) {
      throw new SSLException("the peer does not read during a TLS handshake");
    }
    return result.getStatus() == Status.OK;
  }

  /** Tells the peer of the end, if that is possible without waiting. */
  @Override
  public void close() {
    if (writing.tryLock()) {
      try {
        engine.closeOutbound();
        write(ByteBuffer.allocate(0));
      } catch (IOException e) {
        // the peer sees the end of the socket
      } finally {
        writing.unlock();
      }
    }
    Conduit.super.close();
  }
}
