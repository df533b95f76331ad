package selaras.failover.redis;

import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import selaras.failover.node.ServerAccess;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Step;
import selaras.store.redis.LuaScript;
import selaras.store.redis.RedisStore;
import selaras.store.redis.window.FsyncWindow;

/** The connection by which the leader steers a server. Taking it closes all earlier ones. */
final class RedisHold implements ServerAccess.Hold {
  /** The port of a sealed server's master. No program can listen on it. */
  static final String NO_PORT = "0";

  private static final String NAME = "selaras-hold";
  private static final LuaScript BEGIN_EPOCH = LuaScript.load("store/begin-epoch");
  private static final List<String> READ_ONLY =
      List.of("CONFIG", "SET", "replica-read-only", "yes");

  private final ControlConnection connection;
  private final HostNames names;
  private final CopyGuard copyGuard;

  RedisHold(ControlConnection connection, HostNames names, CopyGuard copyGuard) {
    this.connection = connection;
    this.names = names;
    this.copyGuard = copyGuard;
  }

  @Override
  public ServerState take(Step.OnServer step) {
    connection.send(
        switch (step) {
          case Step.Hold hold -> hold();
          case Step.Seal seal -> seal();
          case Step.Guard guard -> List.of(copyGuard.prepare(connection, guard.id()));
          case Step.RelaxGuard relax -> List.of(CopyGuard.relax(connection));
          case Step.Promote promote -> promote(promote);
          case Step.Follow follow -> follow(follow);
          case Step.ResumeDisk resume -> resumeDisk();
          case Step.RewriteDisk rewrite -> rewriteDisk();
          case Step.EmptyDisk empty -> emptyDisk();
          case Step.Restart restart -> List.of(List.of("SHUTDOWN", "NOSAVE"));
        });
    return new RedisProbe(connection, names, copyGuard).read().state();
  }

  private List<List<String>> hold() {
    connection.takeName(NAME);
    return List.of();
  }

  /** Subscribers would wait for messages here until they miss their heartbeats. */
  private List<List<String>> seal() {
    connection.ask("REPLICAOF", "127.0.0.1", NO_PORT);
    FsyncWindow.end(connection);
    return List.of(List.of("CLIENT", "KILL", "TYPE", "pubsub"));
  }

  /**
   * The transaction keeps a late call of the former epoch from being confirmed between the two
   * commands. A replica would not queue a script with flags, and needs none, since it ignores its
   * memory limit.
   */
  private List<List<String>> promote(Step.Promote step) {
    FsyncWindow.dismissOpener(connection);
    return List.of(
        List.of("MULTI"),
        List.of("REPLICAOF", "NO", "ONE"),
        List.of(
            "EVAL",
            BEGIN_EPOCH.source(),
            "2",
            RedisStore.POSITION_KEY,
            RedisProbe.MARKER,
            "" + step.reign().epoch(),
            step.reign().lineage(),
            "" + step.recoveredEpoch(),
            step.reign().run()),
        List.of("EXEC"));
  }

  /**
   * The master lists a replica under the address that it announces. Without {@code swapdb}, a
   * replica empties its memory before it looks at the format of a copy. With it, a copy that it can
   * read needs room beside the old data, so the setting is left alone where it is not needed.
   */
  private List<List<String>> follow(Step.Follow step) {
    HostAndPort own = HostAndPort.from(step.server());
    HostAndPort master = names.resolve(step.master());
    List<List<String>> commands = new ArrayList<>();
    if (!step.isSureToRead()) {
      commands.add(List.of("CONFIG", "SET", "repl-diskless-load", "swapdb"));
    }
    commands.add(READ_ONLY); // in case the emptying of the server was broken off
    commands.add(List.of("CONFIG", "SET", "replica-announce-ip", own.getHost()));
    commands.add(List.of("CONFIG", "SET", "replica-announce-port", "" + own.getPort()));
    commands.add(List.of("REPLICAOF", master.getHost(), "" + master.getPort()));
    return commands;
  }

  /** Redis begins a new append-only file only when the setting changes. */
  private static List<List<String>> resumeDisk() {
    return List.of(
        List.of("MULTI"),
        List.of("CONFIG", "SET", "appendonly", "no"),
        List.of("CONFIG", "SET", "appendonly", "yes"),
        List.of("EXEC"));
  }

  /**
   * In a transaction, a rewrite that runs already does not fail the step. The server gets no new
   * opener meanwhile, since its rewrite is scheduled.
   */
  private List<List<String>> rewriteDisk() {
    FsyncWindow.dismissOpener(connection);
    FsyncWindow.end(connection);
    return List.of(List.of("MULTI"), List.of("BGREWRITEAOF"), List.of("EXEC"));
  }

  /**
   * For a moment that no client sees, the server is a master. That gives it a history of its own,
   * so that it cannot continue its former master's stream without the data. Turning the append-only
   * file off ends a rewrite of the old data, and {@code BGREWRITEAOF} ends the pause that Redis
   * makes after failed rewrites.
   */
  private List<List<String>> emptyDisk() {
    FsyncWindow.dismissOpener(connection); // a writable replica would not refuse a late opening
    return List.of(
        List.of("CONFIG", "SET", "replica-read-only", "no"),
        List.of("MULTI"),
        List.of("REPLICAOF", "NO", "ONE"),
        List.of("REPLICAOF", "127.0.0.1", NO_PORT),
        List.of("CONFIG", "SET", "appendonly", "no"),
        List.of("FLUSHALL", "ASYNC"),
        List.of("CONFIG", "SET", "appendonly", "yes"),
        List.of("BGREWRITEAOF"),
        READ_ONLY,
        List.of("EXEC"));
  }

  @Override
  public void close() {
    connection.close();
  }
}
