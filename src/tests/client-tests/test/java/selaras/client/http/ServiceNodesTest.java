package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Optional;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

final class ServiceNodesTest {
  @Test
  void parse_addressesWithSpacesAndSlashes_areAccepted() {
    String nodes =
        ServiceNodes.parse(" http://a:8001/ , https://10.0.0.1,http://[::1]:80/selaras,")
            .toString();
    assertThat(nodes).contains("http://a:8001", "https://10.0.0.1", "http://[::1]:80/selaras");
    assertThat(nodes).doesNotContain("8001/", " http://a:8001 ");
  }

  @Test
  void parse_nameOfAContainerWithAnUnderscore_isAccepted() {
    assertThat(ServiceNodes.parse("http://shop_selaras_1:8001").all())
        .singleElement()
        .satisfies(node -> assertThat(node.address.host()).isEqualTo("shop_selaras_1"));
  }

  @Test
  void failedNode_getsItsPlaceBack_unlessTheNodesAreSticky() {
    ServiceNodes usual = ServiceNodes.parse("http://a,http://b");
    ServiceNodes sticky = usual.sticky();
    usual.all().getFirst().failed(0, "a test");
    sticky.all().getFirst().failed(0, "a test");

    long later = Duration.ofHours(1).toNanos();
    assertThat(ServiceNodes.first(usual.order(Optional.empty()), any -> false, later))
        .isSameAs(usual.all().getFirst());
    assertThat(ServiceNodes.first(sticky.order(Optional.empty()), any -> false, later))
        .isSameAs(sticky.all().getLast());
    assertThat(sticky).hasToString(usual.toString());
  }

  @Test
  void parse_schemeInCapitals_isAccepted() {
    assertThat(ServiceNodes.parse("HTTPS://a").all().getFirst().address.isSecure()).isTrue();
  }

  @Test
  void parse_addressWithPassword_doesNotShowIt() {
    assertThat(ServiceNodes.parse("http://ann:secret@a:8001")).hasToString("[http://a:8001]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://ann:secret@a:port", "http://ann:secret @a", "ann:secret@a:1"})
  void parse_malformedAddressWithPassword_doesNotShowIt(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ServiceNodes.parse(text))
        .extracting(Throwables::getStackTrace)
        .asString()
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {
        " , ",
        "localhost:8001",
        "http://a:8001;http://b:8001",
        "https://local_host:8001",
        "http://a b:8001",
        "http://[::x]:8001",
        "http://:8001",
        "http://a:80011",
        "http://a:port",
        "http://a:8001?x=1"
      })
  void parse_anythingElse_isRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ServiceNodes.parse(text))
        .withMessageStartingWith("nodes: ");
  }
}
