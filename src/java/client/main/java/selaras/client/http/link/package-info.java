/**
 * Internal: the client's side of the link, a WebSocket that carries many calls at a time. {@code
 * docs/reference/link.md} describes it.
 *
 * <p>{@code LinkPool -> LinkOpener -> NodeLink}. The pool keeps one link to its node, lets calls
 * wait for it, and sends by HTTP what the link does not take.
 *
 * <p>The JDK's {@code WebSocket} can only be opened by its {@code HttpClient}, whose trouble with
 * names, addresses and closing {@link selaras.client.http.wire} describes. Speed is the lesser
 * reason not to use it. With messages of 1 KB on two cores, it makes 8% fewer calls from one
 * thread, and as many from 16. With a direct executor, a call takes 122 and 61 µs of the client's
 * processor time, against 99 and 55 here ({@code LinkSockets} in the sources of release 0.9).
 */
package selaras.client.http.link;
