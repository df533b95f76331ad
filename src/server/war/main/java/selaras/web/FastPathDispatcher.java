package selaras.web;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.web.access.SqsCalls;
import selaras.web.cache.CacheResource;
import selaras.web.cache.WatchResource;
import selaras.web.cluster.StatusResource;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.FastPath;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Operation;
import selaras.web.http.PercentEncoding;
import selaras.web.http.Problem;
import selaras.web.http.ProblemMapper;
import selaras.web.http.RequestLog;
import selaras.web.http.UnderOverload;
import selaras.web.http.UnderOverload.Priority;
import selaras.web.http.WholeResponse;
import selaras.web.job.JobResource;
import selaras.web.lock.LockViewsResource;
import selaras.web.lock.LocksResource;
import selaras.web.lock.SessionsResource;
import selaras.web.queue.QueueResource;
import selaras.web.queue.ReceiveResource;
import selaras.web.queue.TransactionsResource;
import selaras.web.temporary.TemporariesResource;
import selaras.web.topic.TopicResource;

/**
 * The fast path. It calls resource methods that are marked with {@link FastPath} without JAX-RS,
 * which takes more time than most of these methods. It accepts plain requests only: their path,
 * content type and accepted types can be read in only one way. JAX-RS serves all other requests,
 * with the same responses.
 *
 * <p>Thread-safe.
 */
@Singleton
public class FastPathDispatcher {
  private static final System.Logger LOG = System.getLogger(FastPathDispatcher.class.getName());
  private static final String JSON = MediaType.APPLICATION_JSON;

  /**
   * The characters that must be escaped in a URL (RFC 3986), and the semicolon. JAX-RS removes a
   * semicolon and the text after it from a path.
   */
  private static final String NOT_PLAIN = "\"<>\\^`{|}#;";

  /** The routes by method and path. An opening brace stands for each variable. */
  private final Map<String, Route> routes = new HashMap<>();

  /** The declared priorities under the same keys, also of routes that only JAX-RS serves. */
  private final Map<String, Priority> priorities = new HashMap<>();

  /**
   * The paths without a variable. They take precedence over paths with a variable, even if they
   * have no operation with the method of the request.
   */
  private final Set<String> literals = new HashSet<>();

  /** Serves all actions of SQS, SNS and STS, which JAX-RS never does. */
  private final Route aws;

  private final RequestLog log;

  @Inject
  FastPathDispatcher(
      RequestLog log,
      LocksResource locks,
      LockViewsResource views,
      SessionsResource sessions,
      StatusResource status,
      QueueResource queues,
      ReceiveResource receive,
      TransactionsResource transactions,
      JobResource jobs,
      TopicResource topics,
      TemporariesResource temporaries,
      CacheResource cache,
      WatchResource watches,
      AwsEndpoint aws)
      throws NoSuchMethodException {
    this.log = log;
    add(LocksResource.class, locks);
    add(LockViewsResource.class, views);
    add(SessionsResource.class, sessions);
    add(StatusResource.class, status);
    add(QueueResource.class, queues);
    add(ReceiveResource.class, receive);
    add(TransactionsResource.class, transactions);
    add(JobResource.class, jobs);
    add(TopicResource.class, topics);
    add(TemporariesResource.class, temporaries);
    add(CacheResource.class, cache);
    add(WatchResource.class, watches);
    Method anyAction = AwsEndpoint.class.getMethod("answer", Call.class);
    this.aws = new Route(new Operation("POST", "/", Role.READER), aws, anyAction);
  }

  private void add(Class<?> type, Object resource) {
    for (Method method : type.getDeclaredMethods()) {
      Operation.of(method).ifPresent(operation -> add(operation, method, resource));
    }
  }

  private void add(Operation operation, Method method, Object resource) {
    String name = operation.name().replaceAll("\\w+}", "");
    Optional.ofNullable(method.getAnnotation(UnderOverload.class))
        .ifPresent(it -> priorities.put(name, it.value()));
    if (name.indexOf('{') < 0) {
      literals.add(operation.path());
    }
    if (method.isAnnotationPresent(FastPath.class)) {
      routes.put(name, new Route(operation, resource, method));
    }
  }

  /**
   * Serves the call if it can. Otherwise returns false, and JAX-RS has to serve it.
   *
   * @param isTraced whether requests are traced, which only JAX-RS can do
   */
  boolean serve(Call call, HttpServletResponse response, boolean isTraced) {
    Optional<Route> route = find(call, isTraced);
    route.ifPresent(found -> respond(call, invoke(found, call), response));
    return route.isPresent();
  }

  Optional<Route> find(Call call, boolean isTraced) {
    Route found = isTraced || !isPlain(call.request(), call.path()) ? null : find(call);
    return found == null && SqsCalls.isOne(call) ? Optional.of(aws) : Optional.ofNullable(found);
  }

  /** Returns the operations as {@link selaras.link.Frame.Welcome} names them. */
  List<String> operations() {
    return routes.keySet().stream().map(name -> name.replace("{", "")).sorted().toList();
  }

  /** Returns the route of a call that has come over the link, or empty if it has to use HTTP. */
  Optional<Route> findOnLink(Call call) {
    return Optional.ofNullable(isPlain(call.request(), call.path()) ? find(call) : null);
  }

  /** Returns what the route declares. The target may have a query. */
  Priority priorityOf(String method, String target) {
    int query = target.indexOf('?');
    int end = query < 0 ? target.length() : query;
    while (end > 1 && target.charAt(end - 1) == '/') { // JAX-RS ignores a trailing slash
      end--;
    }
    Priority declared = find(priorities, method, target.substring(0, end));
    return declared == null ? Priority.ORDINARY : declared;
  }

  private Route find(Call call) {
    return find(routes, call.request().getMethod(), call.path());
  }

  private <T> T find(Map<String, T> table, String method, String path) {
    String operation = method + " " + path;
    if (literals.contains(path)) {
      return table.get(operation);
    }
    int last = operation.lastIndexOf('/');
    T withOne = table.get(operation.substring(0, last + 1) + '{');
    int before = withOne == null ? operation.lastIndexOf('/', last - 2) : -1;
    if (before < 0) {
      return withOne;
    }
    String start = operation.substring(0, before + 1);
    return table.getOrDefault(start + '{' + operation.substring(last), table.get(start + "{/{"));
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
        ? method.equals("GET") || method.equals("DELETE")
        : type.equalsIgnoreCase(JSON)
            || type.replace(" ", "").equalsIgnoreCase(JSON + ";charset=utf-8");
  }

  /** Returns whether JAX-RS and this class read the text in the same way. */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c <= ' ' || c >= 0x7f || NOT_PLAIN.indexOf(c) >= 0) {
        return false;
      }
    }
    return PercentEncoding.isWellFormed(text);
  }

  /** Checks the role of the caller, reads the body, and calls the resource method. */
  static CompletableFuture<?> invoke(Route route, Call call) {
    try {
      call.begin(route.operation);
      Object argument = route.method.getParameterTypes()[0] == Body.class ? call.body() : call;
      return ((CompletionStage<?>) route.method.invoke(route.resource, argument))
          .toCompletableFuture();
    } catch (InvocationTargetException e) {
      return CompletableFuture.failedFuture(e.getCause());
    } catch (ReflectiveOperationException | RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Sends the answer when it is there. Until then the request blocks no thread. */
  private void respond(Call call, CompletableFuture<?> answer, HttpServletResponse response) {
    BiConsumer<Object, Throwable> send =
        (result, failure) ->
            send(call, failure == null ? result : ProblemMapper.problem(failure), response);
    if (answer.isDone()) {
      answer.whenComplete(send);
    } else {
      AsyncContext async = call.request().startAsync(call.request(), response);
      async.setTimeout(0); // every operation that waits has a timeout of its own
      answer.whenComplete(send).whenComplete((any, failure) -> async.complete());
    }
  }

  /** Writes the result of the resource method, or the problem document for its failure. */
  private void send(Call call, Object answer, HttpServletResponse response) {
    try {
      if (answer instanceof JsonAnswer json) {
        log.answered(call, HttpServletResponse.SC_OK);
        response.setContentType(MediaType.APPLICATION_JSON);
        json.writeTo(response.getOutputStream());
      } else {
        WholeResponse whole =
            answer instanceof Problem problem ? problem.response() : (WholeResponse) answer;
        log.answered(call, whole.status());
        whole.writeTo(response);
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "a client has hung up: " + e.getMessage());
    } catch (RuntimeException | Error e) {
      sendFailure(e, response);
    }
  }

  /**
   * Sends the problem document for a failure to write the response, if nothing was sent yet.
   * Without it the client would receive an empty response with status 200.
   */
  private static void sendFailure(Throwable failure, HttpServletResponse response) {
    try {
      response.resetBuffer();
      ProblemMapper.problem(failure).response().writeTo(response);
    } catch (IOException | IllegalStateException e) {
      LOG.log(Level.DEBUG, "part of the answer was sent already: " + e.getMessage());
    }
  }

  /** The resource method that serves an operation. */
  record Route(Operation operation, Object resource, Method method) {}
}
