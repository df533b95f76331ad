package selaras.web;

import jakarta.servlet.AsyncContext;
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
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Operation;
import selaras.web.http.Problem;
import selaras.web.http.ProblemMapper;
import selaras.web.http.RequestLog;
import selaras.web.http.WholeResponse;

/**
 * A resource method that is called without JAX-RS, with the same responses as through JAX-RS.
 * Thread-safe.
 */
record FastPathCall(Operation operation, Object resource, Method method, RequestLog log) {
  private static final Logger LOG = System.getLogger(FastPathCall.class.getName());

  /** Serves a request for which the router has found this method. */
  void answer(Call call, HttpServletResponse response) {
    CompletableFuture<?> answer = begin(call);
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

  private CompletableFuture<?> begin(Call call) {
    try {
      call.begin(operation);
      Object argument = method.getParameterTypes()[0] == Body.class ? call.body() : call;
      return ((CompletionStage<?>) method.invoke(resource, argument)).toCompletableFuture();
    } catch (InvocationTargetException e) {
      return CompletableFuture.failedFuture(e.getCause());
    } catch (ReflectiveOperationException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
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
}
