package selaras.web;

import jakarta.inject.Inject;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import selaras.lifecycle.NodeState;
import selaras.web.access.AccessChecks;
import selaras.web.access.SqsCalls;
import selaras.web.grizzly.FirstRequest;
import selaras.web.http.BodyReader;
import selaras.web.http.Call;
import selaras.web.http.ClientConnection;
import selaras.web.http.Problem;
import selaras.web.http.RequestLog;
import selaras.web.sqs.SqsApi;

/**
 * The way into the API. This filter makes a {@link Call} of each request and has it pass the {@link
 * AccessChecks}. Then it drops requests whose connection is already closed, refuses others while
 * the node starts or stops, and counts those in progress. The {@linkplain FastPathDispatcher fast
 * path} serves a request if possible, else the servlet of Jersey.
 *
 * <p>For the server this is a single filter before all others, since its own work for each filter
 * takes longer than that of the filter. A listener registers it, because the node must not start
 * without it. If the server cannot create a filter, it only logs the failure and serves requests
 * without the filter, but it does not serve an application if it cannot create one of its
 * listeners.
 */
@WebListener
public class ApiFilter implements ServletContextListener {
  /** The health and the metrics of a node, which it always returns. */
  private static final Set<String> ALWAYS_ADMITTED =
      Set.of(
          "/status",
          "/metrics",
          "/health",
          "/health/live",
          "/health/ready",
          "/health/started",
          "/health/locks");

  @Inject private AccessChecks access;
  @Inject private BodyReader bodies;
  @Inject private RequestLog log;
  @Inject private NodeState state;
  @Inject private ClientConnection.Source server;
  @Inject private FastPathDispatcher fastPath;
  @Inject private LinkEntrance links;
  private final boolean isTraced = Tracing.isOn();

  @Override
  public void contextInitialized(ServletContextEvent event) {
    var added = event.getServletContext().addFilter("api", (Filter) this::filter);
    added.setAsyncSupported(true);
    added.addMappingForUrlPatterns(null, false, "/*");
  }

  private void filter(ServletRequest request, ServletResponse response, FilterChain jersey)
      throws IOException, ServletException {
    HttpServletRequest asked = (HttpServletRequest) request;
    Call call = new Call(asked, server.connectionOf(asked), bodies);
    call.prioritize(fastPath.priorityOf(asked.getMethod(), call.path()));
    HttpServletResponse http = (HttpServletResponse) response;
    // Grizzly stores 200 when a missing status is read. Payara reads it as this thread leaves, and
    // could thus overwrite the status that another thread has just given to a refusal.
    http.setStatus(HttpServletResponse.SC_OK);
    Runnable accessLine = log.accessLine(call, http::getStatus);
    boolean isCounted = false;
    try {
      // after a hang-up nobody would learn what the request has done
      if (access.admit(call, http) && call.connection().isOpen()) {
        call.checkEscapes();
        isCounted = enter(call, http);
        serve(call, http, jersey);
      }
    } catch (Problem refusal) {
      (SqsCalls.isOne(call) ? SqsApi.refusal(call, refusal) : refusal.response()).writeTo(http);
    } finally {
      call.releaseBody();
      new End(call, isCounted, accessLine).after(call.request());
    }
  }

  /**
   * Refuses a call while the node starts or stops. Returns whether it counts as one in progress.
   */
  private boolean enter(Call call, HttpServletResponse response) {
    if (!state.isRunning()) {
      // a client that keeps connections alive then opens its next one to another node
      response.setHeader("Connection", "close");
    }
    if (ALWAYS_ADMITTED.contains(call.path())) {
      return false;
    }
    if (!state.hasBegun()) {
      throw Problem.unavailable(
          "node starts", "this node is starting; another one may be ready", false);
    }
    if (!state.enter()) {
      throw Problem.nodeStops();
    }
    return true;
  }

  private void serve(Call call, HttpServletResponse response, FilterChain jersey)
      throws IOException, ServletException {
    if (call.request().getServletPath().equals(FirstRequest.WARM_UP_PATH)) {
      response.setStatus(HttpServletResponse.SC_NO_CONTENT); // the servlet has been created by now
      return;
    }
    if (links.serve(call, response)) {
      return;
    }
    if (!fastPath.serve(call, response, isTraced)) {
      call.request().setAttribute(Call.ATTRIBUTE, call);
      jersey.doFilter(call.request(), response);
    }
  }

  /** Ends a call once, whether it was synchronous or asynchronous. Thread-safe. */
  private final class End implements AsyncListener {
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Call call;
    private final boolean isCounted;
    private final Runnable accessLine;

    End(Call call, boolean isCounted, Runnable accessLine) {
      this.call = call;
      this.isCounted = isCounted;
      this.accessLine = accessLine;
    }

    /** Ends the call when its request ends, or now if it has ended. */
    void after(HttpServletRequest request) {
      try {
        if (request.isAsyncStarted()) {
          request.getAsyncContext().addListener(this);
        }
      } catch (IllegalStateException alreadyOver) {
        end();
      }
      // the request may have ended before the listener was added
      if (!request.isAsyncStarted()) {
        end();
      }
    }

    private void end() {
      if (ended.compareAndSet(false, true)) {
        call.endSend();
        if (isCounted) {
          state.leave();
        }
        accessLine.run();
      }
    }

    @Override
    public void onComplete(AsyncEvent event) {
      end();
    }

    @Override
    public void onError(AsyncEvent event) {
      end();
    }

    @Override
    public void onTimeout(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {}
  }
}
