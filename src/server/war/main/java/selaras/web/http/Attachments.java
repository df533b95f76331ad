package selaras.web.http;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import selaras.content.Content;
import selaras.link.Frame;
import selaras.link.PushedMessage;

/** The messages that a call over the link has beside its JSON, in both directions. */
public final class Attachments {
  private final Frame.Ask ask;
  private final Map<Integer, String> claimed = new ConcurrentHashMap<>();
  private volatile List<PushedMessage> pushed = List.of();

  public Attachments(Frame.Ask ask) {
    this.ask = ask;
  }

  /** Returns the contents of the messages that the call sends, which are not checked yet. */
  List<Content> contents() {
    return ask.contents();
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
    return ask.credit();
  }

  /** Sets the messages that come before the response. */
  public void push(List<PushedMessage> messages) {
    pushed = readable(messages);
  }

  /** Returns messages in the form that the client can read. */
  public List<PushedMessage> readable(List<PushedMessage> messages) {
    return ask.knowsBytes() ? messages : messages.stream().map(PushedMessage::inJson).toList();
  }

  public List<PushedMessage> pushed() {
    return pushed;
  }
}
