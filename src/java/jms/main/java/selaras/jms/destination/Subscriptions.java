package selaras.jms.destination;

import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import selaras.client.Selaras;
import selaras.client.http.Names;
import selaras.client.messaging.SelectorSyntax;
import selaras.client.outage.ExpectedSubscription;
import selaras.client.temporary.SubscriptionConsumer;
import selaras.client.temporary.SubscriptionTerms;
import selaras.client.temporary.Temporary;

/**
 * What one connection holds in the cluster: its client id, its temporary destinations, and the
 * subscriptions of its consumers. Safe for use by many threads. Most methods make calls and block.
 */
public final class Subscriptions implements AutoCloseable {
  /**
   * The property in which a message for a topic has the {@link #origin} of its connection.
   * Applications do not see it.
   */
  public static final String ORIGIN = "JMS_SelarasOrigin";

  private final Selaras client;
  private final Consumer<JMSException> onLoss;
  private final TemporaryDestinations temporaries = new TemporaryDestinations();

  /** The leases of the subscriptions that have a consumer in this connection. */
  private final Set<Temporary> leases = ConcurrentHashMap.newKeySet();

  /**
   * Is held while the client id is set, which takes a call. A monitor would pin a virtual thread.
   */
  private final ReentrantLock setting = new ReentrantLock();

  private volatile String clientId;

  /** The lock of the client id; null if there is no id, or it is shared. */
  private volatile ClientIdLock lock;

  private volatile String origin = shortened(UUID.randomUUID());
  private volatile boolean isClosed;

  /**
   * Makes no call.
   *
   * @param onLoss is told that the cluster has ended something of the connection, because it was
   *     not renewed or was deleted by an operator; must not block
   */
  public Subscriptions(Selaras client, Consumer<JMSException> onLoss) {
    this.client = client;
    this.onLoss = onLoss;
  }

  /** Acquires a client id. The connection must not have been used. */
  public void setClientId(String id) throws JMSException {
    setClientId(id, true);
  }

  /**
   * Sets a client id that other connections may have too, as those of a pool or a bean do. It is
   * not locked, and counts only for the names of subscriptions and for {@code noLocal}.
   */
  public void setSharedClientId(String id) throws JMSException {
    setClientId(id, false);
  }

  private void setClientId(String id, boolean isExclusive) throws JMSException {
    setting.lock();
    try {
      checkSettable(id);
      if (isExclusive) {
        lock = ClientIdLock.acquire(client, id, onLoss);
      }
      clientId = id;
      origin = shortened(UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)));
    } finally {
      setting.unlock();
    }
  }

  private void checkSettable(String id) throws JMSException {
    checkUsable();
    if (clientId != null) {
      throw new jakarta.jms.IllegalStateException("the connection already has a client id");
    }
    if (id == null || id.isEmpty()) {
      throw new InvalidClientIDException("a client id must not be null or empty");
    }
  }

  /** Returns the client id, or null if there is none. */
  public String clientId() {
    return clientId;
  }

  /**
   * Returns the value of {@link #ORIGIN}. It is the same for all connections with one client id, as
   * {@code noLocal} of a durable subscription requires.
   */
  public String origin() {
    return origin;
  }

  private static String shortened(UUID id) {
    return Long.toUnsignedString(
        id.getMostSignificantBits() ^ id.getLeastSignificantBits(), Character.MAX_RADIX);
  }

  public TemporaryQueue createTemporaryQueue() throws JMSException {
    return new SelarasTemporaryQueue(create(client::temporaryQueue), true);
  }

  public TemporaryTopic createTemporaryTopic() throws JMSException {
    return new SelarasTemporaryTopic(create(client::temporaryTopic), true);
  }

  private String create(Supplier<Temporary> creation) throws JMSException {
    checkUsable();
    Temporary created = DestinationCalls.call(creation);
    temporaries.add(created);
    watch(created, created.name());
    return created.name();
  }

  /** Reports the loss of a lease, and ends it if the connection was closed during its creation. */
  private void watch(Temporary lease, String what) throws JMSException {
    if (isClosed) {
      close();
      throw closed();
    }
    lease.onLost(() -> onLoss.accept(ended(what)));
  }

  private static JMSException ended(String what) {
    return new InvalidDestinationException(
        what + " has ended: its lease was not renewed in time, or it was deleted");
  }

  /** Returns the native name of a queue that this connection may browse. */
  public String browsed(Queue queue) throws JMSException {
    NativeDestination destination = Destinations.toNative(queue);
    temporaries.checkReadable(destination);
    return destination.name();
  }

  /** Opens a consumer of a queue, or of a subscription of its own that ends with it. */
  public ConsumedQueue open(Destination destination, String selector, boolean noLocal)
      throws JMSException {
    checkUsable();
    NativeDestination from = Destinations.toNative(destination);
    String checked = checked(selector);
    if (!from.isTopic()) {
      Runnable release = temporaries.addConsumer(from);
      return new ConsumedQueue(
          from.name(),
          checked.isEmpty() ? null : checked,
          null,
          () -> temporaries.checkReadable(from),
          release);
    }
    return subscribe(from, false, () -> subscribeAlone(from.name(), filter(checked, noLocal)));
  }

  private SubscriptionConsumer subscribeAlone(String topic, String filter) {
    Temporary queue = client.temporaryQueue();
    try {
      client.topic(topic).subscribe(queue.name(), filter);
      return new SubscriptionConsumer(queue.name(), queue);
    } catch (RuntimeException e) {
      queue.close();
      throw e;
    }
  }

  /** Opens the only consumer of a durable subscription. */
  public ConsumedQueue openDurable(Topic topic, String name, String selector, boolean noLocal)
      throws JMSException {
    NativeDestination from = Destinations.toNative(topic);
    String filter = filter(checked(selector), noLocal);
    if (clientId == null) {
      throw new jakarta.jms.IllegalStateException(
          "a durable subscription that is not shared needs a client id");
    }
    return join(name, new SubscriptionTerms(from.name(), filter, true, false));
  }

  /** Opens a consumer of a shared subscription that ends with its last consumer. */
  public ConsumedQueue openShared(Topic topic, String name, String selector) throws JMSException {
    String from = Destinations.toNative(topic).name();
    return join(name, new SubscriptionTerms(from, checked(selector), false, true));
  }

  /** Opens a consumer of a shared durable subscription. */
  public ConsumedQueue openSharedDurable(Topic topic, String name, String selector)
      throws JMSException {
    String from = Destinations.toNative(topic).name();
    return join(name, new SubscriptionTerms(from, checked(selector), true, true));
  }

  private ConsumedQueue join(String name, SubscriptionTerms terms) throws JMSException {
    checkUsable();
    String nativeName = nativeName(name);
    NativeDestination from = new NativeDestination(terms.topic(), true);
    if (terms.durable() && TemporaryDestinations.isTemporary(from)) {
      throw new InvalidDestinationException("a temporary topic has no durable subscriptions");
    }
    ConsumedQueue queue = subscribe(from, true, () -> client.subscription(nativeName).join(terms));
    if (terms.durable()) {
      new ExpectedSubscription(terms.topic(), name).end();
    }
    return queue;
  }

  /**
   * @param isNamed whether the subscription has a name, and so belongs to the client id
   */
  private ConsumedQueue subscribe(
      NativeDestination topic, boolean isNamed, Supplier<SubscriptionConsumer> call)
      throws JMSException {
    Runnable release = temporaries.addConsumer(topic);
    try {
      SubscriptionConsumer consumer = DestinationCalls.call(call);
      leases.add(consumer.lease());
      String what = "a consumer of the topic " + topic.name();
      watch(consumer.lease(), what);
      ConsumedQueue.Check check =
          () -> {
            if (isNamed && lock != null) {
              lock.check();
            }
            if (consumer.lease().isLost()) {
              throw ended(what);
            }
            temporaries.checkReadable(topic);
          };
      return new ConsumedQueue(
          consumer.queue(),
          null,
          client.topic(topic.name()),
          check,
          () -> {
            end(List.of(consumer.lease()));
            leases.remove(consumer.lease());
            release.run();
          });
    } catch (JMSException | RuntimeException e) {
      release.run();
      throw e;
    }
  }

  /** Deletes a durable subscription that has no consumer, with its messages. */
  public void unsubscribe(String name) throws JMSException {
    checkUsable();
    String nativeName = nativeName(name);
    if (!DestinationCalls.call(() -> client.subscription(nativeName).delete())) {
      throw new InvalidDestinationException("there is no durable subscription " + name);
    }
  }

  /** Returns {@code name}, or {@code client id:name}. Other colons are escaped. */
  private String nativeName(String name) throws JMSException {
    if (name == null || name.isEmpty()) {
      throw new InvalidDestinationException("the name of a subscription must not be null or empty");
    }
    return Names.accepted("", (clientId == null ? "" : escaped(clientId) + ":") + escaped(name));
  }

  private static String escaped(String part) {
    return part.replace("%", "%25").replace(":", "%3A");
  }

  /** Returns a valid selector, which is empty for none. */
  private static String checked(String selector) throws JMSException {
    try {
      SelectorSyntax.check(selector);
      return selector == null || selector.isBlank() ? "" : selector;
    } catch (IllegalArgumentException e) {
      throw DestinationCalls.caused(new InvalidSelectorException(e.getMessage()), e);
    }
  }

  private String filter(String selector, boolean noLocal) {
    if (!noLocal) {
      return selector;
    }
    String foreign = ORIGIN + " IS NULL OR " + ORIGIN + " <> '" + origin + "'";
    return selector.isEmpty() ? foreign : "(" + foreign + ") AND (" + selector + ")";
  }

  private void checkUsable() throws JMSException {
    if (isClosed) {
      throw closed();
    }
    if (lock != null) {
      lock.check();
    }
  }

  private static JMSException closed() {
    return new jakarta.jms.IllegalStateException("the connection is closed");
  }

  /** Ends the consumers, deletes the temporary destinations, and then releases the client id. */
  @Override
  public void close() {
    setting.lock();
    try {
      isClosed = true;
    } finally {
      setting.unlock();
    }
    List<Temporary> all = new ArrayList<>(leases);
    all.forEach(leases::remove);
    all.addAll(temporaries.removeAll());
    end(all);
    if (lock != null) {
      lock.close();
    }
  }

  /** Waits like for any other call, since a subscription must be free for the next consumer. */
  private void end(List<Temporary> ending) {
    Temporary.closeAll(ending, client.messaging().timeout());
  }
}
