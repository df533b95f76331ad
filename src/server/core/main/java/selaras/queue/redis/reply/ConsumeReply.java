package selaras.queue.redis.reply;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reply of {@code consume.lua}: three values, the columns of the messages, and then optionally
 * a list of checkpoints and a position.
 */
public record ConsumeReply(List<?> values) {
  private static final String NEEDS = "needs ";
  private static final int BEFORE_MESSAGES = 3;

  public String outcome() {
    return (String) values.getFirst();
  }

  /** Returns how many of the offered matches the script has dealt with. */
  public int usedOffers() {
    return ((Long) values.get(1)).intValue();
  }

  public boolean hasMadeDeadLetters() {
    return values.get(2).equals(1L);
  }

  /** Returns the size of the messages that were kept because they did not fit, or 0. */
  public long neededBytes() {
    return outcome().startsWith(NEEDS) ? Long.parseLong(outcome().substring(NEEDS.length())) : 0;
  }

  public boolean hasMessages() {
    return values.size() > BEFORE_MESSAGES;
  }

  /** Returns how many deliveries the queue has made, or 0 if that is unknown. */
  public long position() {
    return values.getLast() instanceof Long it ? it : 0;
  }

  public List<?> messageColumns() {
    int end = beforePosition().size() - (checkpoints().isEmpty() ? 0 : 1);
    return values.subList(BEFORE_MESSAGES, end);
  }

  /** Returns the checkpoints of the delivered jobs, by sequence. */
  public Map<String, String> checkpoints() {
    Map<String, String> all = new HashMap<>();
    if (beforePosition().getLast() instanceof List<?> pairs) {
      for (int i = 0; i < pairs.size(); i += 2) {
        all.put((String) pairs.get(i), (String) pairs.get(i + 1));
      }
    }
    return all;
  }

  private List<?> beforePosition() {
    return values.subList(0, values.size() - (position() > 0 ? 1 : 0));
  }
}
