package selaras.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Prints the twenty slowest tests of a build from the test reports of all modules. Time that a
 * class takes outside its tests, for example to start a cluster, counts as an additional test with
 * the name of the class.
 */
final class SlowestTests {
  private static final int SHOWN = 20;
  private static final List<String> REPORTS =
      List.of(
          "target/surefire-reports",
          "target/failsafe-reports",
          "target/faults-reports",
          "target/archive-reports",
          "target/own-nodes-reports");

  private record Timed(String name, double seconds) {}

  private SlowestTests() {}

  public static void main(String[] none) throws IOException, ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    List<Timed> all = new ArrayList<>();
    for (String folder : REPORTS) {
      for (Path report : Modules.files(folder)) {
        if (report.getFileName().toString().startsWith("TEST-")) {
          try {
            read(parser.parse(report.toFile()).getDocumentElement(), all);
          } catch (SAXException e) {
            System.out.println(report + " is left out, since its module still writes it");
          }
        }
      }
    }
    System.out.println("The slowest tests of this build:");
    all.stream()
        .sorted(Comparator.comparingDouble(Timed::seconds).reversed())
        .limit(SHOWN)
        .forEach(test -> System.out.printf("%7.1f s  %s%n", test.seconds(), test.name()));
  }

  private static void read(Element suite, List<Timed> all) {
    String type = suite.getAttribute("name").replaceAll(".*\\.", "");
    double rest = seconds(suite);
    var tests = suite.getElementsByTagName("testcase");
    for (int i = 0; i < tests.getLength(); i++) {
      Element test = (Element) tests.item(i);
      all.add(new Timed(type + " " + test.getAttribute("name"), seconds(test)));
      rest -= seconds(test);
    }
    all.add(new Timed(type, rest));
  }

  /** Parses a time in seconds, in which Surefire separates thousands by a comma. */
  private static double seconds(Element timed) {
    return Double.parseDouble(timed.getAttribute("time").replace(",", ""));
  }
}
