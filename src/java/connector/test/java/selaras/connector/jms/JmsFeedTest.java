package selaras.connector.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.RetryableUnavailableException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import selaras.client.InMemoryCluster;
import selaras.client.InterceptedTransport;
import selaras.client.Options;
import selaras.client.Selaras;
import selaras.client.http.NoAnswerException;
import selaras.connector.Feed;
import selaras.jms.SelarasConnectionFactory;
import selaras.jms.destination.SelarasTopic;
import selaras.jms.message.MessageCodec;

/** Tests the durable subscriptions of beans that have no name for them and no client id. */
class JmsFeedTest {
  private static final Topic TOPIC = new SelarasTopic("news");

  private final Selaras client = new InMemoryCluster().connect();

  @AfterEach
  void close() {
    client.close();
  }

  private Feed.Open deploy(String bean, String selector) throws ResourceException {
    return feed(TOPIC, bean, selector).open(() -> client, () -> {});
  }

  private static Feed feed(Topic topic, String bean, String selector) throws ResourceException {
    JmsActivationSpec spec = new JmsActivationSpec();
    spec.setDestination("news");
    spec.setSubscriptionDurability("Durable");
    spec.setMessageSelector(selector);
    return new JmsFeed(JmsSettings.of(spec), topic, null, bean, MessageCodec.DEFAULT);
  }

  @Test
  void deploymentDuringAnOutage_holdsBackTheOutboxesOfOtherClients() throws ResourceException {
    Feed feed = feed(new SelarasTopic("minutes"), "shop/Archive", null);
    try (Selaras cutOff =
        InterceptedTransport.connect(
            new InMemoryCluster(),
            Options.defaults(),
            (call, passOn) ->
                CompletableFuture.failedFuture(new NoAnswerException("meant to fail", false)))) {
      assertThatThrownBy(() -> feed.open(() -> cutOff, () -> {}))
          .isInstanceOf(RetryableUnavailableException.class);
    }
    assertThat(client.declarations().arePendingFor(true, "minutes")).isTrue();
    assertThat(client.declarations().arePendingFor(true, "other")).isFalse();

    feed.open(() -> client, () -> {});
    assertThat(client.declarations().arePendingFor(true, "minutes")).isFalse();
  }

  @Test
  void subscription_isSharedByTheServersOfABeanButNotByOtherBeans() throws ResourceException {
    assertThat(deploy("shop/Archive", null).queue())
        .isEqualTo(deploy("shop/Archive", null).queue())
        .isNotEqualTo(deploy("office/Archive", null).queue());
  }

  @Test
  void redeployment_getsWhatWasPublishedMeanwhile() throws ResourceException {
    deploy("shop/Archive", null).close().run();
    try (JMSContext jms = new SelarasConnectionFactory(client).createContext()) {
      jms.createProducer().send(TOPIC, "meanwhile");
      String queue = deploy("shop/Archive", null).queue();

      assertThat(jms.createConsumer(jms.createQueue(queue)).receiveBody(String.class, 30_000))
          .isEqualTo("meanwhile");
    }
  }

  @Test
  void otherSelector_isRefusedWhileAServerHasTheOldOne() throws ResourceException {
    Feed.Open old = deploy("shop/Archive", "region = 'north'");
    assertThatThrownBy(() -> deploy("shop/Archive", "region = 'south'"))
        .isExactlyInstanceOf(ResourceException.class)
        .hasMessageContaining("shop/Archive");

    old.close().run();
    assertThat(deploy("shop/Archive", "region = 'south'").queue()).isNotEqualTo(old.queue());
  }
}
