package selaras.web;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.MediaType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.web.access.SqsCalls;
import selaras.web.cache.CacheResource;
import selaras.web.http.Call;
import selaras.web.http.FastPath;
import selaras.web.http.Operation;
import selaras.web.http.RequestLog;
import selaras.web.lock.LockViewsResource;
import selaras.web.lock.LocksResource;
import selaras.web.queue.QueueResource;
import selaras.web.sqs.SqsApi;

/**
 * The routing table of the fast path. It finds resource methods that are marked with {@link
 * FastPath}, so that they can be called without JAX-RS, which takes more time than most of these
 * methods. It accepts plain requests only: their path, content type and accepted types can be read
 * in only one way. JAX-RS serves all other requests, with the same responses.
 *
 * <p>Thread-safe.
 */
@Singleton
public class FastPathRouter {
  private static final String JSON = MediaType.APPLICATION_JSON;

  /**
   * The characters that must be escaped in a URL (RFC 3986), and the semicolon. JAX-RS removes a
   * semicolon and the text after it from a path.
   */
  private static final String NOT_PLAIN = "\"<>\\^`{|}#;";

  /** The calls by method and path. The name of a path with a variable ends with its brace. */
  private final Map<String, FastPathCall> calls = new HashMap<>();

  /**
   * The paths without a variable. They take precedence over paths with a variable, even if they
   * have no operation with the method of the request.
   */
  private final Set<String> literals = new HashSet<>();

  /** Serves all actions of Amazon SQS, which JAX-RS never does. */
  private final FastPathCall sqs;

  private final RequestLog log;

  @Inject
  FastPathRouter(
      RequestLog log,
      LocksResource locks,
      LockViewsResource views,
      QueueResource queues,
      CacheResource cache,
      SqsApi sqs)
      throws NoSuchMethodException {
    this.log = log;
    add(LocksResource.class, locks);
    add(LockViewsResource.class, views);
    add(QueueResource.class, queues);
    add(CacheResource.class, cache);
    Method anyAction = SqsApi.class.getMethod("answer", Call.class);
    this.sqs = new FastPathCall(new Operation("POST", "/", Role.READER), sqs, anyAction, log);
  }

  private void add(Class<?> type, Object resource) {
    for (Method method : type.getDeclaredMethods()) {
      Operation.of(method).ifPresent(operation -> add(operation, method, resource));
    }
  }

  private void add(Operation operation, Method method, Object resource) {
    String name = operation.name();
    int variable = name.indexOf('{');
    if (variable < 0) {
      literals.add(operation.path());
    }
    if (method.isAnnotationPresent(FastPath.class)) {
      calls.put(
          variable < 0 ? name : name.substring(0, variable + 1),
          new FastPathCall(operation, resource, method, log));
    }
  }

  /**
   * Returns the method that serves the call. If the result is empty, JAX-RS has to serve it.
   *
   * @param isTraced whether requests are traced, which only JAX-RS can do
   */
  Optional<FastPathCall> find(Call call, boolean isTraced) {
    FastPathCall found = isTraced || !isPlain(call.request(), call.path()) ? null : find(call);
    return found == null && SqsCalls.isOne(call) ? Optional.of(sqs) : Optional.ofNullable(found);
  }

  private FastPathCall find(Call call) {
    String operation = call.request().getMethod() + " " + call.path();
    return calls.get(literals.contains(call.path()) ? operation : withVariable(operation));
  }

  /** Returns the name of the operation whose path has a variable as its last part. */
  private static String withVariable(String operation) {
    return operation.substring(0, operation.lastIndexOf('/') + 1) + '{';
  }

  private static boolean isPlain(HttpServletRequest request, String path) {
    return acceptsJson(request.getHeader("Accept"))
        && sendsJson(request.getContentType(), request.getMethod())
        && request.getHeader("Content-Encoding") == null
        && !path.endsWith("/")
        && !path.contains("/.")
        && isPlain(path)
        && (request.getQueryString() == null || isPlain(request.getQueryString()));
  }

  /** Returns whether JSON is accepted, if the types have no preferences, which JAX-RS can read. */
  private static boolean acceptsJson(String types) {
    return types == null
        || types.equals("*/*")
        || (types.indexOf(';') < 0
            && Stream.of(types.split(","))
                .map(String::strip)
                .anyMatch(type -> type.equals("*/*") || type.equalsIgnoreCase(JSON)));
  }

  private static boolean sendsJson(String type, String method) {
    return type == null
        ? method.equals("GET")
        : type.equalsIgnoreCase(JSON)
            || type.replace(" ", "").equalsIgnoreCase(JSON + ";charset=utf-8");
  }

  /** Returns whether JAX-RS and this class read the text in the same way. */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c <= ' ' || c >= 0x7f || NOT_PLAIN.indexOf(c) >= 0 || (c == '%' && !isEscape(text, i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isEscape(String text, int at) {
    return at + 2 < text.length()
        && HexFormat.isHexDigit(text.charAt(at + 1))
        && HexFormat.isHexDigit(text.charAt(at + 2));
  }
}
