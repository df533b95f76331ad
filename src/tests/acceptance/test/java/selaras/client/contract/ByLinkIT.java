package selaras.client.contract;

import com.google.gson.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.ApiCall;
import selaras.client.http.CallTimeouts;
import selaras.client.http.Target;
import selaras.link.Gateway;
import selaras.testing.Eventually;

/** Runs the contract with clients that have opened all their links before their first call. */
@Tag("release")
@Tag("archive")
final class ByLinkIT extends RealClusterIT {
  private static final List<Target> ONE_OF_EACH_LANE =
      List.of(
          Target.of("/lock"),
          Target.of("/cache"),
          Target.of("/queue/produce/{}", "none"),
          Target.of("/queue/ack/{}", "none"),
          Target.of("/topic/publish/{}", "none"));

  @Override
  Selaras open(Options options) {
    Gateway gateway = gateway(true);
    Selaras client = cluster.connect(gateway.address(), options);
    Eventually.holds(
        "all links are open",
        WAIT,
        () -> {
          boolean areOpen = gateway.links() >= ONE_OF_EACH_LANE.size();
          for (Target target : ONE_OF_EACH_LANE) {
            for (int offer = 0; offer < 3; offer++) {
              ApiCall refused = ApiCall.post(target, new JsonObject());
              client.messaging().transport().send(refused, CallTimeouts.of(WAIT)).join();
            }
          }
          return areOpen;
        });
    return client;
  }
}
