package selaras.localnode;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import selaras.devnode.NodePrograms;

/**
 * Takes the server, the WAR and Redis from the class path.
 *
 * @param java the Java executable for the node
 * @param settings the user's settings
 */
record ClassPathPrograms(Path java, Map<String, String> settings) implements NodePrograms {
  private static final List<String> OWN =
      List.of(
          "selaras.war",
          "payara/jvm.options",
          "payara/dev.options",
          "payara/compiler.json",
          "payara/logging.properties",
          "payara/preboot.asadmin",
          "payara/postdeploy.asadmin");

  /** A class of Payara Micro, used to find its archive. */
  private static final String SERVER = "fish/payara/micro/PayaraMicro.class";

  @Override
  public Path redis(Path home) throws IOException {
    Path program = home.resolve("redis-server");
    copy(found(redisName()), program);
    if (!program.toFile().setExecutable(true)) {
      throw new IllegalStateException(program + " cannot be made executable");
    }
    return program;
  }

  @Override
  public ProcessBuilder node(Path home, Map<String, String> wiring) throws IOException {
    Files.createDirectory(home.resolve("payara"));
    for (String name : OWN) {
      copy(found("selaras/localnode/" + name), home.resolve(name));
    }
    List<String> command = new ArrayList<>(List.of(java.toString(), "-Djava.io.tmpdir=" + home));
    command.addAll(List.of("@payara/jvm.options", "@payara/dev.options"));
    Map<String, String> all = new HashMap<>(wiring);
    if (settings.containsKey("redis.uri")) {
      all.remove("redis.password.file"); // the user's Redis has its own password, or none
    }
    all.putAll(settings);
    all.forEach((key, value) -> command.add("-D" + key + "=" + value));
    command.addAll(List.of("-jar", server().toString(), "--port", wiring.get("node.port")));
    command.addAll(List.of("--logproperties", "payara/logging.properties"));
    String host = all.getOrDefault("api.bind.host", "127.0.0.1");
    Files.writeString(
        home.resolve("payara/preboot.asadmin"),
        "\n" + PayaraOptions.listeningOn(host),
        StandardOpenOption.APPEND);
    command.addAll(List.of("--prebootcommandfile", "payara/preboot.asadmin"));
    command.addAll(List.of("--postdeploycommandfile", "payara/postdeploy.asadmin"));
    command.addAll(List.of("--deploy", "selaras.war", "--contextroot", "/"));
    return new ProcessBuilder(command);
  }

  static void copy(URL from, Path to) throws IOException {
    try (InputStream content = from.openStream()) {
      Files.copy(content, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  static URL found(String name) {
    URL resource = ClassPathPrograms.class.getClassLoader().getResource(name);
    if (resource == null) {
      throw new IllegalStateException(
          name + " is not on the class path; selaras-testing brings it as a dependency");
    }
    return resource;
  }

  /** Returns the file name that embedded-redis uses for the build of Redis for this platform. */
  private static String redisName() {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor = System.getProperty("os.arch");
    if (!system.contains("linux") && !system.contains("mac")) {
      throw new IllegalStateException(
          "no Redis for " + system + "; there is one for Linux and macOS");
    }
    return "redis-server-7.0.15-"
        + (system.contains("mac") ? "darwin" : "linux")
        + (processor.equals("aarch64") ? "-arm64" : "-amd64");
  }

  /**
   * Returns the archive of Payara Micro, which is not copied but used from its place on the class
   * path.
   */
  private static Path server() {
    String inside = found(SERVER).toString();
    String archive = inside.substring("jar:".length(), inside.indexOf("!/"));
    return Path.of(URI.create(archive));
  }
}
