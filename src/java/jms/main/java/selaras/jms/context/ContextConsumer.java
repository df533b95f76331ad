package selaras.jms.context;

import static selaras.jms.context.RuntimeExceptions.call;
import static selaras.jms.context.RuntimeExceptions.run;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageListener;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import selaras.jms.message.CheckingConsumer;

/** A consumer of a context. It shows each message to the context before the application gets it. */
final class ContextConsumer implements JMSConsumer {
  private static final long NO_WAIT = -1;

  private final MessageConsumer consumer;
  private final Consumer<Message> onReceived;

  private record Relay(Consumer<Message> onReceived, MessageListener listener)
      implements MessageListener {
    @Override
    public void onMessage(Message message) {
      onReceived.accept(message);
      listener.onMessage(message);
    }
  }

  ContextConsumer(MessageConsumer consumer, Consumer<Message> onReceived) {
    this.consumer = consumer;
    this.onReceived = onReceived;
  }

  @Override
  public String getMessageSelector() {
    return call(consumer::getMessageSelector);
  }

  @Override
  public MessageListener getMessageListener() {
    return call(consumer::getMessageListener) instanceof Relay relay ? relay.listener() : null;
  }

  @Override
  public void setMessageListener(MessageListener listener) {
    run(() ->
        consumer.setMessageListener(listener == null ? null : new Relay(onReceived, listener)));
  }

  @Override
  public Message receive() {
    return received(call(consumer::receive));
  }

  @Override
  public Message receive(long timeout) {
    return received(call(() -> consumer.receive(timeout)));
  }

  @Override
  public Message receiveNoWait() {
    return received(call(consumer::receiveNoWait));
  }

  private Message received(Message message) {
    if (message != null) {
      onReceived.accept(message);
    }
    return message;
  }

  @Override
  public <T> T receiveBody(Class<T> type) {
    return receiveBody(type, 0);
  }

  @Override
  public <T> T receiveBodyNoWait(Class<T> type) {
    return receiveBody(type, NO_WAIT);
  }

  @Override
  public <T> T receiveBody(Class<T> type, long timeout) {
    Objects.requireNonNull(type, "type");
    if (!(consumer instanceof CheckingConsumer checking)) {
      throw new JMSRuntimeException(
          "receiveBody needs a consumer of Selaras, not " + consumer.getClass().getName());
    }
    AtomicReference<T> body = new AtomicReference<>();
    Message message =
        call(() -> checking.receive(timeout, next -> body.set(bodyOf(received(next), type))));
    return message == null ? null : body.get();
  }

  private static <T> T bodyOf(Message message, Class<T> type) throws JMSException {
    T body = message.getBody(type);
    if (body == null) {
      throw new MessageFormatException("the message has no body; use receive() to get it");
    }
    return body;
  }

  @Override
  public void close() {
    run(consumer::close);
  }
}
