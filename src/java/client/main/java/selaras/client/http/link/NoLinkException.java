package selaras.client.http.link;

import java.io.IOException;

/** Thrown if a node is reachable, but has no link for a call that needs one. Nothing was sent. */
public final class NoLinkException extends IOException {
  private final boolean isOnlyOperationMissing;

  NoLinkException(String message, boolean isOnlyOperationMissing) {
    super(message);
    this.isOnlyOperationMissing = isOnlyOperationMissing;
  }

  /** Returns whether there is a link, but the node does not serve the call on it. */
  public boolean isOnlyOperationMissing() {
    return isOnlyOperationMissing;
  }
}
