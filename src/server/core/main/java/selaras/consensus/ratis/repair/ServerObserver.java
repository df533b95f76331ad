package selaras.consensus.ratis.repair;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import selaras.consensus.ratis.storage.StoredMembers;

/** Follows what a Raft server does with its disk. No method may block. */
public interface ServerObserver {
  /** For a server whose files are thrown away. */
  ServerObserver NONE = new ServerObserver() {};

  /** Returns the server that receives the calls from other nodes. */
  default RaftServer screen(RaftServer server) {
    return server;
  }

  /** Called in order, after an entry has been applied or a snapshot has been loaded. */
  default void applied(TermIndex entry) {}

  /** Called for the first entry with commands in a term. */
  default void firstCommand(LogEntryProto entry) {}

  default void membersStored(StoredMembers members) {}

  /** Called when a follower needs a snapshot, or entries that cannot be read. */
  default void filesNeeded() {}

  /** Returns whether the files are damaged, and the other nodes cannot repair them yet. */
  default boolean awaitsRepair() {
    return false;
  }

  default void logFailed(Throwable cause) {}
}
