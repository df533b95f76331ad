package selaras.consensus.ratis.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import selaras.cluster.NodeId;
import selaras.consensus.DiskRecord;
import selaras.consensus.DiskRecord.Stage;
import selaras.consensus.trust.History;
import selaras.damage.Damage;
import selaras.damage.Damage.Kind;
import selaras.damage.DurableFiles;
import selaras.damage.Evidence;
import selaras.damage.Incident;
import selaras.damage.UnknownFormatException;

/** The Raft state in {@code raft.dir}: verifies it, and sets it aside if it is damaged. */
public final class RaftDirectory {
  private static final System.Logger LOG = System.getLogger(RaftDirectory.class.getName());

  /** Asks the other nodes whether a log with intact files has to be given up. */
  public interface SecondOpinion {
    Optional<Damage> on(Set<NodeId> members, History history, SyncMark end);
  }

  private final Layout layout;
  private final Evidence evidence;
  private final boolean hasPeers;

  /** Exists from before the files are set aside until the node has left its old place. */
  private final Path rejoining;

  private SyncMark opened = SyncMark.NONE;

  /**
   * @param stateDir the Raft group's directory within {@code raft.dir}
   */
  public RaftDirectory(Path stateDir, boolean hasPeers) {
    this.layout = new Layout(stateDir);
    this.evidence = new Evidence(stateDir.resolveSibling(Evidence.FOLDER));
    this.rejoining = stateDir.resolveSibling("rejoining");
    this.hasPeers = hasPeers;
  }

  /**
   * Prepares the files for Ratis. Returns the record of an empty disk if they had to be set aside.
   *
   * @throws IOException also if they are damaged and no peer exists; they are unchanged then
   */
  public DiskFile open(SecondOpinion peers) throws IOException {
    Files.createDirectories(layout.dir());
    try (FileChannel lock = FileChannel.open(layout.lock(), CREATE, WRITE)) {
      if (lock.tryLock() == null) {
        throw new IOException("another process uses " + layout.dir());
      }
      Optional<Damage> damage = recover(peers);
      if (damage.isPresent()) {
        setAside(damage.get());
      }
    }
    DiskFile disk = DiskFile.open(layout.dir());
    if (disk.current().stage() == Stage.NEW) {
      if (mustRejoin()) {
        requirePeers("its files are in " + evidence.directory());
      }
      opened = SyncMark.NONE;
      MarkFile.create(layout, opened);
    }
    return disk;
  }

  private Optional<Damage> recover(SecondOpinion peers) throws IOException {
    StoredSnapshots.undoInterruptedInstallation(layout);
    Recovery recovery;
    try {
      recovery = Rereading.of(() -> new Recovery(layout, evidence, hasPeers));
    } catch (UnknownFormatException e) {
      throw e;
    } catch (IOException e) {
      return Optional.of(Damage.of(Kind.RAFT_LOG, DamagedException.findingOf(e)));
    }
    Inspection found = recovery.found;
    SyncMark end = found.toMark(false);
    Optional<Damage> damage =
        peers.on(found.members(), new History(end.commits(), found.log::fingerprint), end);
    if (damage.isEmpty()) {
      opened = recovery.run();
    }
    return damage;
  }

  /** Returns whether an empty disk replaces damaged files, so that it must found no cluster. */
  public boolean mustRejoin() {
    return Files.exists(rejoining);
  }

  /** Returns whether {@code cluster.nodes} names a node from which this one could be refilled. */
  public boolean hasPeers() {
    return hasPeers;
  }

  /** Opens the mark, just before Ratis starts. */
  public MarkFile begin(DiskRecord disk) throws IOException {
    DurableFiles.delete(rejoining);
    if (!opened.isUncertain()) {
      DurableFiles.delete(waiver());
    }
    return new MarkFile(layout, opened.on(disk));
  }

  /** Moves the whole state to the evidence in one step. Ratis must not be running. */
  public void setAside(Damage damage) throws IOException {
    requirePeers(damage.cause());
    DurableFiles.replace(rejoining, new byte[0]);
    try (Incident incident = evidence.open(damage.kind(), damage.cause())) {
      incident.move(layout.dir());
      LOG.log(
          Level.ERROR,
          damage.cause()
              + "; the Raft files were moved to "
              + incident.path()
              + ", and this node has no vote until the others have refilled it");
    }
  }

  private void requirePeers(String finding) throws IOException {
    if (!hasPeers) {
      throw new IOException(
          "the Raft state in "
              + layout.dir()
              + " is damaged: "
              + finding
              + "; cluster.nodes names no other node that could repair it, so put the files back"
              + " or restore a backup");
    }
  }

  /**
   * Checks the files while Ratis runs. Its renames and purges can cause a finding that does not
   * last.
   *
   * @param snapshotIndex the index of the snapshot that Ratis would send to a follower
   */
  public Optional<String> check(SyncMark mark, long snapshotIndex) throws IOException {
    Inspection found;
    try {
      found = new Inspection(layout, Optional.of(mark));
    } catch (IOException e) {
      return Optional.of(DamagedException.findingOf(e));
    }
    Recovery.discard(found.snapshots.spoiled(), evidence);
    if (found.snapshots.latest().index() < snapshotIndex) {
      return Optional.of("the latest snapshot is missing");
    }
    return found.isOvertaken()
        ? Optional.of("the log has lost synced entries after entry " + found.log.last().index())
        : Optional.empty();
  }

  /** Deletes snapshots that arrived damaged. Ratis would keep one for each attempt. */
  public void deleteRejectedSnapshots() throws IOException {
    for (Path attempt : Layout.list(layout.arrivingSnapshots(), Pattern.compile("snapshot-.*"))) {
      for (Path file : Layout.list(attempt, Pattern.compile(".*\\.corrupt.*"))) {
        Files.deleteIfExists(file);
        Files.deleteIfExists(attempt);
      }
    }
  }

  /** Makes a vote survive a power cut. Ratis renames its file, but does not sync the directory. */
  public void syncVote() throws IOException {
    DurableFiles.syncIfPresent(layout.log());
  }

  /** Does the same for a snapshot from the leader, which counts as confirmed entries. */
  public void syncSnapshot() throws IOException {
    layout.sync();
  }

  /** Returns the file by which an operator lets an uncertain log vote. */
  public Path waiver() {
    return layout.dir().resolveSibling("accept-loss");
  }

  /** Returns whether a disk that has been in use fails, as opposed to being set up wrongly. */
  public boolean isFailing(IOException cause, int neededBytes) {
    return !(cause instanceof AccessDeniedException)
        && Files.exists(layout.vote())
        && !accepts(neededBytes);
  }

  /** Returns whether the disk can store and sync a file of this size. */
  public boolean accepts(int bytes) {
    Path probe = layout.dir().resolveSibling("write-probe");
    ByteBuffer block = ByteBuffer.allocate(1 << 16);
    try {
      DurableFiles.replace(
          probe,
          out -> {
            for (long offset = 0; offset < bytes; offset += block.capacity()) {
              DurableFiles.write(out, block.clear(), offset);
            }
          });
      return DurableFiles.delete(probe);
    } catch (IOException e) {
      return false;
    }
  }
}
