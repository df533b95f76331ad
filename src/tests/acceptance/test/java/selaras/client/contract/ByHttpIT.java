package selaras.client.contract;

import org.junit.jupiter.api.Tag;
import selaras.client.Options;
import selaras.client.Selaras;

/** Runs the contract behind a gateway that refuses links. */
@Tag("release")
@Tag("archive")
final class ByHttpIT extends RealClusterIT {
  @Override
  Selaras open(Options options) {
    return cluster.connect(gateway(false).address(), options);
  }
}
