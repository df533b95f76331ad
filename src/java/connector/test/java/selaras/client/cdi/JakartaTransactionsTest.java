package selaras.client.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Hashtable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import selaras.client.InMemoryCluster;
import selaras.client.Selaras;

/**
 * Tests a client that the application produces. {@code InjectedClientCases} has real transactions.
 */
public final class JakartaTransactionsTest {
  private static final List<Synchronization> REGISTERED = new CopyOnWriteArrayList<>();
  private static final AtomicBoolean IS_DISPOSED = new AtomicBoolean();

  /** A naming service in which each name is the registry of an active transaction. */
  public static final class Names implements InitialContextFactory {
    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
      InvocationHandler registry =
          (self, method, arguments) ->
              switch (method.getName()) {
                case "getTransactionKey" -> "key";
                case "getTransactionStatus" -> Status.STATUS_ACTIVE;
                case "registerInterposedSynchronization" ->
                    REGISTERED.add((Synchronization) arguments[0]);
                default -> null;
              };
      return proxy(
          Context.class,
          (self, method, arguments) -> proxy(TransactionSynchronizationRegistry.class, registry));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
      return type.cast(
          Proxy.newProxyInstance(Names.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
  }

  @ApplicationScoped
  static class OwnClient {
    @Produces
    @Singleton
    Selaras connect() {
      return new InMemoryCluster().connect();
    }

    void close(@Disposes Selaras client) {
      client.close();
      IS_DISPOSED.set(true);
    }
  }

  @BeforeEach
  void forgetEarlierRuns() {
    REGISTERED.clear();
    IS_DISPOSED.set(false);
  }

  @Test
  void producedClient_followsTheTransaction_andKeepsItsDisposer() {
    try (SeContainer application =
        SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addExtensions(new ClientExtension())
            .addBeanClasses(OwnClient.class)
            .initialize()) {
      Selaras client = application.select(Selaras.class).get();
      System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Names.class.getName());
      try {
        client.evict("tea");
      } finally {
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
      }
    }
    assertThat(REGISTERED).hasSize(1);
    assertThat(IS_DISPOSED).isTrue();
  }
}
