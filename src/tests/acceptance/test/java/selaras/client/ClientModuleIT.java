package selaras.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.testing.Processes;

/** Tests the jar of the client as a module. */
final class ClientModuleIT {
  private static final Path JAR = Path.of("target", "selaras-client.jar").toAbsolutePath();
  private static final List<String> INTERNAL =
      List.of("messaging", "followTransactions", "declarations");

  @Test
  void module_exportsOnlyTheApi() {
    assertThat(exportedToAll())
        .extracting(name -> name.replace("selaras.client", ""))
        .containsExactlyInAnyOrder(
            "",
            ".cdi",
            ".exceptions",
            ".job",
            ".lease",
            ".micrometer",
            ".outbox",
            ".queue",
            ".schedule",
            ".shedlock",
            ".temporary",
            ".value");
  }

  @Test
  void module_exportsTheTypesOfTheClientsMethods() {
    assertThat(
            Stream.of(Selaras.class.getMethods())
                .filter(method -> !INTERNAL.contains(method.getName()))
                .flatMap(method ->
                    Stream.concat(
                        Stream.of(method.getReturnType()), Stream.of(method.getParameterTypes())))
                .map(Class::getPackageName)
                .filter(name -> name.startsWith("selaras.")))
        .isNotEmpty()
        .isSubsetOf(exportedToAll());
  }

  private static List<String> exportedToAll() {
    ModuleDescriptor module =
        ModuleFinder.of(JAR).find("selaras.client").orElseThrow().descriptor();
    return module.exports().stream()
        .filter(export -> !export.isQualified())
        .map(ModuleDescriptor.Exports::source)
        .toList();
  }

  @Test
  void program_onTheModulePath_cachesItsOwnRecord(@TempDir Path directory)
      throws IOException, InterruptedException {
    Files.writeString(
        directory.resolve("module-info.java"),
        "module shop { requires selaras.client; opens shop to selaras.client; }");
    Path program = Files.createDirectory(directory.resolve("shop")).resolve("Shop.java");
    Files.writeString(
        program,
        """
        package shop;

        public class Shop {
          record User(String name) {}

          public static void main(String[] none) {
            try (var selaras = new selaras.client.InMemoryCluster().connect()) {
              var ttl = java.time.Duration.ofMinutes(1);
              selaras.cached("user", ttl, User.class, () -> new User("ann"));
              System.out.println(selaras.cached("user", ttl, User.class, () -> new User("bob")));
            }
          }
        }
        """);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = directory.resolve("classes").toString();
    run(
        java + "c",
        "-p",
        "" + JAR,
        "-d",
        classes,
        "" + directory.resolve("module-info.java"),
        "" + program);

    assertThat(run(java, "-p", JAR + ":" + classes, "-m", "shop/shop.Shop"))
        .contains("User[name=ann]");
  }

  private static String run(String... command) throws IOException, InterruptedException {
    return Processes.output(new ProcessBuilder(command), Duration.ofMinutes(2));
  }
}
