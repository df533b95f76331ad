package selaras.consensus.ratis;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import selaras.cluster.NodeId;
import selaras.cluster.Peer;
import selaras.disk.DiskMonitor;

/** Exchanges sync times on the Raft port, which needs neither a leader nor a disk. Thread-safe. */
final class SyncService implements DiskMonitor.Exchange {
  private static final System.Logger LOG = System.getLogger(SyncService.class.getName());
  private static final String NAME = "selaras.Syncs";

  /** The request is empty. */
  private static final MethodDescriptor<String, String> TIMES = DiskService.method(NAME, "times");

  private static final int RESPONSE_BYTES = 4096;
  private static final int RESPONSE_SECONDS = 5;

  private final MemberChannels channels;
  private final Set<Peer> awaited = ConcurrentHashMap.newKeySet();

  SyncService(Optional<RatisTls> tls) {
    this.channels = new MemberChannels(tls, RESPONSE_BYTES);
  }

  static ServerServiceDefinition of(Supplier<String> report) {
    return ServerServiceDefinition.builder(NAME)
        .addMethod(TIMES, DiskService.answering(request -> report.get()))
        .build();
  }

  @Override
  public void ask(List<Peer> others, BiConsumer<NodeId, String> reports) {
    channels.closeAllBut(others);
    try {
      for (Peer member : others) {
        ManagedChannel channel = channels.channelTo(member);
        if (awaited.add(member)) {
          call(member, channel, reports);
        }
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "no sync times were requested", e);
    }
  }

  private void call(Peer member, ManagedChannel channel, BiConsumer<NodeId, String> reports) {
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(RESPONSE_SECONDS, TimeUnit.SECONDS);
    ClientCalls.asyncUnaryCall(
        channel.newCall(TIMES, options),
        "",
        new StreamObserver<>() {
          @Override
          public void onNext(String report) {
            reports.accept(member.id(), report);
          }

          @Override
          public void onError(Throwable failure) {
            if (Status.fromThrowable(failure).getCode() != Status.Code.UNIMPLEMENTED) {
              channels.forget(member, channel);
            }
            awaited.remove(member);
          }

          @Override
          public void onCompleted() {
            awaited.remove(member);
          }
        });
  }

  @Override
  public void close() {
    channels.close();
  }
}
