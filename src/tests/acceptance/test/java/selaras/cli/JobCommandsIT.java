package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import selaras.cli.Cli.Outcome;
import selaras.testing.Eventually;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/** Runs the commands for jobs and joins. In lines, paths and bodies, $ is the queue of the test. */
final class JobCommandsIT {
  private final Api api = TestCluster.shared().api();
  private final Cli cli = Cli.at(TestCluster.shared());
  private final String queue = "cli-" + UUID.randomUUID();

  private Outcome run(String line) {
    return cli.run(line.replace("$", queue).split(" "));
  }

  private String output(String line) {
    return run(line).ok().replace(queue, "$").replaceAll(" +", " ");
  }

  private Answer call(String method, String path, String body) {
    String json = body.replace('\'', '"').replace("$", queue);
    return api.send(method, 2, path.replace("$", queue), "application/json", json).ok();
  }

  /** Leases the next message, and makes a call with its receipt. */
  private void work(String verb, String members) {
    String receipt = call("GET", "/queue/consume/$?wait_ms=10000", "").string("receipt");
    call("POST", "/queue/" + verb + "/$", "{'receipt':'" + receipt + "'," + members + "}");
  }

  @Test
  void submit_withWait_writesOnlyTheResult() {
    output(
        "queue define $ --partitions 2 --result-max-bytes 1kb --job-retention 2h --time-limit 5m");
    assertThat(output("queue define $ --visibility 1m"))
        .contains("job_retention 2h\n", "result_max_bytes 1024\n", "time_limit 5m\n");
    CompletableFuture<String> result =
        CompletableFuture.supplyAsync(
            () -> output("job submit $ {\"month\":7} --key ann --wait"),
            Thread::startVirtualThread);

    work("ack", "'result':'july.pdf'");

    assertThat(result.join()).isEqualTo("july.pdf\n");
  }

  @Test
  void wait_tellsEachOutcomeByItsExitStatus() {
    assertThat(cli.pipe("two\nlines", "job", "submit", queue, "--id", "a/b").ok())
        .isEqualTo("a/b\n");
    assertThat(run("job submit $ 1 --id a/b").err()).contains("exists already");
    assertThat(output("queue peek $")).contains(" JOB ", " a/b two\\nlines");
    assertThat(run("job wait $ a/b --at-most 50ms").failure(7)).contains("is still waiting");
    work("nack", "'dead':true,'error':'no ink'");
    assertThat(run("job wait $ a/b").failure(4)).contains("has failed (rejected): no ink");
    assertThat(run("job cancel $ a/b").failure(1)).contains("has already failed");
    for (String list : List.of("dead $", "find $ A/B", "messages $ --state dead")) {
      assertThat(output("queue " + list)).contains(" JOB ", " a/b ");
    }

    String id = output("job submit $ 2 --delay 1h").strip();
    assertThat(output("job cancel $ " + id)).startsWith("cancelled " + id);
    assertThat(run("job wait $ --json " + id).failure(5)).contains("was cancelled (requested)");
    assertThat(run("job submit $ 3 --ttl 1ms --wait").failure(6)).contains("has expired");
    run("job wait $ none").failure(3);
    run("job submit $ 4 --at-most 1s").failure(2);
  }

  @Test
  void submit_uniqueJob_printsTheIdOfTheJobThatItJoins() {
    String first = output("job submit $ 1 --name n --unique-until finished");

    assertThat(output("job submit $ 2 --name n --unique-until started")).isEqualTo(first);
    assertThat(output("job submit $ 3 --name n")).isNotEqualTo(first);
    assertThat(run("job submit $ 4 --unique-until started").failure(2)).contains("needs --name");
  }

  private void failJob(String id, String error) {
    output("job submit $ input-of-" + id + " --id " + id);
    work(
        "nack",
        "'dead':true,'worker':'w1','stack_trace':'one\\ntwo\\u001b','error':'" + error + "'");
  }

  @Test
  void failedJobs_areFound_explained_andRerunOnce() {
    failJob("a1", "timeout after 31 ms");
    failJob("a2", "timeout after 47 ms");
    failJob("b1", "no ink");

    List<JsonObject> groups = run("job errors $ --since 1h --json").json();
    assertThat(groups).extracting(it -> it.get("count").getAsInt()).containsExactly(2, 1);
    assertThat(output("job list $ --state failed --count 1"))
        .contains("$ b1 failed:rejected")
        .hasLineCount(2);
    assertThat(run("job list $ --id-prefix a --since 2001-01-01 --json").json()).hasSize(2);
    assertThat(run("job list $ --until 2001-01-01T10:00+07:00 --json").json()).isEmpty();
    assertThat(output("job show $ b1"))
        .contains("input input-of-b1\n")
        .endsWith(" on w1: no ink\n one\n two\\u001b\n");
    assertThat(output("job stats $")).contains("failed 3\n", "waited_p95 ", "ran_p50 ");

    assertThat(output("job rerun $ b1")).isEqualTo(output("job rerun $ b1"));
    work("ack", "'result':'printed'");
    assertThat(output("job wait $ b1 --latest")).isEqualTo("printed\n");
    assertThat(output("job show $ b1 --latest")).contains("rerun_of b1\n");

    String group =
        "job rerun $ --all --error-group " + groups.get(0).get("error_group").getAsString();
    assertThat(run(group).failure(2)).contains("rerun 2 failed jobs");
    assertThat(output(group + " --yes")).isEqualTo("queued 2 reruns\n");
    assertThat(output(group + " --yes")).isEqualTo("queued 0 reruns\n");
    assertThat(cli.texts(queue)).containsExactlyInAnyOrder("input-of-a1", "input-of-a2");
  }

  @Test
  void rerun_reportsMissingInputs_andRefusesUnclearArguments() {
    failJob("a", "no ink");
    String letter = call("GET", "/job/$/a", "").string("message_id");
    call("DELETE", "/queues/$/messages?message_id=" + letter, "");

    assertThat(run("job rerun $ a").failure(1)).contains("input");
    assertThat(run("job rerun $ --all -y").failure(1)).contains("1 job could not be rerun");
    for (String line :
        List.of(
            "$",
            "$ a --all",
            "$ a --error ink",
            "$ --all -y --error=",
            "$ --all -y --since night")) {
      run("job rerun " + line).failure(2);
    }
    run("join repair $ a").failure(3);
  }

  @Test
  void repair_rerunsTheFailedPart() {
    call("PUT", "/join/$/all", "{}");
    call("POST", "/join/$/all/parts", "{'parts':[{'queue':'$','message':1,'job_id':'part'}]}");
    call("POST", "/join/$/all/seal", "{}");
    work("nack", "'dead':true");
    run("job wait $ all").failure(4);

    String repaired = output("join repair $ all").strip();
    work("ack", "'result':42");

    output("job wait $ all --latest --at-most 30s");
    assertThat(output("join parts $ " + repaired)).endsWith(" succeeded - 42\n");
  }

  @Test
  void runningJob_isListedWithItsProgress_andAskedToStop() {
    run("job list $").failure(3);
    output("job submit $ 1 --id a");
    work("extend", "'progress':{'pages':2}");

    assertThat(output("job cancel $ a")).contains("asked to stop");
    assertThat(output("job list $"))
        .containsPattern("a running:cancel_requested 2\\S+Z 1 \\{\"pages\":2}");
    assertThat(output("job show $ a")).contains("state running\n", "progress {\"pages\":2}\n");
  }

  @Test
  void commandOfAWorker_knowsItsJob_andIsEndedWhenThatIsCancelled(@TempDir Path folder)
      throws Exception {
    Path log = folder.resolve("log");
    output("job submit $ 1 --id long");
    String script = "echo began $SELARAS_JOB_ID; sleep 600";
    Process worker =
        cli.start(log, "queue", "receive", queue, "--count=1", "--", "sh", "-c", script);
    try {
      Eventually.holds("the command runs", Duration.ofMinutes(1), () -> log.toFile().length() > 0);
      output("job cancel $ long");

      run("job wait $ long --at-most 30s").failure(5);
      assertThat(worker.waitFor()).isZero();
      assertThat(Files.readString(log)).contains("began long\n", "the job long was cancelled");
    } finally {
      worker.destroyForcibly();
    }
  }

  @Test
  void commandOfAWorker_resumesFromItsCheckpoint(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    output("job submit $ 1 --id import");
    String script =
        "[ \"$SELARAS_CHECKPOINT\" = 'row 9' ] || { payara/selaras.sh job checkpoint 'row 9'; kill -9 $$; }";
    Process worker =
        cli.start(log, "queue", "receive", queue, "--count=2", "--", "sh", "-c", script);
    try {
      output("job wait $ import --at-most 90s");

      assertThat(output("job show $ import")).contains("deliveries 2\n");
      assertThat(run("job checkpoint 1").failure(2)).contains("SELARAS_JOB_ID is not set");
    } finally {
      worker.destroyForcibly();
    }
  }

  @Test
  void join_showsHowFarItIs_andWhichPartsHoldItUpOrHaveFailed() {
    call("PUT", "/join/$/all", "{}");
    for (String id : List.of("good", "bad", "slow", "next")) {
      call(
          "POST",
          "/join/$/all/parts",
          "{'parts':[{'queue':'$','message':1,'job_id':'" + id + "'}]}");
    }
    work("ack", "'result':42");
    work("nack", "'dead':true,'error':'no ink'");
    work("extend", "'progress':'half'");

    Eventually.holds(
        "two parts have ended",
        () -> output("join list $").contains("$ all running:not_sealed 4 2 1 "));
    assertThat(output("join show $ all"))
        .contains("sealed false\n", "succeeded 1\n")
        .endsWith("$ slow running - half\n$ next waiting - -\n$ bad failed:rejected no ink -\n");
    assertThat(output("join parts $ all --count 1")).endsWith("RESULT\n$ good succeeded - 42\n");
    assertThat(run("join parts $ all --state open --json").json()).hasSize(2);
    assertThat(output("job show $ slow")).contains("part_of all of $\n");
    assertThat(run("join show $ slow").failure(3)).contains("not a join");
    output("job cancel $ all");
    run("job wait $ next").failure(5);
  }

  @Test
  void messagesThatAreMoved_cancelTheirJobs_andArriveAsPlainOnes(@TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("saved");
    output("job submit $ 1 --id saved");
    output("queue save $ " + file + " --remove");
    output("job submit $ 2 --id moved");
    output("queue send $ plain");
    output("queue define $-next");
    output("queue move $ $-next");

    for (String id : List.of("saved", "moved")) {
      assertThat(run("job wait $ " + id).failure(5)).contains("(moved)");
    }
    assertThat(Files.readString(file)).contains("\"message\":\"1\"").doesNotContain("job_id");
    List<JsonObject> copies = cli.peek(queue + "-next");
    assertThat(copies).hasSize(2).noneMatch(it -> it.has("job_id"));
    assertThat(output("queue peek $-next")).doesNotContain("JOB");
  }
}
