package selaras;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import selaras.consensus.Restore;
import selaras.testing.Modules;

/**
 * Tests the dependencies between the packages. A package named after a concept of the domain uses
 * no library but that of Java. A package named after a technology is an adapter. Only {@code boot}
 * uses both.
 */
final class PackageRuleTest {
  private static final int MOST_FILES = 35;

  private static final String[] DOMAIN = {
    "selaras.access",
    "selaras.aof",
    "selaras.async",
    "selaras.input",
    "selaras.lifecycle",
    "selaras.cluster",
    "selaras.consensus",
    "selaras.consensus.roles",
    "selaras.consensus.trust",
    "selaras.damage",
    "selaras.disk",
    "selaras.failover",
    "selaras.failover.node",
    "selaras.failover.rules",
    "selaras.job",
    "selaras.join",
    "selaras.rerun",
    "selaras.lock",
    "selaras.lock.table",
    "selaras.memory",
    "selaras.page",
    "selaras.queue",
    "selaras.queue.consumer",
    "selaras.queue.dispatch",
    "selaras.queue.pace",
    "selaras.queue.paging",
    "selaras.history",
    "selaras.queue.inspection",
    "selaras.queue.limit",
    "selaras.queue.policy",
    "selaras.queue.pool",
    "selaras.queue.property",
    "selaras.queue.subscription",
    "selaras.queue.transaction",
    "selaras.cache",
    "selaras.schedule",
    "selaras.store",
    "selaras.store.outage",
    "selaras.store.retry",
    "selaras.survey",
    "selaras.temporary",
    "selaras.topic",
    "selaras.webhook"
  };
  private static final String[] ADAPTERS = {
    "selaras..redis..",
    "selaras..ratis..",
    "selaras..grizzly..",
    "selaras..jersey..",
    "selaras.page.s3..",
    "selaras.webhook.http..",
    "selaras.schedule.cron..",
    "selaras.access.jwt..",
    "selaras..prometheus.."
  };

  /** The top-level packages of the core, from the bottom up. */
  private static final List<String> CORE_LAYERS =
      List.of(
          "input",
          "async",
          "damage",
          "aof",
          "cluster",
          "disk",
          "lifecycle",
          "pem",
          "store",
          "access",
          "memory",
          "page",
          "consensus",
          "failover",
          "lock",
          "cache",
          "temporary",
          "queue",
          "topic",
          "job",
          "join",
          "rerun",
          "schedule",
          "webhook",
          "history",
          "survey",
          "backup");

  private static final JavaClasses CLASSES =
      new ClassFileImporter().importPaths(Modules.folders("target/classes"));

  @Test
  void noPackage_hasMoreThanAFewDozenClasses() {
    assertThat(countedBy(Path::getParent)).allSatisfy((place, files) -> atMost(MOST_FILES, files));
  }

  @Test
  void noName_isThatOfTwoClasses() {
    assertThat(countedBy(Path::getFileName)).allSatisfy((name, files) -> atMost(1, files));
  }

  private static void atMost(long bound, Long files) {
    assertThat(files).isLessThanOrEqualTo(bound);
  }

  /**
   * Returns the number of source files for each value of a property. Package descriptions are not
   * counted.
   */
  private static Map<Path, Long> countedBy(Function<Path, Path> property) {
    return Modules.files("main/java").stream()
        .filter(file -> !file.endsWith("package-info.java"))
        .collect(Collectors.groupingBy(property, Collectors.counting()));
  }

  @Test
  void domain_isPureJava() {
    noClasses()
        .that()
        .resideInAnyPackage(DOMAIN)
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages("java..", "selaras..")
        .check(CLASSES);
  }

  /** The JWT library needs an executor of its own. */
  @Test
  void server_hasNoTimerOutsideTheTableOfTasks() {
    var timer = Pattern.compile("Scheduled(Executor|ThreadPool)|java\\.util\\.Timer|@Schedule\\b");
    assertThat(Modules.files("main/java"))
        .filteredOn(
            file -> file.startsWith("src/server") && timer.matcher(Modules.read(file)).find())
        .extracting(file -> file.getFileName().toString())
        .containsExactlyInAnyOrder("Background.java", "PublicKeys.java");
  }

  @Test
  void domain_knowsNoAdapter() {
    noClasses()
        .that()
        .resideInAnyPackage(DOMAIN)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(ADAPTERS)
        .check(CLASSES);
  }

  @Test
  void leaves_knowNothingElseButUnits() {
    for (String leaf :
        List.of(
            "selaras.cluster",
            "selaras.async",
            "selaras.damage",
            "selaras.input",
            "selaras.lifecycle",
            "selaras.content",
            "selaras.credit",
            "selaras.selector",
            "selaras.units")) {
      noClasses()
          .that()
          .resideInAPackage(leaf)
          .should()
          .dependOnClassesThat()
          .resideOutsideOfPackages("java..", "selaras.units", leaf)
          .check(CLASSES);
    }
  }

  /** It runs in a JVM of its own, without the libraries. */
  @Test
  void keeperOfChecksums_knowsOnlyDamage() {
    classes()
        .that()
        .resideInAPackage("selaras.aof")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("java..", "selaras.aof", "selaras.damage")
        .check(CLASSES);
  }

  @Test
  void link_knowsOnlyContents() {
    noClasses()
        .that()
        .resideInAPackage("selaras.link")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages("java..", "selaras.link", "selaras.content")
        .check(CLASSES);
  }

  @Test
  void pem_standsAlone() {
    classes()
        .that()
        .resideInAPackage("selaras.pem")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("java..", "javax.net.ssl", "javax.security.auth.x500", "selaras.pem")
        .check(CLASSES);
  }

  @Test
  void ratis_isKnownInItsPackages() {
    isKnownOnlyIn("selaras.consensus.ratis..", "org.apache.ratis..");
  }

  @Test
  void jedis_isKnownInTheRedisPackages() {
    isKnownOnlyIn("selaras..redis..", "redis.clients..");
  }

  @Test
  void grizzly_isKnownInItsPackages() {
    isKnownOnlyIn("selaras.web.grizzly..", "org.glassfish.grizzly..");
  }

  @Test
  void jersey_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.web.jersey", "org.glassfish.jersey..");
  }

  @Test
  void prometheus_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.web.prometheus", "io.prometheus..");
  }

  @Test
  void cronUtils_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.schedule.cron", "com.cronutils..");
  }

  @Test
  void s3Client_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.page.s3", "com.github.davidmoten..");
  }

  @Test
  void nimbus_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.access.jwt", "com.nimbusds..");
  }

  @Test
  void eventRulerAndItsJackson_areKnownInOnePackage() {
    isKnownOnlyIn("selaras.web.sns", "software.amazon.event..");
    isKnownOnlyIn("selaras.web.sns", "com.fasterxml.jackson.databind..");
  }

  @Test
  void web_knowsNoAdapter() {
    noClasses()
        .that()
        .resideInAPackage("selaras.web..")
        .and()
        .resideOutsideOfPackages(ADAPTERS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(ADAPTERS)
        .check(CLASSES);
  }

  @Test
  void webAndBoot_areImportedByNobody() {
    noClasses()
        .that()
        .resideOutsideOfPackages("selaras.web..", "selaras.boot..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("selaras.web..", "selaras.boot..")
        .check(CLASSES);
  }

  /**
   * The connector is a separate archive that includes a copy of the client, for application servers
   * that have no other part of this project.
   */
  @Test
  void connector_standsAlone() {
    classes()
        .that()
        .resideInAPackage("selaras.connector..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "javax.security.auth",
            "javax.transaction.xa",
            "javax.naming",
            "jakarta.enterprise..",
            "jakarta.inject",
            "jakarta.jms",
            "org.eclipse.microprofile.health",
            "jakarta.resource..",
            "jakarta.transaction",
            "selaras.jms..",
            "selaras.client",
            "selaras.client.config",
            "selaras.client.exceptions",
            "selaras.client.handler",
            "selaras.client.http",
            "selaras.client.job",
            "selaras.client.json",
            "selaras.client.lease",
            "selaras.client.memory",
            "selaras.client.messaging",
            "selaras.client.outage",
            "selaras.client.queue",
            "selaras.client.receive",
            "selaras.client.schedule",
            "selaras.client.xa",
            "selaras.connector..")
        .check(CLASSES);
    isKnownOnlyIn("selaras.connector..", "selaras.connector..");
  }

  /** The provider runs on the jar of the client, in which Gson has another package. */
  @Test
  void jms_needsOnlyItsApiAndTheClient() {
    classes()
        .that()
        .resideInAPackage("selaras.jms..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "javax.naming..",
            "javax.net.ssl",
            "javax.transaction.xa",
            "jakarta.jms",
            "selaras.client..",
            "selaras.jms..")
        .check(CLASSES);
  }

  /** Users get the client as a single jar that needs no other library; Gson is included in it. */
  @Test
  void client_standsAlone() {
    classes()
        .that()
        .resideInAPackage("selaras.client..")
        .and()
        .resideOutsideOfPackages(
            "selaras.client.shedlock",
            "selaras.client.cdi",
            "selaras.client.config",
            "selaras.client.micrometer")
        .and() // loaded only if the program has this API
        .doNotHaveFullyQualifiedName("selaras.client.messaging.CurrentTrace$OpenTelemetry")
        .and()
        .haveNameNotMatching("selaras.client.outbox.HikariSibling.*")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "javax.net.ssl..",
            "javax.sql",
            "javax.transaction.xa",
            "com.google.gson..",
            "selaras.selector",
            "selaras.content",
            "selaras.credit",
            "selaras.units",
            "selaras.link",
            "selaras.client..")
        .check(CLASSES);
  }

  @Test
  void inMemoryCluster_needsNoNetwork() {
    noClasses()
        .that()
        .resideInAPackage("selaras.client.memory..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.net.http")
        .check(CLASSES);
  }

  /** Programs without ShedLock or without CDI must never load classes that need them. */
  @Test
  void whatNotAllUsersHave_isKnownInOnePackage() {
    isKnownOnlyIn("selaras.client.cdi", "selaras.client.cdi");
    isKnownOnlyIn("selaras.[client.cdi|client.config|connector]..", "selaras.client.config");
    isKnownOnlyIn("selaras.[client.shedlock|spring]", "net.javacrumbs..");
    isKnownOnlyIn("selaras.[client.shedlock|spring]", "selaras.client.shedlock");
    isKnownOnlyIn("selaras.[client.micrometer|spring]..", "io.micrometer..");
    isKnownOnlyIn("selaras.[client.micrometer|spring]..", "selaras.client.micrometer");
    isKnownOnlyIn("selaras.spring..", "selaras.spring..");
    isKnownOnlyIn("selaras.spring..", "org.springframework..");
  }

  /** Every class logs by {@link System.Logger}. The launcher has a format for all log lines. */
  @Test
  void javaUtilLogging_isKnownInTheLauncher() {
    isKnownOnlyIn("selaras.launcher", "java.util.logging..");
  }

  @Test
  void corePackages_dependOnlyOnLowerOnes() {
    assertThat(Path.of("src/server/core/main/java/selaras").toFile().list())
        .hasSameElementsAs(CORE_LAYERS);
    List<String> packages = CORE_LAYERS.stream().map(it -> "selaras." + it + "..").toList();
    for (int layer = 1; layer < packages.size(); layer++) {
      noClasses()
          .that()
          .resideInAnyPackage(packages.subList(0, layer).toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAPackage(packages.get(layer))
          .check(CLASSES);
    }
  }

  @Test
  void packages_haveNoCycles() {
    slices().matching("selaras.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void lockTable_readsNoClockAndNoRandomNumber() {
    noClasses()
        .that()
        .resideInAPackage("selaras.lock.table")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.time..", "java.util.concurrent..", "java.security..")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.Random")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .check(CLASSES);
  }

  @Test
  void lockAndConsensus_readNoWallClock() {
    noClasses()
        .that()
        .resideInAnyPackage("selaras.lock..", "selaras.consensus..")
        .and() // Restore must know how old a file is
        .doNotHaveFullyQualifiedName(Restore.class.getName())
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.time.Instant")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.time.Clock")
        .check(CLASSES);
  }

  private void isKnownOnlyIn(String home, String library) {
    noClasses()
        .that()
        .resideOutsideOfPackage(home)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .check(CLASSES);
  }
}
