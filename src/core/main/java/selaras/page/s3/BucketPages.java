package selaras.page.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import selaras.page.PageFile;
import selaras.page.PageFolder;
import selaras.page.PageName;

/**
 * The pages in a bucket, one object for each. It relies on two promises of S3: an object is there
 * whole or not at all, and it can be read as soon as its write has been answered.
 */
public final class BucketPages implements PageFolder {
  private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");
  private static final int NOT_FOUND = 404;

  private final BucketSettings bucket;
  private final Client s3;
  private final int namesAtOnce;
  private final Duration maxCallTime;

  public BucketPages(BucketSettings bucket) {
    this(bucket, 1_000, Duration.ofSeconds(30));
  }

  BucketPages(BucketSettings bucket, int namesAtOnce, Duration maxCallTime) {
    this.maxCallTime = maxCallTime;
    this.bucket = bucket;
    this.namesAtOnce = namesAtOnce;
    this.s3 =
        Client.s3()
            .region(bucket.region())
            .accessKey(bucket.accessKey())
            .secretKey(bucket.secretKey())
            .connectTimeout(2, SECONDS)
            .readTimeout(5, SECONDS)
            .retryStatusCodes(408, 429, 500, 502, 503)
            .retryMaxAttempts(2)
            .retryInitialInterval(100, MILLISECONDS)
            .build();
  }

  @Override
  public void write(PageFile page) throws IOException {
    contentOf(send(object(page.name()).method(HttpMethod.PUT).requestBody(page.bytes())));
  }

  /** A missing bucket is a failure, and says nothing about the page. */
  @Override
  public Optional<PageFile> read(PageName name) throws IOException {
    Response response = send(object(name));
    return isNoSuchKey(response)
        ? Optional.empty()
        : Optional.of(PageFile.checked(name, contentOf(response)));
  }

  @Override
  public void delete(PageName name) throws IOException {
    Response response = send(object(name).method(HttpMethod.DELETE));
    if (!isNoSuchKey(response)) {
      contentOf(response);
    }
  }

  @Override
  public Set<PageName> names() throws IOException {
    Set<PageName> names = new HashSet<>();
    Optional<String> next = list(Optional.empty(), names);
    while (next.isPresent()) {
      next = list(next, names);
    }
    return names;
  }

  /** Adds a part of the names, and returns the token of the next part. */
  private Optional<String> list(Optional<String> token, Set<PageName> names) throws IOException {
    Request request =
        s3.url(bucket.url() + "/")
            .query("list-type", "2")
            .query("max-keys", Integer.toString(namesAtOnce))
            .query("prefix", bucket.prefix());
    Request part = token.map(it -> request.query("continuation-token", it)).orElse(request);
    String text = new String(contentOf(send(part)), UTF_8);
    try {
      XmlElement listing = XmlElement.parse(text);
      for (XmlElement object : listing.childrenWithName("Contents")) {
        String fileName = object.content("Key").substring(bucket.prefix().length());
        PageName.ofFile(fileName).ifPresent(names::add);
      }
      return listing.content("IsTruncated").equals("true")
          ? Optional.of(listing.content("NextContinuationToken"))
          : Optional.empty();
    } catch (RuntimeException e) {
      throw new IOException("the answer of the bucket is no list of objects", e);
    }
  }

  private Request object(PageName name) {
    return s3.url(bucket.url() + "/" + bucket.prefix() + name.fileName());
  }

  /**
   * The library has no time limit for sending a request. But an interrupt closes the socket of a
   * virtual thread.
   */
  private Response send(Request request) throws IOException {
    var call = new FutureTask<>(request::response);
    Thread.startVirtualThread(call);
    try {
      return call.get(maxCallTime.toMillis(), MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the bucket does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    } finally {
      call.cancel(true);
    }
  }

  private static byte[] contentOf(Response response) throws IOException {
    if (!response.isOk()) {
      throw new IOException(
          ("the bucket answers " + response.statusCode() + " " + errorCode(response)).strip());
    }
    return response.content();
  }

  private static boolean isNoSuchKey(Response response) {
    return response.statusCode() == NOT_FOUND && errorCode(response).equals("NoSuchKey");
  }

  private static String errorCode(Response response) {
    Matcher code = ERROR_CODE.matcher(new String(response.content(), UTF_8));
    return code.find() ? code.group(1) : "";
  }
}
