package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static selaras.client.LockSpec.exclusive;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import selaras.client.LockSpec;
import selaras.client.LockedAction;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.SendOptions;
import selaras.client.exceptions.RefusedException;
import selaras.testing.Eventually;

/**
 * Tests that an invalid call is refused at once, and that the exception names the member of the
 * API.
 */
interface RefusalCases extends ContractCluster {
  private static void isRefused(String member, ThrowingCallable call) {
    RefusedException refusal = catchThrowableOfType(RefusedException.class, call);
    assertThat(refusal).as(member).isNotNull();
    assertThat(refusal.status()).as(member).isEqualTo(400);
    assertThat(refusal.type()).isEqualTo("bad-request");
    assertThat(refusal.member("member")).contains(member);
    assertThat(refusal.detail()).startsWith(member + ": ");
  }

  @Test
  default void badLocks_areRefused() {
    Duration none = Duration.ZERO;
    isRefused("resource_id", () -> one().tryLock(""));
    isRefused("resource_id", () -> one().tryLock("x".repeat(257)));
    isRefused("resource_id", () -> one().tryLock("two\nlines"));
    isRefused("resources", () -> one().tryLock(LockSpec.all(exclusive("a"), exclusive("a")), none));
    isRefused("count", () -> one().tryLock(LockSpec.permits(name("s"), 3, 2), none));
    isRefused("permits", () -> one().tryLock(LockSpec.permits(name("s"), 1, 1_000_001), none));
    isRefused("ttl_ms", () -> one().reserve(name("long"), Duration.ofHours(25)));
    isRefused("delay_ms", () -> one().tryLock(exclusive("a").withDelay(Duration.ofHours(1)), none));
  }

  @Test
  default void badArguments_areRefusedWithoutACall() {
    Map<String, ThrowingCallable> calls =
        Map.of(
            "queue: must not be empty", () -> one().send("", "text"),
            "key: must not be empty", () -> one().evict(""),
            "ttl: PT0S; ", () -> one().cached("a", Duration.ZERO, String.class, () -> "a"),
            "java.util.Optional cannot be converted", () -> one().send("q", Optional.of(1)));
    calls.forEach((message, call) ->
        assertThatIllegalArgumentException().isThrownBy(call).withMessageStartingWith(message));
  }

  /** These calls work in the background, and would be refused there again and again. */
  @Test
  default void badArgumentsOfBackgroundWork_areRefusedAtOnce() {
    LockedAction<RuntimeException> work = lock -> {};
    assertThatIllegalArgumentException().isThrownBy(() -> one().lead("", work));
    assertThatIllegalArgumentException().isThrownBy(() -> one().onChange("", change -> {}));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> one().listen("x".repeat(257), 1, String.class, text -> {}));
    assertThatNullPointerException()
        .isThrownBy(() -> one().listen(name("typeless"), 1, (Class<String>) null, text -> {}))
        .withMessage("type");
  }

  @Test
  default void closedClient_refusesAtOnce() {
    Selaras closed = connect(Options.defaults());
    Eventually.holds("the client has connected", WAIT, closed::isReachable);
    closed.close();
    List<ThrowingCallable> calls =
        List.of(
            () -> closed.tryLock("a"),
            () -> closed.send("q", "text"),
            () -> closed.sendAll("q", List.of("text")),
            () -> closed.evict("a"),
            () -> closed.lead("a", lock -> {}),
            () -> closed.onChange(change -> {}),
            () -> closed.listen("q", 1, String.class, text -> {}));
    calls.forEach(call -> assertThatIllegalStateException().isThrownBy(call));
    assertThat(closed.isReachable()).isFalse();
    assertThat(closed.<String, RuntimeException>cached("a", WAIT, String.class, () -> "x"))
        .isEqualTo("x");
  }

  @Test
  default void badMessages_areRefused() {
    String queue = name("bad");
    SendOptions plain = SendOptions.defaults();
    isRefused("queue", () -> one().send("x".repeat(257), "text"));
    isRefused("key", () -> one().send(queue, "text", plain.withKey("")));
    isRefused("dedup_id", () -> one().send(queue, "text", plain.withDedupId("x".repeat(257))));
    isRefused("delay_ms", () -> one().send(queue, "text", plain.withDelay(Duration.ofDays(367))));
    isRefused("messages", () -> one().sendAll(queue, Collections.nCopies(101, "text")));
    List<String> got = new CopyOnWriteArrayList<>();
    one().listen(queue, 1, String.class, got::add);
    one().send(queue, "good");
    Eventually.holds("one", WAIT, () -> got.equals(List.of("good")));
  }
}
