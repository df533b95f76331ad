package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.Tracer;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.link.Frame;
import selaras.web.http.Call;
import selaras.web.http.FakeRequest;
import selaras.web.link.CallServer;

final class LinkSpansTest {
  private final List<String> events = new ArrayList<>();
  private CallServer.Replies open;

  private final class Waiting extends LinkCalls {
    @Override
    public void serve(int id, Call call, Replies replies) {
      open = replies;
    }
  }

  private <T> T recorder(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              events.add(method.getName() + (arguments == null ? "" : Arrays.toString(arguments)));
              Class<?> result = method.getReturnType();
              return result == Span.class || result == SpanBuilder.class ? recorder(result) : null;
            }));
  }

  private void serve(String path) throws NoSuchMethodException {
    var routes =
        new FastPathDispatcher(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null);
    new LinkSpans(recorder(Tracer.class), routes, new Waiting())
        .serve(1, new FakeRequest("GET", path).call(), (reply, atEnd) -> events.add("reply"));
  }

  @Test
  void span_isNamedAfterTheRoute_andEndsWithTheReply() throws NoSuchMethodException {
    serve("/cache/k");
    assertThat(events)
        .startsWith("spanBuilder[GET /cache/{key}]")
        .contains("setAttribute[url.path, /cache/k]")
        .endsWith("startSpan");
    open.send(new Frame.Reply(1, 503, "", false, "{}"), () -> {});
    assertThat(events).endsWith("setStatus[ERROR]", "end", "reply");
  }

  @Test
  void declinedCall_hasNoSpan() throws NoSuchMethodException {
    serve("/status");
    open.send(Frame.Reply.declined(1), () -> {});
    assertThat(events).containsExactly("reply");
  }
}
