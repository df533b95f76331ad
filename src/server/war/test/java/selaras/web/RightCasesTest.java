package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import selaras.access.Caller;
import selaras.access.Owner;
import selaras.access.Rights;
import selaras.access.Role;
import selaras.access.rules.RuleParser;
import selaras.web.http.Call;
import selaras.web.http.FakeRequest;
import selaras.web.http.Operation;
import selaras.web.http.RequiresRole;
import selaras.web.sns.SnsActions;
import selaras.web.sqs.SqsActions;

/** Checks that no operation can forget the rights for single names. */
final class RightCasesTest {
  private static final String CASES =
      "src/tests/acceptance/test/java/selaras/web/access/right-cases.txt";

  @Test
  void everyRouteAndEveryAction_hasACase() throws Exception {
    Set<String> served = new TreeSet<>(routes());
    create(SqsActions.class).names().forEach(name -> served.add("SQS " + name));
    served.addAll(create(SnsActions.class).names());
    Set<String> tried = new TreeSet<>();
    Files.readAllLines(Paths.get(CASES)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .forEach(line -> tried.add(line.substring(0, line.indexOf('|')).strip()));
    assertThat(tried).as("the operations in " + CASES).hasSameElementsAs(served);
  }

  private static List<String> routes() throws IOException {
    List<String> routes = new ArrayList<>();
    try (InputStream in = RightCasesTest.class.getResourceAsStream("/META-INF/openapi.yaml")) {
      Map<String, Map<String, Map<String, Object>>> document = new Yaml().load(in);
      document
          .get("paths")
          .forEach((path, item) ->
              item.keySet().stream()
                  .filter(member -> !member.equals("parameters"))
                  .forEach(verb -> routes.add(verb.toUpperCase(Locale.ROOT) + " " + path)));
    }
    return routes;
  }

  /** Creates a bean with the beans that its constructor takes, and without its injected fields. */
  private static <T> T create(Class<T> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructors()[0];
    List<Object> arguments = new ArrayList<>();
    for (Class<?> parameter : constructor.getParameterTypes()) {
      arguments.add(create(parameter));
    }
    constructor.setAccessible(true);
    return type.cast(constructor.newInstance(arguments.toArray()));
  }

  @Test
  void route_thatDeclaresNoRights_isClosedToALimitedCaller() throws Exception {
    var all = RuleParser.parse("here", "lisa may look at and manage queues *").orElseThrow();
    Call call = new FakeRequest("GET", "/later/mails").call();
    call.authenticatedAs(
        new Caller(new Owner("lisa"), Role.LIMITED, new Rights(List.of(all)), false));
    Operation later = Operation.of(LaterResource.class.getMethod("show")).orElseThrow();
    assertThatThrownBy(() -> call.begin(later))
        .hasMessage("lisa is limited to names, and this needs the role reader");
  }

  interface LaterResource {
    @GET
    @Path("/later/{queue}")
    @RequiresRole(Role.READER)
    void show();
  }
}
