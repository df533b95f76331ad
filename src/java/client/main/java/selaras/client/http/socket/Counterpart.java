package selaras.client.http.socket;

import java.util.concurrent.ThreadFactory;

/**
 * One configured address, with all that it takes to open connections to it.
 *
 * @param isOnlyAddress whether the client has no other one, so that it may be a balancer's
 */
public record Counterpart(
    Address address,
    boolean isOnlyAddress,
    Dialer dialer,
    SocketWatch watch,
    ThreadFactory threads) {
  public Dials newDials() {
    return new Dials(threads, isOnlyAddress);
  }
}
