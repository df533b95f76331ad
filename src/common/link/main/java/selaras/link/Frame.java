package selaras.link;

import java.util.List;
import selaras.content.Content;

/** What a client and a node send each other. All frames of one call have the id of that call. */
public sealed interface Frame {
  /** The subprotocol of WebSocket, with the version of these frames. */
  String PROTOCOL = "selaras.v1";

  /** The header of a response by which a node offers the link. Its value is {@link #PROTOCOL}. */
  String OFFER = "Selaras-Link";

  /** The path at which a link is opened. */
  String PATH = "/link";

  /** The operation of a subscription, as a welcome names it. A 0.9 node does not have it. */
  String RECEIVE = "POST /receive";

  /** The maximum size of a frame of a client. A larger call is sent by HTTP. */
  int MAX_CALL_BYTES = 1 << 20;

  /** The maximum size of a frame of a node. A larger one is sent in parts. */
  int MAX_PART_BYTES = 32 << 10;

  int id();

  /**
   * The first frame of a node.
   *
   * @param operations those that the link serves, like {@code POST /lock}. One that ends with a
   *     slash is followed by a name
   * @param knowsBytes whether an ask may have contents as bytes; false at a node of release 0.5
   */
  record Welcome(List<String> operations, boolean knowsBytes) implements Frame {
    @Override
    public int id() {
      return 0;
    }
  }

  /**
   * A call of the HTTP API.
   *
   * @param target the encoded path with its query
   * @param authorization the value of the header of this name, or empty
   * @param json the body, or empty
   * @param contents those of the messages to send. If there are any, each member {@code message} of
   *     the body is the index of one
   * @param credit for a consume call, how many messages may be pushed if that is more than its
   *     {@code max}
   * @param knowsBytes whether a push may have its content as bytes; false from a client of release
   *     0.5
   * @param interleaves whether the node may give its parts negative ids of its own, and so let the
   *     notes of different pools overtake each other
   */
  record Ask(
      int id,
      String method,
      String target,
      String authorization,
      String json,
      List<Content> contents,
      int credit,
      boolean knowsBytes,
      boolean interleaves)
      implements Frame {
    /** Creates a call whose frames arrive one after the other. */
    public Ask(
        int id,
        String method,
        String target,
        String authorization,
        String json,
        List<Content> contents,
        int credit,
        boolean knowsBytes) {
      this(id, method, target, authorization, json, contents, credit, knowsBytes, false);
    }

    public Ask interleaving() {
      return new Ask(id, method, target, authorization, json, contents, credit, knowsBytes, true);
    }
  }

  /** Says that nobody waits for the reply to a call any more. */
  record Cancel(int id) implements Frame {}

  /** Asks for the reply to a consume call now, as if its time to wait were over. */
  record EndWait(int id) implements Frame {}

  /**
   * JSON that either side sends within a call that stays open, which only a subscription does. It
   * carries the client's credit and the node's results.
   */
  record Note(int id, String json) implements Frame {}

  /** A message for a consume call. It comes before the reply or the note that describes it. */
  record Push(int id, PushedMessage message) implements Frame {}

  /**
   * The response that ends a call.
   *
   * @param status that of HTTP, or {@link #DECLINED}
   * @param retryAfter the value of the header of this name, or empty
   * @param isLeaving whether the node is about to stop, so that the link should get no more calls
   */
  record Reply(int id, int status, String retryAfter, boolean isLeaving, String json)
      implements Frame {
    /** The status of a call that was not carried out, and has to be sent by HTTP. */
    public static final int DECLINED = 0;

    public static Reply declined(int id) {
      return new Reply(id, DECLINED, "", false, "");
    }
  }
}
