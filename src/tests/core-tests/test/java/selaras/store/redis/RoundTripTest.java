package selaras.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;
import selaras.store.redis.RoundTrip.Plain;
import selaras.store.redis.RoundTrip.Sending;
import selaras.store.scheduling.Flow;

class RoundTripTest {
  private static final LuaScript ACK = new LuaScript("ack", "return 1", "a1", false);
  private static final LuaScript NACK = new LuaScript("nack", "return 2", "b2", false);
  private static final List<String> HERE = List.of("here:1", "here:2");
  private static final List<String> THERE = List.of("there:1", "there:2");
  private static final JedisDataException ERROR = new JedisDataException("ERR broken");

  private final List<List<String>> sent = new ArrayList<>();

  private static ScriptCall call(LuaScript script, List<String> place, String arg) {
    return call(script, place, "key of " + arg, arg);
  }

  private static ScriptCall call(LuaScript script, List<String> place, String key, String arg) {
    return script
        .call()
        .key("ONE", place.get(0))
        .key("TWO", place.get(1))
        .key("OWN", List.of(key))
        .data("common", "all")
        .data("own", List.of(arg))
        .combinable();
  }

  private static Sending ping(String word) {
    return new Plain(new CommandArguments(Command.PING).add(word));
  }

  /** Returns for each script the arguments of its calls, and for each PING its argument. */
  private List<Object> exchange(List<CommandArguments> commands) {
    return commands.stream().map(RoundTripTest::words).peek(sent::add).map(this::reply).toList();
  }

  private Object reply(List<String> words) {
    if (words.contains("break")) {
      return ERROR;
    }
    if (words.get(0).equals("PING")) {
      return words.get(1);
    }
    int keys = Integer.parseInt(words.get(2));
    return words.subList(3 + keys + 1, words.size());
  }

  private static List<String> words(CommandArguments command) {
    List<String> words = new ArrayList<>();
    for (Rawable word : command) {
      words.add(SafeEncoder.encode(word.getRaw()));
    }
    words.removeIf(word -> word.startsWith("{")); // the settings and the names
    return words;
  }

  @Test
  void make_callsOfOneScript_areSentTogetherAndGetTheirOwnReplies() {
    List<Object> replies =
        RoundTrip.make(
            List.of(
                call(ACK, HERE, "a"),
                ping("p"),
                call(ACK, THERE, "b"),
                call(NACK, HERE, "c"),
                call(ACK, HERE, "d")),
            this::exchange);

    assertThat(replies).containsExactly("a", "p", "b", "c", "d");
    assertThat(sent)
        .containsExactly(
            List.of(
                "EVALSHA", "a1", "4", "here:1", "here:2", "key of a", "key of d", "all", "a", "d"),
            List.of("PING", "p"),
            List.of("EVALSHA", "a1", "3", "there:1", "there:2", "key of b", "all", "b"),
            List.of("EVALSHA", "b2", "3", "here:1", "here:2", "key of c", "all", "c"));
  }

  @Test
  void make_scriptFails_failsOnlyItsOwnCalls() {
    assertThat(
            RoundTrip.make(
                List.of(
                    call(ACK, HERE, "a"),
                    call(NACK, HERE, "b"),
                    call(ACK, HERE, "break"),
                    ping("p")),
                this::exchange))
        .containsExactly(ERROR, "b", ERROR, "p");
  }

  @Test
  void make_manyOrLarge_severalScripts() {
    List<Sending> many =
        IntStream.range(0, 70)
            .<Sending>mapToObj(i -> call(ACK, HERE, Integer.toString(i)))
            .toList();
    assertThat(RoundTrip.make(many, this::exchange))
        .isEqualTo(IntStream.range(0, 70).mapToObj(Integer::toString).toList());
    assertThat(sent).hasSize(3);

    sent.clear();
    String large = "x".repeat(20_000);
    String huge = "y".repeat(40_000);
    List<Sending> big =
        List.of(call(ACK, HERE, huge), call(ACK, HERE, large), call(ACK, HERE, large));
    assertThat(RoundTrip.make(big, this::exchange)).containsExactly(huge, large, large);
    assertThat(sent).hasSize(3);
  }

  @Test
  void make_repeatedCallOrSameKey_goesIntoALaterScript() {
    Sending twice = call(ACK, HERE, "a");
    List<Sending> all =
        List.of(twice, call(ACK, HERE, "b"), twice, call(ACK, HERE, "key of b", "c"));

    assertThat(RoundTrip.make(all, this::exchange)).containsExactly("a", "b", "a", "c");
    assertThat(sent.stream().map(words -> words.subList(words.indexOf("all"), words.size())))
        .containsExactly(List.of("all", "a", "b"), List.of("all", "a", "c"));
  }

  @Test
  void make_callsWithLongerLists_getTheElementsOfOneCallAfterTheOther() {
    ScriptCall call = ACK.call().key("ONE", "here").with("max", 3).combinable();
    List<ScriptCall> calls =
        List.of(
            call.data("x", List.of(1, 2)).data("y", List.of(3)),
            call.data("x", List.of(4, 5)).data("y", List.of(6)));

    assertThat(ScriptCall.valuesOf(calls))
        .containsExactly(
            """
            {"max":3,"calls":2,"key_names":["ONE",false],"value_names":["x",2,"y",1]}\
            """,
            1,
            2,
            4,
            5,
            3,
            6);
  }

  @Test
  void make_callsOfAnotherForm_goIntoAnotherScript() {
    List<Sending> all =
        List.of(
            call(ACK, HERE, "a"),
            call(ACK, HERE, "b").with("max", 1),
            call(ACK, HERE, "c").data("more", List.of("d")),
            call(ACK, HERE, "e").data("more", List.of("f", "g")));

    RoundTrip.make(all, this::exchange);
    assertThat(sent).hasSize(4);
  }

  @Test
  void flow_aFinishingCallOvertakesOthersButAnUndoingOneDoesNot() {
    assertThat(flowOf(ACK.finishing().alsoWhenFull())).isEqualTo(new Flow("q:0", true));
    assertThat(flowOf(ACK.undoing())).isEqualTo(flowOf(ACK.leasing())).isNotEqualTo(flowOf(ACK));
    assertThat(ACK.leasing().call().finishesWork()).isFalse();
    assertThat(ACK.undoing().call().finishesWork()).isTrue();
  }

  private static Flow flowOf(LuaScript script) {
    return script.call().key("READY", "selaras:{q:0}:ready").flow();
  }
}
