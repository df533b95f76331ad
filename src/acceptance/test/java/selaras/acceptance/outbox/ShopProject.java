package selaras.acceptance.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.SpringBootVersion;
import selaras.ManualPage;
import selaras.ReaderHome;

/**
 * Builds the {@link Shop} with Maven, from the dependencies, the code and the properties in the
 * manual. So the auto-configuration of Modulith stays off the class path of the other tests.
 */
final class ShopProject {
  private static final ManualPage MANUAL = ManualPage.of("docs/programming/spring.md");
  private static final Path SHOP = Path.of("src/acceptance/test/java/selaras/acceptance/outbox");

  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
          <version>%s</version>
          <relativePath/>
        </parent>
        <artifactId>shop</artifactId>
        <dependencies>
          %s
          <dependency>
            <groupId>%s</groupId>
            <artifactId>%s</artifactId>
            <version>%s</version>
          </dependency>
          <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-jdbc</artifactId>
          </dependency>
          <dependency>
            <groupId>org.postgresql</groupId>
            <artifactId>postgresql</artifactId>
          </dependency>
        </dependencies>
        <build>
          <finalName>shop</finalName>
          <plugins>
            <plugin>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-maven-plugin</artifactId>
            </plugin>
          </plugins>
        </build>
      </project>
      """;

  private ShopProject() {}

  /** Returns the jar of the application. */
  static Path build() throws IOException, InterruptedException {
    ReaderHome reader = new ReaderHome("outbox");
    Path project = reader.checkout();
    Files.writeString(project.resolve("pom.xml"), pom());
    Path sources = Files.createDirectories(project.resolve("src/main/java"));
    Files.copy(SHOP.resolve("Shop.java"), sources.resolve("Shop.java"));
    Files.writeString(
        sources.resolve("Orders.java"),
        "package " + Shop.class.getPackageName() + ";\n" + MANUAL.code("class Orders"));
    Path resources = Files.createDirectories(project.resolve("src/main/resources"));
    Files.writeString(resources.resolve("application.properties"), MANUAL.code("completion-mode"));

    assertThat(reader.run("mvn -B -ntp package")).contains("BUILD SUCCESS");
    return project.resolve("target/shop.jar");
  }

  private static String pom() {
    String[] modulith = MANUAL.code("spring-modulith-starter").split(":", 3);
    assertThat(Path.of("src/acceptance/pom.xml")).content().contains(">" + modulith[2] + "<");
    return POM.formatted(
        SpringBootVersion.getVersion(),
        MANUAL.code("selaras-spring-boot-starter"),
        modulith[0],
        modulith[1],
        modulith[2]);
  }
}
