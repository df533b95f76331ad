package selaras.jms.message;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Enumeration;

/** Copies messages of other providers, through the interfaces alone. */
final class ForeignMessages {
  private static final int CHUNK_BYTES = 8192;

  private ForeignMessages() {}

  /** Returns a copy with the body, the properties and the headers that are stored. */
  static SelarasMessage copy(Message foreign) throws JMSException {
    SelarasMessage copy = withBodyOf(foreign);
    copy.setJMSMessageID(foreign.getJMSMessageID());
    copy.setJMSTimestamp(foreign.getJMSTimestamp());
    copyCorrelationId(foreign, copy);
    copy.setJMSReplyTo(foreign.getJMSReplyTo());
    copy.setJMSDeliveryMode(foreign.getJMSDeliveryMode());
    copy.setJMSType(foreign.getJMSType());
    copy.setJMSExpiration(foreign.getJMSExpiration());
    copy.setJMSDeliveryTime(deliveryTimeOf(foreign));
    for (Enumeration<?> names = foreign.getPropertyNames(); names.hasMoreElements(); ) {
      String name = (String) names.nextElement();
      Object value = foreign.getObjectProperty(name);
      value = value instanceof Character letter ? letter.toString() : value; // Artemis has them
      if (!(value instanceof byte[])) { // some providers have them, and so does the queue
        PropertyRules.checkValue(name, value);
      }
      copy.properties().put(name, value);
    }
    return copy;
  }

  private static void copyCorrelationId(Message foreign, SelarasMessage copy) throws JMSException {
    copy.setJMSCorrelationID(foreign.getJMSCorrelationID());
    try {
      if (copy.getJMSCorrelationID() == null) {
        byte[] bytes = foreign.getJMSCorrelationIDAsBytes();
        copy.setJMSCorrelationIDAsBytes(bytes == null || bytes.length == 0 ? null : bytes);
      }
    } catch (JMSException | RuntimeException e) {
      // the form in bytes is optional, and some providers fail if there is no id
    }
  }

  private static long deliveryTimeOf(Message foreign) throws JMSException {
    try {
      return foreign.getJMSDeliveryTime();
    } catch (AbstractMethodError | UnsupportedOperationException writtenForJms1) {
      return 0;
    }
  }

  private static SelarasMessage withBodyOf(Message foreign) throws JMSException {
    return switch (foreign) {
      case TextMessage text -> new SelarasTextMessage(text.getText());
      case BytesMessage bytes -> withBytesOf(bytes);
      case MapMessage map -> withEntriesOf(map);
      case StreamMessage stream -> withFieldsOf(stream);
      case ObjectMessage object -> {
        SelarasObjectMessage copy = new SelarasObjectMessage();
        copy.setObject(object.getObject());
        yield copy;
      }
      default -> new SelarasMessage();
    };
  }

  private static SelarasMessage withBytesOf(BytesMessage foreign) throws JMSException {
    SelarasBytesMessage copy = new SelarasBytesMessage();
    byte[] chunk = new byte[CHUNK_BYTES];
    foreign.reset();
    for (int count = foreign.readBytes(chunk); count > 0; count = foreign.readBytes(chunk)) {
      copy.writeBytes(chunk, 0, count);
    }
    foreign.reset();
    return copy;
  }

  private static SelarasMessage withEntriesOf(MapMessage foreign) throws JMSException {
    SelarasMapMessage copy = new SelarasMapMessage();
    for (Enumeration<?> names = foreign.getMapNames(); names.hasMoreElements(); ) {
      String name = (String) names.nextElement();
      copy.setObject(name, foreign.getObject(name));
    }
    return copy;
  }

  private static SelarasMessage withFieldsOf(StreamMessage foreign) throws JMSException {
    SelarasStreamMessage copy = new SelarasStreamMessage();
    foreign.reset();
    try {
      while (true) {
        copy.writeObject(foreign.readObject());
      }
    } catch (MessageEOFException end) { // the interface has no other way to tell
      foreign.reset();
      return copy;
    }
  }
}
