package selaras.container;

import java.io.File;
import java.net.URISyntaxException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import selaras.container.bank.Accounts;
import selaras.localnode.WithSelaras;

/**
 * An application with the adapter and the injected client, set up as the manual tells users to. The
 * cases are in its superclasses, so that they share one server.
 */
@Tag("smoke")
@DisabledIfSystemProperty(
    named = "selaras.rounds",
    matches = ".*",
    disabledReason = "it needs a fresh node, so repeat it without ROUNDS")
@ArquillianTest
@WithSelaras
class ApplicationInContainerIT extends MessagingCases {
  @Deployment
  static WebArchive application() throws URISyntaxException {
    return Deployments.withTestHelpers(
        ShrinkWrap.create(WebArchive.class, "bank.war")
            .addClasses(MessagingCases.class, InjectedClientCases.class)
            .addPackage(Accounts.class.getPackage())
            .addAsResource(
                new StringAsset("selaras.cache.local-copies=100"),
                "META-INF/microprofile-config.properties")
            .addAsLibrary(new File("target/selaras-client.jar")));
  }
}
