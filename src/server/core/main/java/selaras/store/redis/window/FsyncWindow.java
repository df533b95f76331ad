package selaras.store.redis.window;

import java.util.ArrayList;
import java.util.List;

/**
 * Lets the Redis master sync a write while its replicas do, instead of before them.
 *
 * <p>Each pass of Redis's event loop runs commands, then writes the append-only file, and only then
 * sends to clients and replicas. If {@code appendfsync} is {@code always} at the end of a pass, it
 * syncs all that is pending, also from earlier passes, and exits if it cannot. A transaction that
 * sets it to {@code no} <i>opens a window</i>: its writes leave for the replicas at once. Setting
 * it back <i>closes</i> the window, and the reply to that comes after the sync, unless another
 * window opens later in the same pass.
 *
 * <h2>Why a confirmed write is on the master's disk</h2>
 *
 * <ol>
 *   <li><b>A window opens only once the previous one is synced.</b> Windows are opened on one
 *       connection ({@link WindowOpener}), and only after the reply to its own closing. It first
 *       closes the connections of earlier openers, so their late commands never run. A promotion
 *       does the same, since the new epoch may have no opener.
 *   <li><b>So the reply to any closing proves the sync of all earlier passes.</b> Its pass either
 *       ends with a sync, or opens a window, which by the first rule follows one.
 *   <li><b>Every round trip of every node closes after its {@code WAIT}</b> ({@code
 *       MajorityAcknowledgement}). That is a later pass than its writes, since a replica has
 *       acknowledged them. A master without replicas gets no windows, and neither does one whose
 *       cluster has a node of an earlier release. Nobody depends on the opener staying alive.
 *   <li><b>No rewrite begins in a window.</b> It would move on to a new file and leave the old
 *       one's sync to a background thread. The opening suspends automatic rewrites, and only a
 *       closing resumes them. The opener denies {@code BGREWRITEAOF} to all users, and then checks
 *       that none is scheduled. Whoever needs a rewrite seals the server or displaces the opener.
 *       This assumes that no operator changes that setting or the permissions of a running master.
 * </ol>
 *
 * <p>A write that fails in a window, as on a full disk, stays in Redis's buffer. The closing then
 * stores it or ends the process without a reply.
 *
 * <h2>Why elections can trust what they see</h2>
 *
 * <ol>
 *   <li><b>A probe closes after it has read a position</b>, and reports that position only then. So
 *       floors and votes are on disk. A power cut in a window loses only unconfirmed writes above
 *       the floor, like one during a sync. A replica may have them, but a restarted master is
 *       sealed.
 *   <li><b>A replica never has a window.</b> The opening contains a write, so a sealed server
 *       refuses all of it, and the seal closes a window that was open.
 * </ol>
 *
 * <p>{@code SyncWindowCases} checks Redis's part of this on each version that gets windows, and the
 * failover simulation breaks each rule in turn.
 */
public final class FsyncWindow {
  /** A window adds {@link #SUSPENDED} to this setting, so the operator's value is never lost. */
  public static final String REWRITE_SIZE = "auto-aof-rewrite-min-size";

  private static final long SUSPENDED = 1L << 62;
  private static final String OPENER = "selaras-window";

  /** Leaves it to the opener, or else to a probe, to resume automatic rewrites. */
  public static final List<String> CLOSE = List.of("CONFIG", "SET", "appendfsync", "always");

  /** Changes nothing, but makes a replica refuse the transaction that contains it. */
  static final List<String> ONLY_ON_A_MASTER = List.of("HDEL", "selaras:window", "");

  private FsyncWindow() {}

  /** Returns whether a value of {@link #REWRITE_SIZE} shows a window that may still be open. */
  public static boolean isSuspended(long rewriteSize) {
    return rewriteSize >= SUSPENDED;
  }

  /** Returns the operator's part of a value of {@link #REWRITE_SIZE}. */
  public static long configured(long rewriteSize) {
    return rewriteSize & ~SUSPENDED;
  }

  public static List<String> open(long rewriteSize) {
    return settings("no", rewriteSize | SUSPENDED);
  }

  /** Returns the command that closes a window and resumes automatic rewrites. */
  public static List<String> closeAndResume(long rewriteSize) {
    return settings("always", configured(rewriteSize));
  }

  private static List<String> settings(String policy, long rewriteSize) {
    return List.of("CONFIG", "SET", "appendfsync", policy, REWRITE_SIZE, "" + rewriteSize);
  }

  /** Makes this connection the only one that may open windows, and syncs what another has left. */
  public static void take(ControlChannel server) {
    server.takeName(OPENER);
    List<List<String>> commands = new ArrayList<>();
    commands.add(List.of("MULTI"));
    commands.add(ONLY_ON_A_MASTER);
    commands.add(CLOSE);
    for (Object user : (List<?>) server.ask("ACL", "USERS")) {
      commands.add(List.of("ACL", "SETUSER", (String) user, "-bgrewriteaof"));
    }
    commands.add(List.of("EXEC"));
    ((List<?>) server.send(commands).getLast()).forEach(ControlChannel::requireSuccess);
  }

  /** Ends the connection of any opener. */
  public static void dismissOpener(ControlChannel server) {
    server.closeOthers(OPENER);
  }

  /**
   * Closes the last window of a server that can get no other, and allows rewrites again. An
   * operator's wrong {@code appendfsync} stays for the probes to report.
   */
  public static void end(ControlChannel server) {
    long rewriteSize = Long.parseLong(server.setting(REWRITE_SIZE));
    if (isSuspended(rewriteSize)) {
      server.send(List.of(closeAndResume(rewriteSize)));
    }
    server.ask("ACL", "SETUSER", (String) server.ask("ACL", "WHOAMI"), "+bgrewriteaof");
  }

  /** Begins a rewrite on a server of any role. A round trip of its opener may fail. */
  public static void rewrite(ControlChannel server) {
    server.takeName(OPENER);
    end(server);
    server.send(List.of(List.of("BGREWRITEAOF"), List.of("CLIENT", "SETNAME", "")));
  }
}
