package selaras.consensus.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.consensus.ratis.workaround.Fakes.fake;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

final class DurableRepliesTest {
  private final CompletableFuture<AppendEntriesReplyProto> write = new CompletableFuture<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final RaftServer follower =
      DurableReplies.of(fake(RaftServer.class, this::serve), RaftGroupId.randomId());

  private Object serve(Object self, Method method, Object... arguments) {
    if (method.getName().equals("getDivision")) {
      DivisionInfo info =
          fake(
              DivisionInfo.class,
              (same, asked, none) -> asked.getName().equals("isFollower") ? (Object) true : 0L);
      return fake(RaftServer.Division.class, (same, asked, none) -> info);
    }
    calls.add(method.getName());
    return method.getName().equals("installSnapshot")
        ? InstallSnapshotReplyProto.getDefaultInstance()
        : write;
  }

  private CompletableFuture<?> install(boolean isLastPart) {
    InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder();
    request.getSnapshotChunkBuilder().setDone(isLastPart);
    return CompletableFuture.supplyAsync(() -> {
      try {
        return follower.installSnapshot(request.build());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  @Test
  void installSnapshot_whileEntriesAreWritten_waitsForThem() throws Exception {
    follower.appendEntriesAsync(
        AppendEntriesRequestProto.newBuilder()
            .addEntries(LogEntryProto.getDefaultInstance())
            .build());
    install(false).get(1, TimeUnit.MINUTES);
    CompletableFuture<?> last = install(true);
    Eventually.holds("the last part waits", () -> isWaiting("awaitWrites"));
    assertThat(calls).containsExactly("appendEntriesAsync", "installSnapshot");
    write.complete(AppendEntriesReplyProto.getDefaultInstance());
    last.get(1, TimeUnit.MINUTES);
    assertThat(calls).containsExactly("appendEntriesAsync", "installSnapshot", "installSnapshot");
  }

  private static boolean isWaiting(String method) {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }
}
