package selaras.backup.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.backup.KeyChunk;

/** Reads what only a newer Redis than that of the integration tests writes. */
final class RdbReaderTest {
  /** The value in the DUMP of Redis 8.8 after {@code XADD key 1-1 f v}. */
  private static final String STREAM =
      "0110000000000000000100000000000000011d1d0000000a0001010001010181"
          + "660200010201000100018176020401ff01010101010000010040644064000000";

  @Test
  void streamOfRedis88_isReadToItsEnd() throws IOException {
    var snapshot = new ByteArrayOutputStream();
    snapshot.writeBytes("REDIS0014".getBytes(US_ASCII));
    for (String key : List.of("selaras:a", "selaras:b")) {
      snapshot.write(27);
      snapshot.write(key.length());
      snapshot.writeBytes(key.getBytes(US_ASCII));
      snapshot.writeBytes(HexFormat.of().parseHex(STREAM));
    }
    snapshot.write(0xff);
    List<KeyChunk> chunks = new ArrayList<>();

    new RdbReader(new ByteArrayInputStream(snapshot.toByteArray()), 0, chunks::add).read();

    assertThat(chunks).map(KeyChunk::key).containsExactly("selaras:a", "selaras:b");
    assertThat(chunks.getLast().words())
        .map(word -> new String(word, US_ASCII))
        .containsExactly("3", "1-1", "f", "v");
  }
}
