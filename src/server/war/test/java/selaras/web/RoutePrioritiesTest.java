package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.web.http.Operation;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;

/** Checks the priority that a request to each route gets. */
final class RoutePrioritiesTest {
  private static final List<Method> METHODS = ResourceMethods.all();

  private final FastPathDispatcher routes;

  RoutePrioritiesTest() throws ReflectiveOperationException {
    var constructor = FastPathDispatcher.class.getDeclaredConstructors()[0];
    routes =
        (FastPathDispatcher) constructor.newInstance(new Object[constructor.getParameterCount()]);
  }

  private Priority priorityOf(Method method) {
    Operation operation = Operation.of(method).orElseThrow();
    return routes.priorityOf(
        operation.method(), operation.path().replaceAll("[{}]", "") + "?a=b/c");
  }

  private Stream<String> routesWith(Priority priority) {
    return METHODS.stream()
        .filter(it -> priorityOf(it) == priority)
        .map(it -> Operation.of(it).orElseThrow().name());
  }

  @Test
  void everyDeclaration_takesEffect() {
    assertThat(METHODS)
        .filteredOn(it -> it.isAnnotationPresent(UnderOverload.class))
        .allMatch(it -> priorityOf(it) == it.getAnnotation(UnderOverload.class).value());
  }

  @Test
  void exactlyTheseRoutes_areNotOrdinary() {
    assertThat(routesWith(Priority.SEND))
        .containsExactlyInAnyOrder("POST /queue/produce/{queue}", "POST /topic/publish/{topic}");
    assertThat(routesWith(Priority.READ_ONLY))
        .containsExactlyInAnyOrder("GET /cache/{key}", "POST /cache/get");
    assertThat(routesWith(Priority.ALWAYS_EXECUTE)).containsExactly("POST /queue/ack/{queue}");
    assertThat(routesWith(Priority.FINISHING))
        .containsExactlyInAnyOrder(
            "POST /lock/renew",
            "POST /locks/renew",
            "POST /unlock",
            "POST /temporaries/renew",
            "POST /temporaries/delete",
            "POST /session/{session_id}/heartbeat",
            "DELETE /session/{session_id}",
            "POST /queue/nack/{queue}",
            "POST /queue/extend/{queue}",
            "POST /queue/heartbeat/{queue}",
            "POST /transactions/{transaction_id}/commit",
            "DELETE /transactions/{transaction_id}");
  }

  @Test
  void trailingSlash_keepsThePriority() {
    assertThat(routes.priorityOf("POST", "/queue/produce/q/")).isEqualTo(Priority.SEND);
    assertThat(routes.priorityOf("POST", "/queue/nack/q/?a=b")).isEqualTo(Priority.FINISHING);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /unlock",
    "DELETE, /lock/renew",
    "POST, /queue/produce/ack",
    "POST, /queue/ack",
    "POST, /session/a/b/heartbeat",
    "POST, //",
    "POST, ''"
  })
  void similarPaths_finishNoWork(String method, String path) {
    assertThat(routes.priorityOf(method, path).finishesWork()).isFalse();
  }
}
