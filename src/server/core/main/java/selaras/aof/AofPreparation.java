package selaras.aof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import selaras.damage.Damage;
import selaras.damage.DurableFiles;
import selaras.damage.Evidence;
import selaras.damage.Incident;

/** Puts the files in order before Redis starts. It can be interrupted and repeated at any point. */
final class AofPreparation {
  private final AofDirectory directory;
  private final ChecksumFile store;
  private final boolean hasPeers;

  AofPreparation(AofDirectory directory, ChecksumFile store, boolean hasPeers) {
    this.directory = directory;
    this.store = store;
    this.hasPeers = hasPeers;
  }

  /** Returns the checksums of what Redis will load, or throws if it must not start. */
  AofChecksums run() throws IOException {
    directory.evidence().prepare();
    Optional<AofChecksums> recorded = store.read();
    if (recorded.isEmpty() && Files.exists(store.path())) {
      setChecksumsAside();
    }
    var refused = new RefusedCommand(directory);
    AofChecksums result;
    try {
      if (recorded.filter(it -> it.trust() != AofVerdict.VERIFIED).isPresent()
          && refused.showsDamage()) {
        throw new DamagedAofException(directory.folder(), "has a command that does not exist");
      }
      result = accept(AofInspection.of(directory, recorded.orElse(AofChecksums.UNKNOWN)));
    } catch (DamagedAofException e) {
      if (!hasPeers) {
        throw refusal(e);
      }
      result = setAside(e.getMessage());
    }
    refused.forget();
    return result;
  }

  private AofChecksums accept(AofInspection.Result found) throws IOException {
    if (!found.ends().isEmpty()) {
      keep(found.ends());
    }
    for (UncheckedEnd end : found.ends()) {
      end.writeAgain();
    }
    if (found.checksums().trust() != AofVerdict.VERIFIED && Files.exists(directory.folder())) {
      for (Path file : directory.files()) {
        DurableFiles.sync(file);
      }
      directory.syncNames();
    }
    save(found.checksums()); // before the cut, which leaves no trace of the doubt
    for (UncheckedEnd end : found.ends()) {
      if (end.isTorn()) {
        directory
            .log()
            .accept(end.cut() + "; they are kept in " + directory.evidence().directory());
      }
    }
    return found.checksums();
  }

  private void keep(List<UncheckedEnd> ends) throws IOException {
    String cause = "no checksum covered the end of " + ends.getFirst().path().getFileName();
    try (Incident incident = directory.evidence().open(Damage.Kind.TORN_END, cause)) {
      for (UncheckedEnd end : ends) {
        end.keepIn(incident);
      }
    }
  }

  /** Redis may start without checksums on a full disk, but never with wrong ones. */
  private void save(AofChecksums checksums) throws IOException {
    try {
      store.writeBoth(checksums);
    } catch (IOException e) {
      if (Files.exists(store.path())) {
        throw e;
      }
      directory.log().accept("cannot create " + store.path() + " yet: " + e.getMessage());
    }
  }

  private void setChecksumsAside() throws IOException {
    String cause = "the checksums of Redis's files are damaged";
    try (Incident incident = directory.evidence().open(Damage.Kind.FILE, cause)) {
      incident.move(store.path());
      directory.log().accept(cause + ", and were moved to " + incident.path());
    }
  }

  private AofChecksums setAside(String cause) throws IOException {
    try (Incident incident = directory.evidence().open(Damage.Kind.REDIS_FILES, cause)) {
      if (isFolderElsewhere()) {
        for (Path file : directory.files()) {
          incident.move(file);
        }
      } else {
        incident.move(directory.folder());
      }
      if (Files.exists(store.path())) {
        incident.copy(store.path());
      }
      directory
          .log()
          .accept(
              cause
                  + ". Redis starts empty and will be refilled; its files are in "
                  + incident.path());
    }
    save(AofChecksums.EMPTY);
    return AofChecksums.EMPTY;
  }

  /** A link or mount point has to stay where it is. */
  private boolean isFolderElsewhere() throws IOException {
    Path folder = directory.folder();
    return Files.isDirectory(folder)
        && (Files.isSymbolicLink(folder)
            || !Files.getAttribute(folder, "unix:dev")
                .equals(Files.getAttribute(directory.root(), "unix:dev")));
  }

  private IOException refusal(DamagedAofException damage) throws IOException {
    String cause = damage.getMessage() + ", and no other node can repair it";
    Evidence evidence = directory.evidence();
    List<Damage> reports = evidence.reports();
    if (reports.isEmpty() || !reports.getLast().cause().equals(cause)) {
      evidence.open(Damage.Kind.REDIS_FILES, cause).close();
    }
    return new IOException(
        cause
            + ". The files stay in "
            + directory.folder()
            + ". Restore a backup, or see docs/operating/failures.md#load-damaged-redis-files",
        damage);
  }
}
