/**
 * Internal: requests and responses, and HTTP/1.1 for those that no link carries. These are rare and
 * large ones, event streams, and all calls where there is no link.
 *
 * <p>{@code ConnectionPool -> Connection -> ResponseReader}. An {@code Exchange} is a request with
 * its response, and its {@code Carrier} is a connection or a link.
 *
 * <p>The JDK's {@code HttpClient} would save about 570 lines here, since the link needs the sockets
 * anyway. But in this place it fails tests of what the client promises, on Java 25:
 *
 * <ul>
 *   <li>It uses only the first address of a name, even if that refuses the connection.
 *   <li>It refuses a host name with an underscore.
 *   <li>It repeats a GET by itself after a broken connection. If the node has died, a consume call
 *       that has reached it looks like one that was never sent.
 *   <li>Large requests can hang if the server refuses them before their end.
 *   <li>It leaves its pooled connections only if it is replaced as a whole.
 * </ul>
 *
 * <p>It also doubles the time for the first call of a program: 1.2 s instead of 0.6, on Java 17.
 */
package selaras.client.http.wire;
