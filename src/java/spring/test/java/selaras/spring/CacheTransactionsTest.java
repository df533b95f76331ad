package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;
import selaras.testing.Eventually;

/** Tests the cache in Spring's transactions. Each reader is told the row that it would see. */
final class CacheTransactionsTest {
  private final TransactionTemplate transaction = new TransactionTemplate(new NoDatabase());

  /** Spring's own course of a transaction, without anything to commit. */
  private static final class NoDatabase extends AbstractPlatformTransactionManager {
    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
      return TransactionSynchronizationManager.isActualTransactionActive();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected Object doSuspend(Object transaction) {
      return this;
    }

    @Override
    protected void doResume(Object transaction, Object suspended) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "'tea'")
    public int of(int row) {
      return row;
    }

    @Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
    public int once(int row) {
      return row;
    }

    @CacheEvict(cacheNames = "prices", key = "'tea'")
    public void evict() {}

    @CacheEvict(cacheNames = "prices", key = "'tea'", beforeInvocation = true)
    public void evictBefore() {}

    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void evictAll() {}

    @CachePut(cacheNames = "prices", key = "'tea'")
    public int put() {
      return 200;
    }
  }

  private static void run(Consumer<Prices> test) {
    runWithClient((prices, selaras) -> test.accept(prices));
  }

  private static void runWithClient(BiConsumer<Prices, Selaras> test) {
    CachingApplication.on(new InMemoryCluster())
        .withBean(Prices.class)
        .run(context -> test.accept(context.getBean(Prices.class), context.getBean(Selaras.class)));
  }

  private static <T> T elsewhere(Supplier<T> reader) {
    return CompletableFuture.supplyAsync(reader, task -> new Thread(task).start()).join();
  }

  static Stream<Consumer<Prices>> changes() {
    return Stream.of(Prices::evict, Prices::evictBefore, Prices::evictAll, Prices::put);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void oldRowThatIsCachedBeforeTheCommit_isNotServed(Consumer<Prices> change) {
    run(prices -> {
      transaction.executeWithoutResult(status -> {
        change.accept(prices);
        assertThat(elsewhere(() -> prices.of(100))).isEqualTo(100);
        assertThat(prices.of(200)).as("its own change").isEqualTo(200);
      });
      assertThat(prices.of(200)).isEqualTo(200);
    });
  }

  @Test
  void loadedValue_isNotSeenBeforeTheCommit_norAfterARollback() {
    run(prices -> {
      transaction.executeWithoutResult(status -> {
        prices.of(1);
        prices.once(1);
        assertThat(elsewhere(() -> prices.of(100))).isEqualTo(100);
      });
      prices.evict();
      transaction.executeWithoutResult(status -> {
        prices.of(1);
        prices.once(1);
        status.setRollbackOnly();
      });
      assertThat(prices.of(100)).isEqualTo(100);
    });
  }

  @Test
  void loadedValue_isCachedAfterTheCommit_unlessItWasEvicted() {
    run(prices -> {
      transaction.executeWithoutResult(status -> {
        prices.of(100);
        prices.evict();
      });
      transaction.executeWithoutResult(status -> prices.of(200));
      assertThat(prices.of(0)).isEqualTo(200);
    });
  }

  @Test
  void readOnlyTransaction_cachesAtOnce_butNotFromASnapshot() {
    transaction.setReadOnly(true);
    run(prices -> {
      transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
      transaction.executeWithoutResult(status -> prices.of(100));
      transaction.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
      transaction.executeWithoutResult(status -> {
        prices.of(200);
        assertThat(elsewhere(() -> prices.of(0))).isEqualTo(200);
      });
    });
  }

  @Test
  void innerTransaction_endsByItself() {
    transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    run(prices -> {
      transaction.executeWithoutResult(outer -> {
        prices.evict();
        transaction.executeWithoutResult(inner -> prices.of(100));
        assertThat(elsewhere(() -> prices.of(0))).isEqualTo(100);
      });
      assertThat(prices.of(200)).isEqualTo(200);
    });
  }

  @Test
  void valuesPutByHand_areGoneAfterARollback() {
    CachingApplication.on(new InMemoryCluster())
        .run(context -> {
          var cache = context.getBean(CacheManager.class).getCache("prices");
          cache.get("tea");
          transaction.executeWithoutResult((TransactionStatus status) -> {
            cache.put("tea", 1);
            cache.putIfAbsent("rice", 1);
            status.setRollbackOnly();
          });
          assertThat(cache.get("tea")).isNull();
          assertThat(cache.get("rice")).isNull();
        });
  }

  private static int cached(Selaras selaras, int row) {
    return selaras.cached("tea", Duration.ofMinutes(10), Integer.class, () -> row);
  }

  @Test
  void injectedClient_followsTheTransactionToo() {
    runWithClient((prices, selaras) -> {
      transaction.executeWithoutResult(status -> {
        cached(selaras, 1);
        status.setRollbackOnly();
      });
      transaction.executeWithoutResult(status -> {
        assertThat(cached(selaras, 100)).isEqualTo(100);
        selaras.evict("tea");
        Eventually.holds(
            "the old row is cached", () -> elsewhere(() -> isCachedAfterLoading(selaras, 100)));
        assertThat(cached(selaras, 200)).isEqualTo(200);
      });
      assertThat(cached(selaras, 200)).isEqualTo(200);
    });
  }

  private static boolean isCachedAfterLoading(Selaras selaras, int row) {
    cached(selaras, row);
    return selaras.cached("tea", Duration.ofMinutes(10), Integer.class, () -> null) != null;
  }
}
