package selaras.consensus.ratis.workaround;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Lets a leader count the confirmation of a follower on the thread that has read it from the
 * network. Ratis 3.3.0 wakes another thread for each, and every commit waits for that.
 *
 * <p>Ratis may block when it handles a refusal or the end of a call. These run on another thread,
 * and what arrives after them waits for its turn.
 */
public final class RepliesInPlace implements ClientInterceptor {
  private static final System.Logger LOG = System.getLogger(RepliesInPlace.class.getName());
  private static final Executor MAY_BLOCK =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("raft-replies-", 1).factory());

  private RepliesInPlace() {}

  /** Applies to the channels that Ratis opens from now on, whose builders it does not expose. */
  public static synchronized void install() {
    if (!InternalConfiguratorRegistry.wasSetConfiguratorsCalled()) {
      InternalConfiguratorRegistry.setConfigurators(
          List.of(
              new InternalConfigurator() {
                @Override
                public void configureChannelBuilder(ManagedChannelBuilder<?> builder) {
                  builder.intercept(new RepliesInPlace());
                }
              }));
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    if (!"appendEntries".equals(method.getBareMethodName())) {
      return next.newCall(method, options);
    }
    return new SimpleForwardingClientCall<>(
        next.newCall(method, options.withExecutor(MoreExecutors.directExecutor()))) {
      @Override
      public void start(Listener<A> ofRatis, Metadata headers) {
        super.start(new Replies<>(ofRatis), headers);
      }
    };
  }

  /** The listener of one call. gRPC calls it from one thread at a time. */
  static final class Replies<A> extends SimpleForwardingClientCallListener<A> {
    private volatile CompletableFuture<Void> earlier = CompletableFuture.completedFuture(null);

    Replies(ClientCall.Listener<A> ofRatis) {
      super(ofRatis);
    }

    @Override
    public void onMessage(A message) {
      if (earlier.isDone()
          && message instanceof AppendEntriesReplyProto reply
          && reply.getResult() == AppendResult.SUCCESS) {
        super.onMessage(message);
      } else {
        inTurn(() -> super.onMessage(message));
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      inTurn(() -> super.onClose(status, trailers));
    }

    private void inTurn(Runnable step) {
      earlier =
          earlier
              .thenRunAsync(step, MAY_BLOCK)
              .exceptionally(failure -> {
                LOG.log(Level.WARNING, "the reply of a follower was not handled", failure);
                return null;
              });
    }
  }
}
