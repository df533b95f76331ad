package selaras.connector;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import selaras.ManualPage;
import selaras.client.JavaExamples;
import selaras.connector.sample.Answers;

/**
 * The {@code shop.war} of the servers' recipes. It has the guide's first example as printed, the
 * bean {@link Answers}, the {@link DeskApplication} and the {@link JobApplication}.
 */
final class ShopArchive {
  private static final String WEB_XML =
      """
      <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0"><resource-ref>
        <res-ref-name>queues</res-ref-name>
        <res-type>selaras.connector.QueueConnectionFactory</res-type>
        <lookup-name>%s</lookup-name>
      </resource-ref>%s</web-app>\
      """;

  private final String queues;
  private final List<Class<?>> types = new ArrayList<>(List.of(DeskApplication.classes()));
  private String definitions = "";
  private String manifest = "";

  /**
   * @param queues the JNDI name of the connection factory
   */
  ShopArchive(String queues) {
    this.queues = queues;
    types.addAll(List.of(Answers.class, Answers.Question.class));
  }

  ShopArchive withClasses(List<Class<?>> more) {
    types.addAll(more);
    return this;
  }

  /** Adds these entries to {@code web.xml}, and similar ones for the desk's definitions. */
  ShopArchive withDefinitions(String entries) {
    String factory = entries.substring(entries.indexOf("<jms-connection-factory>"));
    String destinations = entries.replace(factory, "");
    definitions =
        entries
            + destinations
                .replace("invoices", "desk")
                .replace("/paid", "/news")
                .replace("paid", "desk-news")
            + factory
                .replace("/billing", "/classic")
                .replace("billing", "desk")
                .replace("jms.Connection", "jms.QueueConnection");
    return this;
  }

  ShopArchive withManifest(String entries) {
    manifest = entries;
    return this;
  }

  /** Creates {@code shop.war} in a directory, and copies the adapter there. */
  void writeTo(Path directory) throws IOException {
    Path exploded = directory.resolve("exploded");
    JobApplication.writeTo(exploded, queues);
    addBeans(exploded.resolve("WEB-INF/classes"));
    Files.writeString(exploded.resolve("WEB-INF/web.xml"), WEB_XML.formatted(queues, definitions));
    Files.writeString(
        Files.createDirectory(exploded.resolve("META-INF")).resolve("MANIFEST.MF"),
        "Manifest-Version: 1.0\n" + manifest);
    pack(exploded, directory.resolve("shop.war"));
    Files.copy(Path.of("target", "selaras.rar"), directory.resolve("selaras.rar"));
  }

  private void addBeans(Path classes) throws IOException {
    String example = ManualPage.of("docs/programming/jakarta-ee.md").code("class Invoices");
    JavaExamples.compile(List.of("package shop;\n" + example), "21", classes);
    for (Class<?> type : types) {
      String file = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(classes.resolve(file).getParent());
      try (InputStream bytes = type.getResourceAsStream("/" + file)) {
        Files.copy(bytes, classes.resolve(file));
      }
    }
  }

  private static void pack(Path exploded, Path archive) throws IOException {
    try (var war = new JarOutputStream(Files.newOutputStream(archive));
        Stream<Path> files = Files.walk(exploded)) {
      for (Path file : files.skip(1).toList()) {
        boolean isDirectory = Files.isDirectory(file);
        war.putNextEntry(new ZipEntry(exploded.relativize(file) + (isDirectory ? "/" : "")));
        if (!isDirectory) {
          Files.copy(file, war);
        }
      }
    }
  }
}
