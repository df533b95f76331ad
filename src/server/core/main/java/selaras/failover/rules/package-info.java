/**
 * The protocol by which the nodes choose the master of Redis. Redis stores and copies the data, and
 * the Raft log decides. The package is deterministic: it has no clock, no thread and no connection.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li><b>Epoch:</b> the reign of one run of one server as the master.
 *   <li><b>Voters:</b> the servers of which a majority must have each change. They change only when
 *       an epoch begins to serve.
 *   <li><b>Sealed:</b> a server that follows nobody and accepts no writes. Its data cannot change.
 *   <li><b>Hold:</b> the one connection by which a server is steered. Taking it closes the previous
 *       one, and a restart of the server ends it.
 *   <li><b>Floor:</b> a position that a voter was seen to have on its disk, noted in the log.
 * </ul>
 *
 * <h2>The life of an epoch</h2>
 *
 * <p>The {@link selaras.failover.rules.MasterRecord} in the log goes through three phases. While it
 * is <i>electing</i>, the leader seals the servers and reads their positions. It then names a
 * <i>chosen</i> master, promotes it and lets the others follow. When a majority has the new epoch
 * on disk, the record says <i>serving</i>. Nodes send calls only then.
 *
 * <h2>Why no acknowledged change is lost</h2>
 *
 * <ol>
 *   <li>Each round trip ends by raising the position. Its replies are passed on only when a
 *       majority of the voters has that position on disk ({@link
 *       selaras.failover.rules.MajorityProof}). That holds for reads too, since they may show a
 *       change that no majority has yet. The master is always part of that majority, although it
 *       may sync at the same time as the replicas; {@code selaras.store.redis.window.FsyncWindow}
 *       says why.
 *   <li>A server starts sealed, so a master that has lost data cannot pass the loss on.
 *   <li>A majority is sealed before its positions count. One of its servers has each acknowledged
 *       change, and the old master can gather no majority for another one.
 *   <li>The new master is not behind any server of such a majority, and writes its epoch before it
 *       serves ({@link selaras.failover.rules.Election}).
 *   <li>A server that is empty or below its floor has forgotten what it confirmed. It has no vote
 *       until it has been filled. A server with the data of another cluster has none either. One
 *       whose files are in doubt counts only if a loss is ruled out ({@link
 *       selaras.failover.rules.Ballot}).
 *   <li>A leader takes the hold of a server, then reads the log, and only then steers the server
 *       ({@link selaras.failover.rules.Steering}). A late command of a former leader finds its
 *       connection closed, and a former leader that connects again reads the newer record.
 *   <li>A replica keeps the address of its master, so it may have confirmed a later epoch of that
 *       master without being steered. Therefore a server is sealed before it gets another master,
 *       and never gets a master of an epoch before that of its data.
 *   <li>The voters change only when a majority of the new ones has the new epoch on disk.
 * </ol>
 *
 * <h2>Why a master serves again, and stays</h2>
 *
 * <ol>
 *   <li>Among the servers that may win, one is chosen that the others can copy, and those that have
 *       failed take turns ({@link selaras.failover.rules.Preference}).
 *   <li>A server that may not read a copy keeps its data while it tries, and tries only seldom once
 *       a copy has failed ({@link selaras.failover.rules.Replicas}). One that has dropped its data
 *       is restarted if no master fills it, since its disk still has them.
 *   <li>A master that fills nobody, or is much slower than the others, is replaced if another could
 *       win ({@link selaras.failover.rules.MasterReview}).
 *   <li>A seal counts only while the probes agree with it, so a corrected setting is seen. A server
 *       on which steps fail does not hold up the others ({@link selaras.failover.rules.Holds}).
 *   <li>An epoch that ends for new voters is followed by one that has them ({@link
 *       selaras.failover.rules.VoterChanges}).
 *   <li>A change that no fault forces is repeated only after a growing pause ({@link
 *       selaras.async.Attempts}).
 *   <li>A leader that reaches too few servers is replaced by a follower that reaches more ({@link
 *       selaras.consensus.roles.RoleRule}).
 *   <li>A replica without room for a copy gives up its files, if a majority without it has all that
 *       it has ({@link selaras.failover.rules.FullDisks}).
 * </ol>
 *
 * <p>A recovery gives changes up. The record and the data keep its epoch, and data from before it
 * are saved to a file before their server gets a master. A server that was only cut off still has a
 * master, which may by then be the new master or one of its replicas. So each server is
 * <i>guarded</i> before it gets data from after the recovery, and copies pass only between guarded
 * servers.
 *
 * <p>Time decides only when an election begins. A leader notes the floors once a second, so a disk
 * that is set back only to a time after the latest note is not recognized. If the log was set back
 * with it, {@link selaras.failover.rules.Rollbacks} limits the harm.
 */
package selaras.failover.rules;
