package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.FakeRequest;
import selaras.web.http.FastPath;
import selaras.web.http.Operation;

/** Checks which requests the fast path serves. */
final class FastPathDispatcherTest {
  private static final Set<Class<?>> GIVEN = Set.of(Call.class, Body.class);

  private final FastPathDispatcher calls;

  FastPathDispatcherTest() throws NoSuchMethodException {
    calls =
        new FastPathDispatcher(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null);
  }

  @Test
  void markedMethods_areFound() {
    List<Method> marked =
        ResourceMethods.all().stream()
            .filter(method -> method.isAnnotationPresent(FastPath.class))
            .toList();
    assertThat(marked).hasSizeGreaterThan(5);
    for (Method method : marked) {
      assertThat(method.getParameterTypes()).as(method.toString()).singleElement().isIn(GIVEN);
      assertThat(method.getReturnType()).isEqualTo(CompletionStage.class);
      Operation operation = Operation.of(method).orElseThrow();
      assertThat(operation.path()).matches("[^{]*(/\\{\\w+}(/[^/]+)?)?");
      String path = operation.path().replaceAll("\\{\\w+}", "any");
      assertThat(find(operation.method(), path, null, Map.of("Content-Type", "application/json")))
          .as(operation + " on the fast path")
          .isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /lock,",
    "POST, /lock/renew,",
    "POST, /locks,",
    "POST, /semaphore/printers,",
    "GET, /role,",
    "POST, /transactions/a/commit, visible=later",
    "POST, /queue/produce/orders,",
    "POST, /topic/publish/orders,",
    "POST, /temporaries,",
    "POST, /temporaries/delete,",
    "GET, /queue/consume/orders, max=10&wait_ms=5",
    "GET, /queue/consume/a%2Fb,",
    "GET, /cache/user:1001,",
    "GET, /lock/file1, consistency=local",
    "GET, /job/a/cancel, wait_ms=5",
    "GET, /job/a%2Fb/%7Bk%7D:1,",
  })
  void plainRequests_areOnTheFastPath(String method, String path, String query) {
    assertThat(find(method, path, query, Map.of("Content-Type", "application/json"))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /lock,",
    "HEAD, /queue/consume/orders,",
    "DELETE, /cache/stats,",
    "DELETE, /cache/a/b,",
    "GET, /cache/,",
    "GET, /cache/a/b,",
    "GET, /cache/stats,",
    "GET, /cache/get,",
    "GET, /lock/renew,",
    "GET, /cache/entries,",
    "GET, /cache/..,",
    "GET, //cache/a,",
    "GET, /cache/a|b,",
    "GET, /cache/stats;v=1,",
    "GET, /cache/a, request_id=100%",
    "GET, /cache/a, request_id=%4",
    "GET, /cache/a, request_id=%4g",
    "GET, /cache/a, x={1}",
    "GET, /locks,",
    "GET, /lock/file1/events,",
    "POST, /queue/produce/,",
    "POST, /queue/purge/orders,",
    "GET, /status,",
    "GET, /job/a,",
    "POST, /transactions/a/forget,",
    "POST, /transactions//commit,",
    "GET, /job//a,",
    "GET, /job/a/b/cancel,",
    "GET, /job/a/{k}1,",
  })
  void otherRequests_areServedByJaxRs(String method, String path, String query) {
    assertThat(find(method, path, query, Map.of("Content-Type", "application/json"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "application/json, , true",
    "application/json;charset=UTF-8, */*, true",
    "APPLICATION/JSON, application/json, true",
    "text/plain, , false",
    "application/jsonp, , false",
    "application/json;%, , false",
    ", , false",
    "application/json, text/html, false",
    "application/json, 'application/json, text/plain, */*', true",
    "application/json, 'text/html, */*;q=0.8', false",
  })
  void ambiguousTypes_areServedByJaxRs(String sent, String accepted, boolean isFast) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", sent);
    headers.put("Accept", accepted);
    assertThat(find("POST", "/lock", null, headers).isPresent()).isEqualTo(isFast);
  }

  @Test
  void requestsForSqs_inEitherProtocol_areOnTheFastPath() {
    Map<String, String> json =
        Map.of("Content-Type", "application/x-amz-json-1.0", "X-Amz-Target", "AmazonSQS.X");
    Map<String, String> form = Map.of("Content-Type", "application/x-www-form-urlencoded");
    assertThat(find("POST", "/", null, json)).isPresent();
    assertThat(find("POST", "/", null, form)).isPresent();
    assertThat(find("POST", "/000000000000/orders", null, form)).isPresent();
    assertThat(find("GET", "/", null, form)).isEmpty();
    assertThat(find("POST", "/", null, Map.of("Content-Type", "application/json"))).isEmpty();
    assertThat(find("POST", "/lock", null, form)).isEmpty();
    Map<String, String> plain = Map.of("Content-Type", "application/json");
    assertThat(find("POST", "/session", null, plain)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"GET, /queue/consume/orders", "DELETE, /cache/user:1001"})
  void callWithoutBody_withAnotherTypeThanJson_isServedByJaxRs(String method, String path) {
    Map<String, String> text = Map.of("Content-Type", "text/plain");
    assertThat(find(method, path, null, Map.of())).isPresent();
    assertThat(find(method, path, null, text)).isEmpty();
  }

  private Optional<FastPathDispatcher.Route> find(
      String method, String path, String query, Map<String, String> headers) {
    FakeRequest request = new FakeRequest(method, path).with("getQueryString", query);
    return calls.find(request.headers(headers).call(), false);
  }
}
