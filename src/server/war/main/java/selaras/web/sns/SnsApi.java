package selaras.web.sns;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import selaras.access.Role;
import selaras.async.Futures;
import selaras.web.access.CallRateLimiter;
import selaras.web.access.SqsCalls;
import selaras.web.http.Call;
import selaras.web.http.WholeResponse;

/**
 * Serves the calls of Amazon SNS and STS. They come to the same address as those of SQS, and pass
 * the same checks of access. Thread-safe.
 */
@Singleton
public class SnsApi {
  private static final int MAX_LOGGED_CHARS = 256;

  @Inject private SnsActions actions;
  @Inject private CallRateLimiter rates;

  /**
   * Begins a call, or returns empty if it is none of SNS or STS.
   *
   * @param form the parameters of the query protocol
   */
  public Optional<CompletableFuture<WholeResponse>> answer(Call call, String form) {
    return AwsService.of(form)
        .map(service ->
            Futures.begun(() -> begin(service, SnsRequest.parse(form), call))
                .exceptionally(failure -> service.error(SnsException.of(failure))));
  }

  private CompletableFuture<WholeResponse> begin(
      AwsService service, SnsRequest request, Call call) {
    String name = request.optionalText("Action").orElse("");
    rates.checkForm(call, "sns:" + name);
    SnsActions.Action action = actions.find(service, name);
    if (action.operation().role() == Role.OPERATOR) {
      request
          .optionalText("TopicArn")
          .or(() -> request.optionalText("ResourceArn"))
          .ifPresent(arn -> call.readAs(pathForLog(arn), null));
    }
    call.begin(action.operation());
    return action
        .handler()
        .apply(SnsCall.of(request, call))
        .thenApply(result -> service.result(name, result));
  }

  /** Returns the path of a topic from its unchecked ARN, as a short text in one line. */
  private static String pathForLog(String arn) {
    String name = arn.substring(arn.lastIndexOf(':') + 1);
    String shown = name.substring(0, Math.min(name.length(), MAX_LOGGED_CHARS));
    return "/" + SqsCalls.ACCOUNT + "/" + shown.replaceAll("[^!-~]", "_");
  }
}
