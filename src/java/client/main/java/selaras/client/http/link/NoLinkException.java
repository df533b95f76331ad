package selaras.client.http.link;

import java.io.IOException;

/** Thrown if a node is reachable, but has no link for a call that needs one. Nothing was sent. */
public final class NoLinkException extends IOException {
  NoLinkException(String message) {
    super(message);
  }
}
