package selaras.client.contract;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import selaras.client.Options;
import selaras.client.Selaras;

/** The behavior that applications can rely on, with both a real cluster and the in-memory one. */
abstract class ClusterContract
    implements LockCases,
        LeaseCases,
        QueueCases,
        PoolCases,
        ContextCases,
        SelectionCases,
        SettingsCases,
        PaceCases,
        RetryCases,
        TopicCases,
        TemporaryCases,
        TransactionCases,
        JobCases,
        JobQueryCases,
        UniqueJobCases,
        JoinCases,
        CacheCases,
        ValueCases,
        LocalCacheCases,
        RefusalCases {
  private final List<Selaras> clients = new ArrayList<>();
  private final String prefix = "contract-" + System.nanoTime() + "/";
  private Selaras one;
  private Selaras two;

  abstract Selaras open(Options options);

  @Override
  public final Selaras connect(Options options) {
    Selaras client = open(options);
    clients.add(client);
    return client;
  }

  @Override
  public final Selaras one() {
    one = one == null ? connect(Options.defaults().withName("one")) : one;
    return one;
  }

  @Override
  public final Selaras two() {
    two = two == null ? connect(Options.defaults().withName("two")) : two;
    return two;
  }

  @Override
  public final String name(String of) {
    return prefix + of;
  }

  @AfterEach
  final void close() {
    clients.forEach(Selaras::close);
    afterClients();
  }

  /** Ends what the clients of a test have needed until they were closed. */
  void afterClients() {}
}
