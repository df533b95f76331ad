package selaras.spring.outbox;

import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import selaras.client.Selaras;
import selaras.client.outage.Declarations;

/**
 * Keeps published messages in the outbox while the application starts. Its workers subscribe last,
 * when beans have been initialized and the web server already accepts requests.
 */
final class StartupHold
    implements BeanPostProcessor, ApplicationListener<ContextRefreshedEvent>, Ordered {
  private final List<Declarations.Pending> pending = new ArrayList<>();
  private final ApplicationContext context;
  private boolean hasStarted;

  StartupHold(ApplicationContext context) {
    this.context = context;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // a mocked client returns null
    if (bean instanceof Selaras client && client.declarations() != null) {
      hold(client.declarations());
    }
    return bean;
  }

  private synchronized void hold(Declarations declarations) {
    if (!hasStarted) {
      pending.add(declarations.begin((isTopic, name) -> isTopic));
    }
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (event.getApplicationContext().equals(context)) { // child contexts report here too
      synchronized (this) {
        hasStarted = true;
      }
      pending.forEach(Declarations.Pending::end);
    }
  }
}
