package selaras.spring.context;

import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import selaras.client.Selaras;
import selaras.client.queue.MessageInterceptor;

/**
 * Gives the application's interceptors to every client that is a bean. They are looked up at the
 * first use or at the end of the start, so an interceptor can depend on a client.
 */
public final class InterceptorBeans
    implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {
  private final BeanFactory beans;
  private volatile List<MessageInterceptor> found;

  /** Creates the post-processor, which the auto-configuration does for an application. */
  public InterceptorBeans(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof Selaras client) {
      client.jobClient().interceptors().add(() -> found == null ? find() : found);
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    find();
  }

  private List<MessageInterceptor> find() {
    List<MessageInterceptor> all = new ArrayList<>();
    List<String> mdcKeys = beans.getBean(SelarasContextProperties.class).mdcKeys();
    if (!mdcKeys.isEmpty()) {
      all.add(new MdcPropagation(mdcKeys));
    }
    beans.getBeanProvider(MessageInterceptor.class).orderedStream().forEach(all::add);
    found = all;
    return all;
  }
}
