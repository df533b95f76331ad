package selaras.web.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import selaras.access.AccessSettings;
import selaras.access.AccessSettings.Mode;
import selaras.access.Caller;
import selaras.access.RateSettings;
import selaras.access.Role;
import selaras.web.http.Call;
import selaras.web.http.FakeRequest;
import selaras.web.http.Problem;
import selaras.web.http.UnderOverload.Priority;

/** Checks which requests count against which limit. */
final class CallRateLimiterTest {
  private static final int BURST = 3;
  private static final Optional<Caller> ALICE = Optional.of(new Caller("alice", Role.CLIENT));
  private static final Optional<Caller> BOB = Optional.of(new Caller("bob", Role.CLIENT));
  private static final Optional<Caller> NOBODY = Optional.empty();

  private final AtomicLong clock = new AtomicLong();
  private final CallRateLimiter limiter = new CallRateLimiter(settings(10, 2), clock::get);
  private final HttpServletRequest here = from("192.0.2.7");
  private final HttpServletRequest elsewhere = from("192.0.2.8");

  @Test
  void check_principalOverItsRate_isRefusedFromEveryAddress() {
    spend(() -> call(ALICE, here));
    isLimited(() -> call(ALICE, elsewhere));
    passes(() -> call(BOB, here));
    passes(() -> limiter.check(callOf(ALICE, here), PathKind.PROBE));
    clock.addAndGet(Duration.ofMillis(100).toNanos());
    passes(() -> call(ALICE, here));
    isLimited(() -> call(ALICE, here));
  }

  @Test
  void check_renewalsAndReleases_areNeverLimited() {
    spend(() -> call(ALICE, here));
    for (int i = 0; i < 2 * BURST; i++) {
      for (Optional<Caller> caller : List.of(ALICE, NOBODY)) {
        Call renewal = callOf(caller, here);
        renewal.prioritize(Priority.FINISHING);
        passes(() -> limiter.check(renewal, PathKind.API));
      }
      passes(() -> call(ALICE, from("192.0.2.7", "/")));
    }
    isLimited(() -> call(ALICE, here));
  }

  @Test
  void check_callerWithoutPrincipal_isLimitedByAddress() {
    for (Optional<Caller> nameless : List.of(NOBODY, Optional.of(Caller.ANYBODY))) {
      CallRateLimiter fresh = new CallRateLimiter(settings(10, 2), clock::get);
      spend(() -> fresh.check(callOf(nameless, here), PathKind.PAGE));
      isLimited(() -> fresh.check(callOf(nameless, here), PathKind.PAGE));
      passes(() -> fresh.check(callOf(nameless, elsewhere), PathKind.PAGE));
    }
  }

  @Test
  void check_ipv6Network_hasOneLimit() {
    spend(() -> call(NOBODY, from("2001:db8:0:7:0:0:0:1")));
    isLimited(() -> call(NOBODY, from("2001:db8:0:7:a:b:c:d")));
    passes(() -> call(NOBODY, from("2001:db8:0:8:0:0:0:1")));
  }

  @Test
  void checkRefused_overTheLimit_stillServesAcceptedCallersOfThatAddress() {
    spend(() -> limiter.checkRefused(here));
    isLimited(() -> limiter.checkRefused(here));
    passes(() -> limiter.checkRefused(elsewhere));
    passes(() -> call(ALICE, here));
    passes(() -> call(NOBODY, here));
    passes(() -> call(Optional.of(Caller.ANYBODY), here));
  }

  @Test
  void checkRefused_manyAddresses_principalsKeepTheirLimits() {
    for (int i = 0; i < 10; i++) {
      refuseOften(from("192.0.2." + i));
    }
    isLimited(() -> limiter.checkRefused(from("192.0.2.99")));
    spend(() -> call(ALICE, here));
    spend(() -> call(BOB, here));
  }

  @Test
  void check_limitOff_neverRefuses() {
    CallRateLimiter off = new CallRateLimiter(settings(0, 2), clock::get);
    for (int i = 0; i < 10 * BURST; i++) {
      off.check(callOf(ALICE, here), PathKind.API);
      off.checkRefused(here);
    }
  }

  private void call(Optional<Caller> caller, HttpServletRequest request) {
    limiter.check(callOf(caller, request), PathKind.API);
  }

  private static void spend(Runnable call) {
    for (int i = 0; i < BURST; i++) {
      passes(call);
    }
  }

  private static void passes(Runnable call) {
    assertThatCode(call::run).doesNotThrowAnyException();
  }

  private static void isLimited(Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            Problem.class, problem -> assertThat(problem.status()).isEqualTo(429));
  }

  private void refuseOften(HttpServletRequest request) {
    for (int i = 0; i < BURST; i++) {
      try {
        limiter.checkRefused(request);
      } catch (Problem isLimited) {
        assertThat(isLimited.status()).isEqualTo(429);
      }
    }
  }

  private static AccessSettings settings(int perSecond, int callersMax) {
    return new AccessSettings(
        Mode.OPEN,
        true,
        Set.of(),
        Optional.empty(),
        List.of(),
        Duration.ofSeconds(5),
        1,
        Duration.ZERO,
        new RateSettings(perSecond, BURST, callersMax));
  }

  private static HttpServletRequest from(String address) {
    return from(address, "/lock");
  }

  private static HttpServletRequest from(String address, String path) {
    return new FakeRequest("POST", path)
        .with("getRemoteAddr", address)
        .headers(Map.of("X-Amz-Target", "AmazonSQS.DeleteMessage"))
        .request();
  }

  private static Call callOf(Optional<Caller> caller, HttpServletRequest request) {
    Call call = new Call(request, null, null);
    caller.ifPresent(call::authenticatedAs);
    return call;
  }
}
