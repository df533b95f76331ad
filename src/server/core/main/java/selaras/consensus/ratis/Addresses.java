package selaras.consensus.ratis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;

/**
 * The addresses of the nodes. The log determines which nodes are members. This node reaches a
 * member at the address in its own configuration or, if the configuration does not contain the
 * member, at the address in the log.
 *
 * @param topology the topology that is configured on this node
 */
record Addresses(Topology topology) {
  private static final int PROBE_MILLIS = 200;

  /**
   * Returns a node in the form in which the log contains it. The address of its HTTP API is stored
   * as the client address of Ratis.
   */
  static RaftPeer toRaft(Peer peer) {
    return RaftPeer.newBuilder()
        .setId(peer.id().value())
        .setAddress(peer.host() + ":" + peer.raftPort())
        .setClientAddress(peer.host() + ":" + peer.httpPort())
        .build();
  }

  /** Returns the initial members, as configured on this node. */
  List<RaftPeer> configured() {
    return topology.peers().stream().map(Addresses::toRaft).toList();
  }

  /**
   * Returns the members with only their Raft addresses, since requests for the leader go there too,
   * and not to the HTTP API.
   */
  static List<RaftPeer> toAsk(Collection<RaftPeer> members) {
    return members.stream()
        .map(
            peer -> RaftPeer.newBuilder().setId(peer.getId()).setAddress(peer.getAddress()).build())
        .toList();
  }

  /** Returns the current members, sorted by name. */
  List<Peer> of(RaftConfiguration members) {
    return members.getCurrentPeers().stream()
        .map(this::of)
        .sorted(Comparator.comparing(Peer::id))
        .toList();
  }

  Peer of(RaftPeer member) {
    NodeId id = new NodeId(member.getId().toString());
    return topology.find(id).orElseGet(() -> logged(id, member));
  }

  /**
   * Returns the member with the address of its HTTP API, even if the log does not contain that
   * address.
   */
  RaftPeer complete(RaftPeer member) {
    Peer peer = of(member);
    return RaftPeer.newBuilder(member)
        .setClientAddress(peer.host() + ":" + peer.httpPort())
        .build();
  }

  /**
   * Returns a member with the addresses in the log. A log of a release without membership changes
   * does not contain the address of the HTTP API; the port is then assumed to be the same as on
   * this node.
   */
  private Peer logged(NodeId id, RaftPeer member) {
    String raft = member.getAddress();
    String http = member.getClientAddress();
    boolean unknown = http == null || http.isEmpty();
    return new Peer(id, host(raft), unknown ? topology.me().httpPort() : port(http), port(raft));
  }

  /**
   * Returns whether the node refuses connections. Any other failure may have its cause on this
   * node, which may have run out of file descriptors or lost its network.
   */
  boolean isRefusedBy(RaftPeer member) {
    Peer peer = of(member);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(peer.host(), peer.raftPort()), PROBE_MILLIS);
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether a process has the node's Raft port open, even if it does not respond. A proxy
   * in front of a node that is down accepts the connection too, but then closes it.
   */
  static boolean isListening(Peer peer) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(peer.host(), peer.raftPort()), 2 * PROBE_MILLIS);
      return staysOpen(socket);
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean staysOpen(Socket socket) throws IOException {
    socket.setSoTimeout(PROBE_MILLIS / 2);
    try {
      return socket.getInputStream().read() >= 0;
    } catch (SocketTimeoutException silent) {
      return true;
    }
  }

  RaftPeerId self() {
    return toRaftId(topology.self());
  }

  static RaftPeerId toRaftId(NodeId node) {
    return RaftPeerId.valueOf(node.value());
  }

  private static String host(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
