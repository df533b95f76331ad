package selaras.languages;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.languages.Driver.BOUND;
import static selaras.languages.Driver.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.Eventually;

/** The cases of jobs and joins. */
@Tag("faults")
final class ClientJobCasesIT extends ClientCases {
  @Test
  void uniqueJob_joinsTheOpenJob_untilThatHasEnded() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{partitions:4}");
      String unique = "to:'$',message:1,options:{name:'n',unique_until:'finished'}";
      JsonElement first = driver.run("submit", unique);

      assertThat(job(driver.run("submit", unique))).isEqualTo(job(first));
      driver.run("cancel", job(first));
      assertThat(job(driver.run("submit", unique))).isNotEqualTo(job(first));
    });
  }

  @Test
  void uniqueName_ofFullLength_isAccepted() throws Exception {
    each(driver -> {
      String unique = "to:'$',message:1,options:{name:'%s',unique_until:'finished'}";
      JsonElement first = driver.run("submit", unique.formatted("n".repeat(256)));

      assertThat(job(driver.run("submit", unique.formatted("n".repeat(256)))))
          .isEqualTo(job(first));
    });
  }

  @Test
  void handle_ofAJobThatHasJoinedAnother_actsOnThatOne() throws Exception {
    each(driver -> {
      String unique = "job_id:'%s',name:{unique:'%s',record:true},message:{work:{%s}}";
      for (String run : List.of("", "-again")) {
        post(driver, "/queue/produce/$", unique.formatted("a" + run, "a", "result:7")).ok();
        post(driver, "/queue/produce/$", unique.formatted("b" + run, "b", "reject:'no'")).ok();
        post(driver, "/queue/produce/$", unique.formatted("c" + run, "c", "")).ok();
      }
      String again = "queue:'$',job_id:'%s-again'";
      JsonObject status = driver.run("status", again.formatted("a")).getAsJsonObject();
      assertThat(status.get("state")).isEqualTo(json("waiting"));
      driver.run("cancel", again.formatted("c"));
      assertThat(api.get(1, "/job/" + driver.name + "/c").string("state")).isEqualTo("cancelled");

      driver.run("worker", "queue:'$'");

      assertThat(driver.run("result", again.formatted("a"))).isEqualTo(json("7"));
      driver.failure(driver.start("result", again.formatted("b")), "JobFailedError");
      assertThat(job(driver.run("rerun", again.formatted("b")))).contains("{b}~rerun-1");
    });
  }

  @Test
  void submit_withAWorker_givesWhatItsHandlerReturns() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{partitions:4}");
      String own = "to:'$',options:{job_id:'a/b é'},message:{work:{result:%s}}";
      JsonElement first = driver.run("submit", own.formatted("{n:" + Long.MAX_VALUE + "}"));
      JsonElement second = driver.run("submit", own.formatted("2"));
      JsonElement keyed =
          runLosing(driver, "job_id", "submit", "to:'$',message:1,options:{key:'ann'}");
      JsonElement batch =
          driver.run("submit_all", "to:'$',messages:" + messages(150, "{work:{result:%d}}"));
      assertThat(List.of(first, second, keyed))
          .map(it -> it.getAsJsonObject().get("duplicate").getAsBoolean())
          .containsExactly(false, true, false);
      assertThat(status(driver, first).get("state")).isEqualTo(json("waiting"));
      driver.failure(driver.start("result", job(first) + ",timeout_ms:50"), "JobTimeoutError");
      driver.failure(driver.start("result", "queue:'$',job_id:'unknown'"), "ProblemError");

      driver.run("worker", "queue:'$',concurrency:20");

      assertThat(result(driver, second).toString()).isEqualTo("{\"n\":" + Long.MAX_VALUE + "}");
      assertThat(result(driver, keyed)).isEqualTo(json("null"));
      List<Integer> waits =
          batch.getAsJsonArray().asList().stream()
              .map(it -> driver.start("result", job(it)))
              .toList();
      assertThat(waits.stream().map(it -> driver.result(it).getAsInt()))
          .isEqualTo(IntStream.range(0, 150).boxed().toList());
      assertThat(statistic(driver, "produced")).isEqualTo(152);
    });
  }

  @Test
  void result_cannotBeStored_failsOnlyItsJobAndAtOnce() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{result_max_bytes:1000}");
      JsonElement large = submit(driver, "length:2000");
      JsonElement huge = submit(driver, "length:5000000");
      JsonElement odd = submit(driver, "no_json:true");
      JsonElement good = submit(driver, "length:3");
      driver.run("send", "to:'$',message:{work:{no_json:true,progress:[1]}}");

      driver.run("worker", "queue:'$',concurrency:5");

      assertThat(failure(driver, large)).contains("has failed (rejected)", "at most 1000");
      assertThat(failure(driver, huge)).contains("the result cannot be stored: 413");
      assertThat(failure(driver, odd)).contains("the result is no JSON");
      assertThat(result(driver, good)).isEqualTo(json("xxx"));
      awaitStatistic(driver, "acknowledged", 2);
      assertThat(driver.events("began")).hasSize(5);
    });
  }

  @Test
  void scheduledJob_resumesFromItsCheckpoint_andKeepsItsFailedAttempt() throws Exception {
    each(driver -> {
      String work = "{work:{checkpoint:{row:'é'},fail:'killed'}}";
      driver.run(
          "declare_schedule",
          "name:'$',definition:{cron:'0 0 29 2 *',queue:'$',job:true,message:" + work + "}");
      String id = post(driver, "/schedule/run/$", "").ok().string("job_id");

      driver.run("worker", "queue:'$'");

      assertThat(driver.run("result", "queue:'$',job_id:'" + id + "'"))
          .isEqualTo(json("{row:'é'}"));
      assertThat(driver.run("last_job", "name:'$'").getAsJsonObject().get("state"))
          .isEqualTo(json("succeeded"));
      var attempt =
          api.get(1, "/job/" + driver.name + "/" + id + "/details")
              .ok()
              .json()
              .getJsonArray("attempts")
              .getJsonObject(0);
      assertThat(attempt.getString("worker")).startsWith("driver@");
      assertThat(attempt.getString("stack_trace")).contains("killed", "driver.");
      api.send("DELETE", 1, "/schedule/" + driver.name, "application/json", "").ok();
    });
  }

  @Test
  void failedJobs_areListedAndRerun_andTheirJoinIsRepaired() throws Exception {
    each(driver -> {
      String job = "to:'$',options:{job_id:'%1$s'},message:{work:{result:'%1$s'}}";
      driver.run("submit", job.formatted("a"));
      driver.run("submit", job.formatted("b"));
      JsonElement last =
          driver.run(
              "join",
              "options:{then:'$',join_id:'all',only_on_success:true,message:{work:{results:true}}},parts:[{"
                  + job.formatted("c")
                  + "}]");
      for (String error : List.of("no ink & toner", "no paper", "no paper")) {
        String receipt = api.get(1, "/queue/consume/" + driver.name).ok().string("receipt");
        post(driver, "/queue/nack/$", "dead:true,receipt:'" + receipt + "',error:'" + error + "'")
            .ok();
      }
      failure(driver, last);
      assertThat(driver.run("jobs", "queue:'$',state:['failed','expired'],error:'INK & t'"))
          .isEqualTo(json("[a]"));
      driver.run("worker", "queue:'$'");

      assertThat(result(driver, driver.run("rerun", "queue:'$',job_id:'a'"))).isEqualTo(json("a"));
      assertThat(driver.run("rerun_all", "queue:'$',id_prefix:'b'")).isEqualTo(json("1"));
      assertThat(result(driver, driver.run("latest", "queue:'$',job_id:'b'"))).isEqualTo(json("b"));
      driver.run("rerun", "queue:'$',job_id:'all'");
      assertThat(result(driver, driver.run("latest", job(last)))).isEqualTo(json("[c]"));
    });
  }

  @Test
  void job_withoutSuccess_saysWhy() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{max_deliveries:1}");
      JsonElement cancelled = submit(driver, "result:1");
      assertThat(driver.run("cancel", job(cancelled))).isEqualTo(json("cancelled"));
      JsonElement expired = driver.run("submit", "to:'$',message:1,options:{ttl_ms:1}");
      assertThat(failure(driver, expired)).contains("has expired (ttl)");
      JsonElement failed = submit(driver, "progress:[1,2,'last'],fail:'no paper'");

      driver.run("worker", "queue:'$'");

      assertThat(failure(driver, cancelled)).contains("was cancelled (requested)");
      assertThat(failure(driver, failed)).contains("has failed (max_deliveries)", "no paper");
      assertThat(status(driver, failed).get("progress")).isEqualTo(json("last"));
    });
  }

  @Test
  void runningJob_withALongLease_showsItsProgressAndCanBeCancelled() throws Exception {
    each(driver -> {
      driver.run("worker", "queue:'$',concurrency:2,lease_ms:600000");
      JsonElement unwanted = submit(driver, "progress:[1,{page:2}],wait:true");
      JsonElement other = submit(driver, "wait:true,result:7");
      driver.event("began", 2);
      Eventually.holds(
          "the progress",
          BOUND,
          () -> json("{page:2}").equals(status(driver, unwanted).get("progress")));

      assertThat(driver.run("cancel", job(unwanted))).isEqualTo(json("running"));

      assertThat(failure(driver, unwanted)).contains("was cancelled (requested)");
      driver.run("finish", "");
      assertThat(result(driver, other)).isEqualTo(json("7"));
      assertThat(driver.events("began")).hasSize(2);
      assertThat(driver.events("lost")).isEmpty();
    });
  }

  @Test
  void handlerOfLists_returnsAList_givesEachJobItsResult() throws Exception {
    each(driver -> {
      JsonElement first = submit(driver, "result:1");
      driver.run("send", "to:'$',message:{work:{result:2}}");
      JsonElement bad = submit(driver, "reject:'bad'");
      JsonElement last = submit(driver, "result:4");

      driver.run("batch_worker", "queue:'$'");

      assertThat(result(driver, first)).isEqualTo(json("1"));
      assertThat(failure(driver, bad)).contains("Reject: bad");
      assertThat(result(driver, last)).isEqualTo(json("4"));
      awaitStatistic(driver, "acknowledged", 3);
    });
  }

  @Test
  void wait_nodeFallsSilent_goesOnAtAnotherAndEndsAtAClose() throws Exception {
    each(driver -> {
      driver.network.refuse(List.of(2, 3));
      int wait = driver.start("result", job(submit(driver, "")));
      JsonElement never = submit(driver, "");
      int endless = driver.start("result", job(never) + ",timeout_ms:600000");
      status(driver, never);

      driver.network.refuse(List.of());
      driver.network.silence(1);
      String receipt = api.get(2, "/queue/consume/" + driver.name).ok().json().getString("receipt");
      post(driver, "/queue/ack/$", "receipt:'" + receipt + "',result:'done'").ok();

      assertThat(driver.result(wait)).isEqualTo(json("done"));
      driver.run("close", "");
      assertThat(text(driver.failure(endless, "UnavailableError"))).contains("was closed");
    });
  }

  @Test
  void join_ofMorePartsThanAPageOrTheQueueHolds_givesTheLastStepAllResults() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{depth_max:400}");
      driver.run("declare_queue", "name:'$-last',definition:{partitions:4}");
      driver.run("worker", "queue:'$',concurrency:50");
      driver.run("worker", "queue:'$-last'");
      String parts = messages(1100, "{work:{result:%d}},to:'$'");
      String options = "{then:'$-last',key:'ann',message:{work:{results:true}}}";

      JsonElement last =
          runLosing(driver, "results", "join", "options:" + options + ",parts:" + parts);

      assertThat(result(driver, last).getAsJsonArray())
          .map(JsonElement::getAsInt)
          .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 1100).boxed().toList());
      assertThat(number(outcome(driver), "succeeded")).isEqualTo(1100);
      assertThat(statistic(driver, "produced")).isEqualTo(1100);
    });
  }

  @Test
  void join_blockFails_isCancelledAndItsLastStepGetsNoResults() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{max_deliveries:1}");
      String members = "options:{then:'$',message:{work:{results:true}}},parts:[]";
      int join = driver.start("join", members + ",fail:'no more pages'");

      driver.run("worker", "queue:'$'");

      JsonObject outcome = outcome(driver);
      assertThat(outcome.get("state")).isEqualTo(json("cancelled"));
      String last = "{queue:'$',job_id:'{%s}then'}".formatted(outcome.get("id").getAsString());
      assertThat(failure(driver, json(last))).contains("JobFailedError", "was cancelled");
      assertThat(text(driver.answer(join))).isEqualTo("no more pages");
    });
  }

  @Test
  void namedJoin_blockFailsOnce_isFinishedByTheRetry() throws Exception {
    each(driver -> {
      String options = "options:{then:'$',join_id:'j',message:{work:{results:true}}},parts:";
      String part = "{work:{result:%d}},to:'$'";
      driver.answer(driver.start("join", options + messages(2, part) + ",fail:'torn'"));

      JsonElement last = driver.run("join", options + messages(4, part));

      driver.run("worker", "queue:'$'");
      assertThat(result(driver, last)).isEqualTo(json("[0,1,2,3]"));
    });
  }

  @Test
  void part_addsPartsAndFailsEachTime_addsThemOnce() throws Exception {
    each(driver -> {
      driver.run("declare_queue", "name:'$',definition:{max_deliveries:3,retry_delay_ms:1}");
      String more = "parts:[{to:'$',message:1},{to:'$',message:1},{to:'$',message:2}]";
      String members =
          "options:{then:'$',join_id:'j',message:{work:{results:true}}},"
              + ("parts:[{to:'$',message:{work:{" + more + ",fail:'torn'}}}]");
      JsonElement last = driver.run("join", members);
      assertThat(driver.run("join", members).getAsJsonObject().get("duplicate"))
          .isEqualTo(json("true"));

      driver.run("worker", "queue:'$'");

      assertThat(failure(driver, last)).contains("JobFailedError", "torn");
      JsonObject outcome = outcome(driver);
      assertThat(outcome.get("reason")).isEqualTo(json("part_failed"));
      assertThat(List.of("parts", "succeeded", "failed"))
          .map(it -> number(outcome, it))
          .containsExactly(4L, 3L, 1L);
      assertThat(driver.run("parts", "queue:'$',job_id:'j',state:'failed'").getAsJsonArray())
          .singleElement()
          .asString()
          .contains("torn");
    });
  }

  @Test
  void after_inADiamond_runsEachStepWithTheResultsOfThoseBefore() throws Exception {
    each(driver -> {
      JsonElement top = submit(driver, "result:1");
      JsonElement left = after(driver, "results:true", top);
      JsonElement right = after(driver, "result:2", top);
      JsonElement bottom = after(driver, "results:true", left, right);
      JsonElement needless = after(driver, "result:3", submit(driver, "reject:'no'"));

      driver.run("worker", "queue:'$',concurrency:4");

      assertThat(result(driver, bottom)).isEqualTo(json("[[1],2]"));
      assertThat(failure(driver, needless)).contains("was cancelled (join_failed)");
      assertThat(driver.events("began")).hasSize(5);
    });
  }

  private static JsonElement submit(Driver driver, String work) {
    return driver.run("submit", "to:'$',message:{work:{" + work + "}}");
  }

  private static JsonElement after(Driver driver, String work, JsonElement... jobs) {
    String options = "{then:'$',message:{work:{" + work + "}}}";
    return driver.run("after", "jobs:" + List.of(jobs) + ",options:" + options);
  }

  /** Returns the members by which a command names the job of a handle. */
  private static String job(JsonElement handle) {
    JsonObject members = handle.getAsJsonObject();
    return "queue:" + members.get("queue") + ",job_id:" + members.get("job_id");
  }

  private static JsonObject status(Driver driver, JsonElement handle) {
    return driver.run("status", job(handle)).getAsJsonObject();
  }

  private static JsonElement result(Driver driver, JsonElement handle) {
    return driver.run("result", job(handle));
  }

  private static String failure(Driver driver, JsonElement handle) {
    return text(driver.failure(driver.start("result", job(handle)), "JobFailedError"));
  }

  /** Waits for the last step of a join, and returns what its handler knows of that. */
  private static JsonObject outcome(Driver driver) {
    return Eventually.found(
        "the last step",
        BOUND,
        () ->
            driver.events("began").stream()
                .map(it -> it.get("join"))
                .filter(JsonObject.class::isInstance)
                .map(JsonElement::getAsJsonObject)
                .findFirst());
  }
}
