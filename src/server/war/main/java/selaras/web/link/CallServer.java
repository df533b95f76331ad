package selaras.web.link;

import selaras.link.Frame;
import selaras.web.http.Call;
import selaras.web.http.UnderOverload.Priority;

/** Serves the calls of links. */
public interface CallServer {
  /** Begins a call, which gets exactly one reply. May block. */
  void serve(int id, Call call, Replies replies);

  /** Returns what the route of a call declares. */
  Priority priorityOf(Frame.Ask ask);

  /** The way back to the client. */
  interface Replies {
    /**
     * Sends a reply without blocking.
     *
     * @param atEnd runs when it is written or the link has ended
     */
    void send(Frame.Reply reply, Runnable atEnd);
  }
}
