package selaras.failover.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.Jedis;
import selaras.failover.Position;
import selaras.failover.node.ServerAccess;
import selaras.failover.rules.EpochHistory.Epoch;
import selaras.failover.rules.MasterRecord;
import selaras.failover.rules.ServerState;
import selaras.failover.rules.Step;
import selaras.failover.rules.Trust;
import selaras.store.redis.RedisSettings;
import selaras.store.redis.RedisStore;
import selaras.store.redis.ServerInfo;
import selaras.testing.Eventually;
import selaras.testing.neighbour.RealRedis;

/** Tests what the protocol assumes of Redis. */
final class RedisServerAccessIT {
  private final RealRedis first = RealRedis.sealed();
  private final RealRedis second = RealRedis.sealed();
  private final String one = "127.0.0.1:" + first.port();
  private final String two = "localhost:" + second.port();
  private final RedisSettings settings = new RedisSettings(first.uri(), Duration.ofSeconds(5), 1);
  private ServerAccess access = new RedisServerAccess(settings, Duration.ofSeconds(20));

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  private ServerAccess.Hold hold(String server) {
    ServerAccess.Hold hold = access.hold(server);
    hold.take(new Step.Hold(server));
    return hold;
  }

  @Test
  void hold_takenByAnother_refusesAllFurtherSteps() {
    try (ServerAccess.Hold former = hold(one);
        ServerAccess.Hold present = hold(one)) {
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> former.take(promotion(one, 1, 0)))
            .isInstanceOf(ServerAccess.UnreachableException.class);
      }
      assertThat(present.take(new Step.Hold(one)).replication())
          .isEqualTo(new ServerState.Sealed());
    }
  }

  @Test
  void promote_ofAFullServerAndThenForAnEarlierEpoch_keepsTheLaterEpoch() {
    first.fill();
    try (ServerAccess.Hold hold = hold(one)) {
      assertThat(hold.take(promotion(one, 5, 0)).position()).isEqualTo(new Position(5, 0));
      hold.take(new Step.Seal(one));
      assertThat(hold.take(promotion(one, 4, 0)).position()).isEqualTo(new Position(5, 0));
    }
  }

  @Test
  void isUnchanged_afterAPromotionOrAWrite_isFalse() {
    try (ServerAccess.Probe probe = access.probe(one);
        ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        Jedis direct = new Jedis(first.uri())) {
      probe.read();
      master.take(promotion(one, 1, 0));
      assertThat(probe.isUnchanged()).isFalse();
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds(
          "it rests with a replica",
          () ->
              direct.info().contains("state=online")
                  && probe.read().state().keys() > 0
                  && probe.isUnchanged());
      direct.publish("heartbeats", "1");
      assertThat(probe.isUnchanged()).isTrue();
      direct.hincrBy(RedisStore.POSITION_KEY, "counter", 1); // ends every round trip that writes
      assertThat(probe.isUnchanged()).isFalse();
    }
  }

  @Test
  void probe_ofABusyServer_getsTheOverdueReply() {
    Duration silence = Duration.ofSeconds(8);
    try (ServerAccess.Probe probe = new RedisServerAccess(settings, silence).probe(one);
        Jedis direct = new Jedis(first.uri())) {
      String run = probe.read().state().run();
      direct.clientPause(ServerAccess.timeoutWithin(silence).toMillis() + 500);
      assertThat(probe.read().state().run()).isEqualTo(run);
    }
  }

  @Test
  void promote_manyTimes_recordsTheLatestEpochs() {
    try (ServerAccess.Hold hold = hold(one);
        Jedis direct = new Jedis(first.uri())) {
      for (int epoch = 1; epoch < 150; epoch++) {
        hold.take(promotion(one, epoch, 0));
      }
      direct.hset("selaras:position", "counter", "42");
      assertThat(hold.take(promotion(one, 200, 0)).origin().history().epochs())
          .hasSizeBetween(50, 120)
          .endsWith(new Epoch(149, "run", 42), new Epoch(200, "run", Epoch.OPEN));
    }
  }

  @Test
  void probe_showsTheVerdictOnTheFiles_untilTheServerHasACopy() {
    second.kill();
    second.startWith("--cluster-config-file", "selaras-uncertain");
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two)) {
      assertThat(master.take(promotion(one, 1, 0)).origin().hasChecksums()).isFalse();
      assertThat(replica.take(new Step.Seal(two)).origin().trust()).isEqualTo(Trust.UNCERTAIN);
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is filled", () -> hasStored(replica.take(new Step.Hold(two)), 1));
      assertThat(replica.take(new Step.Seal(two)).origin().trust()).isEqualTo(Trust.IN_MEMORY);
    }
  }

  @Test
  void probe_ofAPositionWithoutTheFirstKey_showsDamage() {
    try (ServerAccess.Hold hold = hold(one);
        Jedis direct = new Jedis(first.uri())) {
      hold.take(promotion(one, 1, 0));
      direct.del(RedisProbe.MARKER);
    }
    first.kill();
    first.start();
    try (ServerAccess.Probe probe = access.probe(one)) {
      assertThat(probe.read().state().origin().trust()).isEqualTo(Trust.DAMAGED);
    }
  }

  @Test
  void probe_ordinaryRewriteIsOnDisk_butThatAfterAFullCopyIsNot() {
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two);
        Jedis direct = new Jedis(second.uri())) {
      master.take(promotion(one, 1, 0));
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is filled", () -> hasStored(probe.read().state(), 1));
      Eventually.holds("the master lists it", () -> lists(master.take(new Step.Hold(one))));

      probe.read();
      probe.read();
      direct.configSet("rdb-key-save-delay", "5000000");
      direct.bgrewriteaof();
      assertThat(probe.read().state().isOnDisk()).isTrue();

      // a history of its own, which only a full copy can replace
      replica.take(promotion(two, 1, 0));
      direct.set("own", "history");
      master.take(promotion(one, 2, 0));
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it has the copy", () -> direct.info().contains("master_link_status:up"));
      ServerState state = probe.read().state();
      assertThat(state.position().epoch()).isEqualTo(2);
      assertThat(state.isOnDisk()).isFalse();
      direct.configSet("appendonly", "no"); // ends the process that rewrites
    }
  }

  @Test
  void follow_masterWhoseCopyMayBeUnreadable_keepsTheDataAndResumesTheDisk() throws IOException {
    try (ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two);
        var newer = new MasterOfTheFuture()) {
      replica.take(promotion(two, 3, 0));
      replica.take(new Step.Follow(two, newer.address(), false));
      Eventually.holds("the copy fails", () -> isStopped(probe.read().state()));
      assertThat(replica.take(new Step.Seal(two)).position()).isEqualTo(new Position(3, 0));

      replica.take(new Step.ResumeDisk(two));
      Eventually.holds("it is on disk", () -> hasStored(probe.read().state(), 3));
    }
  }

  @Test
  void restart_afterACopyHasEmptiedTheMemory_bringsTheDataBack() throws IOException {
    try (ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two);
        var newer = new MasterOfTheFuture()) {
      replica.take(promotion(two, 3, 0));
      replica.take(new Step.Follow(two, newer.address(), true));
      Eventually.holds("the copy fails", () -> isStopped(probe.read().state()));
      assertThat(probe.read().state().position()).isEqualTo(Position.NONE);
      assertThatThrownBy(() -> replica.take(new Step.Restart(two)))
          .isInstanceOf(ServerAccess.UnreachableException.class);
    }
    Eventually.holds("it has ended", () -> !second.isAlive());
    second.start();
    try (ServerAccess.Probe probe = access.probe(two)) {
      assertThat(hasStored(probe.read().state(), 3)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void guard_ofAMaster_givesACopyOnlyToAReplicaWithTheSameGuard(boolean hasPassword) {
    Jedis direct = new Jedis(first.uri());
    if (hasPassword) {
      requirePassword("secret");
      direct.auth("secret");
    }
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two);
        direct) {
      replica.take(promotion(two, 1, 0));
      master.take(new Step.Guard(one, 2));
      master.take(new Step.Guard(one, 3));
      assertThat(master.take(promotion(one, 3, 3)).recovery())
          .isEqualTo(new ServerState.Recovery(3, 3));
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is refused", () -> hasRefused(direct, "sync"));
      followAgain(replica, 2);
      Eventually.holds("it is refused again", () -> hasRefused(direct, "AUTH"));
      assertThat(hasStored(probe.read().state(), 1)).isTrue();

      followAgain(replica, 3);
      Eventually.holds("it is filled", () -> hasStored(probe.read().state(), 3));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"user deleted", "user off", "masterauth", "all passwords"})
  void guard_thatAnOperatorHasBroken_isSeenAndMended(String change) {
    requirePassword("secret");
    for (RealRedis server : List.of(first, second)) {
      try (ServerAccess.Hold hold = hold(server == first ? one : two);
          Jedis direct = new Jedis(server.uri())) {
        hold.take(new Step.Guard(one, 2));
        direct.auth("secret");
        switch (change) {
          case "user deleted" -> direct.aclDelUser("selaras-replica-2");
          case "user off" -> direct.aclSetUser("selaras-replica-2", "off");
          case "masterauth" -> direct.configSet("masterauth", "other");
          default -> direct.configSet(Map.of("requirepass", "other", "masterauth", "other"));
        }
      }
    }
    logInWith(change.equals("all passwords") ? "other" : "secret");
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two)) {
      assertThat(probe.read().state().recovery().guarded()).isZero();
      assertThat(master.take(new Step.Guard(one, 2)).recovery().guarded()).isEqualTo(2);
      master.take(promotion(one, 2, 2));
      followAgain(replica, 2);
      Eventually.holds("it is filled", () -> hasStored(probe.read().state(), 2));
    }
  }

  @Test
  void guard_afterARestartOfAllServers_isGone() {
    for (RealRedis server : List.of(first, second)) {
      try (ServerAccess.Hold hold = hold(server == first ? one : two)) {
        hold.take(new Step.Guard(one, 2));
      }
      server.kill();
      server.start();
    }
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two)) {
      master.take(promotion(one, 3, 0));
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is filled", () -> hasStored(probe.read().state(), 3));
    }
  }

  private void followAgain(ServerAccess.Hold replica, long recovery) {
    replica.take(new Step.Seal(two));
    replica.take(new Step.Guard(two, recovery));
    replica.take(new Step.Follow(two, one, true));
  }

  private void requirePassword(String password) {
    for (RealRedis server : List.of(first, second)) {
      try (Jedis direct = new Jedis(server.uri())) {
        direct.configSet(Map.of("requirepass", password, "masterauth", password));
      }
    }
    logInWith(password);
  }

  private void logInWith(String password) {
    var login = new DefaultRedisCredentials(null, password);
    access =
        new RedisServerAccess(
            new RedisSettings(
                settings.form(),
                login,
                settings.tls(),
                settings.timeout(),
                1,
                settings.refresh(),
                0,
                0),
            Duration.ofSeconds(20));
  }

  private static boolean hasRefused(Jedis server, String command) {
    return server.aclLog().stream().anyMatch(entry -> entry.getObject().equalsIgnoreCase(command));
  }

  @Test
  void emptyDisk_ofAReplicaThatCouldContinueTheStream_deletesTheFilesAndTakesAFullCopy() {
    try (ServerAccess.Hold master = hold(one);
        ServerAccess.Hold replica = hold(two);
        ServerAccess.Probe probe = access.probe(two);
        Jedis source = new Jedis(first.uri());
        Jedis direct = new Jedis(second.uri())) {
      master.take(promotion(one, 1, 0));
      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is filled", () -> hasStored(probe.read().state(), 1));
      source.set("large", "x".repeat(100_000));
      Eventually.holds("it has the value", () -> direct.exists("large"));

      replica.take(new Step.Seal(two));
      ServerState emptied = replica.take(new Step.EmptyDisk(two));
      assertThat(emptied.replication()).isEqualTo(new ServerState.Sealed());
      assertThat(emptied.keys()).isZero();
      assertThatThrownBy(() -> direct.set("any", "")).hasMessageStartingWith("READONLY");
      Eventually.holds("the files are gone", () -> hasStored(probe.read().state(), 0));
      assertThat(ServerInfo.parse(direct.info()).number("aof_current_size")).isLessThan(1_000);

      replica.take(new Step.Follow(two, one, true));
      Eventually.holds("it is filled again", () -> hasStored(probe.read().state(), 1));
      assertThat(direct.exists("large")).isTrue();
    }
  }

  private static boolean isStopped(ServerState state) {
    return state.disk().persistence() == ServerState.Persistence.STOPPED;
  }

  private static boolean hasStored(ServerState state, long epoch) {
    return state.isOnDisk() && state.position().epoch() == epoch;
  }

  private boolean lists(ServerState master) {
    return ((ServerState.Master) master.replication()).replicas().contains(two);
  }

  @Test
  void probe_serverThatSyncsEverySecond_namesTheSetting() {
    try (ServerAccess.Probe probe = access.probe(one);
        Jedis direct = new Jedis(first.uri())) {
      direct.configSet("appendfsync", "everysec");
      ServerState state = probe.read().state();
      assertThat(state.wrongSetting()).contains("its setting appendfsync must be always");
      assertThat(state.isOnDisk()).isFalse();
    }
  }

  private static Step.Promote promotion(String server, long epoch, long recovered) {
    return new Step.Promote(new MasterRecord.Reign(epoch, server, "run", "ours"), recovered);
  }
}
