package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.ZoneId;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.client.http.Target;
import selaras.client.job.JobOptions;
import selaras.client.queue.ReceivedMessage;
import selaras.client.schedule.ManagedSchedules;
import selaras.client.schedule.MissedTimes;
import selaras.client.schedule.ScheduleSpec;
import selaras.client.schedule.ScheduleStatus;
import selaras.testing.cluster.TestCluster;

/** The schedules of the Java client, which need real nodes. */
final class ClientSchedulesIT {
  record Report(String kind) {}

  @Test
  void schedule_isDeclared_read_run_andDeleted() {
    String name = "reports/" + UUID.randomUUID();
    try (Selaras selaras = TestCluster.shared().connect()) {
      ManagedSchedules schedules = selaras.schedules();
      ScheduleStatus declared =
          schedules.declare(
              name,
              ScheduleSpec.cron("0 0 29 2 *", ZoneId.of("Europe/Berlin"))
                  .toQueue(name)
                  .withMessage(new Report("leap"))
                  .withProperty("pages", 3)
                  .withMissed(MissedTimes.ALL));
      assertThat(declared.next().orElseThrow().toString()).endsWith("-02-28T23:00:00Z");
      assertThat(schedules.declare(name, declared.spec())).isEqualTo(declared);
      assertThat(schedules.list()).contains(declared);

      assertThat(schedules.pause(name).isPaused()).isTrue();
      String id = schedules.runNow(name);
      ReceivedMessage<Report> sent =
          selaras.queue(name).browse("", Report.class).toList().getFirst();
      assertThat(sent.id()).isEqualTo(id);
      assertThat(sent.content()).isEqualTo(new Report("leap"));
      assertThat(sent.properties()).containsEntry("pages", 3);
      assertThat(schedules.resume(name).sent()).isOne();

      schedules.delete(name);
      assertThat(schedules.get(name)).isEmpty();
    }
  }

  @Test
  void uniqueRun_andASubmittedJobWithItsName_joinEachOther() {
    String name = "prices/" + UUID.randomUUID();
    ScheduleSpec spec =
        ScheduleSpec.cron("0 0 29 2 *", ZoneId.of("UTC")).toQueue(name).asUniqueJob("import");
    JobOptions unique = JobOptions.uniqueUntilFinished("import");
    try (Selaras selaras = TestCluster.shared().connect()) {
      ManagedSchedules schedules = selaras.schedules();
      schedules.declare(name, schedules.declare(name, spec).spec());

      String run = schedules.runNow(name);
      assertThat(selaras.submit(name, 1, unique).id()).isEqualTo(run);
      selaras.job(name, run).cancel();
      String submitted = selaras.submit(name, 2, unique).id();

      assertThat(schedules.runNow(name)).isEqualTo(submitted).isNotEqualTo(run);
      schedules.delete(name);
    }
  }

  @Test
  void scheduledJob_hasAResult_andItsScheduleShowsTheOutcome() {
    String name = "reports/" + UUID.randomUUID();
    ScheduleSpec jobs = ScheduleSpec.cron("0 0 29 2 *", ZoneId.of("UTC")).withMessage(6).asJob();
    try (Selaras selaras = TestCluster.shared().connect()) {
      ManagedSchedules schedules = selaras.schedules();
      assertThatThrownBy(() -> schedules.declare(name, jobs.toTopic(name)))
          .hasMessageContaining("a topic has no jobs");
      assertThatThrownBy(() -> schedules.declare(name, jobs.toQueue(name).withKey("k".repeat(250))))
          .hasMessageContaining("shorten them");
      schedules.declare(name, schedules.declare(name, jobs.toQueue(name)).spec());
      selaras.work(
          name,
          1,
          Integer.class,
          (number, job) -> {
            if (job.lastCheckpoint(Integer.class).isEmpty()) {
              job.checkpoint(7);
              throw new IllegalStateException("first attempt");
            }
            return number * job.lastCheckpoint(Integer.class).orElseThrow();
          });

      String id = schedules.runNow(name);

      assertThat(selaras.job(name, id).result(Integer.class, Duration.ofSeconds(30))).isEqualTo(42);
      ScheduleStatus.LastRun last = schedules.get(name).orElseThrow().lastJob().orElseThrow();
      assertThat(last.id()).isEqualTo(id);
      assertThat(last.state()).isEqualTo("succeeded");
      assertThat(
              TestCluster.shared()
                  .api()
                  .get(1, Target.of("/job/{}/{}/details", name, id).toString())
                  .ok()
                  .text())
          .contains("at " + getClass().getName(), ":" + ProcessHandle.current().pid() + "\"");
      schedules.delete(name);
    }
  }
}
