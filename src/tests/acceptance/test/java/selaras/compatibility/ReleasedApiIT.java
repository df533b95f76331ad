package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiMethod;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the public types of each library with those of the release, with japicmp. A program that
 * was written against the release must still compile, and run without being compiled again.
 */
@Tag("faults")
@Tag("own-nodes")
final class ReleasedApiIT {
  /** The classes of the release that are public only for the sake of its other packages. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          String.join(
              "|",
              "selaras\\.client\\.(cache|gson|handler|http|json|link|memory|messaging|outage|receive|reentrant|selector|xa)\\..*",
              "selaras\\.client\\.job\\.(Interceptors|JobDelivery)",
              "selaras\\.client\\.lease\\.(?!LossReason$).*",
              "selaras\\.connector\\.(client|config|gson|health|link|payara|provider|recovery|selector)\\..*",
              "selaras\\.jms\\.(context|destination|message|session|transaction)\\..*"));

  /** An optional dependency of the test kit, which no released type uses. */
  private static final Pattern ARQUILLIAN = Pattern.compile("org\\.jboss\\.arquillian\\..*");

  @ParameterizedTest
  @ValueSource(strings = {"client", "jms", "connector", "spring-boot-starter", "testing"})
  void library_keepsTheTypesOfTheRelease(String library) {
    Path jar = Path.of("target", "selaras-" + library + ".jar");

    List<JApiClass> types = compare(ReleaseBuild.LAST.build().resolve(jar), jar);

    assertThat(types).isNotEmpty();
    List<JApiClass> broken =
        types.stream()
            .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
            .toList();
    assertThat(broken).withFailMessage(() -> describe(broken)).isEmpty();
  }

  private static List<JApiClass> compare(Path released, Path current) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options
        .getClassPathEntries()
        .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    options
        .getFilters()
        .getExcludes()
        .add((ClassFilter) type -> INTERNAL.matcher(type.getName()).matches());
    options.getClassPathEntries().add(current.toString());
    options.getIgnoreMissingClasses().setIgnoreMissingClassRegularExpression(List.of(ARQUILLIAN));
    List<JApiClass> types =
        new JarArchiveComparator(options).compare(archive(released), archive(current));
    // removes the members that programs cannot use, which the comparison also judges
    new OutputFilter(Options.newDefault()).filter(types);
    types.forEach(type -> type.getMethods().removeIf(ReleasedApiIT::isNewOptionalElement));
    return types;
  }

  /** japicmp takes a new annotation element for an abstract method, even if it has a default. */
  private static boolean isNewOptionalElement(JApiMethod method) {
    return method.getOldMethod().isEmpty()
        && method
            .getNewMethod()
            .map(it -> it.getMethodInfo2().getAttribute("AnnotationDefault"))
            .isPresent();
  }

  private static JApiCmpArchive archive(Path jar) {
    return new JApiCmpArchive(jar.toFile(), "0");
  }

  private static String describe(List<JApiClass> types) {
    return new StdoutOutputGenerator(Options.newDefault(), new ArrayList<>(types)).generate();
  }
}
