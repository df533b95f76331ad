package selaras.access;

import static selaras.access.TokenBoard.Section.DIGESTS;
import static selaras.access.TokenBoard.Section.REVOKED;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import selaras.cluster.NodeId;

/**
 * Spreads revocations between the nodes, and finds nodes whose tokens or permissions differ from
 * this one's. Every node writes back what the board lacks, so a revocation lasts as long as the
 * board or any one node has it. Thread-safe.
 */
public final class TokenSync {
  private final NodeId self;
  private final Tokens tokens;
  private final Revocations revocations;
  private final TokenBoard board;
  private final Supplier<Collection<NodeId>> members;
  private final CountDownLatch caughtUp = new CountDownLatch(1);
  private volatile List<String> differing = List.of();
  private volatile List<?> exchanged = List.of();

  public TokenSync(
      NodeId self,
      Tokens tokens,
      Revocations revocations,
      TokenBoard board,
      Supplier<Collection<NodeId>> members) {
    this.self = self;
    this.tokens = tokens;
    this.revocations = revocations;
    this.board = board;
    this.members = members;
  }

  /** Revokes tokens on this node at once, and on each of the others at its next exchange. */
  public void revoke(Map<String, Long> expiries) {
    revocations.merge(expiries);
    exchange();
  }

  /**
   * Returns whether this node's tokens, its revocations or the members have changed since the
   * latest exchange.
   */
  public boolean hasNews() {
    return !exchanged.equals(List.of(tokens.digest(), digestOfRevocations(), memberNames()));
  }

  /** Reads the board, and writes only what has changed. */
  public void exchange() {
    try {
      exchangeRevocations();
    } finally {
      revocations.save(); // last, so that a failing disk cannot keep them from the other nodes
    }
    String ofTokens = tokens.digest();
    String ofRevocations = digestOfRevocations();
    String own = ofTokens + " " + ofRevocations;
    Map<String, String> digests = new HashMap<>(board.read(DIGESTS));
    if (!own.equals(digests.remove(self.value()))) {
      board.put(DIGESTS, self.value(), own);
    }
    List<String> names = memberNames();
    exchanged = List.of(ofTokens, ofRevocations, names);
    differing =
        names.stream().filter(it -> !digests.getOrDefault(it, own).startsWith(ofTokens)).toList();
    digests.keySet().stream()
        .filter(it -> !names.contains(it))
        .forEach(it -> board.remove(DIGESTS, it));
  }

  private void exchangeRevocations() {
    Map<String, Long> shared = new HashMap<>();
    board.read(REVOKED).forEach((id, expiry) -> shared.put(id, Long.valueOf(expiry)));
    revocations.mergeShared(shared);
    caughtUp.countDown();
    Map<String, Long> known = revocations.all();
    known.forEach((id, expiry) -> {
      if (!expiry.equals(shared.remove(id))) {
        board.put(REVOKED, id, expiry.toString());
      }
    });
    if (!shared.isEmpty() && othersHaveTheSameList()) {
      shared.keySet().forEach(expired -> board.remove(REVOKED, expired));
    }
  }

  /** This node's clock alone must not withdraw a revocation, since it may be ahead. */
  private boolean othersHaveTheSameList() {
    String own = digestOfRevocations();
    return board.read(DIGESTS).entrySet().stream()
        .allMatch(it -> it.getKey().equals(self.value()) || it.getValue().endsWith(own));
  }

  /** Waits until this node knows what was revoked while it was down. Returns false on a timeout. */
  public boolean awaitRevocations(Duration timeout) throws InterruptedException {
    return caughtUp.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns the members whose tokens differed at the latest exchange. Never blocks. */
  public List<String> differingMembers() {
    return differing;
  }

  /** Returns the members that have not yet saved the same revocations as this node. Blocks. */
  public List<String> pendingMembers() {
    Map<String, String> digests = board.read(DIGESTS);
    String own = digestOfRevocations();
    return memberNames().stream()
        .filter(it -> !digests.getOrDefault(it, "").endsWith(own))
        .toList();
  }

  private List<String> memberNames() {
    return members.get().stream().map(NodeId::value).sorted().toList();
  }

  private String digestOfRevocations() {
    return Sha256.ofSet(revocations.all().keySet().stream());
  }
}
