package selaras.client.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.client.handler.ConsumerLabel;

class ProcessNameTest {
  @ParameterizedTest
  @CsvSource({
    "/opt/shop/shop-1.2.jar --password=a/b, shop-1.2.jar",
    "C:\\shop\\shop.war, shop.war",
    "org.example.Billing run, Billing",
    "shop/org.example.Billing, Billing"
  })
  void program_hasNeitherFolderNorArguments(String command, String expected) {
    assertThat(ProcessName.program(command)).isEqualTo(expected);
  }

  @Test
  void of_withDividersOrLongParts_isStillTheNameOfOneProgram() {
    assertThat(ProcessName.of("a/b#c", "", "", 7)).isEqualTo("a_b_c@unknown:7");
    assertThat(ProcessName.of("p".repeat(300), "", "host\n", 7))
        .isEqualTo("p".repeat(64) + "@host:7");
  }

  @Test
  void of_withHandler_isNoLongerThanWithout() {
    assertThat(ProcessName.of("shop", "Mailer.send", "h", 7)).isEqualTo("shop:Mailer.send@h:7");
    assertThat(ProcessName.of("p".repeat(300), "m".repeat(300), "h", 7))
        .isEqualTo("p".repeat(15) + ":" + "m".repeat(48) + "@h:7");
  }

  @Test
  void label_ofHandlerWithoutName_hasTheClassAroundIt() {
    Runnable lambda = () -> {};
    for (Object handler : new Object[] {lambda, new Object() {}, this}) {
      assertThat(ConsumerLabel.ofClass("", handler.getClass()).handler())
          .isEqualTo("ProcessNameTest");
    }
  }
}
