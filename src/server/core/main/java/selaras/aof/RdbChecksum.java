package selaras.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Verifies the CRC-64 that ends a base file in the RDB format. Unlike a failed load, a mismatch
 * cannot be due to Redis's version, settings or memory.
 */
final class RdbChecksum {
  private static final long JONES_POLYNOMIAL = 0x95AC9329AC4BC9B5L;
  private static final int HEADER_BYTES = 9;
  private static final int TRAILER_BYTES = 9;
  private static final byte END_OF_DATA = (byte) 0xFF;
  private static final long[] TABLE = table();

  private final byte[] bytes = new byte[AofFile.BLOCK_BYTES];
  private long crc;

  private RdbChecksum() {}

  /** Returns whether a file is plain RDB, or too short or too blank to be anything else. */
  static boolean appliesTo(AofFile file) throws IOException {
    return file.size() < HEADER_BYTES || file.magic().matches("(?s)(REDIS|VALKEY).*|\0+");
  }

  static void verify(AofFile file) throws IOException {
    file.requireSize(HEADER_BYTES + TRAILER_BYTES);
    long size = file.size();
    var trailer = ByteBuffer.wrap(file.bytes(size - TRAILER_BYTES, size));
    if (trailer.get() != END_OF_DATA) {
      throw new DamagedAofException(file.path(), "has no proper end");
    }
    long expected = trailer.order(ByteOrder.LITTLE_ENDIAN).getLong();
    if (expected != 0) { // it is 0 with "rdbchecksum no"
      var actual = new RdbChecksum();
      file.read(0, size - Long.BYTES, actual::update);
      if (actual.crc != expected) {
        throw new DamagedAofException(file.path(), "does not match its RDB checksum");
      }
    }
  }

  private void update(ByteBuffer block) {
    int count = block.remaining();
    block.get(bytes, 0, count);
    long value = crc;
    for (int i = 0; i < count; i++) {
      value = TABLE[((int) value ^ bytes[i]) & 0xFF] ^ (value >>> Byte.SIZE);
    }
    crc = value;
  }

  private static long[] table() {
    long[] table = new long[256];
    for (int i = 0; i < table.length; i++) {
      table[i] = i;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        table[i] = (table[i] >>> 1) ^ ((table[i] & 1) * JONES_POLYNOMIAL);
      }
    }
    return table;
  }
}
