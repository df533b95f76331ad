package selaras.client.http.wire;

import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;

/** An open socket that carries exchanges: a connection of HTTP, or a link. */
interface Carrier {
  /** Continues on the thread of the {@link SocketWatch} when the socket is ready. */
  void ready(SelectionKey key, ByteBuffer buffer);

  /** See {@link Exchange#distrust}. */
  void distrust(long since);

  /** See {@link Exchange#avoidPeer}. */
  void avoidPeer();
}
