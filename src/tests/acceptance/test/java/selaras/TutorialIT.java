package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.ManualPage.Step;
import selaras.testing.CommandStub;
import selaras.testing.Ports;
import selaras.testing.cluster.SharedServer;

/**
 * Runs the commands of the tutorial in one shell, with a cluster of their own on free ports. Their
 * output must be that of the page, and so must its numbers, which show that no order was lost.
 */
@Tag("release")
@Tag("own-nodes")
final class TutorialIT {
  private static final String END = "-- end of a step --";

  /** The only command that is left out. {@link ReaderHome} has its result. */
  private static final String INSTALL = "mvn -Dquick install\n";

  private final int nodePort = Ports.free(3);
  private final int shopPort = Ports.free(1);
  private final String settings =
      """
      export SELARAS_HOME=$PWD/.cluster SELARAS_BUILD=no HTTP_PORT=%d RAFT_PORT=%d REDIS_PORT=%d
      export SHOP_PORT=%d SELARAS_NODES=http://127.0.0.1:$HTTP_PORT
      for n in 1 2; do SELARAS_NODES+=,http://127.0.0.1:$((HTTP_PORT + n)); done
      """
          .formatted(nodePort, Ports.free(3), Ports.free(3), shopPort);

  private ReaderHome reader;

  @BeforeEach
  void checkOut() throws IOException {
    reader = new ReaderHome("tutorial");
    reader.copyExample(Path.of("src", "examples", "jakarta-ee"));
    Path payara = Files.createDirectory(reader.checkout().resolve("payara"));
    for (String script : List.of("cluster.sh", "selaras.sh")) {
      CommandStub.write(payara.resolve(script), Path.of("payara", script));
    }
    SharedServer.linkInto(reader.checkout().resolve(".cluster"));
  }

  @AfterEach
  void stopAll() throws Exception {
    reader.run(
        settings
            + "src/examples/jakarta-ee/shop.sh down; ../my-shop/shop.sh down; payara/cluster.sh down");
  }

  @Test
  void commands_giveWhatThePageSays() throws Exception {
    List<Step> steps = page().steps();
    String script =
        steps.stream()
            .map(step -> step.commands() + "\necho '" + END + "'\n")
            .collect(Collectors.joining("", "set -eo pipefail\n" + settings, ""));

    String output = reader.run(script);

    String[] outputs = output.split(END + "\n", -1);
    assertThat(outputs).as("%s", output).hasSize(steps.size() + 1);
    for (int i = 0; i < steps.size(); i++) {
      String expected = String.join("\n", steps.get(i).answers());
      assertThat(outputs[i].strip())
          .as("%s", steps.get(i).commands())
          .matches(text -> expected.isEmpty() || Step.matches(expected, text), expected);
    }
  }

  private ManualPage page() {
    ManualPage page = ManualPage.of("docs/start/tutorial.md");
    assertThat(page.text()).contains(INSTALL);
    String text =
        page.text()
            .replace(INSTALL, "")
            .replace(":8001/", ":" + nodePort + "/")
            .replace(":8080/", ":" + shopPort + "/");
    // An empty line ends a step, so those in the source of the new bean are removed.
    Pattern source = Pattern.compile("<<'END'.*\nEND\n", Pattern.DOTALL);
    return new ManualPage(
        page.file(), source.matcher(text).replaceAll(it -> it.group().replace("\n\n", "\n")));
  }
}
