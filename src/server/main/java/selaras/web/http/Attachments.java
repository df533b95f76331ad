package selaras.web.http;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import selaras.link.PushedMessage;

/** The messages that a call over the link has beside its JSON, in both directions. */
public final class Attachments {
  final List<String> contents;
  private final int credit;
  private final Map<Integer, String> claimed = new ConcurrentHashMap<>();
  private volatile List<PushedMessage> pushed = List.of();

  /**
   * @param contents the JSON texts of the messages that the call sends; not checked yet
   */
  public Attachments(List<String> contents, int credit) {
    this.credit = credit;
    this.contents = contents;
  }

  /**
   * Returns false if another member has named this content. Otherwise a small frame could stand for
   * a body of any size.
   */
  boolean claim(int index, String member) {
    return claimed.computeIfAbsent(index, any -> member).equals(member);
  }

  /** Returns how many messages the client would take for a consume call. */
  public int credit() {
    return credit;
  }

  /** Sets the messages that come before the response. The list is read once, while it is sent. */
  public void push(List<PushedMessage> messages) {
    pushed = messages;
  }

  public List<PushedMessage> pushed() {
    return pushed;
  }
}
