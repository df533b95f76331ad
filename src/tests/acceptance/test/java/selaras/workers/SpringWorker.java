package selaras.workers;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import selaras.client.Selaras;
import selaras.spring.QueueWorker;
import selaras.spring.SelarasAutoConfiguration;
import selaras.spring.SelarasJmsAutoConfiguration;

/** A Spring application with one of the beans below. */
final class SpringWorker extends EmbeddedWorker {
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final Class<?> bean;

  @ImportAutoConfiguration({
    SelarasAutoConfiguration.class,
    SelarasJmsAutoConfiguration.class,
    JmsAutoConfiguration.class
  })
  @EnableAsync
  static class Application {}

  static class Blocking {
    @Autowired Selaras selaras;

    @QueueWorker(queue = "${contract.queue}", threads = HANDLERS)
    void handle(String body) {
      RemoteControlled.handle(body, output -> selaras.send(output, "sent"));
    }
  }

  static class Pooled extends Blocking {
    @QueueWorker(queue = "${contract.urgent}")
    void urgent(String body) {
      handle(body);
    }

    @QueueWorker(queue = "${contract.heavy}")
    void heavy(String body) {
      handle(body);
    }

    @QueueWorker(queue = "${contract.limited}")
    void limited(String body) {
      handle(body);
    }

    @QueueWorker(queue = "${contract.missing}")
    void missing(String body) {
      handle(body);
    }

    @QueueWorker(queue = "${contract.forbidden}")
    void forbidden(String body) {
      handle(body);
    }
  }

  static class Asynchronous {
    @Autowired Selaras selaras;

    @Async
    @QueueWorker(queue = "${contract.queue}", threads = HANDLERS)
    CompletableFuture<Void> handle(String body) {
      RemoteControlled.handle(body, output -> selaras.send(output, "sent"));
      return CompletableFuture.completedFuture(null);
    }
  }

  static class Jms {
    @Autowired JmsTemplate template;

    @JmsListener(destination = "${contract.queue}", concurrency = HANDLERS + "-" + HANDLERS)
    void handle(String body) {
      RemoteControlled.handle(body, output -> template.convertAndSend(output, "sent"));
    }
  }

  SpringWorker(Class<?> bean) {
    this.bean = bean;
  }

  @Override
  void consume(String queue) {
    TestPropertyValues.of("contract.queue=" + queue, "selaras.workers.stop-timeout=" + GRACE)
        .applyTo(context);
    if (isPool()) {
      configurePool(queue);
    }
    context.registerBean(Selaras.class, () -> client);
    context.register(Application.class, bean);
    context.refresh();
  }

  private void configurePool(String main) {
    TestPropertyValues.of("selaras.workers.max-concurrency=" + HANDLERS).applyTo(context);
    for (PoolQueue queue : PoolQueue.values()) {
      String prefix = "selaras.workers.queues." + queue.nameBeside(main);
      TestPropertyValues.of(
              "contract." + queue.kind() + "=" + queue.nameBeside(main),
              prefix + ".concurrency=" + queue.share.concurrency(),
              prefix + ".priority=" + queue.share.priority(),
              prefix + ".weight=" + queue.share.weight())
          .applyTo(context);
    }
  }

  @Override
  public boolean isPool() {
    return bean == Pooled.class;
  }

  @Override
  public Optional<Boolean> isHealthy() {
    return Optional.of(
        context.getBean(HealthIndicator.class).health().getStatus().equals(Status.UP));
  }

  @Override
  public void shutDown() {
    context.close();
  }

  /** Spring's own container waits for its listeners. */
  @Override
  public boolean interruptsHandlers() {
    return bean != Jms.class;
  }

  @Override
  public void close() {
    super.close();
    context.close();
  }
}
