package selaras.connector;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The activation properties that all message-driven beans have. All of them are strings, so that
 * {@link #validate} can report which one is invalid and why. Not thread-safe: the container sets
 * the properties before it passes the object on.
 */
public abstract class BeanProperties implements ActivationSpec, Serializable {
  private static final long serialVersionUID = 1;

  private transient ResourceAdapter resourceAdapter;
  private transient ManagedFactory pool;
  private String nodes;
  private String token;
  private String authority;
  private String maxConcurrency = "10";
  private String visibility = "30000";
  private String maxDeliveries = "2147483647";
  private String redeliveryDelay = "";
  private String pollWait = "2000";
  private String requestTimeout = "3000";
  private String stopTimeout = "10000";
  private String pace;
  private String schedule;
  private String scheduleName;
  private String scheduleZone = "UTC";
  private String scheduleMessage = "{}";
  private String scheduleMissed = "once";
  private String scheduleSkipWhileOpen = "false";

  protected BeanProperties() {}

  /**
   * Returns what the bean consumes. It is called on the thread of the deployment.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  protected abstract Feed feed(MessageEndpointFactory factory) throws ResourceException;

  /** Gives the bean the nodes, the token and the authority of a pool, unless it has its own. */
  protected final void connectLike(ManagedFactory other) {
    pool = other;
  }

  @Override
  public void validate() throws InvalidPropertyException {
    ActivationSettings.of(this, "");
    BeanDeclarations.of(this);
    if (tokenOrDefault().isPresent()) {
      Property.text("token", tokenOrDefault().get());
    }
    if (authorityOrDefault().isPresent()) {
      Property.authority("authority", authorityOrDefault().get());
    }
  }

  /** Returns the nodes of the bean, or else those of its pool or of the adapter. */
  String nodesOrDefault() {
    return ownOrDefault(nodes, ManagedFactory::getNodes, QueueResourceAdapter::nodesOrDefault)
        .orElse(null);
  }

  private String nodesOrEmpty() {
    return Objects.requireNonNullElse(nodesOrDefault(), "");
  }

  /** Returns the token that is set on the bean itself, or null. */
  protected String ownToken() {
    return token;
  }

  Optional<String> tokenOrDefault() {
    return ownOrDefault(ownToken(), ManagedFactory::ownToken, it -> it.tokenFor(nodesOrEmpty()));
  }

  Optional<String> authorityOrDefault() {
    return ownOrDefault(
        authority, ManagedFactory::getAuthority, it -> it.authorityFor(nodesOrEmpty()));
  }

  private Optional<String> ownOrDefault(
      String own,
      Function<ManagedFactory, String> ofPool,
      Function<QueueResourceAdapter, String> ofAdapter) {
    return Optional.ofNullable(own)
        .or(() -> Optional.ofNullable(pool).map(ofPool).filter(text -> !text.isBlank()))
        .or(() ->
            resourceAdapter instanceof QueueResourceAdapter adapter
                ? Optional.ofNullable(ofAdapter.apply(adapter))
                : Optional.empty())
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  @Override
  public ResourceAdapter getResourceAdapter() {
    return resourceAdapter;
  }

  @Override
  public void setResourceAdapter(ResourceAdapter adapter) {
    resourceAdapter = adapter;
  }

  public String getNodes() {
    return nodes;
  }

  /**
   * Sets the addresses of the HTTP API, as {@code http://host:port,...}. The default is the value
   * of the adapter.
   */
  public void setNodes(String value) {
    nodes = value;
  }

  public String getToken() {
    return token;
  }

  /**
   * Sets the bearer token for nodes that require one. Its principal needs the role {@code client}.
   * The default is the value of the adapter.
   */
  public void setToken(String value) {
    token = value;
  }

  public String getAuthority() {
    return authority;
  }

  /**
   * Sets the PEM file with the certificate authority of nodes with {@code https://} addresses. The
   * default is the value of the adapter, or else the authorities that the Java platform trusts.
   */
  public void setAuthority(String value) {
    authority = value;
  }

  public String getMaxConcurrency() {
    return maxConcurrency;
  }

  /**
   * Sets the maximum number of messages that beans handle at the same time on this server; 1 to
   * 1000.
   */
  public void setMaxConcurrency(String value) {
    maxConcurrency = value;
  }

  public String getVisibility() {
    return visibility;
  }

  /**
   * Sets the lease time of a message in milliseconds; 1000 to 12 hours. The lease is extended while
   * the bean works.
   */
  public void setVisibility(String value) {
    visibility = value;
  }

  public String getMaxDeliveries() {
    return maxDeliveries;
  }

  /**
   * Sets the number of deliveries after which a failed message becomes a dead letter. The limit of
   * the queue applies too.
   */
  public void setMaxDeliveries(String value) {
    maxDeliveries = value;
  }

  public String getRedeliveryDelay() {
    return redeliveryDelay;
  }

  /**
   * Sets the time in milliseconds before a message is delivered again that the bean did not accept;
   * 0 to 12 hours. By default the retry policy of the queue decides.
   */
  public void setRedeliveryDelay(String value) {
    redeliveryDelay = value;
  }

  public String getPollWait() {
    return pollWait;
  }

  /** Sets how long a request for messages waits at the server, in milliseconds; 0 to 60000. */
  public void setPollWait(String value) {
    pollWait = value;
  }

  public String getRequestTimeout() {
    return requestTimeout;
  }

  /**
   * Sets how long a node may take to respond, before the next one is called too; 100 to 60000
   * milliseconds.
   */
  public void setRequestTimeout(String value) {
    requestTimeout = value;
  }

  public String getStopTimeout() {
    return stopTimeout;
  }

  /** Sets how long a deactivation waits for running beans, in milliseconds; 0 to 10 minutes. */
  public void setStopTimeout(String value) {
    stopTimeout = value;
  }

  public String getPace() {
    return pace;
  }

  /** Sets the pace of the queue, such as {@code rate=100/s, keyRate=5/min}. */
  public void setPace(String value) {
    pace = value;
  }

  public String getSchedule() {
    return schedule;
  }

  /** Sets the cron expression of a schedule that sends to the queue. */
  public void setSchedule(String value) {
    schedule = value;
  }

  public String getScheduleName() {
    return scheduleName;
  }

  /** Sets the name of the schedule; that of the queue by default. */
  public void setScheduleName(String value) {
    scheduleName = value;
  }

  public String getScheduleZone() {
    return scheduleZone;
  }

  /** Sets the time zone of the schedule. */
  public void setScheduleZone(String value) {
    scheduleZone = value;
  }

  public String getScheduleMessage() {
    return scheduleMessage;
  }

  /** Sets the content of each message of the schedule, as JSON. */
  public void setScheduleMessage(String value) {
    scheduleMessage = value;
  }

  public String getScheduleMissed() {
    return scheduleMissed;
  }

  /** Sets what missed times give: {@code once}, {@code all} or {@code skip}. */
  public void setScheduleMissed(String value) {
    scheduleMissed = value;
  }

  public String getScheduleSkipWhileOpen() {
    return scheduleSkipWhileOpen;
  }

  /** Sets whether a time is skipped while the latest message is still in the queue. */
  public void setScheduleSkipWhileOpen(String value) {
    scheduleSkipWhileOpen = value;
  }
}
