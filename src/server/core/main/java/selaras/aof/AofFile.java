package selaras.aof;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** One of Redis's files, open for reading. One that is missing, short or unreadable is damaged. */
record AofFile(Path path, FileChannel channel) implements Closeable {
  static final int BLOCK_BYTES = 64 << 10;

  static AofFile open(Path path) throws IOException {
    try {
      return new AofFile(path, FileChannel.open(path));
    } catch (FileSystemException e) {
      throw DamagedAofException.classify(path, e);
    }
  }

  long size() throws IOException {
    return channel.size();
  }

  void requireSize(long bytes) throws IOException {
    if (size() < bytes) {
      throw new DamagedAofException(path, "is truncated");
    }
  }

  byte[] bytes(long from, long to) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(to - from));
    fill(buffer, from);
    return buffer.array();
  }

  /** Returns the first few bytes, which tell the format. */
  String magic() throws IOException {
    return new String(bytes(0, Math.min(size(), Long.BYTES)), ISO_8859_1);
  }

  /** Returns whether Valkey has compressed the whole file, as with {@code rdbcompression lz4}. */
  boolean isCompressed() throws IOException {
    return magic().startsWith("VCS");
  }

  /** Passes a range on in blocks, which share one buffer. */
  void read(long from, long to, Consumer<ByteBuffer> reader) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, to - from));
    for (long at = from; at < to; at += BLOCK_BYTES) {
      fill(buffer.clear().limit((int) Math.min(BLOCK_BYTES, to - at)), at);
      reader.accept(buffer.flip());
    }
  }

  void fill(ByteBuffer buffer, long from) throws IOException {
    int count = 0;
    try {
      while (buffer.hasRemaining() && count >= 0) {
        count = channel.read(buffer, from + buffer.position());
      }
    } catch (IOException e) {
      throw new DamagedAofException(path, "cannot be read: " + e.getMessage(), e);
    }
    if (count < 0) {
      throw new DamagedAofException(path, "is truncated");
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
