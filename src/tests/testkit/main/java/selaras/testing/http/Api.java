package selaras.testing.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.net.ssl.SSLContext;

/**
 * An HTTP client for all nodes of a cluster, which are numbered from 1. A call waits at most 15 s
 * for its response unless another timeout is given. A call without a response, for whatever reason,
 * throws an {@link UncheckedIOException}. Thread-safe.
 */
public final class Api {
  /** An {@code Accept} header with a preference, which the fast path leaves to JAX-RS. */
  public static final String ONLY_JAX_RS = "application/json;q=0.9";

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final HttpClient http;
  private final IntFunction<String> origins;
  private final Duration timeout;
  private final Optional<String> token;
  private final Optional<String> acceptedTypes;
  private final BodyForm form;

  public Api(int firstPort) {
    this(firstPort, TIMEOUT);
  }

  public Api(int firstPort, Duration timeout) {
    this(node -> "127.0.0.1:" + (firstPort + node - 1), timeout);
  }

  /**
   * @param addresses gives the {@code host:port} for the number of a node
   */
  public Api(IntFunction<String> addresses, Duration timeout) {
    this(
        http().build(),
        node -> "http://" + addresses.apply(node),
        timeout,
        Optional.empty(),
        Optional.empty(),
        BodyForm.CONTENT_LENGTH);
  }

  /** Creates a client that uses HTTPS. */
  public Api(IntFunction<String> addresses, Duration timeout, SSLContext tls) {
    this(
        http().sslContext(tls).build(),
        node -> "https://" + addresses.apply(node),
        timeout,
        Optional.empty(),
        Optional.empty(),
        BodyForm.CONTENT_LENGTH);
  }

  private Api(
      HttpClient http,
      IntFunction<String> origins,
      Duration timeout,
      Optional<String> token,
      Optional<String> acceptedTypes,
      BodyForm form) {
    this.http = http;
    this.origins = origins;
    this.timeout = timeout;
    this.token = token;
    this.acceptedTypes = acceptedTypes;
    this.form = form;
  }

  /** Returns a copy of this client that sends this bearer token. */
  public Api as(String bearer) {
    return new Api(http, origins, timeout, Optional.of(bearer), acceptedTypes, form);
  }

  /** Returns a copy of this client that sends this {@code Accept} header. */
  public Api accepting(String types) {
    return new Api(http, origins, timeout, token, Optional.of(types), form);
  }

  /** Returns a copy of this client that sends bodies in this form. */
  public Api sending(BodyForm bodies) {
    return new Api(http, origins, timeout, token, acceptedTypes, bodies);
  }

  /** Returns a copy of this client that connects from another address of this machine. */
  public Api from(String address) {
    try {
      HttpClient there = http().localAddress(InetAddress.getByName(address)).build();
      return new Api(there, origins, timeout, token, acceptedTypes, form);
    } catch (UnknownHostException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static HttpClient.Builder http() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(5));
  }

  public Answer get(int node, String path) {
    return send(request(node, path).GET());
  }

  public Answer post(int node, String path, String json) {
    return send("POST", node, path, "application/json", json);
  }

  /** Sends a request with any method, media type and body. */
  public Answer send(String method, int node, String path, String contentType, String body) {
    return send(form.write(request(node, path), method, contentType, body));
  }

  /**
   * Subscribes to a stream of events, beginning after the event with this id, or with the next new
   * event if the id is empty. Throws {@link Following.Refused} if the node refuses the
   * subscription.
   */
  public Following follow(int node, String path, String lastId) {
    HttpRequest.Builder request = request(node, path).header("Accept", "text/event-stream");
    if (!lastId.isEmpty()) {
      request.header("Last-Event-ID", lastId);
    }
    try {
      return Following.of(http.send(request.build(), BodyHandlers.ofInputStream()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private HttpRequest.Builder request(int node, String path) {
    URI address = URI.create(origins.apply(node) + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(timeout);
    token.ifPresent(bearer -> request.header("Authorization", "Bearer " + bearer));
    acceptedTypes.ifPresent(types -> request.header("Accept", types));
    return request;
  }

  private Answer send(HttpRequest.Builder request) {
    long began = System.nanoTime();
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      return new Answer(
          response.statusCode(),
          response.headers(),
          response.body(),
          Duration.ofNanos(System.nanoTime() - began));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
