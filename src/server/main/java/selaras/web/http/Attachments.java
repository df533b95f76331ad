package selaras.web.http;

import java.util.List;
import selaras.link.PushedMessage;

/** The messages that a call over the link has beside its JSON, in both directions. */
public final class Attachments {
  final List<String> contents;
  private final int credit;
  private volatile List<PushedMessage> pushed = List.of();

  /**
   * @param contents the JSON texts of the messages that the call sends; not checked yet
   */
  public Attachments(List<String> contents, int credit) {
    this.credit = credit;
    this.contents = contents;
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
