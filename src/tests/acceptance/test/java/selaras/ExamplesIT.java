package selaras;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds a copy of each example as its reader would, which runs the example's own tests. */
final class ExamplesIT {
  /** A new project with JUnit 5, since this one has version 6. It takes further dependencies. */
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>com.example</groupId><artifactId>shop</artifactId><version>1</version>
        <properties><maven.compiler.release>25</maven.compiler.release></properties>
        <dependencies>
          <dependency>
            <groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId>
            <version>11.0.0</version><scope>provided</scope>
          </dependency>
          <dependency>
            <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId>
            <version>5.14.4</version><scope>test</scope>
          </dependency>
          %s
        </dependencies>
        <build><plugins>
          <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
          <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version></plugin>
        </plugins></build>
      </project>
      """;

  @Test
  @Tag("release")
  void shopOnPayara_passesItsTests_andStartsWithoutAnError() throws Exception {
    String log = Files.readString(verifyCopy("jakarta-ee").resolve("target/test-data/shop.log"));

    assertThat(log.substring(0, log.indexOf(" ready in "))).doesNotContain("SEVERE", "\tat ");
  }

  @Test
  @Tag("release")
  void shopInSpringBoot_passesItsTests() throws Exception {
    verifyCopy("spring");
  }

  @Test
  @Tag("release")
  void beanTestOfTheManual_passes() throws Exception {
    ManualPage page = ManualPage.of("docs/programming/java-tests.md");
    String bean = ManualPage.of("docs/programming/jakarta-ee.md").code("class Invoices");
    Map<String, String> files =
        Map.of(
            "pom.xml",
            POM.formatted(page.code("selaras-testing") + page.code("junit5-container")),
            "src/main/java/shop/Invoices.java",
            "package shop;\n" + bean,
            "src/test/java/shop/InvoicesTests.java",
            "package shop;\n" + page.code("@Deployment"),
            "src/test/resources/arquillian.xml",
            page.code("<arquillian"));
    ReaderHome reader = new ReaderHome("example-arquillian");
    for (var file : files.entrySet()) {
      Path path = reader.checkout().resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }

    assertThat(reader.run("mvn -B -ntp test"))
        .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0", "BUILD SUCCESS");
  }

  /** Returns the folder of the copy. */
  private static Path verifyCopy(String example) throws Exception {
    ReaderHome reader = new ReaderHome("example-" + example);
    reader.copyExample(Path.of("src/examples", example));

    String output = reader.run("cd src/examples/" + example + " && mvn -B -ntp verify");

    assertThat(output)
        .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0\n")
        .contains("BUILD SUCCESS");
    return reader.checkout().resolve(Path.of("src/examples", example));
  }

  @ParameterizedTest
  @CsvSource({"jakarta-ee, payara.version", "spring, spring-boot.version"})
  void pom_hasTheVersionThatSelarasIsTestedWith(String example, String property)
      throws IOException {
    String version = Files.readString(Path.of("src/pom.xml")).split("</?" + property + ">")[1];

    assertThat(Path.of("src/examples", example, "pom.xml")).content().contains(">" + version + "<");
  }
}
