package selaras.web.sqs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import selaras.access.Role;
import selaras.async.Futures;
import selaras.web.access.CallRateLimiter;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.WholeResponse;

/** Serves the calls of Amazon SQS. Thread-safe. */
@Singleton
public class SqsApi {
  private static final Set<String> ONLY_AT_ROOT = Set.of("CreateQueue", "ListQueues");

  @Inject private SqsActions actions;
  @Inject private CallRateLimiter rates;

  /** Returns a refusal as an error of Amazon SQS, so that the SDKs can read it. */
  public static WholeResponse refusal(Call call, Problem why) {
    return SqsProtocol.of(call.request()).error(SqsException.of(why));
  }

  /** Begins a call, whose parameters are a form or a JSON object. */
  public CompletableFuture<WholeResponse> answer(Call call, String parameters) {
    if (isGet(call) && !parameters.contains("Action=")) {
      return CompletableFuture.completedFuture(QueryProtocol.unknownOperation());
    }
    SqsProtocol protocol = SqsProtocol.of(call.request());
    return Futures.begun(() -> begin(protocol, call, parameters))
        .handle((members, failure) ->
            failure == null ? protocol.answer(members) : protocol.error(SqsException.of(failure)));
  }

  /** Begins the action, which the metrics and the log have as an operation of its own. */
  private CompletableFuture<JsonAnswer> begin(SqsProtocol protocol, Call call, String parameters) {
    JsonObject members = protocol.read(parameters);
    String name = protocol.action(call.request());
    rates.checkForm(call, name);
    if (isGet(call) && !call.path().equals("/") && ONLY_AT_ROOT.contains(name)) {
      throw SqsException.unknownAction(name);
    }
    SqsActions.Action action = actions.find(name);
    if (action.operation().role() == Role.OPERATOR) {
      nameQueueInLog(
          call, members.get(name.equals("StartMessageMoveTask") ? "SourceArn" : "QueueUrl"));
    }
    call.begin(action.operation());
    String path = call.request().getRequestURI();
    if (!members.has("QueueUrl") && path.length() > 1) {
      members.addProperty("QueueUrl", path); // old programs call the queue itself
    }
    SqsRequest request = new SqsRequest(members, call);
    if (call.caller().isLimited()) {
      action.rights().accept(request);
    }
    return action.handler().apply(request);
  }

  /** Gives the call the path of its queue, so that the log shows what an operator has changed. */
  private static void nameQueueInLog(Call call, JsonElement queue) {
    if (queue instanceof JsonPrimitive address) {
      call.readAs(QueueAddress.pathForLog(address.getAsString()), null);
    }
  }

  /** Returns whether the call has the form of the query protocol in its URL. */
  private static boolean isGet(Call call) {
    return call.request().getMethod().equals("GET");
  }
}
