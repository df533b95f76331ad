package selaras.web.cluster;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import selaras.async.Futures;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusView.PeerView;
import selaras.web.http.JsonAnswer;

/**
 * Requests the health of all members, this node included, over HTTP, as a load balancer does. So
 * the result shows a node that is disconnected, stopped or out of threads as its clients see it.
 *
 * <p>Thread-safe. Its HTTP client starts its own threads with the first request.
 */
@ApplicationScoped
class HealthProbe {
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NEVER)
          .build();
  private final Map<Peer, Long> answeredAtNanos = new ConcurrentHashMap<>();

  @Inject private Topology topology;
  @Inject private Consensus consensus;
  @Inject private StatusFeedLimits limits;

  /**
   * Requests the health of all nodes at once. The futures are complete within {@code
   * console.patience_ms}.
   */
  List<CompletableFuture<JsonAnswer>> ask() {
    Stream<Peer> others = consensus.view().peers().stream().map(PeerView::peer);
    return Stream.concat(Stream.of(topology.me()), others)
        .sorted(Comparator.comparing(Peer::id))
        .map(this::ask)
        .toList();
  }

  private CompletableFuture<JsonAnswer> ask(Peer peer) {
    URI address = URI.create("http://" + peer.host() + ":" + peer.httpPort() + "/health");
    HttpRequest request = HttpRequest.newBuilder(address).timeout(limits.patience()).build();
    return Futures.within(limits.patience(), http.sendAsync(request, BodyHandlers.ofString()))
        .handle((answer, failure) -> health(peer, Optional.ofNullable(answer)));
  }

  private JsonAnswer health(Peer peer, Optional<HttpResponse<String>> answer) {
    String name = peer.id().value();
    Optional<JsonAnswer> read =
        answer.flatMap(response -> NodeHealth.read(name, url(peer), response.body()));
    long now = System.nanoTime();
    read.ifPresent(node -> answeredAtNanos.put(peer, now));
    return read.orElseGet(() -> {
      Long before = answeredAtNanos.get(peer);
      return NodeHealth.silent(name, url(peer), before == null ? null : (now - before) / 1_000_000);
    });
  }

  private String url(Peer peer) {
    String byDefault = "http://" + peer.host() + ":" + peer.httpPort();
    return limits.addresses().getOrDefault(peer.id().value(), byDefault);
  }

  @PreDestroy
  void close() {
    http.shutdownNow();
  }
}
