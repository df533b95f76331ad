package selaras.localnode;

import static org.assertj.core.api.Assertions.assertThat;

import org.jboss.arquillian.container.spi.client.protocol.metadata.HTTPContext;
import org.jboss.arquillian.container.spi.client.protocol.metadata.Servlet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MissedTestServletTest {
  private static final String SERVLET = "ArquillianServletRunnerEE9";

  private final HTTPContext server = new HTTPContext("127.0.0.1", 1);

  @ParameterizedTest
  @CsvSource({"shop.war, /shop", "ROOT.war, ''"})
  void reportWithoutServlets_getsTheTestServlet(String archive, String root) {
    MissedTestServlet.complete(server, archive);

    assertThat(server.getServletByName(SERVLET).getContextRoot()).isEqualTo(root);
  }

  @Test
  void completeReport_isNotChanged() {
    server.add(new Servlet(SERVLET, "/own"));

    MissedTestServlet.complete(server, "shop.war");

    assertThat(server.getServlets()).extracting(Servlet::getContextRoot).containsExactly("/own");
  }
}
