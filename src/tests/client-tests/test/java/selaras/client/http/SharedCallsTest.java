package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.Eventually;

/** Entries that are sent while a call is in flight share the next one. */
final class SharedCallsTest {
  private final AtomicLong clock = new AtomicLong();
  private volatile boolean timersFire = true;
  private final DelayedTasks delayedTasks = new DelayedTasks(Optional.of(this::runIfTimersFire));
  private final List<List<Integer>> calls = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<Answer>> answers = new CopyOnWriteArrayList<>();
  private final SharedCalls<Integer> shared = new SharedCalls<>(delayedTasks, this::call);

  @AfterEach
  void close() {
    delayedTasks.close();
  }

  private void runIfTimersFire(Runnable task) {
    if (timersFire) {
      task.run();
    }
  }

  private CompletableFuture<Answer> call(List<Integer> entries) {
    if (entries.contains(-1)) {
      throw new OutOfMemoryError("as a test");
    }
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    answers.add(answer);
    calls.add(entries);
    return answer;
  }

  private List<CompletableFuture<Answer>> send(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(shared::send).toList();
  }

  private static Answer answer(int status, JsonObject body) {
    return new Answer(status, body, Duration.ZERO, 0, 0);
  }

  /** Returns a response that refuses all entries but the first. */
  private static Answer results(int entries) {
    JsonArray results = new JsonArray();
    for (int i = 0; i < entries; i++) {
      JsonObject result = new JsonObject();
      result.addProperty("success", i == 0);
      result.addProperty("status", 409);
      results.add(result);
    }
    JsonObject body = new JsonObject();
    body.add("results", results);
    return answer(200, body);
  }

  private static List<Integer> statuses(List<CompletableFuture<Answer>> sent) {
    List<Integer> statuses = new ArrayList<>();
    for (CompletableFuture<Answer> each : sent) {
      statuses.add(each.join().status());
    }
    return statuses;
  }

  @Test
  void entriesDuringACall_shareTheNext_eachWithItsResult() {
    timersFire = false; // so that no entry is sent for having waited too long
    List<CompletableFuture<Answer>> sent = send(1, 4);
    assertThat(calls).containsExactly(List.of(1));
    answers.get(0).complete(answer(200, new JsonObject()));
    assertThat(calls).containsExactly(List.of(1), List.of(2, 3, 4));
    answers.get(1).complete(results(3));
    assertThat(statuses(sent)).containsExactly(200, 200, 409, 409);
  }

  @Test
  void entriesInNoHurry_waitForACallThatIsFullOrUrgent() {
    timersFire = false;
    IntStream.rangeClosed(1, 101).forEach(shared::sendSoon);
    answers.get(0).complete(answer(200, new JsonObject()));
    assertThat(calls).containsExactly(IntStream.rangeClosed(1, 100).boxed().toList());
    shared.send(102);
    assertThat(calls).last().isEqualTo(List.of(101, 102));
  }

  @Test
  void entryInNoHurry_isSentWithoutOthers() {
    shared.sendSoon(1);
    Eventually.holds("it is sent", Duration.ofSeconds(30), () -> calls.equals(List.of(List.of(1))));
  }

  private SharedCalls<Integer> ofThreads(DelayedTasks timers) {
    return new SharedCalls<>(timers, this::call, true, Comparator.naturalOrder(), clock::get);
  }

  /** Returns calls whose one caller has sent in a loop so far. */
  private SharedCalls<Integer> looping(DelayedTasks timers) {
    SharedCalls<Integer> ofThreads = ofThreads(timers);
    for (int i = 0; i < 20; i++) {
      ofThreads.send(0);
      answers.remove(0).complete(answer(200, new JsonObject()));
    }
    calls.clear();
    return ofThreads;
  }

  @Test
  void blockedCallers_thatSendAgain_shareACallWithThoseThatWaited() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = looping(frozen);
      ofThreads.send(1).thenRun(() -> ofThreads.send(4));
      ofThreads.send(3);
      ofThreads.send(2);
      answers.get(0).complete(answer(200, new JsonObject()));
      assertThat(calls).containsExactly(List.of(1), List.of(2, 3, 4));
    }
  }

  @Test
  void blockedCallers_thatComeAtTheirOwnTimes_shareOnlyInABurst() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      IntStream.rangeClosed(1, 10).forEach(ofThreads::send);
      assertThat(calls).hasSize(8);
      answers.get(0).complete(answer(200, new JsonObject()));
      assertThat(calls).hasSize(9).last().isEqualTo(List.of(9, 10));
    }
  }

  @Test
  void blockedCaller_thatIsRefusedInASharedCall_getsAResponseOfItsOwn() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      var sent = IntStream.rangeClosed(1, 10).mapToObj(ofThreads::send).toList();
      ofThreads.sendWaiting();

      answers.get(8).complete(results(2));
      answers.get(9).complete(answer(413, new JsonObject()));

      assertThat(calls).endsWith(List.of(9, 10), List.of(10));
      assertThat(statuses(sent.subList(8, 10))).containsExactly(200, 413);
    }
  }

  @Test
  void sharedCall_isCancelled_onceAllItsCallersHaveGivenUp() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      var sent = IntStream.rangeClosed(1, 10).mapToObj(ofThreads::send).toList();
      ofThreads.sendWaiting();

      sent.get(8).cancel(true);
      assertThat(answers.get(8)).isNotDone();
      sent.get(9).cancel(true);
      assertThat(answers.get(8)).isCancelled();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 403})
  void refusedRetryOfASharedCall_hasAnUnknownOutcome_andIsNotSentAgain(int status) {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      var sent = IntStream.rangeClosed(1, 10).mapToObj(ofThreads::send).toList();
      ofThreads.sendWaiting();

      answers.get(8).complete(new Answer(status, new JsonObject(), Duration.ZERO, 0, 1));

      sent.subList(8, 10).forEach(SharedCallsTest::assertFails);
      assertThat(calls).endsWith(List.of(9, 10));
    }
  }

  @Test
  void callsThatHavePiledUp_endWithoutSuccessors_soTheirEntriesShareAgain() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      for (int entry = 0; entry < 50; entry++) {
        ofThreads.send(entry);
        ofThreads.sendWaiting(); // as its timer does while the node is slow
      }

      for (int call = 0; call < 43; call++) {
        clock.addAndGet(Duration.ofMillis(10).toNanos());
        ofThreads.send(call);
        answers.get(call).complete(answer(200, new JsonObject()));
      }

      assertThat(calls).hasSize(51);
      assertThat(calls.getLast()).hasSize(43);
    }
  }

  @Test
  void blockedCallers_thatBeginToLoop_mergeIntoOneCall() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = ofThreads(frozen);
      IntStream.rangeClosed(1, 4).forEach(it -> sendInALoop(ofThreads, it));
      for (int call = 0; call < 20; call++) {
        answers.get(call).complete(answer(200, new JsonObject()));
      }
      assertThat(calls).last().isEqualTo(List.of(1, 2, 3, 4));
    }
  }

  private static void sendInALoop(SharedCalls<Integer> calls, int entry) {
    calls.send(entry).thenRun(() -> sendInALoop(calls, entry));
  }

  @Test
  void blockedCaller_alone_neverWaits() {
    try (var frozen = new DelayedTasks(Optional.of(task -> {}))) {
      var ofThreads = looping(frozen);
      ofThreads.send(1);
      answers.get(0).complete(answer(200, new JsonObject()));
      ofThreads.send(2);
      assertThat(calls).containsExactly(List.of(1), List.of(2));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void blockedCaller_thatDoesNotSendAgain_holdsNobodyUp(boolean isClosed) {
    var ofThreads = looping(delayedTasks);
    ofThreads.send(1);
    ofThreads.send(2);
    if (isClosed) {
      delayedTasks.close();
    }
    answers.get(0).complete(answer(200, new JsonObject()));
    Eventually.holds("it is sent", Duration.ofSeconds(30), () -> calls.contains(List.of(2)));
  }

  @Test
  void serviceKnowsNoBatches_entriesAreSentAlone() {
    timersFire = false;
    List<CompletableFuture<Answer>> sent = send(1, 3);
    answers.get(0).complete(answer(200, new JsonObject()));
    answers.get(1).complete(answer(404, new JsonObject()));
    assertThat(calls).containsExactly(List.of(1), List.of(2, 3), List.of(2), List.of(3));
    answers.get(2).complete(answer(200, new JsonObject()));
    answers.get(3).complete(answer(409, new JsonObject()));
    assertThat(statuses(sent)).containsExactly(200, 200, 409);
  }

  @Test
  void nodeIsSilent_othersDoNotWaitForIt() throws Exception {
    List<CompletableFuture<Answer>> sent = send(1, 2);
    for (int tries = 0; answers.size() < 2 && tries < 2_000; tries++) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    answers.get(1).complete(answer(200, new JsonObject()));
    assertThat(sent.get(1).get(20, TimeUnit.SECONDS).status()).isEqualTo(200);
    assertThat(sent.get(0)).isNotDone();
  }

  @Test
  void cancelledEntry_isNotSent() {
    timersFire = false;
    List<CompletableFuture<Answer>> sent = send(1, 3);
    sent.get(1).cancel(true);
    answers.get(0).complete(answer(200, new JsonObject()));
    assertThat(calls).containsExactly(List.of(1), List.of(3));
  }

  private static void assertFails(CompletableFuture<Answer> answer) {
    assertThat(answer)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(NoAnswerException.class);
  }

  @Test
  void callThrows_allItsEntriesFail_andTheNextIsSent() {
    timersFire = false;
    shared.send(1);
    List<CompletableFuture<Answer>> sent = send(-1, 0);
    answers.get(0).complete(answer(200, new JsonObject()));
    sent.forEach(SharedCallsTest::assertFails);
    shared.send(2);
    assertThat(calls).containsExactly(List.of(1), List.of(2));
  }

  @Test
  void responseLacksResults_allItsEntriesFail() {
    timersFire = false;
    shared.send(1);
    List<CompletableFuture<Answer>> sent = send(2, 4);
    answers.get(0).complete(answer(200, new JsonObject()));
    answers.get(1).complete(results(1));
    sent.forEach(SharedCallsTest::assertFails);
  }

  @Test
  void entryInNoHurry_isNotLeftByTheClose() {
    shared.sendSoon(1);
    delayedTasks.close();
    Eventually.holds("it is sent", Duration.ofSeconds(30), () -> !calls.isEmpty());
  }
}
