package selaras.consensus.ratis;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import selaras.pem.Identity;
import selaras.pem.PemFile;

/**
 * The mutual TLS between the nodes. A node accepts only peers with a certificate of the authority.
 *
 * @param identity the key and the certificate of this node for its host in the topology
 * @param config both, with the authorities that have signed the certificates of all nodes
 * @param mode whether plain text is possible too
 */
public record RatisTls(Identity identity, GrpcTlsConfig config, Mode mode) {

  /**
   * Whether a node uses TLS. A running cluster goes from plain text to TLS in three rolling
   * restarts, one for each mode, and at all times every two nodes understand each other.
   */
  public enum Mode {
    /** Connects in plain text, and accepts both. */
    ALLOW,
    /** Connects with TLS, and accepts both. */
    PREFER,
    /** Connects with TLS, and accepts nothing else. */
    REQUIRE
  }

  /**
   * Reads the files, or returns empty if none is given. Either all three files must be given or
   * none. They are read only here, so a connection that is opened later does not depend on them.
   */
  public static Optional<RatisTls> of(
      Optional<Path> key, Optional<Path> certificate, Optional<Path> authority, Mode mode) {
    if (key.isEmpty() && certificate.isEmpty() && authority.isEmpty()) {
      return Optional.empty();
    }
    if (key.isEmpty() || certificate.isEmpty() || authority.isEmpty()) {
      throw new IllegalArgumentException(
          "raft.tls.key, raft.tls.certificate and raft.tls.authority must be set together");
    }
    Identity identity =
        Identity.of(
            PemFile.read("raft.tls.key", key.get()),
            PemFile.read("raft.tls.certificate", certificate.get()));
    PemFile trusted = PemFile.read("raft.tls.authority", authority.get());
    GrpcTlsConfig config =
        new GrpcTlsConfig(identity.keyManagers()[0], trusted.trustManagers()[0], true);
    return Optional.of(new RatisTls(identity, config, mode));
  }

  /** Encrypts the connections that Ratis opens and accepts, unless this node uses plain text. */
  void addTo(Parameters parameters) {
    if (mode != Mode.ALLOW) {
      GrpcConfigKeys.TLS.setConf(parameters, config);
    }
  }

  /** Encrypts the connections that a server accepts. */
  void addTo(NettyServerBuilder server) {
    if (mode == Mode.REQUIRE) {
      server.sslContext(GrpcUtil.buildSslContextForServer(config));
    } else {
      server.protocolNegotiator(new TlsOrPlainText(GrpcUtil.buildSslContextForServer(config)));
    }
  }

  /** Encrypts a connection that this node opens, unless it uses plain text. */
  void addTo(NettyChannelBuilder connection) {
    if (mode == Mode.ALLOW) {
      connection.usePlaintext();
    } else {
      connection.sslContext(GrpcUtil.buildSslContextForClient(config));
    }
  }
}
