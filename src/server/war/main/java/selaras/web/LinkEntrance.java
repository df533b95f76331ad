package selaras.web;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import selaras.link.Frame;
import selaras.link.WebSockets;
import selaras.web.http.Call;
import selaras.web.http.Problem;
import selaras.web.http.UnderOverload.Priority;
import selaras.web.link.CallServer;
import selaras.web.link.OpenLinks;

/**
 * Offers the link to the Java and Node.js clients, and answers the handshake of WebSocket.
 * Thread-safe.
 */
@Singleton
class LinkEntrance {
  private static final String PROTOCOLS = "Sec-WebSocket-Protocol";
  private static final String KEY = "Sec-WebSocket-Key";

  /** The subprotocol without attachments, whose replies are exactly those of HTTP. */
  private static final String JSON_PROTOCOL = "selaras.json.v1";

  @Inject private OpenLinks links;
  @Inject private LinkCalls calls;
  @Inject private FastPathDispatcher fastPath;
  private final boolean isTraced = Tracing.isOn();

  /** Opens a link if the call asks for one. Otherwise returns false, and may add the offer. */
  boolean serve(Call call, HttpServletResponse response) throws IOException, ServletException {
    HttpServletRequest request = call.request();
    if (!links.areAllowed()) {
      return false;
    }
    if (!call.path().equals(Frame.PATH)) {
      String client = request.getHeader("User-Agent");
      if ("selaras-java".equals(client)) {
        response.setHeader(Frame.OFFER, Frame.PROTOCOL);
      } else if ("selaras-node".equals(client)) {
        response.setHeader(Frame.OFFER, JSON_PROTOCOL);
      }
      return false;
    }
    checkHandshake(request);
    boolean isJson = !asksFor(request, Frame.PROTOCOL);
    CallServer server = isJson ? new JsonCalls(calls) : calls;
    links.open(
        call,
        new Frame.Welcome(fastPath.operations(), !isJson),
        isTraced ? LinkSpans.around(server, fastPath) : server);
    response.setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
    response.setHeader("Upgrade", "websocket");
    response.setHeader("Connection", "Upgrade");
    response.setHeader("Sec-WebSocket-Accept", WebSockets.accept(request.getHeader(KEY)));
    response.setHeader(PROTOCOLS, isJson ? JSON_PROTOCOL : Frame.PROTOCOL);
    response.flushBuffer();
    return true;
  }

  private record JsonCalls(CallServer server) implements CallServer {
    @Override
    public void serve(int id, Call call, Replies replies) {
      call.detach();
      server.serve(id, call, replies);
    }

    @Override
    public Priority priorityOf(Frame.Ask ask) {
      return server.priorityOf(ask);
    }
  }

  private static boolean asksFor(HttpServletRequest request, String protocol) {
    return Collections.list(request.getHeaders(PROTOCOLS)).stream()
        .anyMatch(line -> List.of(line.split("\\s*,\\s*")).contains(protocol));
  }

  private static void checkHandshake(HttpServletRequest request) {
    if (request.getHeader("Origin") != null) {
      throw Problem.of(403, "forbidden", "a page in a browser may not open a link");
    }
    boolean isHandshake =
        request.getMethod().equals("GET")
            && "websocket".equalsIgnoreCase(request.getHeader("Upgrade"))
            && WebSockets.VERSION.equals(request.getHeader("Sec-WebSocket-Version"))
            && request.getHeader(KEY) != null
            && (asksFor(request, Frame.PROTOCOL) || asksFor(request, JSON_PROTOCOL));
    if (!isHandshake) {
      throw Problem.of(
              426,
              "upgrade required",
              "this path needs a WebSocket with the subprotocol " + Frame.PROTOCOL)
          .header("Sec-WebSocket-Version", WebSockets.VERSION);
    }
  }
}
