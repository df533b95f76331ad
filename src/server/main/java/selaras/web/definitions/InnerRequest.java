package selaras.web.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Makes the request of a call that a node sends to itself, without a connection. */
final class InnerRequest {
  private InnerRequest() {}

  /** Returns a PUT with a body of JSON. It has what a {@link selaras.web.http.Call} reads. */
  static HttpServletRequest put(String path, String json) {
    byte[] body = json.getBytes(UTF_8);
    InvocationHandler parts =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "getMethod" -> "PUT";
              case "getRequestURI" -> path;
              case "getContextPath", "getRemoteAddr" -> "";
              case "getQueryString", "getHeader" -> null;
              case "getContentType" -> "application/json";
              case "getContentLengthLong" -> (long) body.length;
              case "getInputStream" -> new ArrivedBody(new ByteArrayInputStream(body));
              default -> throw new UnsupportedOperationException(method.getName());
            };
    return (HttpServletRequest)
        Proxy.newProxyInstance(
            InnerRequest.class.getClassLoader(), new Class<?>[] {HttpServletRequest.class}, parts);
  }

  private static final class ArrivedBody extends ServletInputStream {
    private final ByteArrayInputStream bytes;

    ArrivedBody(ByteArrayInputStream bytes) {
      this.bytes = bytes;
    }

    @Override
    public int read() {
      return bytes.read();
    }

    @Override
    public int read(byte[] into, int from, int count) {
      return bytes.read(into, from, count);
    }

    @Override
    public boolean isFinished() {
      return bytes.available() == 0;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new IllegalStateException("the body has arrived");
    }
  }
}
