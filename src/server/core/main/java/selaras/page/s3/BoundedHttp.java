package selaras.page.s3;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Sends requests, with a bound on the time of each and on the size of its answer. It follows no
 * redirect, and its failures name their cause. Thread-safe.
 */
final class BoundedHttp {
  private static final Duration CONNECT_TIME = Duration.ofSeconds(2);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(5);

  /** The server is silent during an upload, which gets the time that it needs at this speed. */
  private static final int UPLOADED_BYTES_PER_MILLI = 250;

  /** Far above the largest page. */
  private static final int MAX_BODY_BYTES = 64 << 20;

  private final String peer;
  private final ProxySelector proxy;

  /** Is made for the first request, since it starts a thread and reads the trust store. */
  private HttpClient client;

  /** Thrown for a certificate that is not accepted, which no repetition cures. */
  static final class UntrustedServerException extends IOException {
    private static final long serialVersionUID = 1L;

    UntrustedServerException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private BoundedHttp(String peer, ProxySelector proxy) {
    this.peer = peer;
    this.proxy = proxy;
  }

  /**
   * Uses the proxy that the options of the JVM name, if any.
   *
   * @param peer the subject of the sentences about failures
   */
  static BoundedHttp toRemote(String peer) {
    return new BoundedHttp(
        peer, Objects.requireNonNullElse(ProxySelector.getDefault(), HttpClient.Builder.NO_PROXY));
  }

  /** Never uses a proxy, which would ask the service of its own machine. */
  static BoundedHttp toLocal(String peer) {
    return new BoundedHttp(peer, HttpClient.Builder.NO_PROXY);
  }

  private synchronized HttpClient client() {
    if (client == null) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(CONNECT_TIME)
              .proxy(proxy)
              .build();
    }
    return client;
  }

  /** Returns an answer with the status 200, and throws for any other. */
  AwsReply fetch(HttpRequest.Builder request) throws IOException {
    AwsReply reply = send(request.build(), MAX_SILENCE);
    if (reply.status() != AwsReply.OK) {
      throw new IOException(peer + " answers " + reply.summary());
    }
    return reply;
  }

  /** Returns any answer whose body is as long as the server has announced. */
  AwsReply send(HttpRequest request, Duration maxTime) throws IOException {
    HttpClient http = client(); // first, since building it can take seconds on a busy machine
    long deadline = System.nanoTime() + maxTime.toNanos();
    long uploaded = request.bodyPublisher().map(it -> it.contentLength()).orElse(0L);
    var body = new WatchedBody(MAX_SILENCE.plusMillis(uploaded / UPLOADED_BYTES_PER_MILLI));
    CompletableFuture<HttpResponse<byte[]>> call = http.sendAsync(request, head -> body);
    try {
      while (true) {
        long now = System.nanoTime();
        long left = Math.min(deadline - now, body.silentAt - now);
        try {
          HttpResponse<byte[]> response = call.get(left, NANOSECONDS);
          return new AwsReply(response.statusCode(), response.headers(), response.body());
        } catch (TimeoutException e) {
          if (left <= 0) {
            throw new IOException(peer + " does not answer in time", e);
          }
        }
      }
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    } finally {
      call.cancel(true);
    }
  }

  private IOException explained(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    String reason = AwsReply.quoted(causes.getLast().toString());
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return new UntrustedServerException(
          ("%s has a certificate that this node does not accept (%s);"
                  + " security.authorities.file adds a CA certificate")
              .formatted(peer, reason),
          failure);
    } else if (causes.getLast() instanceof UnresolvedAddressException) {
      return new IOException(peer + " has a host name that does not resolve", failure);
    } else if (failure instanceof HttpConnectTimeoutException) {
      return new IOException(peer + " does not accept a connection in time", failure);
    } else if (failure instanceof ConnectException) {
      return new IOException(peer + " refuses the connection, or has no route", failure);
    }
    return new IOException(
        peer + " sent an incomplete response: " + AwsReply.quoted(failure.toString()), failure);
  }

  /** Collects a body up to its limit, and notes until when the next part has to come. */
  private static final class WatchedBody implements BodySubscriber<byte[]> {
    private final BodySubscriber<byte[]> all = BodySubscribers.ofByteArray();
    private Flow.Subscription subscription;
    private long bytes;
    private volatile long silentAt;

    WatchedBody(Duration firstSilence) {
      silentAt = System.nanoTime() + firstSilence.toNanos();
    }

    @Override
    public void onSubscribe(Flow.Subscription parts) {
      silentAt = System.nanoTime() + MAX_SILENCE.toNanos();
      subscription = parts;
      all.onSubscribe(parts);
    }

    @Override
    public void onNext(List<ByteBuffer> parts) {
      silentAt = System.nanoTime() + MAX_SILENCE.toNanos();
      bytes += parts.stream().mapToLong(ByteBuffer::remaining).sum();
      if (bytes <= MAX_BODY_BYTES) {
        all.onNext(parts);
      } else {
        all.onError(new IOException("its body has more than " + (MAX_BODY_BYTES >> 20) + " MB"));
        subscription.cancel();
      }
    }

    @Override
    public void onError(Throwable failure) {
      all.onError(failure);
    }

    @Override
    public void onComplete() {
      all.onComplete();
    }

    @Override
    public CompletionStage<byte[]> getBody() {
      return all.getBody();
    }
  }
}
