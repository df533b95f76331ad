package selaras.web.access;

import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import selaras.access.CachedTokens;
import selaras.access.Tokens.Proof;
import selaras.async.Background;
import selaras.async.Task;
import selaras.store.ClusterClock;
import selaras.store.StoreUnavailableException;
import selaras.web.http.Call;
import selaras.web.http.Problem;

/**
 * The streams and the calls that wait, of callers with tokens. After the tokens or the rights have
 * changed, each is checked again, and ended if it would now be refused. They also end when their
 * JWT expires. Thread-safe.
 */
@Singleton
class WaitingCalls {

  /** Lets an ordinary long poll finish, so that a client that renews its JWT sees no error. */
  private static final Duration GRACE_OF_POLLS = Duration.ofMinutes(1);

  private final CachedTokens tokens;
  private final ClusterClock clock;
  private final Background background = Background.serial();

  /** For each wait, the edition of the tokens under which it was last checked. */
  private final Map<Wait, Long> editions = new ConcurrentHashMap<>();

  private final class Wait {
    final Call call;
    final String token;
    final long expiry;
    final CompletableFuture<?> outcome;

    Wait(Call call, CompletableFuture<?> outcome) {
      this.call = call;
      this.token = BearerAuthenticator.token(call.request()).orElseThrow();
      this.outcome = outcome;
      this.expiry = tokens.find(token).map(Proof::untilMillis).orElseGet(clock::millis);
    }

    /**
     * A wait for a lock or semaphore keeps its place in line: it reads no data, and a renewal needs
     * a valid token.
     */
    boolean hasOutlivedToken(long now) {
      return call.isStream()
          ? now > expiry
          : now - expiry > GRACE_OF_POLLS.toMillis() && !waitsForLock();
    }

    private boolean waitsForLock() {
      return call.path().startsWith("/lock") || call.path().startsWith("/semaphore/");
    }
  }

  @Inject
  WaitingCalls(CachedTokens tokens, ClusterClock clock) {
    this.clock = clock;
    this.tokens = tokens;
  }

  void start() {
    background.repeat(Task.WAITING_RIGHTS, this::checkAll);
  }

  /**
   * Watches a call until its outcome is there.
   *
   * @param edition that of the tokens before the call was authenticated
   */
  void add(Call call, CompletableFuture<?> outcome, long edition) {
    if (!outcome.isDone()) {
      Wait wait = new Wait(call, outcome);
      editions.put(wait, edition);
      outcome.whenComplete((result, failure) -> editions.remove(wait));
    }
  }

  private void checkAll() {
    long present = tokens.refresh();
    long now = clock.millis();
    editions.forEach((wait, checked) -> {
      if (wait.hasOutlivedToken(now)) {
        wait.call.refuse(wait.outcome, Problem.invalidToken());
      } else if (checked < present) {
        check(wait);
        editions.replace(wait, present);
      }
    });
  }

  private void check(Wait wait) {
    try {
      wait.call.checkAgain(new BearerAuthenticator(tokens).caller(wait.token));
    } catch (Problem refusal) {
      wait.call.refuse(wait.outcome, refusal);
    } catch (StoreUnavailableException e) {
      wait.call.refuse(
          wait.outcome,
          Problem.of(503, "tokens unavailable", "permissions cannot be checked: " + e.getMessage())
              .retryAfter(1));
    }
  }

  @PreDestroy
  void close() {
    background.close();
  }
}
