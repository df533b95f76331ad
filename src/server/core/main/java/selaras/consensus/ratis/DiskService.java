package selaras.consensus.ratis;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ListenableFuture;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.consensus.DiskRecord;
import selaras.consensus.trust.Fingerprint;
import selaras.consensus.trust.LogReport;

/**
 * The service on the Raft port by which nodes tell each other the records of their disks and the
 * state of their logs. Nodes that take part in Raft have it beside the services of Ratis.
 *
 * <p>An instance is the server of a node with an empty disk. Votes and log entries are refused
 * there, because it has no other services.
 */
final class DiskService implements AutoCloseable {
  private static final String NAME = "selaras.Disk";

  /** The question is empty, and the answer is the text of a record. */
  private static final MethodDescriptor<String, String> RECORD = method(NAME, "record");

  /** The question is a node's name and its last committed entry. */
  private static final MethodDescriptor<String, String> LOG = method(NAME, "log");

  private static final int ANSWER_SECONDS = 2;
  private static final int CLOSE_SECONDS = 5;

  private final Server server;

  private DiskService(Server server) {
    this.server = server;
  }

  static MethodDescriptor<String, String> method(String service, String name) {
    return MethodDescriptor.newBuilder(new Text(), new Text())
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name))
        .build();
  }

  static DiskService start(Peer me, RatisSettings settings, Supplier<DiskRecord> disk)
      throws IOException {
    InetSocketAddress address = new InetSocketAddress(settings.hostToBind(me), me.raftPort());
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(address)
            .addService(of(disk, (peer, committed) -> Optional.of(LogReport.EMPTY)));
    settings.tls().ifPresent(tls -> tls.addTo(builder));
    return new DiskService(builder.build().start());
  }

  /** Closes the port. */
  @Override
  public void close() {
    server.shutdownNow();
    try {
      server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the service. A node without a log report counts as silent. */
  static ServerServiceDefinition of(
      Supplier<DiskRecord> disk, BiFunction<NodeId, Fingerprint, Optional<LogReport>> log) {
    return ServerServiceDefinition.builder(NAME)
        .addMethod(RECORD, answering(question -> disk.get().text()))
        .addMethod(
            LOG,
            answering(question -> {
              String[] parts = question.split(" ", 2);
              return log.apply(new NodeId(parts[0]), Fingerprint.parse(parts[1]))
                  .map(LogReport::text)
                  .orElse("");
            }))
        .build();
  }

  static ServerCallHandler<String, String> answering(UnaryOperator<String> text) {
    return ServerCalls.asyncUnaryCall((question, answer) -> {
      answer.onNext(text.apply(question));
      answer.onCompleted();
    });
  }

  /** Returns the log reports of the nodes that respond in time, or none after an interrupt. */
  static Map<NodeId, LogReport> askForLogs(
      List<Peer> nodes, Optional<RatisTls> tls, NodeId self, Fingerprint committed) {
    try {
      return ask(nodes, tls, LOG, self + " " + committed.text(), LogReport::parse);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  /** Returns the records of the nodes that respond in time. */
  static Map<NodeId, DiskRecord> ask(List<Peer> nodes, Optional<RatisTls> tls)
      throws InterruptedException {
    return ask(nodes, tls, RECORD, "", DiskRecord::parse);
  }

  /** Each question uses a new connection, since gRPC waits ever longer before it connects again. */
  private static <T> Map<NodeId, T> ask(
      List<Peer> nodes,
      Optional<RatisTls> tls,
      MethodDescriptor<String, String> method,
      String question,
      Function<String, T> parser)
      throws InterruptedException {
    Map<Peer, ManagedChannel> channels = new HashMap<>();
    Map<Peer, ListenableFuture<String>> asked = new HashMap<>();
    Map<NodeId, T> answers = new HashMap<>();
    try {
      for (Peer node : nodes) {
        channels.put(node, connect(node, tls));
        CallOptions options =
            CallOptions.DEFAULT.withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS);
        asked.put(
            node,
            ClientCalls.futureUnaryCall(channels.get(node).newCall(method, options), question));
      }
      for (Peer node : nodes) {
        parse(asked.get(node), parser).ifPresent(answer -> answers.put(node.id(), answer));
      }
    } finally {
      channels.values().forEach(ManagedChannel::shutdownNow);
    }
    return answers;
  }

  private static ManagedChannel connect(Peer node, Optional<RatisTls> tls) {
    NettyChannelBuilder builder = NettyChannelBuilder.forAddress(node.host(), node.raftPort());
    tls.ifPresentOrElse(files -> files.addTo(builder), builder::usePlaintext);
    return builder.build();
  }

  private static <T> Optional<T> parse(ListenableFuture<String> answer, Function<String, T> parser)
      throws InterruptedException {
    try {
      return Optional.of(parser.apply(answer.get()));
    } catch (ExecutionException | IllegalArgumentException silentOrOfAnotherFormat) {
      return Optional.empty();
    }
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String value) {
      return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String parse(InputStream stream) {
      try {
        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
