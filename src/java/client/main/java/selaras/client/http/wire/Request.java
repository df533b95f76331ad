package selaras.client.http.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import selaras.client.http.socket.Address;
import selaras.client.http.socket.Dialer;
import selaras.content.Content;
import selaras.link.Frame;

/**
 * An HTTP request.
 *
 * @param path the encoded path with its query, after the base path of the node
 * @param fields further header fields, whose values must not contain line breaks
 * @param template the path with <code>{}</code> for its name, or empty if no link takes the request
 */
public record Request(
    String method, String path, Map<String, String> fields, Payload body, String template) {
  public static final int MAX_LINK_CHARS = 256 << 10;

  private static final int KILOBYTE = 1_000;
  private static final long NANOS_PER_KILOBYTE = 20_000_000;

  /** Creates a request that no link takes. */
  public Request(String method, String path, Map<String, String> fields, Payload body) {
    this(method, path, fields, body, "");
  }

  /** Returns whether a link may take it. A large request would delay all others there. */
  public boolean fitsLink() {
    return !template.isEmpty() && body.length() + path.length() <= MAX_LINK_CHARS;
  }

  /**
   * Returns how long the request may take to reach the node on a slow line. Its progress cannot be
   * seen, since the buffers of the sockets take megabytes.
   */
  public long uploadNanos() {
    return body.length() / KILOBYTE * NANOS_PER_KILOBYTE;
  }

  /** Returns the operation as {@link Frame.Welcome} names it. */
  public String operation() {
    return method + " " + template.replace("{}", "");
  }

  /**
   * Returns the request as a call of the link.
   *
   * @param withBytes whether the node knows contents as bytes
   */
  public Frame.Ask asFrame(int id, boolean withBytes) {
    List<Content> contents =
        body.messages().stream()
            .map(Payload.Message::content)
            .map(it -> withBytes ? it : Content.ofJson(it.json()))
            .toList();
    String authorization = fields.getOrDefault("Authorization", "");
    return new Frame.Ask(id, method, path, authorization, body.indexed(), contents, 0, withBytes);
  }

  /**
   * Returns the bytes of the request.
   *
   * @param isForProxy whether a proxy reads it, which needs the whole address in the first line
   */
  public ByteBuffer encode(Address node, boolean isForProxy) {
    byte[] content = body.text().getBytes(UTF_8);
    StringBuilder head = new StringBuilder(method).append(' ');
    head.append(isForProxy ? node.origin() : "").append(node.basePath()).append(path);
    head.append(" HTTP/1.1\r\nHost: ").append(node.hostField());
    // without the second field, a gateway is free to compress the response
    head.append("\r\n" + Dialer.USER_AGENT + "\r\nAccept-Encoding: identity");
    fields.forEach((name, value) -> head.append("\r\n").append(name).append(": ").append(value));
    if (content.length > 0) {
      head.append("\r\nContent-Type: application/json");
    }
    if (method.equals("GET")) {
      head.append("\r\nCache-Control: no-cache"); // a gateway must not repeat an old response
    } else if (content.length > 0 || !method.equals("DELETE")) {
      head.append("\r\nContent-Length: ").append(content.length);
    }
    byte[] start = head.append("\r\n\r\n").toString().getBytes(UTF_8);
    return ByteBuffer.allocate(start.length + content.length).put(start).put(content).flip();
  }

  /** Leaves out the header fields, since one of them is the token. */
  @Override
  public String toString() {
    return method + " " + path;
  }
}
