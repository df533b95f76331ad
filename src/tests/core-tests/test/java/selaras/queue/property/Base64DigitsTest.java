package selaras.queue.property;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class Base64DigitsTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "AZaz09+/", "YQ==", "YWI=", "YR=="})
  void base64_hasTheSizeThatTheDecoderGives(String text) {
    assertThat(Base64Digits.decodedSize(text)).hasValue(Base64.getDecoder().decode(text).length);
  }

  @ParameterizedTest
  @ValueSource(strings = {"YQ", "Y===", "====", "YQ==YQ==", "ab-_", "ab c", "caf\u00e9"})
  void otherText_hasNone(String text) {
    assertThat(Base64Digits.decodedSize(text)).isEmpty();
  }
}
