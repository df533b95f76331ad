package selaras.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of the node on this machine. The script {@code bin/selaras} reads them in the way
 * that the node does, and passes those that are no secrets as system properties. The jar alone has
 * none.
 */
public final class LocalSettings {
  private static final String PREFIX = "selaras.local.";

  private final Properties properties;

  public LocalSettings(Properties properties) {
    this.properties = properties;
  }

  private Optional<String> get(String variable) {
    return Optional.ofNullable(properties.getProperty(PREFIX + variable))
        .filter(text -> !text.isEmpty());
  }

  /** Returns the script that has started this program. */
  public Optional<String> script() {
    return get("SCRIPT");
  }

  /** Returns the file of the settings, if it was needed and this user may not read it. */
  public Optional<String> unreadableFile() {
    return get("UNREADABLE");
  }

  /** Returns the file with the digests of the tokens that the node accepts. */
  public Optional<Path> digestsFile() {
    return get("SECURITY_TOKENS_FILE").map(Path::of);
  }

  /** Returns the file {@code cli.token} beside the settings, if it exists. */
  Optional<Path> tokenFile() {
    return get("CONF").map(conf -> Path.of(conf).resolveSibling("cli.token")).filter(Files::exists);
  }

  /** Returns the addresses at which this machine is served. */
  List<String> nodes() {
    boolean servesOthers =
        !get("SECURITY_MODE").orElse("open").equalsIgnoreCase("open")
            || get("SECURITY_OPEN_REMOTE").orElse("").equalsIgnoreCase("true");
    if (!servesOthers || get("CLUSTER_NODES").isEmpty()) {
      String host = get("API_BIND_HOST").filter(it -> !it.matches("[0.:]+")).orElse("127.0.0.1");
      return List.of(
          host.replaceFirst("^[^\\[]*:.*", "[$0]") + ":" + get("NODE_PORT").orElse("8001"));
    }
    List<String> plain =
        addressesIn("CLUSTER_NODES").map(node -> node.replaceFirst(":\\d+$", "")).toList();
    return get("API_TLS_CERTIFICATE").isEmpty() ? plain : overHttps(plain);
  }

  /** Returns the values of a setting of the form {@code name=address,name=address}. */
  private Stream<String> addressesIn(String variable) {
    return Stream.of(get(variable).orElse("").split(","))
        .filter(node -> !node.isBlank())
        .map(node -> node.strip().replaceFirst("^[^=]*=\\s*", ""));
  }

  /**
   * Nodes on different machines are taken to have the port of this one. Those on one machine
   * cannot, and only {@code console.nodes} tells their ports.
   */
  private List<String> overHttps(List<String> plain) {
    List<String> hosts =
        plain.stream().map(node -> "https://" + node.replaceFirst("\\d+$", "")).toList();
    List<String> consoles = addressesIn("CONSOLE_NODES").toList();
    boolean areOnOneMachine = hosts.size() > 1 && Set.copyOf(hosts).size() == 1;
    if (areOnOneMachine
        && consoles.size() == hosts.size()
        && consoles.stream().allMatch(it -> it.matches(Pattern.quote(hosts.get(0)) + "\\d+"))) {
      return consoles;
    }
    return hosts.stream().map(host -> host + get("API_TLS_PORT").orElse("8443")).toList();
  }

  /**
   * Returns the file of the authority that has issued the node's certificate for HTTPS. It is empty
   * if the settings do not name that authority, as with a public one.
   */
  Optional<Path> authority() {
    Optional<Path> own = get("API_TLS_CERTIFICATE").map(Path::of);
    if (own.isPresent() && own.equals(get("RAFT_TLS_CERTIFICATE").map(Path::of))) {
      // the file may hold a renewal that the node has refused, from an unknown issuer
      return issuerOf(own).or(() -> get("RAFT_TLS_AUTHORITY").map(Path::of));
    }
    return issuerOf(own);
  }

  private Optional<Path> issuerOf(Optional<Path> own) {
    var issuers =
        own.stream()
            .flatMap(LocalSettings::certificates)
            .map(X509Certificate::getIssuerX500Principal)
            .toList();
    return Stream.concat(get("RAFT_TLS_AUTHORITY").map(Path::of).stream(), own.stream())
        .filter(file ->
            certificates(file)
                .filter(it -> it.getSubjectX500Principal().equals(it.getIssuerX500Principal()))
                .anyMatch(root -> issuers.contains(root.getSubjectX500Principal())))
        .findFirst();
  }

  private static Stream<X509Certificate> certificates(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast);
    } catch (IOException | CertificateException e) {
      return Stream.empty(); // the handshake then fails, and its message names --authority
    }
  }
}
