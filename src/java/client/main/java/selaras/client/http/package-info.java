/**
 * Internal: sends calls to a cluster, with failover. A call can go to any node, and goes to the
 * next one if a node does not decide it. The package handles HTTP and JSON, and does not depend on
 * locks, queues or the cache.
 *
 * <p>{@code Transport.send(ApiCall, CallTimeouts) -> RetriedCall -> WireClient}, and the pure rule
 * in {@code routing} chooses each step. A node that responds with a success or a refusal has
 * decided the call. A 503, any other server error, a broken connection, a timeout or a response
 * that is not from Selaras ({@code OwnResponses}) does not decide it. Then the same request goes to
 * the next node, and the earlier attempt stays open, because the first decision of any node is
 * valid. Therefore every call that changes something either is idempotent or carries a request id
 * ({@code ApiCall.withRequestId}), which the transport numbers ({@code RequestSeries}).
 *
 * <p>The first attempt goes to the node that {@code PreferredNodes} names, if any. So consecutive
 * calls can reach different nodes, and a caller that needs an order must await each response.
 *
 * <p>An {@code ApiCall} is a value: a {@code Target} with its {@code Route}, and a {@code Payload}.
 * Each attempt writes it for its door, and nothing reads that text again.
 *
 * <p>Everything here is asynchronous and limited by the timeouts of {@link
 * selaras.client.http.CallTimeouts}. Cancelling the future of a call cancels its attempts at the
 * nodes: by a frame on a link, and by closing a connection of HTTP.
 *
 * <p>Below {@code WireClient}, each package knows only those after it: {@code link}, {@code wire}
 * with HTTP, and {@code socket}.
 */
package selaras.client.http;
