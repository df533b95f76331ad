package selaras.web.cluster;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import selaras.access.Role;
import selaras.failover.Failover;
import selaras.failover.FailoverStatus;
import selaras.web.http.Body;
import selaras.web.http.JsonAnswer;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/** The operation by which an operator gives up Redis servers that will not return. */
@ApplicationScoped
@Path("cluster/redis/recover")
@Produces(MediaType.APPLICATION_JSON)
public class RedisRecoveryResource {
  @Inject private Failover failover;

  /** Responds when the decision is in the log. The nodes choose the master after that. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @Reads(body = "epoch")
  public CompletionStage<JsonAnswer> recover(Body body) {
    long epoch =
        body.optionalNumber("epoch", 0, Long.MAX_VALUE)
            .orElseThrow(() -> Problem.badMember("epoch", "is required"));
    FailoverStatus status =
        failover
            .status()
            .orElseThrow(() -> refusal("the nodes do not choose the master of this Redis"));
    if (status.epoch() != epoch) {
      throw refusal("the epoch is " + status.epoch() + "; read the status again");
    }
    String loss = status.possibleLoss().orElseThrow(() -> refusal(whyNot(status)));
    return failover
        .recover(epoch)
        .thenApply(isDecided -> {
          if (!isDecided) {
            throw refusal("the servers have changed meanwhile; read the status again");
          }
          return JsonAnswer.success().with("possible_loss", loss);
        });
  }

  private static String whyNot(FailoverStatus status) {
    return status.detail().orElse("the nodes have the servers that they need");
  }

  private static Problem refusal(String detail) {
    return Problem.of(409, "nothing to recover", detail);
  }
}
