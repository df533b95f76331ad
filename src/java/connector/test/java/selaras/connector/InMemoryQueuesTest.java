package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import selaras.connector.retry.DeliveryRejectException;

final class InMemoryQueuesTest {
  private final InMemoryQueues queues = new InMemoryQueues();

  private record Order(int id) {}

  @Test
  void deliver_givesTheBeanWhatWasSent() {
    DeliveryOptions once = DeliveryOptions.defaults().withKey("ann").withDedupId("order-7");
    queues.send("orders", new Order(7), once);
    queues.send("orders", new Order(7), once);
    queues.send("orders", "{\"id\":8}");
    assertThat(queues.messages("orders"))
        .extracting(QueueMessage::json)
        .containsExactly("{\"id\":7}", "{\"id\":8}");

    List<Order> got = new ArrayList<>();
    queues.deliver("orders", Order.class, (order, message) -> got.add(order));
    assertThat(got).containsExactly(new Order(7), new Order(8));
    assertThat(queues.messages("orders")).isEmpty();
  }

  @Test
  void deliver_beanThrows_messageStays() {
    queues.send("orders", "k", "1");
    QueueListener failing =
        message -> {
          throw new IllegalStateException("meant to fail");
        };
    assertThatThrownBy(() -> queues.deliver("orders", failing)).hasMessage("meant to fail");
    assertThat(queues.messages("orders")).extracting(QueueMessage::deliveries).containsExactly(1);

    for (int i = 0; i < 9; i++) {
      assertThatThrownBy(() -> queues.deliver("orders", failing)).hasMessage("meant to fail");
    }
    assertThat(queues.messages("orders")).extracting(QueueMessage::deliveries).containsExactly(10);
  }

  @Test
  void deliver_delayedMessage_comesAtOnceAndAsItWasWritten() {
    queues.send(
        "orders", "{ \"id\": 7 }", DeliveryOptions.defaults().withDelay(Duration.ofHours(1)));

    List<String> got = new ArrayList<>();
    queues.deliver("orders", message -> got.add(message.json()));
    assertThat(got).containsExactly("{ \"id\": 7 }");
  }

  @Test
  void send_wrongMessage_refusedAsByTheRealOne() {
    assertThatThrownBy(() -> queues.send("orders", "{")).hasMessageContaining("not JSON");
    assertThatThrownBy(() -> queues.send("..", "1")).isInstanceOf(SendFailedException.class);
    assertThatThrownBy(() -> queues.send("orders", "", "1"))
        .isInstanceOf(SendFailedException.class);
    assertThat(queues.messages("orders")).isEmpty();
  }

  @Test
  void publish_reachesTheSubscribedQueuesWithItsProperties() {
    InMemoryQueues topics = new InMemoryQueues();
    topics.subscribe("orders", "export", "country <> 'ID'");
    topics.publish("orders", "1", DeliveryOptions.defaults().withProperty("country", "ID"));
    topics.publish("orders", "2", DeliveryOptions.defaults().withProperty("country", "DE"));

    assertThat(topics.messages("export")).extracting(QueueMessage::json).containsExactly("2");
    assertThat(topics.messages("export").get(0).properties()).containsEntry("country", "DE");
    assertThat(topics.messages("orders")).isEmpty();
  }

  @Test
  void submit_returnsTheJobsId_whichDetectsDuplicates() {
    DeliveryOptions ann = DeliveryOptions.defaults().withKey("ann");
    String id = queues.submit("orders", new Order(7), ann);

    assertThat(id).startsWith("{ann}");
    assertThat(queues.submit("orders", new Order(8), ann.withJobId(id).withPriority(9)))
        .isEqualTo(id);
    assertThat(queues.submit("orders", new Order(9), ann)).isNotEqualTo(id);
    assertThat(queues.messages("orders"))
        .extracting(QueueMessage::json)
        .containsExactly("{\"id\":7}", "{\"id\":9}");
  }

  @Test
  void submit_uniqueJob_isDiscardedUntilTheFirstHasStarted() {
    var unique = DeliveryOptions.defaults().withUniqueUntilStarted("n").withPriority(9);
    queues.submit("orders", "1", unique);
    queues.submit("orders", "2", unique);
    List<String> handled = new ArrayList<>();

    queues.deliver(
        "orders",
        message -> {
          handled.add(message.json());
          if (handled.size() == 1) {
            queues.submit("orders", "3", unique);
          }
        });

    assertThat(handled).containsExactly("1", "3");
  }

  @Test
  void rejectedMessage_leavesTheQueue() {
    InMemoryQueues own = new InMemoryQueues();
    own.send("cards", "1");
    QueueListener bean =
        message -> {
          throw new DeliveryRejectException("declined");
        };
    assertThatThrownBy(() -> own.deliver("cards", bean)).hasMessage("declined");
    assertThat(own.messages("cards")).isEmpty();
  }
}
