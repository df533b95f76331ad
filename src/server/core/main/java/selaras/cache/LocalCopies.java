package selaras.cache;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import selaras.cluster.NodeId;

/**
 * The state of one node in the protocol that the package page describes: its copies, its calls in
 * flight, and the changes that it has heard of. The only outside method that it calls is {@link
 * Origin#leave}, and it never waits for a response or a message. So a test can run it one step at a
 * time.
 *
 * <p>A call to the origin is made between {@link #begin} and exactly one of {@link #loaded}, {@link
 * #writeAnswered}, {@link #foundAbsent} and {@link #ended}. Thread-safe; time comes from the given
 * clock.
 */
class LocalCopies implements Invalidations {
  private final String self;
  private final CacheSettings settings;
  private final Origin origin;
  private final LongSupplier nanos;
  private final Counters counters = new Counters();
  private final LruCache<String, Copy> copies;
  private final LruCache<String, Boolean> invalid;
  private final Stripes stripes;

  /**
   * The number of the last change that this node has heard of in each partition. A message about a
   * change contains the number of the previous one; if that is another number, a message may be
   * missing. One thread writes.
   */
  private final AtomicLongArray heard;

  /** When the last copy expires. An expired copy is removed only once it is looked up. */
  private final AtomicLong lastExpiry;

  private final Proof proof;
  private final ProofRest rest;
  private final StrictWrites strictWrites;
  private final Watches watches;
  private final AtomicLong lastTicket = new AtomicLong();

  /**
   * {@code key|sender} of the last message about a change; empty after an invalidation. The
   * invalidation that follows such a message contains nothing new.
   */
  private String lastChange = "";

  LocalCopies(NodeId self, CacheSettings settings, Origin origin, LongSupplier nanos) {
    this.self = self.value();
    this.settings = settings;
    this.origin = origin;
    this.nanos = nanos;
    this.copies = new LruCache<>(settings.capacity());
    this.invalid = new LruCache<>(settings.capacity());
    this.stripes = new Stripes(settings.partitions());
    this.heard = new AtomicLongArray(settings.partitions().count());
    this.proof = new Proof(settings, nanos);
    this.lastExpiry = new AtomicLong(nanos.getAsLong());
    this.rest = new ProofRest(settings.maxSilence(), nanos);
    this.strictWrites = new StrictWrites(origin, settings.maxSilence(), this::limit);
    this.watches = new Watches(settings, proof, nanos, this::limit);
  }

  /** Returns the copy if it may be served, else null. */
  Copy get(String key) {
    long now = nanos.getAsLong();
    // check the proof before the copy: outdated copies are dropped before the proof is renewed
    if (!proof.holdsAt(now)) {
      return null;
    }
    Copy copy = copies.get(key);
    if (copy == null || !copy.isExpired(now)) {
      return copy;
    }
    dropIf(key, copy);
    return null;
  }

  /** Creates the ticket of a call; must be called before the call is sent to the origin. */
  Ticket begin(String key) {
    synchronized (stripes.lockOf(key)) {
      long number = lastTicket.incrementAndGet();
      var ticket = new Ticket(key, number, nanos.getAsLong(), proof.isConnected());
      stripes.add(ticket);
      return ticket;
    }
  }

  /** Returns whether a read that begins now may share the response to this call in flight. */
  boolean mayShare(Ticket ticket) {
    long now = nanos.getAsLong();
    // check the proof first, as for a hit: missed changes are recorded on the tickets before the
    // proof is renewed
    return proof.holdsAt(now)
        // no message is sent when a value expires
        && now - ticket.startedAtNanos <= settings.maxSilence().toNanos()
        && ticket.isCurrent()
        && ticket.holder() != Origin.NO_COPY;
  }

  /**
   * Ends a read that was answered. Stores the response as a copy unless it may be outdated.
   *
   * @return the state of the copy; I if none is stored
   */
  Mesi loaded(Ticket ticket, Origin.Loaded loaded) {
    synchronized (stripes.lockOf(ticket.key)) {
      return loaded.isAbsent() ? absent(ticket, loaded) : found(ticket, loaded);
    }
  }

  private Mesi found(Ticket ticket, Origin.Loaded loaded) {
    learnedVersion(ticket, loaded.version());
    if (loaded.state() == Mesi.I) {
      return Mesi.I;
    }
    if (!mayKeep(ticket, loaded.version(), loaded.sequence())) {
      return notKept(ticket);
    }
    long expiry = expiry(ticket, loaded.remainingMillis());
    Copy copy =
        ticket.asCopy(loaded.value(), loaded.version(), loaded.state(), expiry, loaded.sequence());
    return keep(ticket.key, mergedWithPresent(ticket.key, copy)).state();
  }

  private Mesi absent(Ticket ticket, Origin.Loaded loaded) {
    foundAbsent(ticket, loaded.sequence());
    if (!settings.absentAge().isZero() && ticket.mayKeepAbsence(loaded.sequence())) {
      long expiry = ticket.startedAtNanos + settings.absentAge().toNanos();
      keep(ticket.key, Copy.ofAbsence(loaded.version(), expiry, loaded.sequence()));
    }
    return Mesi.I;
  }

  /**
   * Ends a write or deletion whose response contains a version of the key, be it the new version or
   * the one that caused a conflict.
   *
   * @param sequence the change number
   * @param written the write, if it was carried out now and this node is the holder; else empty
   */
  void writeAnswered(Ticket ticket, long version, long sequence, Optional<Put> written) {
    synchronized (stripes.lockOf(ticket.key)) {
      learnedVersion(ticket, version);
      if (written.isPresent() && !mayKeep(ticket, version, sequence)) {
        notKept(ticket);
      } else if (written.isPresent()) {
        Put put = written.get();
        long expiry = expiry(ticket, put.ttlMillis().orElse(-1));
        keep(ticket.key, ticket.asCopy(put.value(), version, Mesi.M, expiry, sequence));
      }
    }
  }

  /**
   * Ends a call that found the key absent, and drops an older copy. After a write or deletion the
   * absence itself is not stored, because the origin may have repeated a remembered response.
   *
   * @param sequence the number of the last change that the response includes
   */
  void foundAbsent(Ticket ticket, long sequence) {
    synchronized (stripes.lockOf(ticket.key)) {
      stripes.remove(ticket);
      dropOlder(ticket.key, sequence);
    }
  }

  /** Ends a call that was refused, that failed, or whose outcome is unknown. */
  void ended(Ticket ticket) {
    synchronized (stripes.lockOf(ticket.key)) {
      stripes.remove(ticket);
    }
  }

  @Override
  public void confirmed(long atNanos, long[] made) {
    Map<Integer, Long> missed = new HashMap<>();
    for (int partition = 0; partition < made.length; partition++) {
      if (made[partition] > heard.get(partition)) {
        missed.put(partition, made[partition]);
      }
    }
    catchUp(missed);
    // no copy is left that was outdated at that time
    proof.renew(atNanos);
    watches.proofRenewed();
  }

  @Override
  public boolean rests(Supplier<CompletableFuture<Void>> renewal) {
    boolean hasCopies = copies.size() > 0 && lastExpiry.get() - nanos.getAsLong() >= 0;
    return rest.update(hasCopies || watches.count() > 0 || !proof.isConnected(), renewal);
  }

  @Override
  public void disconnected() {
    // The order matters: first new tickets can no longer store copies, then the old tickets cannot
    // either, and then all copies are dropped.
    proof.end();
    stripes.forEach(Ticket::invalidate);
    copies.clear().forEach(this::removeFromDirectory);
    invalid.clear();
    watches.allChanged();
    for (int partition = 0; partition < heard.length(); partition++) {
      heard.set(partition, 0);
    }
  }

  @Override
  public void changed(Change change) {
    int partition = settings.partitions().of(change.key());
    long last = heard.get(partition);
    if (change.before() >= last && change.sequence() > last) {
      catchUp(partition, change.before());
    } else {
      // the message is repeated or late, or the origin has lost changes that this node had heard of
      repair(Map.of(partition, Long.MAX_VALUE));
    }
    hear(partition, change.sequence());
    synchronized (stripes.lockOf(change.key())) {
      dropOlder(change.key(), change.sequence());
    }
    watches.changed(change.key());
    lastChange = change.key() + '|' + change.sender();
  }

  @Override
  public void written(String key, String sender) {
    boolean known = (key + '|' + sender).equals(lastChange);
    lastChange = "";
    if (sender.equals(self)) {
      return;
    }
    counters.invalidationsReceived.increment();
    if (!known) {
      synchronized (stripes.lockOf(key)) {
        stripes.of(key).forEach(Ticket::invalidate);
        dropOlder(key, Long.MAX_VALUE);
      }
      watches.changed(key);
    }
  }

  @Override
  public void read(String key, String reader) {
    if (reader.equals(self)) {
      return;
    }
    synchronized (stripes.lockOf(key)) {
      stripes.of(key).forEach(Ticket::markShared);
      copies.update(key, this::shared);
    }
  }

  @Override
  public CompletableFuture<Long> asked(int partition, long sequence) {
    catchUp(partition, sequence);
    long latest = heard.get(partition);
    return watches.whenPartitionIsCurrent(partition).thenApply(done -> latest);
  }

  @Override
  public void acknowledged(String node, int partition, long sequence) {
    strictWrites.acknowledged(node, partition, sequence);
  }

  @Override
  public long[] heard() {
    return IntStream.range(0, heard.length()).mapToLong(heard::get).toArray();
  }

  Counters counters() {
    return counters;
  }

  StrictWrites strictWrites() {
    return strictWrites;
  }

  Watches watches() {
    return watches;
  }

  /** Completes the future after this time, unless it is completed before. */
  void limit(CompletableFuture<Void> pending, long nanos) {
    pending.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS);
  }

  ProofRest rest() {
    return rest;
  }

  Proof proof() {
    return proof;
  }

  List<Map.Entry<String, Copy>> copies() {
    return copies.entries();
  }

  int size() {
    return copies.size();
  }

  Map<Mesi, Long> states() {
    Map<Mesi, Long> states = new EnumMap<>(Mesi.class);
    for (Mesi state : Mesi.values()) {
      states.put(state, 0L);
    }
    copies.entries().forEach(entry -> states.merge(entry.getValue().state(), 1L, Long::sum));
    states.put(Mesi.I, (long) invalid.size());
    return states;
  }

  private void catchUp(int partition, long sequence) {
    if (sequence > heard.get(partition)) {
      catchUp(Map.of(partition, sequence));
    }
  }

  /**
   * Repairs the partitions, and then treats all changes up to these numbers as heard. Messages
   * about them that have not arrived are not waited for.
   */
  private void catchUp(Map<Integer, Long> missed) {
    repair(missed);
    missed.forEach(this::hear);
  }

  private void hear(int partition, long sequence) {
    heard.set(partition, Math.max(heard.get(partition), sequence));
  }

  /**
   * Drops the copies that do not include these changes, and prevents responses that do not include
   * them from being stored. Handles all partitions together, because it has to visit every copy.
   */
  private void repair(Map<Integer, Long> missed) {
    if (missed.isEmpty() || !proof.isConnected()) {
      // without a connection there are no copies, and no response of a call in flight is stored
      return;
    }
    missed.forEach((partition, sequence) ->
        stripes.forEach(partition, ticket -> ticket.recordChange(sequence)));
    var dropped = copies.removeIf((key, copy) -> copy.sequence() < requiredSequence(missed, key));
    dropped.forEach(this::removeFromDirectory);
    missed.keySet().forEach(watches::partitionChanged);
    counters.repairs.add(missed.size());
    counters.repairDrops.add(dropped.size());
  }

  private long requiredSequence(Map<Integer, Long> missed, String key) {
    return missed.getOrDefault(settings.partitions().of(key), 0L);
  }

  /**
   * Handles a change of the key: drops a copy that does not include it, and prevents responses that
   * do not include it from being stored. The caller holds the lock of the key's stripe.
   */
  private void dropOlder(String key, long sequence) {
    stripes.of(key).forEach(ticket -> ticket.recordChange(sequence));
    Copy copy = copies.peek(key);
    if (copy != null && copy.sequence() < sequence) {
      copies.remove(key);
      countInvalid(copy);
      invalid.put(key, Boolean.TRUE);
    }
  }

  /**
   * Handles a version that the origin returned: ends the ticket, drops an older copy, and prevents
   * older responses from being stored.
   */
  private void learnedVersion(Ticket ticket, long version) {
    stripes.remove(ticket);
    stripes.of(ticket.key).forEach(other -> other.recordVersion(version));
    copies.update(ticket.key, copy -> copy.isOlderThan(version) ? countInvalid(copy) : copy);
  }

  /**
   * Returns whether the response may be stored as a copy. It may not if another call of this node
   * returned the same version and there is no copy any more: the eviction of that copy may have
   * removed the directory entry of this one too.
   */
  private boolean mayKeep(Ticket ticket, long version, long sequence) {
    boolean isGoneAgain = ticket.hasLearned(version) && copies.peek(ticket.key) == null;
    return ticket.mayKeep(version, sequence) && !isGoneAgain;
  }

  private Mesi notKept(Ticket ticket) {
    counters.notKept.increment();
    leaveUnlessHeld(ticket);
    return Mesi.I;
  }

  private long expiry(Ticket ticket, long remainingMillis) {
    return ticket.startedAtNanos + lifeNanos(remainingMillis);
  }

  /**
   * Returns for how long a copy may be served. The time counts from before the call was sent, and
   * is one millisecond shorter, because the origin's clock may have been anywhere within a
   * millisecond. So the copy never expires later than the value at the origin.
   */
  long lifeNanos(long remainingMillis) {
    long age = settings.maxAge().toMillis();
    long millis = remainingMillis < 0 ? age : Math.min(age, remainingMillis);
    return (millis - 1) * 1_000_000;
  }

  /**
   * Returns the loaded copy. If no other node has a copy, it has the state of the present copy of
   * the same version: a value that this node wrote stays in M.
   */
  private Copy mergedWithPresent(String key, Copy loaded) {
    Copy present = copies.peek(key);
    return loaded.state() == Mesi.E && present != null && present.version() == loaded.version()
        ? loaded.in(present.state())
        : loaded;
  }

  private Copy keep(String key, Copy copy) {
    lastExpiry.accumulateAndGet(copy.expiresAtNanos(), (last, its) -> its - last > 0 ? its : last);
    invalid.remove(key);
    Copy before = copies.peek(key);
    counters.transition(before == null ? Mesi.I : before.state(), copy.state());
    copies
        .put(key, copy)
        .ifPresent(evicted -> {
          counters.evictions.increment();
          removeFromDirectory(evicted);
        });
    return copy;
  }

  private Copy shared(Copy copy) {
    counters.transition(copy.state(), Mesi.S);
    return copy.in(Mesi.S);
  }

  /** Removes the copy unless another copy has replaced it. */
  private void dropIf(String key, Copy expired) {
    copies.update(key, copy -> copy == expired ? countInvalid(copy) : copy);
  }

  /** Counts the transition of a removed copy to I, and returns null. */
  private Copy countInvalid(Copy copy) {
    counters.transition(copy.state(), Mesi.I);
    return null;
  }

  /** Removes a dropped copy from the directory, where it is still entered. */
  private void removeFromDirectory(Map.Entry<String, Copy> entry) {
    countInvalid(entry.getValue());
    if (entry.getValue().ticket() != Origin.NO_COPY) {
      origin.leave(entry.getKey(), entry.getValue().ticket());
    }
  }

  /**
   * Removes the ticket from the directory, unless this node has another copy of the key or another
   * call for it in flight: the directory may have that copy under this ticket.
   */
  private void leaveUnlessHeld(Ticket ticket) {
    if (copies.peek(ticket.key) == null && stripes.of(ticket.key).isEmpty()) {
      origin.leave(ticket.key, ticket.number);
    }
  }
}
