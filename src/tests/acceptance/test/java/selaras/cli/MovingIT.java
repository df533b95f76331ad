package selaras.cli;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.cli.Cli.Outcome;
import selaras.testing.Eventually;
import selaras.testing.Processes;
import selaras.testing.cluster.SingleNode;
import selaras.testing.http.Api;

/** Moves messages to files, back, and to other queues, on a real node. */
@Tag("faults")
final class MovingIT {
  private static final String ODD_MESSAGES =
      """
      {"messages":[
        {"message":"two\\nlines \\u001b \\u2028 \\ud83d\\ude00","priority":4,"key":"k 1","name":"first"},
        {"message":{"none":null,"exact":1.10,"large":12345678901234567890123},"ttl_ms":3600000},
        {"message":null,"properties":{"n":{"type":"int","value":3},"d":2.0,"f":{"type":"float","value":"NaN"},
          "b":{"type":"binary","value":"AAE=","label":"gif"},"l":9007199254740993,"yes":true}},
        {"message":"12","priority":1,"tracestate":"a=b",
          "traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}]}
      """;

  private final Cli cli = Cli.at(SingleNode.httpPort());
  private final Api api = SingleNode.api();
  private final String from = "move-" + UUID.randomUUID();
  private final String to = from + "-to";

  @TempDir Path directory;

  private String file() {
    return directory.resolve("messages.jsonl").toString();
  }

  private List<String> contents(String queue) {
    return cli.peek(queue).stream()
        .map(message -> {
          List.of("message_id", "age_ms").forEach(message::remove);
          message.addProperty("expires_at", message.has("expires_at"));
          return message.toString();
        })
        .toList();
  }

  @Test
  void throughAFileAndAnotherQueue_messagesStayWhatTheyWere() {
    api.post(1, "/queue/produce/" + from, ODD_MESSAGES).ok();
    List<String> before = contents(from);
    long expiry = cli.peek(from).get(1).get("expires_at").getAsLong();

    assertThat(cli.run("queue", "save", from, file(), "--remove").ok())
        .startsWith("moved 4 messages");
    assertThat(cli.peek(from)).isEmpty();
    assertThat(cli.run("queue", "load", to, file()).ok()).startsWith("loaded 4 messages");
    assertThat(cli.run("queue", "move", to, from).ok()).startsWith("moved 4 messages");

    assertThat(contents(from)).hasSize(4).isEqualTo(before);
    assertThat(cli.peek(from).get(1).get("expires_at").getAsLong())
        .isBetween(expiry - 5, expiry + 10_000);
    assertThat(cli.peek(to)).isEmpty();
  }

  @Test
  void save_copiesWithoutTaking_andNamesWhatItCannotReach() {
    cli.fill(from, 1);
    api.get(1, "/queue/consume/" + from + "?visibility_ms=600000").ok();
    List<String> numbers = cli.fill(from, 250);

    Outcome saved = cli.run("queue", "save", from, file());
    assertThat(saved.out()).startsWith("copied 250 messages");
    assertThat(saved.failure(1)).contains("1 leased");
    assertThat(cli.texts(from)).isEqualTo(numbers);
    assertThat(cli.run("queue", "save", from, file()).failure(2)).contains("exists already");

    cli.run("queue", "load", to, file()).ok();
    cli.run("queue", "load", to, file()).ok();
    assertThat(cli.texts(to))
        .isEqualTo(Collections.nCopies(2, numbers).stream().flatMap(List::stream).toList());
  }

  /** The client changes from HTTP to the link after some calls. */
  @Test
  void saveAndMove_withACount_takeExactlySoMany() {
    List<String> numbers = cli.fill(from, 3_000);
    cli.run("queue", "define", to).ok();

    assertThat(cli.run("queue", "save", from, file(), "--remove", "--count", "1000").ok())
        .startsWith("moved 1000 messages");
    assertThat(cli.run("queue", "move", from, to, "--count", "1050").ok())
        .startsWith("moved 1050 messages");

    assertThat(Path.of(file())).content().hasLineCount(1_000);
    assertThat(cli.texts(to)).isEqualTo(numbers.subList(1_000, 2_050));
    assertThat(cli.texts(from)).isEqualTo(numbers.subList(2_050, 3_000));
  }

  @Test
  void move_ofAQueueWithARate_failsAndSaysWhatIsLeft() {
    for (int n = 0; n < 4; n++) {
      cli.run("queue", "send", from, "m" + n, "--property", "n:int=" + n).ok();
    }
    cli.run("queue", "define", to).ok();
    api.post(1, "/queue/pace/" + from, "{\"rate\":1,\"rate_window_ms\":3600000}").ok();

    assertThat(cli.run("queue", "move", from, to, "--selector", "n > 0", "--count", "3").failure(1))
        .contains("2 ready");
    assertThat(cli.run("queue", "move", from, to).failure(1)).contains("3 ready");
    cli.run("queue", "move", from, to, "--selector", "n > 9").ok();
  }

  @Test
  void moveAndLoad_ofAMessageWithAName_sayWhatItHasReplaced() {
    api.post(1, "/queue/produce/" + from, "{\"message\":\"old\",\"name\":\"n\"}").ok();
    api.post(1, "/queue/produce/" + to, "{\"message\":\"new\",\"name\":\"n\"}").ok();
    cli.run("queue", "save", from, file()).ok();

    assertThat(cli.run("queue", "move", from, to).err()).contains("1 message replaced");
    assertThat(cli.run("queue", "load", to, file()).err()).contains("1 message replaced");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void group_withARetryAndMessagesThatWait_keepsItsOrder(boolean isMoved) {
    IntStream.range(0, 3).forEach(this::sendInGroup);
    String receipt = api.get(1, "/queue/consume/" + from).string("receipt");
    api.post(1, "/queue/nack/" + from, "{\"receipt\":\"" + receipt + "\",\"delay_ms\":3600000}")
        .ok();
    api.get(1, "/queue/consume/" + from).ok();
    IntStream.range(3, 5).forEach(this::sendInGroup);
    cli.run("queue", "define", to).ok();

    if (isMoved) {
      cli.run("queue", "pause", from).ok();
      cli.run("queue", "move", from, to).ok();
    } else {
      cli.run("queue", "save", from, file()).ok();
      cli.run("queue", "load", to, file()).ok();
    }

    assertThat(cli.texts(to)).containsExactly("0", "1", "2", "3", "4");
  }

  private void sendInGroup(int number) {
    String message = "{\"message\":\"%d\",\"key\":\"a\",\"properties\":{\"JMSXGroupID\":\"a\"}}";
    api.post(1, "/queue/produce/" + from, message.formatted(number)).ok();
  }

  @Test
  void retention_thatACommandLetsRemoveMessages_isWarnedOf() throws Exception {
    cli.fill(from, 2);
    Files.writeString(Path.of(file()), "queues: {" + from + ": {retention_ms: 1}}");

    assertThat(cli.run("queue", "define", from, "--retention", "1h").err())
        .doesNotContain("warning");
    assertThat(cli.run("queue", "pause", from).err()).contains("the retention still applies");
    assertThat(cli.run("apply", file(), "--dry-run").err()).contains("removes messages of " + from);
    assertThat(cli.run("queue", "define", from, "--retention", "1ms").err()).contains("it has 2");
  }

  @Test
  void deadLetter_thatMoves_hasNoTimeToLive() {
    api.post(1, "/queue/produce/" + from, "{\"message\":1,\"ttl_ms\":3600000}").ok();
    rejectNext();

    cli.run("queue", "move", from, from, "--dead").ok();

    assertThat(cli.peek(from)).singleElement().matches(it -> !it.has("expires_at"));
  }

  @Test
  void redriveToOrigin_movesAllOfAKey_andFailsIfItLeavesSome() {
    cli.run("queue", "define", to, "--ordering", "key").ok();
    cli.run("queue", "define", from, "--dead-letter-queue", to).ok();
    cli.pipe("1\n2\n3\n", "queue", "send", from, "--key", "a").ok();
    for (int n = 0; n < 3; n++) {
      rejectNext();
    }
    Eventually.holds("moved", () -> api.get(1, "/queue/stats/" + to).number("waiting") == 2);
    cli.run("queue", "send", to, "no dead letter").ok();

    assertThat(cli.run("queue", "redrive", from).err()).contains("--to-origin " + to);
    Outcome redriven = cli.run("queue", "redrive", to, "--to-origin");

    assertThat(redriven.out()).startsWith("redrove 3 dead letters");
    assertThat(redriven.failure(1)).contains("still has 1 message: 1 without an origin");
    assertThat(cli.texts(from)).containsExactly("1", "2", "3");
  }

  private void rejectNext() {
    String receipt = api.get(1, "/queue/consume/" + from).string("receipt");
    api.post(1, "/queue/nack/" + from, "{\"receipt\":\"" + receipt + "\",\"dead\":true}").ok();
  }

  @Test
  void selector_takesItsMatches_amongMessagesAndDeadLetters() {
    cli.run("queue", "define", to).ok();
    for (int n = 0; n < 6; n++) {
      cli.run("queue", "send", from, "m" + n, "--property", "n:int=" + n).ok();
    }
    for (int n = 0; n < 3; n++) {
      String receipt = api.get(1, "/queue/consume/" + from).string("receipt");
      api.post(
              1,
              "/queue/nack/" + from,
              "{\"receipt\":\"" + receipt + "\",\"dead\":true,\"error\":\"why\"}")
          .ok();
    }

    cli.run("queue", "move", from, to, "--selector", "n > 3").ok();
    cli.run("queue", "move", from, to, "--selector", "n = 1", "--dead").ok();
    cli.run("queue", "save", from, file(), "--dead", "--remove").ok();
    assertThat(Path.of(file())).content().contains("\"error\":\"why\"").hasLineCount(2);
    cli.run("queue", "load", to, file()).ok();

    assertThat(cli.texts(to)).containsExactly("m4", "m5", "m1", "m0", "m2");
    assertThat(cli.texts(from)).containsExactly("m3");
    assertThat(cli.run("queue", "dead", from, "--json").json()).isEmpty();
  }

  @Test
  void move_ofAQueueOrderedByKey_takesAllInOrder() {
    cli.run("queue", "define", from, "--ordering", "key", "--partitions", "3").ok();
    cli.run("queue", "define", to).ok();
    cli.pipe("1\n2\n3\n", "queue", "send", from, "--key", "a").ok();
    cli.run("queue", "move", from, to).ok();
    assertThat(cli.texts(to)).containsExactly("1", "2", "3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"copy", "remove", "move"})
  void delayedMessagesAndThoseBehindThem_keepTheirTimeAndOrder(String way) {
    cli.run("queue", "define", from, "--ordering", "key").ok();
    cli.run("queue", "define", to, "--ordering", "key").ok();
    cli.run("queue", "send", from, "1", "--key", "a", "--delay", "1h").ok();
    cli.run("queue", "send", from, "2", "--key", "a").ok();
    cli.run("queue", "send", from, "3", "--key", "a", "--delay", "2h").ok();

    switch (way) {
      case "copy" -> cli.run("queue", "save", from, file()).ok();
      case "remove" -> cli.run("queue", "save", from, file(), "--remove").ok();
      default -> cli.run("queue", "move", from, to).ok();
    }
    if (!way.equals("move")) {
      cli.run("queue", "load", to, file()).ok();
    }

    assertThat(listed(to, "delayed")).containsExactly("1 in 1 h");
    assertThat(listed(to, "waiting")).containsExactly("2 in 0 h", "3 in 2 h");
    assertThat(listed(from, "delayed")).hasSize(way.equals("copy") ? 1 : 0);
  }

  private List<String> listed(String queue, String state) {
    return api
        .get(1, "/queues/" + queue + "/messages?state=" + state)
        .ok()
        .json()
        .getJsonArray("messages")
        .stream()
        .map(JsonValue::asJsonObject)
        .map(it ->
            it.getString("message")
                + " in "
                + Math.round(it.getInt("time_left_ms", 0) / 3.6e6)
                + " h")
        .toList();
  }

  @Test
  void move_ofAPausedQueue_takesAllInOrder() {
    List<String> numbers = cli.fill(from, 120);
    cli.run("queue", "define", to).ok();
    api.post(1, "/queue/pause/" + from, "{}").ok();

    assertThat(cli.run("queue", "move", from, to).ok()).startsWith("moved 120 messages");

    assertThat(cli.texts(to)).isEqualTo(numbers);
    assertThat(cli.texts(from)).isEmpty();
  }

  @Test
  void deadLetter_doesNotReplaceALaterMessageWithItsName() {
    api.post(1, "/queue/produce/" + from, "{\"message\":\"old\",\"name\":\"n\"}").ok();
    String receipt = api.get(1, "/queue/consume/" + from).string("receipt");
    api.post(1, "/queue/nack/" + from, "{\"receipt\":\"" + receipt + "\",\"dead\":true}").ok();
    api.post(1, "/queue/produce/" + from, "{\"message\":\"new\",\"name\":\"n\"}").ok();

    cli.run("queue", "move", from, from, "--dead").ok();

    assertThat(cli.texts(from)).containsExactly("new", "old");
  }

  @Test
  void move_toAFullOrUnknownQueue_losesNothing() {
    List<String> numbers = cli.fill(from, 5);
    cli.run("queue", "move", from, to).failure(3);
    cli.run("queue", "define", to, "--depth-max", "3").ok();

    assertThat(cli.run("queue", "move", from, to, "--timeout", "2s").failure(1))
        .contains("moved 3", "queue full");
    assertThat(cli.texts(to)).isEqualTo(numbers.subList(0, 3));
    assertThat(cli.texts(from)).isEqualTo(numbers.subList(3, 5));
    assertThat(cli.peek(from)).allMatch(message -> message.get("deliveries").getAsInt() == 0);
  }

  @Test
  void move_toAQueueWithFewBytes_fillsIt() {
    cli.pipe(("x".repeat(20_000) + "\n").repeat(12), "queue", "send", from).ok();
    api.send("PUT", 1, "/queue/" + to, "application/json", "{\"depth_max_bytes\":100000}");

    assertThat(cli.run("queue", "move", from, to, "--timeout", "2s").failure(1))
        .contains("queue full");

    assertThat(cli.texts(to)).isNotEmpty().hasSize(12 - cli.texts(from).size());
  }

  @Test
  void largeMessage_returnsFromItsFile() {
    int bytes = 15 << 20;
    cli.run("queue", "define", from, "--message-max-bytes", "" + bytes).ok();
    api.post(1, "/queue/produce/" + from, "{\"message\":\"" + "x".repeat(bytes - 2) + "\"}").ok();

    cli.run("queue", "save", from, file(), "--remove", "--timeout", "1m").ok();

    assertThat(cli.run("queue", "load", from, file(), "--timeout", "1m").ok())
        .startsWith("loaded 1 message");
    cli.run("queue", "purge", from, "--yes").ok();
  }

  @Test
  void save_afterALineWasCutShort_writesEachMessageOnce() throws IOException {
    List<String> numbers = cli.fill(from, 3);
    cli.run("queue", "save", from, file()).ok();
    String whole = Files.readString(Path.of(file()));
    Files.writeString(Path.of(file()), whole.substring(0, whole.length() - 9));

    cli.run("queue", "save", from, file(), "--remove").ok();
    cli.run("queue", "load", to, file()).ok();
    assertThat(cli.texts(to)).isEqualTo(numbers);
  }

  @Test
  void save_toAFileOfAnotherKind_changesNothing() throws IOException {
    cli.fill(from, 1);
    Files.writeString(Path.of(file()), "notes");
    assertThat(cli.run("queue", "save", from, file(), "--remove").failure(1)).contains("line 1");
    assertThat(Path.of(file())).hasContent("notes");
    assertThat(cli.texts(from)).hasSize(1);
  }

  @Test
  void load_namesTheLineOfAMistake_andContinuesWhenItIsCorrected() throws IOException {
    String good = "\uFEFF" + "{\"message\":1}\r\n".repeat(150) + "\r\n";
    Files.writeString(Path.of(file()), good + "{\"message\":2,\"prio\":3}");
    assertThat(cli.run("queue", "load", to, file()).failure(1)).contains("line 152", "prio");
    cli.run("queue", "show", to).failure(3);

    Files.writeString(Path.of(file()), good + "{\"message\":2,\"priority\":30}");
    assertThat(cli.run("queue", "load", to, file()).failure(1))
        .contains("line 152: bad request: priority");
    Files.writeString(Path.of(file()), "{\"message\":3}\n".repeat(200));
    assertThat(cli.run("queue", "load", to, file()).failure(1)).contains("they were others");

    Files.writeString(Path.of(file()), good + "{\"message\":2}\n{\"message\":4,\"expires_at\":1}");
    assertThat(cli.run("queue", "load", to, file()).ok()).contains("51 messages", "1 had expired");
    assertThat(cli.texts(to)).hasSize(151).endsWith("2");
  }

  @Test
  void eachCommand_killedAndContinued_losesAndDoublesNothing() throws Exception {
    List<String> numbers = cli.fill(from, 6_000);
    killAndContinue(from, "acknowledged", "queue", "save", from, file(), "--remove");
    killAndContinue(to, "produced", "queue", "load", to, file());
    killAndContinue(to, "acknowledged", "queue", "move", to, from);

    assertThat(cli.texts(from)).isEqualTo(numbers);
    assertThat(cli.texts(to)).isEmpty();
  }

  private void killAndContinue(String queue, String total, String... command) throws Exception {
    LongSupplier done = () -> api.get(1, "/queue/stats/" + queue).number(total);
    for (int kill = 0; kill < 2; kill++) {
      long before = done.getAsLong();
      Process process = cli.start(directory.resolve("output"), command);
      try {
        Eventually.holds("progress", Duration.ofMinutes(1), () -> done.getAsLong() > before + 100);
      } finally {
        Processes.kill(process);
      }
      assertThat(done.getAsLong()).as("the kill came in time").isLessThan(6_000);
    }
    cli.run(command).ok();
  }

  @Test
  void movedLastStep_keepsItsJoinBeyondTheRetention() {
    api.send("PUT", 1, "/queue/" + from, "application/json", "{\"job_retention_ms\":5000}").ok();
    api.send("PUT", 1, "/queue/" + to, "application/json", "{}").ok();
    String join = "/join/" + from + "/j";
    api.send("PUT", 1, join, "application/json", "{\"message\":1,\"job_id\":\"then\"}").ok();
    api.post(1, join + "/seal", "").ok();

    cli.run("queue", "move", from, to).ok();

    Eventually.holds(
        "the record of the moved step has expired",
        Duration.ofSeconds(30),
        () -> api.get(1, "/job/" + from + "/then").status() == 404);
    api.get(1, join + "/parts").ok();
  }
}
