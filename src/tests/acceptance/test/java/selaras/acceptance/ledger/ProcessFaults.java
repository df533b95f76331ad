package selaras.acceptance.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import selaras.acceptance.ledger.features.FeatureWorkload;
import selaras.testing.Eventually;
import selaras.testing.Pause;
import selaras.testing.cluster.Scrape;
import selaras.testing.http.Api;

/** Pauses, kills and stops processes. Those that stay dead are started again after the fault. */
final class ProcessFaults {
  private ProcessFaults() {}

  static Strike killRedis(Scene scene, Machine victim) {
    victim.redis().kill();
    scene.endure();
    return Strike.death(scene, victim, scene.name(victim));
  }

  static Strike pauseRedis(Scene scene, Machine victim) {
    victim.redis().pause();
    scene.endure();
    victim.redis().resume();
    return Strike.silence(scene, victim, scene.name(victim));
  }

  static Strike pauseMachine(Scene scene) {
    Machine victim = scene.mostlyMaster();
    victim.redis().pause();
    victim.pauseNode();
    scene.endure();
    victim.redis().resume();
    victim.resumeNode();
    return Strike.silence(scene, victim, scene.name(victim));
  }

  static Strike killMachine(Scene scene) {
    Machine victim = scene.master();
    victim.kill();
    scene.endure();
    return Strike.lossOfMachine(scene.name(victim));
  }

  static Strike pauseNodeBeyondLease(Scene scene) {
    Machine victim = scene.mostlyMaster();
    victim.pauseNode();
    Pause.of(FeatureWorkload.LEASE.plusMillis(500));
    victim.resumeNode();
    return Strike.lossOfMachine(scene.name(victim));
  }

  /** The master's node forwards. Others must take over both tasks before their owner returns. */
  static Strike killForwarderAndScheduler(Scene scene) {
    Machine owner = nodeThat(scene, FeatureWorkload::runsTheSchedules);
    scene.cluster().makeMaster(owner);
    scene.awaitFeatures().run();
    owner.killNode();
    scene.awaitFeatures().run();
    return owner == scene.master()
        ? Strike.lossOfMachine(scene.name(owner))
        : Strike.outage(owner + ", after it was made the master");
  }

  private static Machine nodeThat(Scene scene, Predicate<Scrape> ownsTask) {
    Cluster cluster = scene.cluster();
    // a scrape makes many round trips to Redis, so the timeout of a single call does not fit
    var api =
        new Api(node -> cluster.machines().get(node - 1).httpAddress(), Duration.ofSeconds(30));
    return Eventually.found(
        "one node owns the task",
        Duration.ofMinutes(1),
        () -> {
          List<Machine> owners =
              cluster.machines().stream()
                  .filter(it -> ownsTask.test(Scrape.of(api, it.number())))
                  .toList();
          return owners.stream().filter(any -> owners.size() == 1).findAny();
        });
  }

  static Strike stopMachine(Scene scene) {
    scene.master().stop();
    return Strike.plannedStop(scene.master(), scene.name(scene.master()));
  }

  /** The leader wakes up with a half-done fail-over, after the old master has returned. */
  static Strike pauseLeaderInFailover(Scene scene) {
    Machine leader = scene.roles().leader();
    String moment = beginFailover(scene);
    leader.pauseNode();
    scene.endure();
    scene.master().redis().start();
    Pause.millis(scene.random().nextInt(1_000));
    leader.resumeNode();
    return Strike.outage(scene.name(leader) + " " + moment);
  }

  static Strike killLeaderInFailover(Scene scene) {
    Machine leader = scene.roles().leader();
    String moment = beginFailover(scene);
    leader.killNode();
    scene.endure();
    return Strike.outage(scene.name(leader) + " " + moment);
  }

  /** Kills the master, and returns as soon as a replica shows a chosen step of the fail-over. */
  private static String beginFailover(Scene scene) {
    boolean awaitsPromotion = scene.random().nextBoolean();
    scene.master().redis().kill();
    long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
    while (System.nanoTime() < end) {
      for (Machine replica : scene.roles().replicas()) {
        Map<String, String> info = replica.redis().info();
        if (info.get("role").equals("master")) {
          return "after the promotion";
        }
        if (!awaitsPromotion && info.get("master_port").equals("0")) {
          return "after a seal";
        }
      }
      Pause.millis(2);
    }
    return "before any step";
  }

  static Strike killAllRedis(Scene scene) {
    Machine behind = scene.anyReplica();
    behind.redis().kill();
    Pause.millis(500);
    scene.shuffled(scene.others(behind)).forEach(machine -> machine.redis().kill());
    List<Machine> order = scene.shuffled(scene.cluster().machines());
    order.get(0).redis().start();
    Pause.millis(scene.random().nextInt(700));
    order.get(1).redis().start();
    scene.endure();
    return Strike.outage(behind + " is behind; started as " + order);
  }
}
