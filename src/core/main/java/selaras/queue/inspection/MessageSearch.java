package selaras.queue.inspection;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import selaras.queue.Message;
import selaras.queue.MessageId;
import selaras.queue.MessageOrigin;
import selaras.queue.property.MessageProperty;

/**
 * The result of a search for a message by the id that a program has logged. The id of the queue
 * says where the message is. Those of JMS and SQS do not, so the first pages of each state are read
 * for them.
 *
 * @param isPartial whether the message may be among those that were not read
 */
public record MessageSearch(Optional<InspectedMessage> found, boolean isPartial) {
  private static final String JMS_PREFIX = "ID:";
  private static final Pattern SQS_ID =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final List<MessageState> STATES =
      List.of(
          MessageState.IN_FLIGHT,
          MessageState.DELAYED,
          MessageState.DEAD,
          MessageState.WAITING,
          MessageState.READY);
  private static final int PAGE_SIZE = 500;
  private static final int MAX_PAGES = 10;

  /** Returns whether a text has the form of an id of the queue, of JMS or of SQS. */
  public static boolean isId(String text) {
    return MessageId.parse(text).isPresent()
        || text.startsWith(JMS_PREFIX)
        || SQS_ID.matcher(text).matches();
  }

  public static MessageSearch run(MessageInspector inspector, String queue, String id) {
    Optional<MessageId> own =
        MessageId.parse(id.startsWith(JMS_PREFIX) ? id.substring(JMS_PREFIX.length()) : id);
    if (own.isPresent()) {
      return new MessageSearch(inspector.find(queue, own.get()), false);
    }
    boolean isPartial = false;
    for (MessageState state : STATES) {
      MessageSearch search = inState(inspector, queue, state, id);
      if (search.found.isPresent()) {
        return search;
      }
      isPartial |= search.isPartial;
    }
    return new MessageSearch(Optional.empty(), isPartial);
  }

  private static MessageSearch inState(
      MessageInspector inspector, String queue, MessageState state, String id) {
    Optional<String> cursor = Optional.empty();
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      MessageInspector.Page page = inspector.list(queue, state, cursor, PAGE_SIZE);
      var found =
          page.messages().stream().filter(it -> hasId(it.content().message(), id)).findFirst();
      cursor = page.next();
      if (found.isPresent() || cursor.isEmpty()) {
        return new MessageSearch(found, false);
      }
    }
    return new MessageSearch(Optional.empty(), true);
  }

  private static boolean hasId(Message message, String id) {
    return id.startsWith(JMS_PREFIX)
        ? id.equals(MessageProperty.valueOf(message.properties(), "JMSMessageID"))
        : id.equals(MessageOrigin.uuidOf(message.id()));
  }
}
