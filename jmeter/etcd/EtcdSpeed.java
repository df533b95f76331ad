import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lock;
import java.io.File;
import java.net.URI;
import java.util.Map;

/**
 * Runs the load {@code lock} of {@link CallLoads} with jetcd, which speaks gRPC. The arguments are
 * the members' URLs and the file of the CA certificate. etcd must have a lease for each thread,
 * with the ids from 1 on.
 */
final class EtcdSpeed {
  private EtcdSpeed() {}

  public static void main(String[] arguments) throws Exception {
    String[] urls = arguments[0].split(",");
    try (Client client =
        Client.builder()
            .endpoints(urls)
            .authority(URI.create(urls[0]).getAuthority()) // the members share a certificate
            .sslContext(tls -> tls.trustManager(new File(arguments[1])))
            .build()) {
      Lock locks = client.getLockClient();
      CallLoads.serve(
          Map.of("lock", (name, lease) -> lockAndUnlock(locks, name, lease)),
          words -> {
            throw new IllegalArgumentException(words.getFirst());
          });
    }
  }

  private static void lockAndUnlock(Lock locks, String name, int lease) {
    locks.unlock(locks.lock(ByteSequence.from(name, UTF_8), lease).join().getKey()).join();
  }
}
