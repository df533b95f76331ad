/**
 * Internal: HTTP/1.1 for frequent short calls and for event streams, with or without TLS and proxy.
 * The HTTP client of the Java platform changes threads several times for each call, needs five
 * times the processor time, cannot be told to leave a pooled connection, and cannot be closed on
 * Java 17.
 *
 * <p>{@code WireClient -> ConnectionPool -> Connection -> Conduit}. The caller's thread writes a
 * request, and the one thread of {@code SocketWatch} reads all responses. All that blocks is in
 * {@code Dialer}, which opens connections on threads of the pool.
 */
package selaras.client.http.wire;
