package selaras.web;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.lifecycle.NodeState;
import selaras.link.Frame;
import selaras.web.access.AccessChecks;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.ProblemMapper;
import selaras.web.http.RequestLog;
import selaras.web.http.UnderOverload.Priority;
import selaras.web.http.WholeResponse;
import selaras.web.link.CallServer;

/**
 * Takes the calls of links through the checks and the resource methods of the fast path, as {@link
 * ApiFilter} does with requests. Thread-safe.
 */
@Singleton
class LinkCalls implements CallServer {
  private static final int OK = 200;

  @Inject private AccessChecks access;
  @Inject private RequestLog log;
  @Inject private NodeState state;
  @Inject private FastPathDispatcher fastPath;

  @Override
  public void serve(int id, Call call, Replies replies) {
    Optional<FastPathDispatcher.Route> route = fastPath.findOnLink(call);
    if (route.isEmpty()) {
      replies.send(Frame.Reply.declined(id), () -> {});
      return;
    }
    try {
      access.admit(call);
      if (!state.enter()) {
        throw Problem.nodeStops();
      }
    } catch (RuntimeException e) {
      Frame.Reply refusal = reply(id, ProblemMapper.problem(e));
      replies.send(refusal, log.accessLine(call, refusal::status));
      return;
    }
    CompletableFuture<?> answer = FastPathDispatcher.invoke(route.get(), call);
    call.releaseBody();
    answer
        .thenApply(
            result -> new Frame.Reply(id, OK, "", !state.isRunning(), ((JsonAnswer) result).text()))
        .exceptionally(failure -> reply(id, ProblemMapper.problem(failure)))
        .thenAccept(reply -> {
          call.endSend();
          log.answered(call, reply.status());
          log.accessLine(call, reply::status).run();
          replies.send(reply, state::leave);
        });
  }

  @Override
  public Priority priorityOf(Frame.Ask ask) {
    return fastPath.priorityOf(ask.method(), ask.target());
  }

  private Frame.Reply reply(int id, Problem problem) {
    WholeResponse response = problem.response();
    return new Frame.Reply(
        id,
        response.status(),
        response.headers().getOrDefault("Retry-After", ""),
        !state.isRunning(),
        new String(response.body(), StandardCharsets.UTF_8));
  }
}
