package selaras.web.cluster;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.backup.ClusterBackups;
import selaras.backup.SnapshotRefusedException;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.cluster.Topology;
import selaras.consensus.Consensus;
import selaras.consensus.Membership;
import selaras.consensus.MembershipOutcome;
import selaras.consensus.MembershipOutcome.Changed;
import selaras.consensus.MembershipOutcome.Refused;
import selaras.page.MemberCopies;
import selaras.store.UpgradeGate;
import selaras.store.UpgradeLevel;
import selaras.web.http.Body;
import selaras.web.http.Call;
import selaras.web.http.JsonAnswer;
import selaras.web.http.LargeResponses;
import selaras.web.http.Problem;
import selaras.web.http.Reads;
import selaras.web.http.RequiresRole;

/**
 * The operations that return and change the members of the cluster, and back it up. Only operators
 * may call them.
 */
@ApplicationScoped
@Path("cluster")
@Produces(MediaType.APPLICATION_JSON)
public class ClusterResource {
  private static final int LAST_PORT = 65_535;

  @Inject private Topology topology;
  @Inject private Membership membership;
  @Inject private Consensus consensus;
  @Inject private UpgradeGate upgrade;
  @Inject private ClusterBackups backups;
  @Inject private MemberCopies pageCopies;
  @Inject private LargeResponses largeResponses;

  /** Returns the members as this node knows them, even if other nodes or Redis are down. */
  @GET
  @Path("members")
  @RequiresRole(Role.OPERATOR)
  public CompletionStage<JsonAnswer> members() {
    return membership
        .isChanging()
        .thenApply(changing ->
            answer(membership.members(), changing)
                .with("release", commonRelease())
                .with("time", System.currentTimeMillis()));
  }

  /** Returns the latest release that all members are known to have reached. */
  private String commonRelease() {
    return Stream.of(UpgradeLevel.values())
        .filter(upgrade::wasOpen)
        .max(Comparator.naturalOrder())
        .map(UpgradeLevel::release)
        .orElse(UpgradeLevel.EARLIEST_NEIGHBOUR);
  }

  @PUT
  @Path("members/{node_id}")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @Reads(body = "host http_port raft_port")
  public CompletionStage<JsonAnswer> add(@PathParam("node_id") String nodeId, Body body) {
    return membership.add(peer(id(nodeId), body)).thenApply(ClusterResource::answer);
  }

  /** Removes a member, or cancels its addition. Succeeds if the node is not a member. */
  @DELETE
  @Path("members/{node_id}")
  @RequiresRole(Role.OPERATOR)
  @Reads(query = "force")
  public CompletionStage<JsonAnswer> remove(
      @PathParam("node_id") String nodeId, @Context Call call) {
    boolean isForced = call.query().choice("force", "false", "true").equals("true");
    long unsafe = isForced ? 0 : pageCopies.unsafeWithout(id(nodeId));
    if (unsafe > 0) {
      throw Problem.of(
          409,
          "pages not copied",
          "%d pages are not yet on a majority of the other members; wait for selaras wait-ready, or force the removal"
              .formatted(unsafe));
    }
    return membership.remove(id(nodeId)).thenApply(ClusterResource::answer);
  }

  /** Makes this node, which must be the leader, hand over to another one. */
  @POST
  @Path("leader")
  @Consumes(MediaType.APPLICATION_JSON)
  @RequiresRole(Role.OPERATOR)
  @Reads(body = "node_id")
  public CompletionStage<JsonAnswer> transferLeadership(Body body) {
    Optional<NodeId> successor = body.optionalName("node_id").map(ClusterResource::id);
    if (successor.isPresent()
        && membership.members().stream().map(Peer::id).noneMatch(successor.get()::equals)) {
      throw Problem.badMember("node_id", "is not a member");
    }
    requireLeadership();
    if (successor.equals(Optional.of(topology.self()))) {
      return CompletableFuture.completedFuture(leadership());
    }
    return membership
        .transferLeadership(successor)
        .thenApply(attempted -> {
          if (!attempted) {
            requireLeadership();
            throw Problem.of(
                409,
                "node silent",
                successor
                    .map(id -> id.value() + " does not respond")
                    .orElse("no other member responds"));
          }
          return leadership();
        });
  }

  private JsonAnswer leadership() {
    return JsonAnswer.success().with("node_id", topology.self().value()).with("leader", leader());
  }

  private void requireLeadership() {
    if (!topology.self().value().equals(leader())) {
      throw Problem.of(409, "not the leader", "send this call to the leader")
          .with("leader", leader());
    }
  }

  /** Returns the leader that this node knows, or null. */
  private String leader() {
    return consensus.view().leader().map(NodeId::value).orElse(null);
  }

  /** Returns all locks and sessions as a file, and with {@code scope=all} the keys of Redis too. */
  @GET
  @Path("backup")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  @RequiresRole(Role.OPERATOR)
  @Reads(query = "scope")
  public CompletionStage<Response> backup(@Context Call call) {
    if (call.query().choice("scope", "locks", "all").equals("all")) {
      return largeResponses.ofList(() -> file("selaras", (StreamingOutput) this::writeAll));
    }
    return consensus.backup().thenApply(locks -> file("selaras-" + locks.index(), locks.bytes()));
  }

  /** A problem that is thrown before the first byte still becomes the response. */
  private void writeAll(OutputStream out) throws IOException {
    try {
      if (!backups.writeTo(out)) {
        throw Problem.tooMany("commands", "another backup is being made on this node");
      }
    } catch (SnapshotRefusedException e) {
      throw Problem.of(409, "snapshot refused", e.getMessage());
    }
  }

  private static Response file(String name, Object content) {
    return Response.ok(content)
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + ".backup\"")
        .build();
  }

  private static NodeId id(String nodeId) {
    try {
      return new NodeId(nodeId);
    } catch (IllegalArgumentException e) {
      throw Problem.badMember("node_id", "1 to 64 letters, digits, dots, dashes or underscores");
    }
  }

  private static Peer peer(NodeId id, Body body) {
    String host = body.name("host");
    if (!Peer.isHost(host)) {
      throw Problem.badMember(
          "host", "must be a name, an IPv4 address, or an IPv6 address in brackets");
    }
    return new Peer(
        id, host, body.number("http_port", 1, LAST_PORT), body.number("raft_port", 1, LAST_PORT));
  }

  private static JsonAnswer answer(MembershipOutcome outcome) {
    return switch (outcome) {
      case Changed changed -> answer(changed.members(), false);
      case Refused refused -> {
        String title = refused.why().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        throw Problem.of(409, title, refused.detail());
      }
    };
  }

  /**
   * @param changing whether a change of the membership is still in progress
   */
  private static JsonAnswer answer(List<Peer> members, boolean changing) {
    return JsonAnswer.success()
        .with("members", members.stream().map(ClusterResource::member).toList())
        .with("changing", changing);
  }

  private static JsonAnswer member(Peer peer) {
    return new JsonAnswer()
        .with("node_id", peer.id().value())
        .with("host", peer.host())
        .with("http_port", peer.httpPort())
        .with("raft_port", peer.raftPort());
  }
}
