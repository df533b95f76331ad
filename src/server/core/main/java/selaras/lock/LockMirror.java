package selaras.lock;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import selaras.async.Background;
import selaras.async.ReportedFailure;
import selaras.async.Rounds;
import selaras.async.Task;
import selaras.consensus.Consensus;
import selaras.consensus.ConsensusView;
import selaras.lock.table.ResourceView;

/**
 * Keeps a mirror of the lock table outside of the nodes, for tools that monitor the locks or look
 * up later what was held. The nodes do not read the mirror, and no lock request waits for it.
 *
 * <p>Every node has a mirror writer, but only the one on the leader writes. Each round writes what
 * has changed since the last one. If the mirror is not as the last round left it, because the store
 * failed or lost it or another node led meanwhile, a new mirror is written beside the old one and
 * then replaces it. Renewals are not written: the mirror shows the end of a lease as it was when
 * the holders or the queue of the resource last changed.
 *
 * <p>It reads the table page by page, so that the log never waits long. While the store fails, the
 * writer tries again every second. It logs the first failure and the recovery.
 */
public final class LockMirror implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LockMirror.class.getName());

  /** The maximum number of resources that are read and sent at once. */
  static final int PAGE = 200;

  private static final Duration RETRY = Duration.ofSeconds(1);

  /** While nothing changes, one of this many rounds checks the store. */
  static final int IDLE_ROUNDS = 10;

  private final Consensus consensus;
  private final ReplicatedLocks locks;
  private final EventLog events;
  private final MirrorStore store;
  private final Background background = Background.serial();

  /**
   * The resources in the mirror that are delayed after an expiry. The end of a delay causes no
   * event, so later rounds read them again.
   */
  private final Set<String> delayed = new LinkedHashSet<>();

  /** What the mirror shows; unknown after a failure, and while another node leads. */
  private MirrorStore.AsOf written = MirrorStore.AsOf.NEVER;

  /** The position of the last event whose resources are in the mirror. */
  private EventId seen = EventId.BEGINNING;

  private boolean failing;
  private int idleRounds;

  /**
   * @param events names the resources that have changed; has to be a listener of the locks
   */
  public LockMirror(
      Consensus consensus, ReplicatedLocks locks, EventLog events, MirrorStore store) {
    this.consensus = consensus;
    this.locks = locks;
    this.events = events;
    this.store = store;
  }

  /**
   * Starts the rounds. May be called only once.
   *
   * @param interval the time between two rounds; zero if there is no mirror
   */
  public void start(Duration interval) {
    if (!interval.isZero()) {
      Duration idleTime = interval.multipliedBy(IDLE_ROUNDS - 1);
      new Rounds(
              Task.LOCK_MIRROR,
              () -> failing ? RETRY : interval,
              () -> roundAndRest(idleTime),
              background)
          .wake();
    }
  }

  private boolean roundAndRest(Duration idleTime) {
    EventId before = events.last();
    round();
    try {
      if (!failing && isTimeless()) {
        // only an event can change the mirror now, so the idle rounds need not run
        events.after(before, 1, idleTime);
        idleRounds = IDLE_ROUNDS - 1;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  /** Returns whether nothing in the mirror depends on the log time. */
  private boolean isTimeless() {
    return delayed.isEmpty() && locks.nextDeadline().isEmpty();
  }

  /** Updates the mirror, if this node leads. */
  void round() {
    try {
      if (consensus.leaderMillis().isEmpty()) {
        written = MirrorStore.AsOf.NEVER;
        failing = false;
        return;
      }
      // The term is read before leadership is checked again. A node that leads by then has this
      // term or a later one. A term that is too old does no harm, since the later one wins.
      ConsensusView view = consensus.view();
      if (consensus.leaderMillis().isPresent()) {
        bringUpTo(new MirrorStore.AsOf(view.term(), view.appliedIndex(), locks.now()));
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      failed(ReportedFailure.needsWarning(e) ? Level.WARNING : Level.INFO, e.getMessage());
    }
  }

  /**
   * Writes the changes. While nothing changes, most rounds do not call the store, and some check
   * whether the mirror is complete.
   */
  private void bringUpTo(MirrorStore.AsOf applied) throws InterruptedException {
    Optional<Set<String>> changed =
        written.term() == applied.term() ? changedResources() : Optional.empty();
    boolean isUnchanged = changed.filter(Set::isEmpty).isPresent();
    // The log notes each write to Redis. Mirroring that entry would cause the next one, for ever.
    MirrorStore.AsOf now = isUnchanged && isTimeless() ? written : applied;
    boolean isIdle = isUnchanged && now.equals(written);
    idleRounds = isIdle ? idleRounds + 1 : 0;
    if (idleRounds % IDLE_ROUNDS != 0) {
      return;
    }
    if ((changed.isPresent() && change(now, changed.get())) || replace(now)) {
      written = now;
      succeeded();
    } else {
      failed(Level.WARNING, "another node leads in a later term, or part of a new mirror was lost");
    }
  }

  /**
   * Returns the resources that have changed since the last round, the earliest change first; empty
   * if some events since then are missing.
   */
  private Optional<Set<String>> changedResources() throws InterruptedException {
    Set<String> names = new LinkedHashSet<>();
    EventLog.Page page;
    do {
      page = events.after(seen, PAGE, Duration.ZERO);
      if (page.missed()) {
        return Optional.empty();
      }
      page.entries().forEach(e -> e.event().wants().forEach(want -> names.add(want.resource())));
      seen = page.last();
    } while (!page.entries().isEmpty());
    return Optional.of(names);
  }

  private boolean change(MirrorStore.AsOf now, Set<String> changed) {
    List<String> names = new ArrayList<>(changed);
    names.addAll(someDelayed());
    int from = 0;
    do {
      int to = Math.min(from + PAGE, names.size());
      MirrorStore.Page page = page(names.subList(from, to));
      // only the last page has the new index; without changes it is a single empty page
      if (!store.change(to < names.size() ? written : now, page)) {
        return false;
      }
      noteDelayed(page);
      from = to;
    } while (from < names.size());
    return true;
  }

  private boolean replace(MirrorStore.AsOf now) {
    seen = events.last();
    delayed.clear();
    MirrorStore.Draft draft = store.draft(now.term());
    String after = "";
    for (MirrorStore.Page page; !(page = pageAfter(after)).isEmpty(); ) {
      if (!draft.add(page)) {
        return false;
      }
      noteDelayed(page);
      after = page.inUse().get(page.inUse().size() - 1).resource();
    }
    return draft.publish(now);
  }

  private MirrorStore.Page page(List<String> names) {
    return locks.look(views -> {
      List<ResourceView> inUse = new ArrayList<>();
      List<String> free = new ArrayList<>();
      for (String name : names) {
        Optional<ResourceView> view = views.resource(name);
        view.ifPresentOrElse(inUse::add, () -> free.add(name));
      }
      return new MirrorStore.Page(locks.now(), inUse, free);
    });
  }

  private MirrorStore.Page pageAfter(String name) {
    return locks.look(views ->
        new MirrorStore.Page(locks.now(), views.resources("", name, PAGE).resources(), List.of()));
  }

  /** Removes and returns the delayed resources that were read longest ago, at most one page. */
  private List<String> someDelayed() {
    List<String> some = delayed.stream().limit(PAGE).toList();
    some.forEach(delayed::remove);
    return some;
  }

  private void noteDelayed(MirrorStore.Page page) {
    for (ResourceView view : page.inUse()) {
      if (view.delayMillis() > 0) {
        delayed.add(view.resource());
      }
    }
  }

  private void succeeded() {
    if (failing) {
      LOG.log(Level.INFO, "the mirror of the locks is complete again");
    }
    failing = false;
  }

  private void failed(Level level, String why) {
    written = MirrorStore.AsOf.NEVER;
    if (!failing && !background.isClosed()) {
      LOG.log(level, "the mirror of the locks is not written: " + why);
    }
    failing = true;
  }

  @Override
  public void close() {
    background.closeGently();
  }
}
