package selaras.web;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import jakarta.enterprise.inject.spi.CDI;
import java.util.Optional;
import selaras.link.Frame;
import selaras.web.http.Call;
import selaras.web.http.Operation;
import selaras.web.http.UnderOverload.Priority;
import selaras.web.link.CallServer;

/**
 * Reports each call of a link as a span, as {@link Tracing} does for HTTP requests. Thread-safe.
 */
final class LinkSpans implements CallServer {
  private static final int SERVER_ERROR = 500;

  private final Tracer tracer;
  private final FastPathDispatcher routes;
  private final CallServer server;

  LinkSpans(Tracer tracer, FastPathDispatcher routes, CallServer server) {
    this.tracer = tracer;
    this.routes = routes;
    this.server = server;
  }

  /** Must run on a request thread. On any other, Payara returns a tracer that records nothing. */
  static CallServer around(CallServer server, FastPathDispatcher routes) {
    Tracer tracer = CDI.current().select(OpenTelemetry.class).get().getTracer("selaras");
    return new LinkSpans(tracer, routes, server);
  }

  @Override
  public void serve(int id, Call call, Replies replies) {
    // a call without a route is declined, and gets its span when it is sent again over HTTP
    Optional<Span> span = routes.findOnLink(call).map(route -> start(route.operation(), call));
    server.serve(
        id,
        call,
        (reply, atEnd) -> {
          span.ifPresent(it -> end(it, reply.status()));
          replies.send(reply, atEnd);
        });
  }

  @Override
  public Priority priorityOf(Frame.Ask ask) {
    return server.priorityOf(ask);
  }

  private Span start(Operation operation, Call call) {
    return tracer
        .spanBuilder(operation.name())
        .setNoParent()
        .setSpanKind(SpanKind.SERVER)
        .setAttribute("http.request.method", call.request().getMethod())
        .setAttribute("http.route", operation.path())
        .setAttribute("url.path", call.path())
        .setAttribute("network.protocol.name", "websocket")
        .startSpan();
  }

  private static void end(Span span, int status) {
    span.setAttribute("http.response.status_code", status);
    if (status >= SERVER_ERROR) {
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }
}
