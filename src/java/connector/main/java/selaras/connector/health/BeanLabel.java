package selaras.connector.health;

import javax.naming.InitialContext;
import javax.naming.NamingException;
import selaras.client.handler.ConsumerLabel;

/** Names a message-driven bean for operators. */
public final class BeanLabel {
  private BeanLabel() {}

  /**
   * Must be called by the thread that activates the bean, since only that knows its application.
   *
   * @param bean null if the container does not tell its class
   */
  public static ConsumerLabel of(Class<?> bean) {
    return bean == null ? ConsumerLabel.NONE : ConsumerLabel.ofClass(application(), bean);
  }

  @SuppressWarnings("BanJNDI") // the name is a constant
  private static String application() {
    try {
      return InitialContext.doLookup("java:app/AppName");
    } catch (NamingException e) {
      return "";
    }
  }
}
