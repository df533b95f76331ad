package selaras.store.redis.disk;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntSupplier;
import redis.clients.jedis.Jedis;
import selaras.aof.KeeperMailbox;
import selaras.damage.Damages;
import selaras.damage.Evidence;
import selaras.store.redis.ServerInfo;
import selaras.store.redis.window.ControlChannel;
import selaras.store.redis.window.FsyncWindow;

/** Reports the damage that the keeper of Redis's checksums finds, and has Redis repair it. */
public final class KeeperLink {
  private static final System.Logger LOG = System.getLogger(KeeperLink.class.getName());

  /** Each failed rewrite costs a fork and leaves one more file. */
  private static final Duration REWRITE_PAUSE = Duration.ofSeconds(30);

  private final Damages damages;
  private final Path witness;
  private final IntSupplier servers;
  private long nextRewrite = System.nanoTime();

  /**
   * @param servers the number of Redis servers in the cluster, or 0 while that is unknown
   */
  public KeeperLink(Damages damages, Path raftDir, IntSupplier servers) {
    this.witness = raftDir.resolve("redis-in-use");
    this.damages = damages;
    this.servers = servers;
  }

  void serve(Path directory, ServerInfo info, Jedis redis) {
    var mailbox = new KeeperMailbox(directory);
    if (!mailbox.hasKeeper()) {
      return;
    }
    damages.watch(new Evidence(directory.resolve(Evidence.FOLDER)));
    try {
      long now = System.nanoTime();
      if (!mailbox.isRewriteWanted()) {
        nextRewrite = now;
      } else if (now - nextRewrite >= 0 && info.is("aof_rewrite_in_progress", "0")) {
        nextRewrite = now + REWRITE_PAUSE.toNanos();
        FsyncWindow.rewrite(ControlChannel.on(redis.getConnection()));
      }
      mailbox.reportIfEmptied(witness);
      int count = servers.getAsInt();
      if (count > 0) {
        mailbox.notePeers(count > 1, witness);
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "this node cannot use the directory of its Redis", e);
    }
  }
}
