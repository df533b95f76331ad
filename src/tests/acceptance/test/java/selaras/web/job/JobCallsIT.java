package selaras.web.job;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.testing.cluster.TestCluster;
import selaras.testing.http.Answer;
import selaras.testing.http.Api;

/**
 * The calls and members of jobs and joins. In paths and bodies, $ stands for the queue of the test,
 * and an apostrophe for a quotation mark.
 */
@Tag("smoke")
final class JobCallsIT {
  private static final String PRODUCE = "/queue/produce/$";
  private static final String ACK = "/queue/ack/$";
  private static final String EXTEND = "/queue/extend/$";

  private final Api api = TestCluster.shared().api();
  private final String queue = "jobs-" + UUID.randomUUID();

  private String filled(String text) {
    return text.replace('\'', '"').replace("$", queue);
  }

  private Answer get(int node, String path) {
    return api.get(node, filled(path));
  }

  private Answer post(String path, String body) {
    return api.post(1, filled(path), filled(body));
  }

  private Answer put(String path, String body) {
    return api.send("PUT", 1, filled(path), "application/json", filled(body));
  }

  private Answer job(String id) {
    return get(2, "/job/$/" + id).ok();
  }

  /** Returns the receipt of the next message, in apostrophes. */
  private String lease() {
    return "'" + get(1, "/queue/consume/$").ok().string("receipt") + "'";
  }

  private String running(String id) {
    post(PRODUCE, "{'message':1,'job_id':'" + id + "'}").ok();
    return lease();
  }

  /** Returns a member of each entry of a list, as JSON with apostrophes; null if it is missing. */
  private static List<String> each(Answer answer, String list, String member) {
    return answer.ok().json().getJsonArray(list).getValuesAs(JsonObject.class).stream()
        .map(it -> it.getOrDefault(member, JsonValue.NULL).toString().replace('"', '\''))
        .toList();
  }

  private static void refused(Answer answer, String member, String cause) {
    assertThat(answer.problem(400).string("detail")).startsWith(member + ": ").contains(cause);
  }

  /** Returns a wait at another node that has begun, and that only the end of its job ends. */
  private CompletableFuture<Answer> awaited(String id) {
    CompletableFuture<Answer> wait =
        CompletableFuture.supplyAsync(
            () -> get(3, "/job/$/" + id + "?wait_ms=60000").ok(), Thread::startVirtualThread);
    assertThat(get(3, "/job/$/" + id + "?wait_ms=100").ok().json()).doesNotContainKey("ended_at");
    assertThat(wait).isNotDone();
    return wait;
  }

  @Test
  void uniqueJob_namesTheJobThatItJoins_andRefusesMistakes() {
    String job = "{'message':1,'job_id':'%s','name':{'unique':'n'%s}}";
    post(PRODUCE, job.formatted("a", "")).ok();

    assertThat(post(PRODUCE, job.formatted("b", "")).ok().string("job_id")).isEqualTo("a");
    get(1, "/job/$/b").problem(404);
    post(PRODUCE, job.formatted("c", ",'record':true")).ok();
    assertThat(job("c").string("duplicate_of")).isEqualTo("a");
    assertThat(get(1, "/job/$/c/details").ok().json()).doesNotContainKey("error");
    post("/job/$/c/rerun", "{}").problem(409);

    refused(post(PRODUCE, job.formatted("d", ",'until':'done'")), "name.until", "finished");
    refused(post(PRODUCE, job.formatted("d", ",'untill':'started'")), "name", "only the fields");
    refused(post(PRODUCE, "{'message':1,'name':{'unique':'n'}}"), "name", "needs a job_id");
    refused(put("/join/$/all", job.formatted("d", "")), "name", "a join cannot");
  }

  @Test
  void job_showsEachState_andItsResultReachesAWaitAtAnotherNode() {
    get(1, "/jobs").ok();
    get(1, "/job/$/july?wait_ms=60000").problem(404);
    Answer sent = post(PRODUCE, "{'message':{'month':7},'job_id':'july'}").ok();
    assertThat(sent.string("job_id")).isEqualTo("july");
    assertThat(sent.json()).doesNotContainKey("duplicate");
    assertThat(job("july").string("state")).isEqualTo("waiting");
    assertThat(each(get(1, "/queues/$/messages/search?text=JULY"), "messages", "job_id"))
        .containsExactly("'july'");
    CompletableFuture<Answer> wait = awaited("july");

    Answer delivery = get(1, "/queue/consume/$").ok();
    String receipt = "'" + delivery.string("receipt") + "'";
    assertThat(delivery.string("job_id")).isEqualTo("july");
    assertThat(post(EXTEND, "{'receipt':" + receipt + ",'progress':{'pages':2}}").ok().json())
        .doesNotContainKey("cancel_requested");
    assertThat(job("july").string("state")).isEqualTo("running");
    assertThat(each(get(2, "/jobs/$"), "jobs", "progress")).containsExactly("{'pages':2}");
    post(ACK, "{'receipt':" + receipt + ",'result':['é',1.10]}").ok();

    Answer ended = wait.join();
    assertThat(ended.text()).contains(filled("'state':'succeeded','result':['é',1.10]"));
    assertThat(ended.number("deliveries")).isOne();
    assertThat(ended.string("message_id")).isEqualTo(sent.string("message_id"));
    assertThat(List.of("created_at", "started_at", "ended_at")).map(ended::number).isSorted();
    assertThat(post(PRODUCE, "{'message':2,'job_id':'july'}").ok().flag("duplicate")).isTrue();
    assertThat(get(1, "/queue/stats/$").number("produced")).isOne();
    assertThat(each(get(2, "/jobs/$"), "jobs", "job_id")).isEmpty();
  }

  @Test
  void failedJob_isListedGroupedAndExplained() {
    post(ACK, "{'receipt':" + running("good") + ",'result':7}").ok();
    post("/queue/nack/$", "{'receipt':" + running("bad") + ",'delay_ms':0}").ok();
    String report = "'error':'no row 17','stack_trace':'at <main>','worker':'app:1','dead':true";
    post("/queue/nack/$", "{'receipt':" + lease() + "," + report + "}").ok();

    Answer first = get(2, "/job-list?queue=$&max=1");
    assertThat(each(first, "jobs", "job_id")).containsExactly("'bad'");
    Answer second = get(3, "/job-list?queue=$&max=1&after=" + first.string("next")).ok();
    assertThat(second.text())
        .contains("good", "waited_ms", "ran_ms")
        .doesNotContain("next", "result");
    assertThat(each(get(2, "/job-list/errors?queue=$&error=No+Row"), "groups", "count"))
        .containsExactly("1");
    Answer details = get(2, "/job/$/bad/details");
    assertThat(each(details, "attempts", "stack_trace")).containsExactly("'at <main>'", "null");
    assertThat(each(details, "attempts", "worker")).startsWith("'app:1'").doesNotContain("null");
    assertThat(details.json().getValue("/input/message")).hasToString("1");
    assertThat(get(2, "/job/$/good/details").ok().string("input_missing")).isEqualTo("gone");
    assertThat(List.of("succeeded", "failed", "sampled"))
        .map(get(3, "/jobs/$/stats").ok()::number)
        .containsExactly(1L, 1L, 2L);
    refused(get(1, "/job-list?state=failed,dead"), "state", "cancelled");
    refused(get(1, "/job-list?after=1.a.b"), "after", "format");
    refused(get(1, "/job-list?since=9&until=8"), "until", "9");
  }

  @Test
  void cancel_endsAWaitingJob_andMarksARunningOne() {
    String receipts = "{'receipts':[" + running("marked") + "," + running("other") + "]}";
    post(PRODUCE, "{'message':1,'job_id':'waiting'}").ok();

    assertThat(post("/job/$/waiting/cancel", "").ok().text())
        .contains(filled("'state':'cancelled','reason':'requested'"));
    assertThat(post("/job/$/marked/cancel", "").ok().text())
        .contains(filled("'state':'running','cancel_requested':true"));
    post("/job/$/none/cancel", "").problem(404);
    assertThat(each(post(EXTEND, receipts), "results", "cancel_requested"))
        .containsExactly("true", "null");
  }

  @Test
  void batches_haveAResultForEachJob_andOneThatIsTooLargeKeepsItsLease() {
    put("/queue/$", "{'result_max_bytes':10}").ok();
    Answer sent =
        post(
            PRODUCE,
            "{'messages':[{'message':1,'job_id':'a'},{'message':2,'job_id':'a'},{'message':3},"
                + "{'message':4,'job_id':'large'},{'message':5,'job_id':'empty'}]}");
    assertThat(each(sent, "results", "job_id"))
        .containsExactly("'a'", "'a'", "null", "'large'", "'empty'");
    assertThat(each(sent, "results", "duplicate"))
        .containsExactly("null", "true", "null", "null", "null");
    List<String> receipts = each(get(1, "/queue/consume/$?max=9"), "messages", "receipt");

    Answer done =
        post(ACK, "{'brief':true,'receipts':" + receipts + ",'results':[7,null,'123456789',null]}");

    assertThat(each(done, "results", "status")).containsExactly("null", "null", "413", "null");
    assertThat(job("a").number("result")).isEqualTo(7);
    assertThat(job("empty").json()).containsKey("ended_at").doesNotContainKey("result");
    assertThat(job("large").string("state")).isEqualTo("running");
    post(ACK, "{'receipts':[" + receipts.get(2) + "],'moved':true}").ok();
    assertThat(job("large").text()).contains(filled("'state':'cancelled','reason':'moved'"));
  }

  @Test
  void transaction_storesResultsWithItsCommit_andNamesItsDuplicates() {
    String work =
        "{'receipts':[{'queue':'$','receipt':%s,'result':%d}],'messages':[{'queue':'$','message':1},"
            + "{'queue':'$','message':2,'job_id':'direct'},{'queue':'$','message':3,'job_id':'%s'}]}";
    String direct = running("direct");
    String prepared = running("prepared");

    put("/transactions/$-0", work.formatted(prepared, 0, "never")).ok();
    api.send("DELETE", 2, filled("/transactions/$-0"), "application/json", "").ok();
    Answer first = post("/transactions/$-1", work.formatted(direct, 1, "x"));
    put("/transactions/$-2", work.formatted(prepared, 2, "y")).ok();
    assertThat(job("prepared").json()).doesNotContainKeys("result", "ended_at");
    get(2, "/job/$/y").problem(404);
    Answer second = api.post(3, filled("/transactions/$-2/commit"), "");

    assertThat(List.of(first, second))
        .map(it -> it.ok().json().get("duplicates") + "")
        .containsOnly("[1]");
    assertThat(job("direct").number("result")).isOne();
    assertThat(job("prepared").number("result")).isEqualTo(2);
    assertThat(List.of("x", "y")).map(id -> job(id).string("state")).containsOnly("waiting");
    get(2, "/job/$/never").problem(404);
  }

  @Test
  void join_countsItsParts_andSendsItsMessageWithTheOutcome() {
    String join = "{'message':'report','job_id':'then'}";
    assertThat(put("/join/$/j", join).ok().json()).doesNotContainKey("duplicate");
    assertThat(put("/join/$/j", join).ok().flag("duplicate")).isTrue();
    String first = running("a");
    Answer added =
        post(
            "/join/$/j/parts",
            "{'parts':[{'queue':'$','job_id':'a'},{'queue':'$','job_id':'none'},"
                + "{'queue':'$','job_id':'b','message':2}]}");
    assertThat(each(added, "results", "status")).containsExactly("null", "404", "null");
    assertThat(post("/join/$/j/seal", "").ok().string("state")).isEqualTo("running");
    assertThat(each(job("b"), "part_of", "job_id")).containsExactly("'j'");
    assertThat(each(get(2, "/joins?queue=$"), "joins", "progress"))
        .singleElement()
        .asString()
        .contains("'parts':2", "'open':2");
    assertThat(each(get(2, "/join/$/j/parts?state=open"), "parts", "job_id"))
        .containsExactly("'a'", "'b'");
    CompletableFuture<Answer> wait = awaited("j");

    post(ACK, "{'receipt':" + first + ",'result':1}").ok();
    post("/queue/nack/$", "{'receipt':" + lease() + ",'dead':true,'error':'no ink'}").ok();

    assertThat(wait.join().text()).contains(filled("'state':'failed','reason':'part_failed'"));
    assertThat(get(1, "/queue/consume/$").ok().text())
        .contains(filled("'job_id':'then'"), filled("'selaras_join_failed':1"));
    get(2, "/join/$/j/parts?final_step=" + job("a").string("message_id")).problem(404);
    Answer page = get(2, "/join/$/j/parts?max=1&final_step=" + job("then").string("message_id"));
    assertThat(each(page, "parts", "result")).containsExactly("1");
    for (String query : List.of("after=" + page.number("next"), "state=failed")) {
      assertThat(each(get(2, "/join/$/j/parts?" + query), "parts", "error"))
          .containsExactly("'no ink'");
    }
    assertThat(get(2, "/joins?queue=$").number("open")).isZero();
    Answer late = post("/join/$/j/parts", "{'parts':[{'queue':'$','job_id':'c','message':3}]}");
    assertThat(late.problem(409).string("title")).isEqualTo("join ended");
  }

  @Test
  void settingsOfJobs_outlastOtherChangesOfTheQueue_andAreInFilesOfDefinitions() {
    String yaml = "queues: {$: {job_retention_ms: 2h, result_max_bytes: 1kb, time_limit_ms: 5m}}";
    post("/definitions", "{'yaml':'" + yaml + "'}").ok();
    post("/queue/pace/$", "{'rate':5}").ok();
    String sqs =
        "Action=SetQueueAttributes&QueueUrl=$&Attribute.1.Name=VisibilityTimeout&Attribute.1.Value=9";
    api.send("POST", 1, "/", "application/x-www-form-urlencoded", filled(sqs)).ok();

    assertThat(get(1, "/queue/$").ok().json())
        .containsEntry("visibility_ms", Json.createValue(9_000))
        .containsEntry("job_retention_ms", Json.createValue(7_200_000))
        .containsEntry("result_max_bytes", Json.createValue(1_024));
    assertThat(get(1, "/definitions").ok().text())
        .contains("job_retention_ms: 7200000", "result_max_bytes: 1024", "time_limit_ms: 300000");
  }

  @Test
  void timeLimit_isAnnouncedToTheConsumer_andEndsItsAttempt() {
    refused(put("/queue/$", "{'time_limit_ms':99}"), "time_limit_ms", "100");
    put("/queue/$", "{'time_limit_ms':100,'max_deliveries':1,'visibility_ms':600000}").ok();
    post(PRODUCE, "{'message':1,'job_id':'a'}").ok();

    Answer delivery = get(2, "/queue/consume/$").ok();

    assertThat(delivery.json().getInt("time_limit_ms")).isEqualTo(100);
    assertThat(job("a?wait_ms=20000").string("error")).contains("time limit of 100 ms");
    post("/queue/extend/$", "{'untried':true,'receipt':'" + delivery.string("receipt") + "'}")
        .problem(409);
  }

  @Test
  void wrongJob_isRefusedWithItsCause() {
    String job = "{'message':1,'job_id':'a'}";
    String temporary = post("/temporaries", "{}").ok().string("name");
    refused(put("/queue/$", "{'job_retention_ms':4999}"), "job_retention_ms", "5000");
    refused(put("/queue/$", "{'result_max_bytes':0}"), "result_max_bytes", "1");
    put("/queue/$", "{'partitions':2}").ok();

    refused(post(PRODUCE, "{'message':1,'job_id':7}"), "job_id", "string");
    refused(post(PRODUCE, "{'message':1,'job_id':''}"), "job_id", "");
    refused(post(PRODUCE, "{'message':1,'jobId':'a'}"), "jobId", "job_id");
    refused(post(PRODUCE, "{'message':1,'job_id':'a','dedup_id':'d'}"), "job_id", "dedup_id");
    refused(post(PRODUCE, "{'message':1,'job_id':'a','key':'k'}"), "job_id", "braces");
    refused(post(PRODUCE, "{'messages':[{'message':1}],'job_id':'a'}"), "job_id", "");
    refused(post("/topic/publish/$", job), "job_id", "topic");
    refused(post("/queue/produce/" + temporary, job), "job_id", "temporary");
    refused(get(1, "/job/$/a?wait_ms=-1"), "wait_ms", "0");
    refused(get(1, "/job/$/" + "x".repeat(257)), "job_id", "256");
    assertThat(get(1, "/queue/stats/$").number("produced")).isZero();
    post(PRODUCE, "{'message':1,'job_id':'{k}a','key':'k'}").ok();
    post("/temporaries/delete", "{'names':['" + temporary + "']}").ok();
  }

  @Test
  void wrongResultOrProgress_isRefusedWithItsCause_andChangesNothing() {
    String one = "{'receipt':" + running("a") + ",";
    String list = one.replace("receipt':", "receipts':[").replace(",", "],");
    post(PRODUCE, "{'message':1}").ok();
    String plain = "{'receipt':" + lease() + ",";

    refused(post(ACK, plain + "'result':1}"), "result", "without job_id");
    refused(post(EXTEND, plain + "'progress':1}"), "progress", "without job_id");
    refused(post(ACK, one + "'results':[1]}"), "results", "receipts");
    refused(post(ACK, one + "'result':1,'moved':true}"), "moved", "result");
    refused(post(ACK, list + "'result':1}"), "result", "one receipt");
    refused(post(ACK, list + "'results':[1,2]}"), "results", "one value for each");
    refused(post(EXTEND, list + "'progress':1}"), "progress", "one receipt");
    post(ACK, one + "'result':'" + "x".repeat(65_535) + "'}").problem(413);
    post(EXTEND, one + "'progress':'" + "x".repeat(1_023) + "'}").problem(413);

    assertThat(job("a").json()).doesNotContainKeys("ended_at", "progress");
    post(ACK, plain + "'moved':true}").ok();
    post(ACK, one + "'result':'" + "x".repeat(65_534) + "'}").ok();
  }

  @Test
  void wrongJoin_isRefusedWithItsCause() {
    String parts = "/join/$/j/parts";
    String part = "{'queue':'$','job_id':'a'}";
    post(PRODUCE, "{'message':1,'job_id':'a'}").ok();
    post(parts, "{'parts':[" + part + "]}").problem(404);
    post("/join/$/a/seal", "").problem(404);
    get(1, "/join/$/a/parts").problem(404);

    refused(put("/join/$/j", "{'job_id':'then'}"), "job_id", "needs a message");
    refused(put("/join/$/j", "{'priority':1}"), "priority", "needs a message");
    refused(put("/join/$/j", "{'only_on_success':true}"), "only_on_success", "needs a message");
    refused(put("/join/$/j", "{'message':1,'dedup_id':'d'}"), "dedup_id", "job_id");
    refused(put("/join/$/j", "{'deadline_ms':0}"), "deadline_ms", "1");
    assertThat(put("/join/$/a", "{}").problem(409).string("member")).isEqualTo("join_id");
    assertThat(put("/join/$/j", "{'message':1,'job_id':'a'}").problem(409).string("member"))
        .isEqualTo("job_id");

    put("/join/$/j", "{}").ok();
    refused(post(parts, "{'parts':[]}"), "parts", "1000");
    refused(post(parts, "{'parts':" + Collections.nCopies(1_001, part) + "}"), "parts", "1000");
    refused(post(parts, "{'parts':[{'queue':'$'}]}"), "parts[0].job_id", "required");
    refused(post(parts, "{'parts':[{'queue':'$','job_id':'j'}]}"), "parts", "itself");
    refused(get(1, parts + "?state=done"), "state", "open");
    assertThat(each(get(1, parts), "parts", "job_id")).isEmpty();
    assertThat(post("/job/$/j/cancel", "").ok().string("state")).isEqualTo("cancelled");
  }

  private void failed(String id, String error) {
    post("/queue/nack/$", "{'receipt':" + running(id) + ",'dead':true,'error':'" + error + "'}")
        .ok();
  }

  @Test
  void rerun_isANewJob_whoseResultTheFirstIdFinds() {
    String longest = "x".repeat(256);
    failed(longest, "no");

    String id = post("/job/$/" + longest + "/rerun", "").ok().string("job_id");
    String inPath = URLEncoder.encode(id, StandardCharsets.UTF_8);
    assertThat(post("/job/$/" + longest + "/rerun", "").ok().json()).containsKey("duplicate");
    assertThat(post("/job/$/" + inPath + "/rerun", "").problem(409).string("title"))
        .isEqualTo("job not failed");
    assertThat(job(longest + "?latest=true&wait_ms=50").string("state")).isEqualTo("waiting");
    post("/queue/ack/$", "{'receipt':" + lease() + ",'result':7}").ok();

    assertThat(job(longest).string("rerun_as")).isEqualTo(id);
    assertThat(job(inPath).string("rerun_of")).isEqualTo(longest);
    assertThat(job(longest + "?latest=true").number("result")).isEqualTo(7);
  }

  @Test
  void rerunByFilter_reportsWhatItHasSkipped() {
    failed("gone", "timeout");
    post("/queue/purge/$", "{'what':'dead'}").ok();
    List.of("a", "b", "c").forEach(it -> failed(it, "timeout"));
    failed("other", "bad input");
    post("/job/$/a/rerun", "").ok();

    Answer all = post("/jobs/$/rerun?error=timeout", "").ok();

    assertThat(List.of("rerun", "already_rerun", "skipped"))
        .map(all::number)
        .containsExactly(2L, 1L, 1L);
    assertThat(each(all, "errors", "error")).containsExactly("'input gone'");
    assertThat(get(2, "/queue/stats/$").number("depth")).isEqualTo(3);
  }
}
