package selaras.web.link;

import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import selaras.access.Capacity;
import selaras.access.Owner;
import selaras.access.Places;
import selaras.access.PrincipalShare;
import selaras.async.BatchRunner;
import selaras.async.ElasticExecutor;
import selaras.async.Throttle;
import selaras.lifecycle.NodeState;
import selaras.link.Frame;
import selaras.web.http.BodyReader;
import selaras.web.http.Call;
import selaras.web.http.ClientConnection;
import selaras.web.http.Problem;

/** All links of this node, with their limits and their threads. Thread-safe. */
@Singleton
public class OpenLinks {
  private static final System.Logger LOG = System.getLogger(OpenLinks.class.getName());

  /** How long a link may say nothing. A client pings, or closes a link that it does not use. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

  /** How long a client may read nothing. The server has the same limit for its own writes. */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration MAX_HANDSHAKE = Duration.ofSeconds(10);

  /** How long the thread that reads a link may serve calls. */
  private static final Duration BLOCKED_AFTER = Duration.ofMillis(100);

  /** Read and write. A link has one thread that reads, and at times one that writes. */
  final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("link-", 1).factory());

  /** Serve the calls of links whose threads were blocked. */
  final ElasticExecutor servers = new ElasticExecutor("link-calls");

  /** Do the same for calls that finish work, which must not wait behind large sends. */
  final ElasticExecutor finishers = new ElasticExecutor("link-finishing");

  final AtomicLong unwrittenChars = new AtomicLong();
  final BodyReader bodies;
  final BatchRunner batches;
  final Duration blockedAfter;

  private final boolean areAllowed;
  private final Places places;
  private final Set<ServedLink> open = ConcurrentHashMap.newKeySet();
  private final Throttle refusals = new Throttle(Duration.ofMinutes(1), System.nanoTime());

  @Inject
  OpenLinks(LinkLimits limits, PrincipalShare share, BodyReader bodies, NodeState state) {
    this(limits, share, bodies, state, BLOCKED_AFTER);
  }

  OpenLinks(
      LinkLimits limits,
      PrincipalShare share,
      BodyReader bodies,
      NodeState state,
      Duration blockedAfter) {
    this.blockedAfter = blockedAfter;
    this.batches = new BatchRunner("link-batches", blockedAfter);
    this.bodies = bodies;
    this.areAllowed = limits.linksMax() > 0;
    this.places = new Places(Capacity.ofNode("links", limits.linksMax(), share));
    state.closeConnectionsBy(() -> open.forEach(ServedLink::close));
  }

  public boolean areAllowed() {
    return areAllowed;
  }

  /** Makes a link of the connection of a call, when its response has been sent. */
  public void open(Call call, Frame.Welcome welcome, CallServer server)
      throws IOException, ServletException {
    Owner owner = call.owner();
    places
        .take(owner)
        .ifPresent(reached -> {
          throw Problem.tooMany(reached);
        });
    CompletableFuture<WebConnection> upgraded = new CompletableFuture<>();
    var handshake = LinkRequest.Handshake.of(call.request());
    ClientConnection client = call.connection();
    CompletableFuture<Void> destroyed = new CompletableFuture<>();
    upgraded
        .orTimeout(MAX_HANDSHAKE.toSeconds(), TimeUnit.SECONDS)
        .thenCompose(connection -> serve(connection, client, handshake, welcome, server, destroyed))
        .whenComplete((ended, failure) -> places.giveBack(owner));
    call.connection().allowSilence(MAX_SILENCE);
    LinkUpgrade upgrade = call.request().upgrade(LinkUpgrade.class);
    upgrade.upgraded.thenAccept(upgraded::complete);
    upgrade.destroyed.thenAccept(destroyed::complete);
  }

  private CompletableFuture<Void> serve(
      WebConnection connection,
      ClientConnection client,
      LinkRequest.Handshake handshake,
      Frame.Welcome welcome,
      CallServer server,
      CompletableFuture<Void> destroyed) {
    try {
      ServedLink link =
          new ServedLink(connection, socketOf(connection, client), handshake, server, this);
      open.add(link);
      destroyed.thenRun(link::close);
      return link.start(welcome).thenRun(() -> open.remove(link));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static LinkSocket socketOf(WebConnection connection, ClientConnection client)
      throws IOException {
    Optional<SocketChannel> channel = client.socket();
    try {
      if (channel.isPresent()) {
        LinkSocket wire = new ChannelSocket(channel.get(), MAX_SILENCE, WRITE_TIMEOUT);
        return client.tls().<LinkSocket>map(it -> new TlsSocket(wire, it)).orElse(wire);
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.DEBUG, "a link has no selector, and uses the server's streams", e);
    }
    return new StreamSocket(connection.getInputStream(), connection.getOutputStream());
  }

  boolean mayLogRefusal() {
    return refusals.allows(System.nanoTime());
  }

  @PreDestroy
  void close() {
    open.forEach(ServedLink::close);
    threads.shutdownNow();
    batches.close();
    servers.close();
    finishers.close();
  }
}
