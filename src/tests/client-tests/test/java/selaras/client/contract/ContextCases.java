package selaras.client.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import selaras.client.MessageHandler;
import selaras.client.SendOptions;
import selaras.client.job.JobHandle;
import selaras.client.job.JobOptions;
import selaras.client.queue.MessageInterceptor;
import selaras.client.queue.RejectException;
import selaras.testing.Eventually;
import selaras.testing.Listening;

/** Tests of interceptors. */
interface ContextCases extends ContractCluster {
  final class Tenants implements MessageInterceptor {
    @SuppressWarnings("ThreadLocalUsage") // each test has its own
    final ThreadLocal<Object> current = new ThreadLocal<>();

    @Override
    public Map<String, ?> onSend(String destination) {
      return Collections.singletonMap("tenant", current.get());
    }

    @Override
    public void around(Delivery delivery) throws Exception {
      current.set(delivery.properties().get("tenant"));
      try {
        delivery.proceed();
      } finally {
        current.remove();
      }
    }
  }

  record Around(MessageHandler<Delivery> body) implements MessageInterceptor {
    @Override
    public void around(Delivery delivery) throws Exception {
      body.handle(delivery);
    }
  }

  private ThreadLocal<Object> tenant(String name) {
    Tenants tenants = new Tenants();
    one().addInterceptor(tenants);
    two().addInterceptor(tenants);
    tenants.current.set(name);
    return tenants.current;
  }

  @Test
  default void context_travelsWithEveryWayOfSending() {
    ThreadLocal<Object> tenant = tenant("acme");
    String queue = name("context");
    one().topic(name("news")).subscribe(queue);
    one().send(queue, "send");
    one().sendAll(queue, List.of("sendAll"));
    one().publish(name("news"), "publish");
    one().submit(queue, "submit");
    one().submitAll(queue, List.of("submitAll"), any -> JobOptions.defaults());
    one().join(queue, "last step", parts -> parts.submit(queue, "part"));
    one().send(queue, "own", SendOptions.defaults().withProperty("tenant", "other"));
    var transaction = one().transaction().send(queue, "transaction");
    tenant.remove();
    transaction.commit();
    one().send(queue, "none");

    Map<String, String> seen = new ConcurrentHashMap<>();
    two().pool(1).listen(queue, String.class, way -> seen.put(way, "" + tenant.get()));

    Eventually.holds(() -> "all are handled: " + seen, WAIT, () -> seen.size() == 10);
    assertThat(seen.remove("own")).isEqualTo("other");
    assertThat(seen.remove("none")).isEqualTo("null");
    assertThat(seen.values()).as("%s", seen).containsOnly("acme");
  }

  @Test
  default void rerun_keepsTheContextOfTheFirstRun_andPassesItOn() {
    ThreadLocal<Object> tenant = tenant("acme");
    AtomicBoolean isBroken = new AtomicBoolean(true);
    two().work(name("child"), 1, String.class, (text, job) -> tenant.get());
    two()
        .workInTransaction(
            name("parent"),
            1,
            String.class,
            (text, job, transaction) -> {
              if (isBroken.get()) {
                throw new RejectException("broken");
              }
              return transaction.submit(name("child"), text).id();
            });
    JobHandle first = one().submit(name("parent"), "text");
    first.await(WAIT);

    isBroken.set(false);
    tenant.set("operator");
    String child = first.rerun().result(String.class, WAIT);

    assertThat(one().job(name("child"), child).result(String.class, WAIT)).isEqualTo("acme");
  }

  @Test
  default void faultyInterceptor_neverLetsAJobSucceed() {
    Map<String, MessageHandler<MessageInterceptor.Delivery>> byError =
        Map.of(
            "without calling proceed", delivery -> {},
            "swallowed", delivery -> assertThat(catchThrowable(delivery::proceed)).isNotNull(),
            "once",
                delivery -> {
                  delivery.proceed();
                  delivery.proceed();
                });
    String queue = name("faulty");
    defineQueue(queue, "{\"max_deliveries\":1}");
    two().addInterceptor(new Around(it -> byError.get(it.jobId().orElseThrow()).handle(it)));
    two()
        .workInTransaction(
            queue,
            1,
            String.class,
            (text, job, transaction) -> {
              if (text.equals("swallowed")) {
                throw new IllegalStateException(text);
              }
              return text;
            });

    for (String error : byError.keySet()) {
      JobHandle job = one().submit(queue, error, JobOptions.id(error));
      assertThat(job.await(WAIT).error().orElseThrow()).contains(error);
    }
  }

  @Test
  default void failure_isLoggedOnce_inTheContextOfItsJob() {
    ThreadLocal<Object> tenant = tenant("acme");
    two()
        .addInterceptor(
            new Around(delivery -> {
              throw new RejectException("wrapped", catchThrowable(delivery::proceed));
            }));
    String queue = name("logged");
    List<Object> logged = new CopyOnWriteArrayList<>();
    var log =
        new Listening(
            "selaras.client",
            line -> {
              if (line.contains(queue) && line.contains("failed (")) {
                logged.add(tenant.get());
              }
            });
    try {
      two().work(queue, 1, Integer.class, (divisor, job) -> 1 / divisor);
      assertThat(one().submit(queue, 0).await(WAIT).error().orElseThrow()).contains("wrapped");
    } finally {
      log.close();
    }

    assertThat(logged).containsExactly("acme");
  }

  @Test
  default void contextThatNoPropertyCanHold_failsTheSend() {
    tenant("acme").set(List.of("acme"));

    assertThatThrownBy(() -> one().send(name("context"), "text"))
        .hasMessageContaining("the property tenant must be");
  }
}
