package selaras.connector.payara;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What Payara has read from an application that is being deployed. This class adds what the adapter
 * of Payara Server would assume for the beans and definitions that are meant for it.
 *
 * @param adapter returns the name of this adapter
 */
record ApplicationDescriptors(PayaraObject application, Supplier<String> adapter) {
  private static final String DEPLOYMENT = "com.sun.enterprise.deployment.";

  /** The system property by which an operator has chosen another default adapter for beans. */
  private static final String DEFAULT_ADAPTER = "com.sun.enterprise.connectors.inbound.ramid";

  private static final String TRANSACTION_SUPPORT =
      "org.glassfish.connector-connection-pool.transaction-support";
  private static final String XA = "XATransaction";

  void complete() {
    definitions("JMSCFDD").forEach(this::completeFactory);
    definitions("JMSDD").forEach(this::completeDestination);
    beans("jakarta.jms.").forEach(this::completeBean);
    // Payara finds the adapter of these by their listener, but its recovery would look for jmsra.
    beans("selaras.connector.")
        .filter(bean -> adapterOf(bean).isEmpty())
        .forEach(bean -> bean.call("setResourceAdapterMid", adapter.get()));
  }

  private Stream<PayaraObject> beans(String listenerPackage) {
    return environments().stream()
        .filter(each -> each.isA(DEPLOYMENT + "EjbMessageBeanDescriptor"))
        .filter(bean -> bean.call("getMessageListenerType").text().startsWith(listenerPackage));
  }

  /** Returns the adapter that the bean or an operator has named, or else an empty text. */
  private static String adapterOf(PayaraObject bean) {
    String named = bean.call("getResourceAdapterMid").text();
    return named.isEmpty() ? System.getProperty(DEFAULT_ADAPTER, "") : named;
  }

  private boolean isForThisAdapter(String named) {
    return named.isEmpty() || named.equals(PayaraMessaging.BUILT_IN) || named.equals(adapter.get());
  }

  /** Returns the application, its modules and its beans, which all can define resources. */
  private List<PayaraObject> environments() {
    List<PayaraObject> all = new ArrayList<>(application.call("getEjbDescriptors").elements());
    all.add(application);
    for (PayaraObject module : application.call("getBundleDescriptors").elements()) {
      all.add(module);
      all.addAll(module.call("getManagedBeans").elements());
    }
    return all.stream().filter(each -> each.isA(DEPLOYMENT + "JndiNameEnvironment")).toList();
  }

  private List<PayaraObject> definitions(String kind) {
    Object type =
        PayaraObject.statics("org.glassfish.deployment.common.JavaEEResourceType")
            .get(kind)
            .value();
    return environments().stream()
        .flatMap(each -> each.call("getResourceDescriptors", type).elements().stream())
        .filter(definition -> isForThisAdapter(definition.call("getResourceAdapter").text()))
        .toList();
  }

  private void completeFactory(PayaraObject factory) {
    factory.call("setResourceAdapter", adapter.get());
    // GlassFish goes by the pool's property alone, which it sets to XA for every annotation.
    boolean isTransactional =
        !factory.call("isTransactionSet").isTrue() || factory.call("isTransactional").isTrue();
    String support = factory.call("getProperty", TRANSACTION_SUPPORT).text();
    if (support.isEmpty() || support.equals(XA)) {
      factory.call("addProperty", TRANSACTION_SUPPORT, isTransactional ? XA : "NoTransaction");
    }
  }

  private void completeDestination(PayaraObject destination) {
    destination.call("setResourceAdapter", adapter.get());
    if (destination.call("getClassName").text().startsWith("com.sun.messaging.")) {
      destination.call("setClassName", "");
    }
    boolean isNamed =
        !destination.call("getDestinationName").text().isEmpty()
            || destination.call("getProperties").call("stringPropertyNames").elements().stream()
                .anyMatch(key -> key.text().matches("(?i)(destination)?name"));
    if (!isNamed) {
      destination.call("setDestinationName", nameFor(destination.call("getName").text()));
    }
  }

  /** Returns a name that other applications share only if they share the JNDI name. */
  private String nameFor(String jndiName) {
    return jndiName
        .replaceFirst("^java:(global)?/", "")
        .replace("java:app/", application.call("getAppName").text() + "/")
        .replace("java:", application.call("getAppName").text() + "/")
        .replace('/', '.');
  }

  private void completeBean(PayaraObject bean) {
    if (!isForThisAdapter(adapterOf(bean))) {
      return;
    }
    bean.call("setResourceAdapterMid", adapter.get());
    if (!has(bean, "destinationLookup") && !has(bean, "destination")) {
      PayaraObject linked = bean.call("getMessageDestination");
      String mappedName = bean.call("getJndiName").text();
      boolean isLinked = mappedName.isEmpty() && linked.value() != null;
      set(bean, "destinationLookup", isLinked ? linked.call("getJndiName").text() : mappedName);
    }
  }

  private static boolean has(PayaraObject bean, String property) {
    return bean.call("getActivationConfigValue", property).value() != null
        || bean.call("getRuntimeActivationConfigValue", property).value() != null;
  }

  private static void set(PayaraObject bean, String name, String value) {
    PayaraObject property = PayaraObject.create(DEPLOYMENT + "EnvironmentProperty");
    property.call("setName", name);
    property.call("setValue", value);
    bean.call("putRuntimeActivationConfigProperty", property.value());
  }
}
