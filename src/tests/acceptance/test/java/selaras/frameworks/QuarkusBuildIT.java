package selaras.frameworks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds the libraries to Quarkus applications that have no other extensions and no cluster. */
@Tag("release")
@Tag("own-nodes")
final class QuarkusBuildIT {
  @Test
  void emptyApplication_buildsAndStartsWithoutSettings() throws Exception {
    var project = new QuarkusProject("quarkus-empty");

    project.build();
    try (var application = project.start()) {
      application.awaitOutput("Installed features");
    }
  }

  @Test
  void producedClient_replacesTheDefault() throws Exception {
    var project = new QuarkusProject("quarkus-producer");
    project.addSource("ProducedClient.java");

    project.build();
    try (var application = project.start()) {
      application.awaitOutput("is locked: true");
    }
  }
}
