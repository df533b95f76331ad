package selaras.web;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import selaras.web.http.Body;
import selaras.web.http.BodyParser;
import selaras.web.http.Hangups;
import selaras.web.http.JsonWriter;
import selaras.web.http.Meters;
import selaras.web.http.Problem;
import selaras.web.http.ProblemMapper;
import selaras.web.http.RequestTarget;
import selaras.web.http.WholeResponse;

/**
 * A resource method that is called without JAX-RS, with the same responses as through JAX-RS.
 * Thread-safe.
 */
final class FastPathCall {
  private static final Logger LOG = System.getLogger(FastPathCall.class.getName());

  private final Object resource;
  private final Method method;
  private final Class<?>[] types;
  private final Runnable roleCheck;
  private final BodyParser bodies;
  private final Function<HttpServletRequest, Meters.Meter> meter;

  /**
   * @param roleCheck throws a {@link Problem} if the current caller may not call this method
   * @param meter returns the meter of an answered request
   */
  FastPathCall(
      Object resource,
      Method method,
      Runnable roleCheck,
      BodyParser bodies,
      Function<HttpServletRequest, Meters.Meter> meter) {
    this.resource = resource;
    this.method = method;
    this.types = method.getParameterTypes();
    this.roleCheck = roleCheck;
    this.bodies = bodies;
    this.meter = meter;
  }

  /** Serves a request for which the router has found this method. */
  void answer(HttpServletRequest request, RequestTarget target, HttpServletResponse response) {
    long began = System.nanoTime();
    CompletableFuture<?> answer = begin(request, target);
    BiConsumer<Object, Throwable> send =
        (result, failure) ->
            send(
                failure == null ? result : ProblemMapper.problem(failure),
                status -> measure(request, target, status, System.nanoTime() - began),
                response);
    if (answer.isDone()) {
      answer.whenComplete(send);
    } else {
      AsyncContext async = request.startAsync(request, response);
      async.setTimeout(0); // every operation that waits has a timeout of its own
      answer.whenComplete(send).whenComplete((any, failure) -> async.complete());
    }
  }

  private CompletableFuture<?> begin(HttpServletRequest request, RequestTarget target) {
    try {
      roleCheck.run();
      Object answer = method.invoke(resource, arguments(request, target));
      return answer instanceof CompletionStage<?> stage
          ? stage.toCompletableFuture()
          : CompletableFuture.completedFuture(answer);
    } catch (InvocationTargetException e) {
      return CompletableFuture.failedFuture(e.getCause());
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Object[] arguments(HttpServletRequest request, RequestTarget target) throws IOException {
    Object[] arguments = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      arguments[i] = argument(types[i], request, target);
    }
    return arguments;
  }

  private Object argument(Class<?> type, HttpServletRequest request, RequestTarget target)
      throws IOException {
    if (type == Body.class) {
      return bodies.read(request.getInputStream(), request.getContentLengthLong(), true, null);
    }
    return type == RequestTarget.class ? target : request;
  }

  /** Writes the result of the resource method, or the problem document for its failure. */
  private static void send(Object answer, IntConsumer measure, HttpServletResponse response) {
    try {
      measure.accept(status(answer));
      write(answer, response);
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "a client has hung up: " + e.getMessage());
    } catch (RuntimeException | Error e) {
      sendFailure(e, response);
    }
  }

  private static int status(Object answer) {
    return switch (answer) {
      case Problem problem -> problem.status();
      case WholeResponse whole -> whole.status();
      default -> HttpServletResponse.SC_OK;
    };
  }

  private void measure(HttpServletRequest request, RequestTarget target, int status, long nanos) {
    boolean waits = request.getAttribute(Hangups.WAITS) != null;
    meter.apply(request).answered(request.getMethod(), target.path(), status, nanos, waits);
  }

  private static void write(Object answer, HttpServletResponse response) throws IOException {
    switch (answer) {
      case Problem problem -> problem.writeTo(response);
      case WholeResponse whole -> whole.writeTo(response);
      default -> {
        response.setContentType(MediaType.APPLICATION_JSON);
        JsonWriter.write((Record) answer, response.getOutputStream());
      }
    }
  }

  /**
   * Sends the problem document for a failure to write the response, if nothing was sent yet.
   * Without it the client would receive an empty response with status 200.
   */
  private static void sendFailure(Throwable failure, HttpServletResponse response) {
    try {
      response.resetBuffer();
      ProblemMapper.problem(failure).writeTo(response);
    } catch (IOException | IllegalStateException e) {
      LOG.log(Level.DEBUG, "part of the answer was sent already: " + e.getMessage());
    }
  }
}
