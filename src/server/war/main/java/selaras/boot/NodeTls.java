package selaras.boot;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import selaras.async.Background;
import selaras.async.Task;
import selaras.input.ConfigReader;
import selaras.pem.CaBundle;
import selaras.pem.CertificateState;
import selaras.pem.PemSource;
import selaras.pem.TlsFiles;
import selaras.pem.TlsSources;
import selaras.pem.Validity;
import selaras.store.redis.RedisMode;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisSettingsReader;
import selaras.store.redis.tls.OwnRedisTls;
import selaras.web.tls.TlsSettings;

/**
 * All TLS files of a node, and the task that reloads them. Where HTTPS or Redis name the same files
 * as Raft, they share its {@link TlsFiles}, so that none of them uses what Raft has refused.
 */
final class NodeTls extends ConfigReader {
  private static final String API_CERTIFICATE = "api.tls.certificate";
  private static final String RAFT_CERTIFICATE = "raft.tls.certificate";
  private static final String RAFT_AUTHORITY = "raft.tls.authority";
  private static final String REDIS_AUTHORITY = "redis.tls.authority";

  final Optional<TlsFiles> raft;
  final TlsSettings https;
  final RedisSettings redis;

  private final Optional<TlsFiles> redisAuthority;
  private final Optional<OwnRedisTls> ownRedis;
  private final Duration interval = millis("api.tls.reload_ms");

  /**
   * @param host the name under which the other nodes reach this one
   */
  NodeTls(Function<String, Optional<String>> values, String host) {
    super(values);
    raft = raftFiles(host);
    https =
        new TlsSettings(httpsFiles(), number("api.tls.port", 1, 65_535), flag("api.tls.required"));
    RedisSettings atStart = RedisSettingsReader.read(values);
    redisAuthority = atStart.tls().flatMap(any -> source(REDIS_AUTHORITY)).map(this::bundleIn);
    redis = redisAuthority.map(files -> redisTrusting(files::bundle)).orElse(atStart);
    ownRedis =
        redis.form() instanceof RedisMode.Raft form && raft.isPresent()
            ? redisAuthority.map(
                files -> new OwnRedisTls(form.own(), raft.get(), files, this::redisTrusting))
            : Optional.empty();
  }

  private Optional<TlsFiles> raftFiles(String host) {
    return together("raft.tls.key", RAFT_CERTIFICATE, RAFT_AUTHORITY)
        .map(it -> new TlsFiles(TlsSources.ofPeer(it.get(0), it.get(1), it.get(2), host)));
  }

  private Optional<TlsFiles> httpsFiles() {
    return together("api.tls.key", API_CERTIFICATE).map(it -> identityIn(it.get(0), it.get(1)));
  }

  private TlsFiles identityIn(PemSource key, PemSource certificate) {
    return raft.filter(it -> key.isAt(path(it.sources().key())))
        .filter(it -> certificate.isAt(path(it.sources().certificate())))
        .orElseGet(() -> new TlsFiles(TlsSources.ofServer(key, certificate)));
  }

  private TlsFiles bundleIn(PemSource authority) {
    return raft.filter(it -> authority.isAt(path(it.sources().authority())))
        .orElseGet(() -> new TlsFiles(TlsSources.ofClient(authority)));
  }

  private static Path path(Optional<PemSource> source) {
    return source.orElseThrow().path();
  }

  private RedisSettings redisTrusting(Supplier<CaBundle> bundle) {
    return RedisSettingsReader.read(this::optional, bundle);
  }

  private Optional<PemSource> source(String key) {
    return file(key).map(path -> new PemSource(key, path));
  }

  private Optional<List<PemSource>> together(String... keys) {
    List<PemSource> given = Stream.of(keys).flatMap(key -> source(key).stream()).toList();
    if (!given.isEmpty() && given.size() < keys.length) {
      String allButLast = String.join(", ", List.of(keys).subList(0, keys.length - 1));
      throw new IllegalArgumentException(
          allButLast + " and " + keys[keys.length - 1] + " must be set together");
    }
    return given.isEmpty() ? Optional.empty() : Optional.of(given);
  }

  private List<TlsFiles> all() {
    return Stream.of(raft, https.files(), redisAuthority)
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  void startReloading(Background background) {
    if (!all().isEmpty()) {
      background.repeat(Task.TLS_FILES, interval, this::check);
    }
  }

  void check() {
    all().forEach(TlsFiles::check);
    ownRedis.ifPresent(OwnRedisTls::check);
  }

  /** Describes the certificates in use, without reading a file. */
  List<CertificateState> states() {
    List<CertificateState> states = new ArrayList<>();
    https.files().ifPresent(it -> states.add(ofChain(API_CERTIFICATE, it)));
    raft.ifPresent(it -> states.add(ofChain(RAFT_CERTIFICATE, it)));
    raft.ifPresent(it -> states.add(ofBundle(RAFT_AUTHORITY, it, it.chain())));
    List<X509Certificate> redisChain = ownRedis.map(OwnRedisTls::chain).orElse(List.of());
    redisAuthority.ifPresent(it -> states.add(ofBundle(REDIS_AUTHORITY, it, redisChain)));
    ownRedis.ifPresent(it -> states.add(it.state()));
    return states;
  }

  private static CertificateState ofChain(String key, TlsFiles files) {
    return new CertificateState(
        key, Validity.earliest(files.chain()).orElseThrow(), files.problem());
  }

  private static CertificateState ofBundle(
      String key, TlsFiles files, List<X509Certificate> chain) {
    return new CertificateState(key, files.bundle().validityFor(chain), files.problem());
  }
}
