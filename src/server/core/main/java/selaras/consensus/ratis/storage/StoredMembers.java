package selaras.consensus.ratis.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import selaras.consensus.trust.LogPosition;

/**
 * Identifies the contents of {@code raft-meta.conf}, a copy of the last applied configuration entry
 * that has no checksum of its own.
 */
public record StoredMembers(long index, int checksum) {
  static final StoredMembers NONE = new StoredMembers(-1, 0);

  /** Ignores the order of the members, which changes when they come with a snapshot. */
  public static StoredMembers of(long index, RaftConfigurationProto members) {
    return new StoredMembers(
        index, RaftChecksums.of(text(members.getPeersList()) + text(members.getOldPeersList())));
  }

  static StoredMembers of(LogEntryProto entry) {
    return of(entry.getIndex(), entry.getConfigurationEntry());
  }

  private static String text(List<RaftPeerProto> peers) {
    return peers.stream()
        .map(peer ->
            String.join(
                " ",
                peer.getId().toStringUtf8(),
                peer.getAddress(),
                peer.getClientAddress(),
                Integer.toString(peer.getPriority()),
                Integer.toString(peer.getStartupRoleValue())))
        .sorted()
        .collect(Collectors.joining(",", "", ";"));
  }

  /** Reads the file, and compares it with the version that is known to be synced. */
  static Optional<LogEntryProto> read(Path file, StoredMembers synced, LogPosition snapshot)
      throws IOException {
    if (synced.equals(NONE) && Files.notExists(file)) {
      return Optional.empty();
    }
    LogEntryProto entry = parse(file);
    // while the log after the snapshot is replayed, Ratis writes older versions again
    boolean isOutdated = entry.getIndex() < synced.index && synced.index <= snapshot.index();
    // The members that came with a snapshot may be uncommitted, and a later leader's entry may take
    // their index. Such an entry has a term, and is compared with the log instead.
    boolean isInLog = entry.getTerm() != 0 && entry.getIndex() > snapshot.index();
    boolean hasChanged = !isInLog && entry.getIndex() == synced.index && !of(entry).equals(synced);
    if (isOutdated || hasChanged || entry.getConfigurationEntry().getPeersCount() == 0) {
      throw new DamagedException(file, "has lost the last list of members");
    }
    return Optional.of(entry);
  }

  private static LogEntryProto parse(Path file) throws IOException {
    try {
      return LogEntryProto.parseFrom(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      throw new DamagedException(file, "is missing");
    } catch (InvalidProtocolBufferException e) {
      throw new DamagedException(file, "is corrupt");
    }
  }
}
