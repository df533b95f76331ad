package selaras.client.messaging;

import com.google.gson.JsonObject;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.client.json.PlainJson;

/**
 * The trace context of the calling thread, in a program that has the API of OpenTelemetry. A
 * context is a map with the members {@code traceparent} and {@code tracestate} of a message, as
 * propagators read and write it. It is empty if there is none.
 */
public final class CurrentTrace {
  private static final String TRACEPARENT = "traceparent";
  private static final String TRACESTATE = "tracestate";

  /** The longest {@code tracestate} that the service accepts. */
  private static final int STATE_CHARS = 512;

  private static final Pattern PARENT =
      Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");
  private static final Pattern STATE_ENTRY =
      Pattern.compile("[a-z0-9][a-z0-9_*/@-]*=[ -~&&[^,=]]*");

  private static final boolean HAS_API = hasApi();

  private CurrentTrace() {}

  private static boolean hasApi() {
    try {
      // WildFly logs a stack trace for each class whose interface it cannot find
      Class.forName("io.opentelemetry.context.propagation.TextMapGetter");
      OpenTelemetry.context();
      return true;
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  /**
   * Returns the given context, or that of the calling thread if the given one is empty. Whatever a
   * node would refuse is left out, since tracing must never fail a send.
   */
  public static Map<String, String> givenOrCurrent(Map<String, String> given) {
    Map<String, String> context = HAS_API && given.isEmpty() ? OpenTelemetry.context() : given;
    String parent = context.get(TRACEPARENT);
    return parent != null && PARENT.matcher(parent).matches()
        ? of(parent, validState(Objects.requireNonNullElse(context.get(TRACESTATE), "")))
        : Map.of();
  }

  private static String validState(String state) {
    String valid =
        Stream.of(state.split(","))
            .map(String::strip)
            .filter(STATE_ENTRY.asMatchPredicate())
            .collect(Collectors.joining(","));
    return valid.length() > STATE_CHARS ? "" : valid;
  }

  /** Returns the context that is in the JSON of a message. */
  public static Map<String, String> of(JsonObject delivery) {
    return of(PlainJson.member(delivery, TRACEPARENT), PlainJson.member(delivery, TRACESTATE));
  }

  /** Returns a context from its two members, which may be empty. */
  static Map<String, String> of(String parent, String state) {
    if (parent.isEmpty()) {
      return Map.of();
    }
    return state.isEmpty()
        ? Map.of(TRACEPARENT, parent)
        : Map.of(TRACEPARENT, parent, TRACESTATE, state);
  }

  /** Runs the work with this context, of which its operations are then a part. */
  public static void run(Map<String, String> context, Runnable work) {
    if (HAS_API && !context.isEmpty()) {
      OpenTelemetry.run(context, work);
    } else {
      work.run();
    }
  }

  /** The only class that needs the API. It is loaded only if this is there. */
  private static final class OpenTelemetry implements TextMapGetter<Map<String, String>> {
    static Map<String, String> context() {
      Map<String, String> context = new LinkedHashMap<>();
      try {
        W3CTraceContextPropagator.getInstance().inject(Context.current(), context, Map::put);
        return context;
      } catch (RuntimeException brokenTracer) {
        return Map.of();
      }
    }

    static void run(Map<String, String> context, Runnable work) {
      W3CTraceContextPropagator.getInstance()
          .extract(Context.current(), context, new OpenTelemetry())
          .wrap(work)
          .run();
    }

    @Override
    @SuppressWarnings("deprecation") // it is abstract in earlier versions
    public Iterable<String> keys(Map<String, String> context) {
      return context.keySet();
    }

    @Override
    public String get(Map<String, String> context, String key) {
      return context == null ? null : context.get(key);
    }
  }
}
