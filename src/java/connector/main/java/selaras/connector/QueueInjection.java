package selaras.connector;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessSyntheticBean;
import jakarta.inject.Singleton;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import selaras.client.config.ConfigValues;

/**
 * Lets applications inject a {@link QueueConnectionFactory} by {@code @Inject}. It is the resource
 * whose JNDI name is in the property {@code selaras.queues} of the configuration. An application
 * without this property, or that produces a factory of its own, is not changed.
 *
 * @hidden This class is internal. It is public for the container.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public class QueueInjection implements Extension {
  private static final String PROPERTY = "selaras.queues";

  private String user;
  private boolean hasOwnFactory;

  void note(@Observes ProcessInjectionPoint<?, QueueConnectionFactory> injected) {
    if (injected.getInjectionPoint().getQualifiers().contains(Default.Literal.INSTANCE)) {
      user = injected.getInjectionPoint().getMember().getDeclaringClass().getName();
    }
  }

  void note(@Observes ProcessBean<?> found) {
    hasOwnFactory |=
        !(found instanceof ProcessSyntheticBean) // that is the one of addFactory
            && found.getBean().getTypes().contains(QueueConnectionFactory.class)
            && found.getBean().getQualifiers().contains(Default.Literal.INSTANCE);
  }

  void addFactory(@Observes AfterBeanDiscovery discovered) {
    boolean isNeeded = user != null || name().isPresent(); // an EJB may need it unseen
    if (isNeeded && !hasOwnFactory) {
      discovered
          .<QueueConnectionFactory>addBean()
          .types(QueueConnectionFactory.class, Object.class)
          .scope(Singleton.class)
          .produceWith(any -> lookUp(name().orElseThrow()));
    }
  }

  void checkName(@Observes AfterDeploymentValidation validated) {
    if (user != null && !hasOwnFactory && name().isEmpty()) {
      validated.addDeploymentProblem(
          new IllegalStateException(
              user
                  + " needs a connection factory: set selaras.queues (or the environment variable"
                  + " SELARAS_QUEUES) to the JNDI name of one, as queue/shop"));
    }
  }

  private static Optional<String> name() {
    return ConfigValues.ofApplication().get(PROPERTY);
  }

  @SuppressWarnings("BanJNDI") // the name is configured by the operator of the application
  private static QueueConnectionFactory lookUp(String name) {
    try {
      return (QueueConnectionFactory) new InitialContext().lookup(name);
    } catch (NamingException e) {
      throw new IllegalStateException(PROPERTY + ": there is no " + name, e);
    }
  }
}
