package selaras.container;

import java.io.File;
import java.net.URISyntaxException;
import org.assertj.core.api.Assertions;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import selaras.testing.Eventually;
import selaras.testing.Pause;

/** What every deployment needs. */
final class Deployments {
  private Deployments() {}

  /** Adds the classes with which the tests assert and wait. */
  static WebArchive withTestHelpers(WebArchive archive) throws URISyntaxException {
    var assertJ = Assertions.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    return archive.addClasses(Eventually.class, Pause.class).addAsLibrary(new File(assertJ));
  }
}
