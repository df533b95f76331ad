package selaras.client.exceptions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.client.http.Answer;

final class PartlySentExceptionTest {
  private static final String PROBLEM =
      """
      {"type":"urn:selaras:problem:queue-full","title":"queue full","detail":"of 5","limit":5}\
      """;

  /** Servers serialize exceptions, for example those of remote beans. */
  @Test
  void serialized_keepsTheProblemAndThePositions() throws Exception {
    JsonObject body = JsonParser.parseString(PROBLEM).getAsJsonObject();
    Answer answer = new Answer(429, body, Duration.ZERO, 0, 0);

    PartlySentException copy = copy(new PartlySentException(answer, List.of(1, 3)));

    assertThat(copy).hasMessage("429 queue full: of 5");
    assertThat(copy.status()).isEqualTo(429);
    assertThat(copy.type()).isEqualTo("queue-full");
    assertThat(copy.detail()).isEqualTo("of 5");
    assertThat(copy.member("limit")).contains("5");
    assertThat(copy.json()).isEqualTo(PROBLEM);
    assertThat(copy.refused()).containsExactly(1, 3);
  }

  private static PartlySentException copy(PartlySentException original)
      throws IOException, ClassNotFoundException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(original);
    }
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      return (PartlySentException) in.readObject();
    }
  }
}
