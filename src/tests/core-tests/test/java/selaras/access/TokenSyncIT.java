package selaras.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import selaras.access.redis.RedisTokenBoard;
import selaras.cluster.NodeId;
import selaras.damage.Damages;
import selaras.damage.Mutilation;
import selaras.store.StoreUnavailableException;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;
import selaras.testing.neighbour.RealRedis;

final class TokenSyncIT {
  private static final List<NodeId> MEMBERS = List.of(new NodeId("one"), new NodeId("two"));
  private static final String LEAKED = "shop limited " + Sha256.of("leaked");
  private static final String RULE = "shop may send to queue mails";
  private static final Map<String, Long> FOREVER = Map.of(Sha256.of("leaked"), Long.MAX_VALUE);

  private final RealRedis redis = RealRedis.inMemory();
  private final RedisStore store =
      new RedisStore(new RedisSettings(redis.uri(), Duration.ofSeconds(5), 2), Runnable::run);
  private final TokenBoard board = new RedisTokenBoard(store);
  private final Damages damages = new Damages();
  @TempDir private Path disks;
  private long now;

  private record Node(CachedTokens tokens, TokenSync sync) {}

  private Node start(String name, String... lines) throws IOException {
    var revocations =
        new Revocations(Files.createDirectories(disks.resolve(name)), () -> now, damages);
    List<Tokens> kinds = List.of(new StaticTokens(name, List.of(lines)));
    var tokens = new CachedTokens(kinds, revocations::all, 9, Duration.ofHours(1), () -> now);
    return new Node(
        tokens, new TokenSync(new NodeId(name), tokens, revocations, board, () -> MEMBERS));
  }

  @AfterEach
  void close() {
    store.close();
    redis.close();
  }

  @Test
  void revocation_reachesACachedTokenOnAnotherNode_evenIfRedisIsFull() throws IOException {
    Node one = start("one", LEAKED);
    Node two = start("two", LEAKED);
    one.sync.exchange();
    assertThat(two.tokens.find("leaked")).isPresent();
    redis.fill();

    one.sync.revoke(FOREVER);
    assertThat(one.sync.pendingMembers()).containsExactly("two");
    two.sync.exchange();

    assertThat(two.tokens.find("leaked")).isEmpty();
    assertThat(one.sync.pendingMembers()).isEmpty();
  }

  @Test
  void revocation_thatHasNotReachedRedis_isNews() throws IOException {
    Node one = start("one", LEAKED);
    one.sync.exchange();
    assertThat(one.sync.hasNews()).isFalse();
    redis.kill();

    assertThatThrownBy(() -> one.sync.revoke(FOREVER))
        .isInstanceOf(StoreUnavailableException.class);
    assertThat(one.sync.hasNews()).isTrue();
  }

  @Test
  void revocation_outlastsARestartWithTheOldFile_andAnEmptyRedis() throws IOException {
    start("one", LEAKED).sync.revoke(FOREVER);
    store.call(it -> it.flushAll());

    Node restarted = start("one", LEAKED);
    assertThat(restarted.tokens.find("leaked")).isEmpty();
    restarted.sync.exchange();
    Node late = start("two", LEAKED);
    late.sync.exchange();
    assertThat(late.tokens.find("leaked")).isEmpty();
  }

  @Test
  void revocation_isForgotten_onceItsTokenHasExpired() throws IOException {
    Node one = start("one");
    one.sync.revoke(Map.of(Sha256.of("jwt"), 10L));
    assertThat(board.read(TokenBoard.Section.REVOKED)).hasSize(1);
    now = 11;
    one.sync.exchange();

    assertThat(board.read(TokenBoard.Section.REVOKED)).isEmpty();
    assertThat(disks.resolve("one/revoked-tokens")).isEmptyFile();
  }

  @Test
  void startingNode_waitsForWhatWasRevokedWhileItWasDown() throws Exception {
    start("one", LEAKED).sync.revoke(FOREVER);
    Node two = start("two", LEAKED);
    assertThat(two.sync.awaitRevocations(Duration.ZERO)).isFalse();
    two.sync.exchange();
    assertThat(two.sync.awaitRevocations(Duration.ZERO)).isTrue();
    assertThat(two.tokens.find("leaked")).isEmpty();
  }

  @Test
  void revocation_spreadsFromANodeThatCannotSaveIt() throws IOException {
    Node one = start("one", LEAKED);
    Files.delete(disks.resolve("one"));
    assertThatThrownBy(() -> one.sync.revoke(FOREVER)).hasMessageContaining("cannot be written");
    Node two = start("two", LEAKED);
    two.sync.exchange();
    assertThat(two.tokens.find("leaked")).isEmpty();
    assertThat(two.sync.pendingMembers()).containsExactly("one");
  }

  @ParameterizedTest
  @EnumSource
  void damagedFile_admitsNobodyUntilItIsRepaired(Mutilation damage) throws IOException {
    String good = "admin operator " + Sha256.of("good");
    start("one").sync.revoke(FOREVER);
    damage.apply(disks.resolve("one/revoked-tokens"));
    new Revocations(disks.resolve("one"), () -> now, damages).save(); // a start without Redis

    Node one = start("one", LEAKED, good);
    assertThatThrownBy(() -> one.tokens.find("leaked"))
        .isInstanceOf(TokensUnavailableException.class);
    one.sync.exchange();

    for (Node node : List.of(one, start("one", LEAKED, good))) {
      assertThat(node.tokens.find("leaked")).isEmpty();
      assertThat(node.tokens.find("good")).isPresent();
    }
    damages.refresh();
    assertThat(damages.summary()).contains("file");
  }

  @Test
  void outdatedFile_isReportedAndRewrittenByTheRunningNode() throws IOException {
    Path file = disks.resolve("one/revoked-tokens");
    Node one = start("one");
    one.sync.revoke(Map.of(Sha256.of("earlier"), Long.MAX_VALUE));
    String outdated = Files.readString(file);
    one.sync.revoke(FOREVER);
    Files.writeString(file, outdated);
    one.sync.exchange();

    assertThat(start("one", LEAKED).tokens.find("leaked")).isEmpty();
    damages.refresh();
    assertThat(damages.all().getFirst().evidence().orElseThrow().resolve("revoked-tokens"))
        .hasContent(outdated);
  }

  @Test
  void fileWithoutAChecksum_getsOneThatEarlierReleasesReadAsExpired() throws IOException {
    Path file = Files.createDirectory(disks.resolve("one")).resolve("revoked-tokens");
    String entry = Sha256.of("leaked") + " " + Long.MAX_VALUE + "\n";
    Files.writeString(file, entry);
    Node one = start("one", LEAKED);
    assertThat(one.tokens.find("leaked")).isEmpty();
    one.sync.exchange();

    assertThat(file).content().matches("[0-9a-f]{64} 0\n" + entry);
    damages.refresh();
    assertThat(damages.all()).isEmpty();
  }

  @Test
  void clockThatIsAhead_withdrawsNoRevocation() throws IOException {
    Node one = start("one");
    one.sync.revoke(Map.of(Sha256.of("jwt"), 10L));
    now = 11;
    start("two").sync.exchange();
    assertThat(board.read(TokenBoard.Section.REVOKED)).hasSize(1);

    one.sync.exchange();
    assertThat(board.read(TokenBoard.Section.REVOKED)).isEmpty();
  }

  @Test
  void comparison_seesTokensAndPermissions_butNeitherOrderNorComments() throws IOException {
    start("one", LEAKED, RULE).sync.exchange();

    assertThat(differences("# the shop", RULE, "", LEAKED + " # old")).isEmpty();
    assertThat(differences(RULE)).containsExactly("one");
    assertThat(differences(LEAKED, RULE + "*")).containsExactly("one");
  }

  private List<String> differences(String... lines) throws IOException {
    TokenSync sync = start("two", lines).sync;
    sync.exchange();
    return sync.differingMembers();
  }
}
