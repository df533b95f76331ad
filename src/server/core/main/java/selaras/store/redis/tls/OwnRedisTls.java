package selaras.store.redis.tls;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.SslVerifyMode;
import redis.clients.jedis.exceptions.JedisBusyException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import selaras.pem.CaBundle;
import selaras.pem.CertificateState;
import selaras.pem.PemFile;
import selaras.pem.PemSource;
import selaras.pem.TlsFiles;
import selaras.pem.Validity;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.sockets.RedisSockets;

/**
 * Makes this node's Redis reload its TLS files once the node has accepted them, and observes which
 * certificate it really presents. A Redis with a certificate file of its own is only observed.
 *
 * <p>Setting one path again reloads the key, the certificate and the CA bundle, for clients and for
 * replication. Connections stay open, and Redis keeps its previous files if the command fails.
 *
 * <p>By then, the certificate that Redis presents may have expired, or its CA may have left the
 * bundle. So this class alone also trusts the node's earlier certificates, until Redis has the
 * current one.
 *
 * <p>One thread calls {@link #check}, and any may read the state.
 */
public final class OwnRedisTls {
  private static final System.Logger LOG = System.getLogger(OwnRedisTls.class.getName());
  private static final String CERTIFICATE_FILE = "tls-cert-file";
  private static final int MAX_EARLIER = 100;

  /** Redis reads its files when it restarts, so it is also visited while nothing changes. */
  private static final int CHECKS_PER_VISIT = 30;

  private final HostAndPort address;
  private final TlsFiles node;
  private final TlsFiles authority;
  private final JedisClientConfig config;
  private final Set<X509Certificate> earlier = new LinkedHashSet<>();
  private volatile List<X509Certificate> presented;
  private volatile Optional<String> problem = Optional.empty();
  private Optional<Wanted> visitedFor = Optional.empty();
  private int checksSinceVisit;

  private record Wanted(List<X509Certificate> chain, CaBundle bundle) {}

  /**
   * @param node has the key and the certificate
   * @param authority has the CA bundle for Redis
   * @param trusting returns the settings of a client that trusts the given certificates
   */
  public OwnRedisTls(
      String address,
      TlsFiles node,
      TlsFiles authority,
      Function<Supplier<CaBundle>, RedisSettings> trusting) {
    this.address = HostAndPort.from(address);
    this.node = node;
    this.authority = authority;
    presented = node.chain();
    earlier.add(presented.getFirst());
    RedisSettings settings = trusting.apply(() -> authority.bundle().with(earlier));
    config = settings.clientConfig(settings.login(), settings.timeout(), settings.timeout());
  }

  /** Returns the chain that Redis last presented. Until it has responded, that is the node's. */
  public List<X509Certificate> chain() {
    return presented;
  }

  public CertificateState state() {
    return new CertificateState(
        "redis.own.address", Validity.earliest(presented).orElseThrow(), problem);
  }

  /** Must follow each check of the files. */
  public void check() {
    if (earlier.size() < MAX_EARLIER) {
      earlier.add(node.lastSeenCertificate());
    }
    if (!areFilesAccepted()) {
      visitedFor = Optional.empty(); // Redis may restart with them
      return;
    }
    var wanted = Optional.of(new Wanted(node.chain(), authority.bundle()));
    boolean hasChanged = !wanted.equals(visitedFor);
    if ((hasChanged || ++checksSinceVisit >= CHECKS_PER_VISIT) && visit(hasChanged)) {
      visitedFor = wanted;
      checksSinceVisit = 0;
    }
  }

  private boolean areFilesAccepted() {
    return node.matchesDisk() && (authority.equals(node) || authority.matchesDisk());
  }

  /** Returns false if the next check has to repeat the visit. */
  private boolean visit(boolean hasChanged) {
    try (SSLSocket socket = connect();
        Jedis redis = new Jedis(() -> socket, config)) {
      String path = redis.configGet(CERTIFICATE_FILE).getOrDefault(CERTIFICATE_FILE, "");
      boolean isDue =
          source().isAt(Path.of(path)) && (hasChanged || problem.isPresent() || !isCurrent());
      Optional<String> obstacle = isDue ? obstacle() : Optional.empty();
      if (!areFilesAccepted()) {
        return false; // they have changed during this visit
      }
      report(isDue && obstacle.isEmpty() ? reload(redis, path) : obstacle);
      return true;
    } catch (IOException | JedisConnectionException | JedisBusyException e) {
      if (e.getCause() instanceof CertificateException) {
        report(Optional.of("presents an untrusted certificate; restart it: " + e.getMessage()));
        return true;
      }
      LOG.log(Level.DEBUG, "Redis at " + address + " has not shown its certificate", e);
      return false;
    } catch (JedisDataException e) {
      report(Optional.of("did not reload its TLS files; see its log: " + e.getMessage()));
      return true;
    }
  }

  /** Returns why files that suit the node would make Redis unreachable. */
  private Optional<String> obstacle() {
    // Redis would accept a certificate for another type of key, and then fail every handshake
    PemFile file = PemFile.read(source().setting(), source().path());
    if (!file.certificates().getFirst().equals(node.chain().getFirst())) {
      return Optional.of("needs the node's own certificate to come first in " + source());
    }
    if (isCurrent()) {
      return Optional.empty();
    }
    boolean verifiesHost = config.getSslOptions().getSslVerifyMode() == SslVerifyMode.FULL;
    String host = verifiesHost ? address.getHost() : node.sources().host().orElseThrow();
    return node.rejectionBy(authority.bundle(), host)
        .map(why -> "would be rejected by nodes with this redis.tls.authority: " + why);
  }

  /** Returns what went wrong. */
  private Optional<String> reload(Jedis redis, String path) throws IOException {
    redis.configSet(CERTIFICATE_FILE, path);
    connect().close();
    if (!isCurrent()) {
      // Redis 7.0.0 ignores a path that has not changed
      return Optional.of("still presents its previous certificate; restart it");
    }
    earlier.clear();
    earlier.add(presented.getFirst());
    return Optional.empty();
  }

  private PemSource source() {
    return node.sources().certificate().orElseThrow();
  }

  private boolean isCurrent() {
    return presented.getFirst().equals(node.chain().getFirst());
  }

  private SSLSocket connect() throws IOException {
    var socket = (SSLSocket) new RedisSockets(address, config).createSocket();
    try {
      socket.startHandshake();
      presented =
          Stream.of(socket.getSession().getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toList();
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private void report(Optional<String> found) {
    Optional<String> text = found.map(what -> "Redis at " + address + " " + what);
    if (text.isPresent() && !text.equals(problem)) {
      LOG.log(Level.WARNING, text.get());
    }
    problem = text;
  }
}
