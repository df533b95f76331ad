package selaras.page.s3;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import selaras.page.s3.BoundedHttp.UntrustedServerException;

/**
 * The objects under the prefix of a bucket. A call is repeated while its failure may pass, which is
 * harmless for each of the four. Thread-safe.
 */
final class Bucket {
  private static final int MAX_ATTEMPTS = 6;
  private static final int NO_CONTENT = 204;
  private static final int NOT_FOUND = 404;
  private static final Set<Integer> PASSING_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> PASSING_CODES =
      Set.of("RequestTimeout", "OperationAborted", "BadDigest", "IncompleteBody");
  private static final Set<String> CODES_OF_OLD_KEYS =
      Set.of(
          "ExpiredToken",
          "InvalidToken",
          "TokenRefreshRequired",
          "InvalidAccessKeyId",
          "SignatureDoesNotMatch");

  /**
   * @param namesAtOnce the size of a part of a listing
   * @param firstPause the longest pause after the first attempt, which doubles with each further
   * @param maxCallTime the time for all attempts of a call
   */
  record Limits(int namesAtOnce, Duration firstPause, Duration maxCallTime) {
    static final Limits USUAL = new Limits(1_000, Duration.ofMillis(100), Duration.ofSeconds(30));
  }

  /**
   * A part of a listing.
   *
   * @param sizes the bytes of each object, by its name without the prefix; -1 if the server does
   *     not say
   * @param isCut whether more parts follow
   * @param token where the next part begins, if the server says so
   * @param lastKey the whole key of its last object
   */
  record Listing(
      Map<String, Long> sizes, boolean isCut, Optional<String> token, Optional<String> lastKey) {}

  private final BoundedHttp http = BoundedHttp.toRemote("the bucket");
  private final BucketSettings settings;
  private final Limits limits;
  private final RenewedKey key;

  Bucket(BucketSettings settings, Limits limits, LongSupplier nanos) {
    this.settings = settings;
    this.limits = limits;
    this.key = new RenewedKey(settings.keys(), InstantSource.system(), nanos);
  }

  /**
   * Returns only with a proof that the bucket has these bytes, since a gateway or a wrong address
   * may answer 200 too. That is their MD5 as the ETag. An object that is encrypted with KMS has
   * another ETag, and is read back.
   */
  void put(String name, byte[] bytes) throws IOException {
    byte[] md5 = md5(bytes);
    AwsReply reply =
        send(s3 ->
            object(s3, name)
                .method(HttpMethod.PUT)
                .header("Content-Type", "application/octet-stream")
                .header("Content-MD5", Base64.getEncoder().encodeToString(md5))
                .requestBody(bytes));
    if (reply.status() / 100 != 2) {
      throw refusal("a write", reply);
    }
    String etag = reply.header("ETag").orElse("").replace("\"", "");
    if (!etag.equalsIgnoreCase(HexFormat.of().formatHex(md5))) {
      requireContent(name, bytes);
    }
  }

  /** Throws unless a read returns what was just written. */
  void requireContent(String name, byte[] written) throws IOException {
    if (get(name).filter(it -> Arrays.equals(it, written)).isEmpty()) {
      throw new IOException(
          "the bucket confirms a write, but does not return that object; check pages.s3.url");
    }
  }

  /** Returns empty only for {@code NoSuchKey}. A missing bucket says nothing about the object. */
  Optional<byte[]> get(String name) throws IOException {
    AwsReply reply = send(s3 -> object(s3, name));
    if (isNoSuchKey(reply)) {
      return Optional.empty();
    } else if (reply.status() != AwsReply.OK) {
      throw refusal("a read", reply);
    }
    return Optional.of(reply.body());
  }

  void delete(String name) throws IOException {
    AwsReply reply = send(s3 -> object(s3, name).method(HttpMethod.DELETE));
    if (reply.status() != NO_CONTENT && reply.status() != AwsReply.OK && !isNoSuchKey(reply)) {
      throw refusal("a deletion", reply);
    }
  }

  /**
   * Returns the names of all objects. Some servers leave out the token of the next part, or repeat
   * it. From then on, each part is asked for by the key before it.
   */
  Set<String> names() throws IOException {
    Set<String> tokens = new HashSet<>();
    Set<String> lastKeys = new HashSet<>();
    Listing part = firstPart("");
    Set<String> names = new HashSet<>(part.sizes.keySet());
    while (part.isCut) {
      if (lastKeys.isEmpty() && part.token.isPresent() && tokens.add(part.token.get())) {
        part = list("", Map.of("continuation-token", part.token.get()));
      } else if (part.lastKey.isPresent() && lastKeys.add(part.lastKey.get())) {
        part = list("", Map.of("start-after", part.lastKey.get()));
      } else {
        throw new IOException(
            "the bucket does not continue a listing; its server must support"
                + " ListObjectsV2 with continuation-token or start-after");
      }
      names.addAll(part.sizes.keySet());
    }
    return names;
  }

  /** Returns the first of the objects whose names have this beginning. */
  Listing firstPart(String beginning) throws IOException {
    return list(beginning, Map.of());
  }

  private Listing list(String beginning, Map<String, String> start) throws IOException {
    AwsReply reply =
        send(s3 -> {
          Request request =
              s3.url(settings.url() + "/")
                  .query("list-type", "2")
                  .query("max-keys", Integer.toString(limits.namesAtOnce))
                  .query("prefix", settings.prefix() + beginning);
          start.forEach(request::query);
          return request;
        });
    if (reply.status() != AwsReply.OK) {
      throw refusal("a listing", reply);
    }
    try {
      return listingIn(XmlElement.parse(reply.text()));
    } catch (RuntimeException e) {
      throw new IOException(
          "the bucket's response is not a list of objects; check pages.s3.url", e);
    }
  }

  private Listing listingIn(XmlElement list) {
    Map<String, Long> sizes = new HashMap<>();
    Optional<String> lastKey = Optional.empty();
    for (XmlElement object : list.childrenWithName("Contents")) {
      String name = object.content("Key");
      lastKey = Optional.of(name);
      if (name.startsWith(settings.prefix())) {
        long size =
            object.childrenWithName("Size").isEmpty() ? -1 : Long.parseLong(object.content("Size"));
        sizes.put(name.substring(settings.prefix().length()), size);
      }
    }
    Optional<String> token =
        list.childrenWithName("NextContinuationToken").stream()
            .map(XmlElement::content)
            .filter(it -> !it.isEmpty())
            .findFirst();
    return new Listing(sizes, list.content("IsTruncated").equals("true"), token, lastKey);
  }

  private Request object(Client s3, String name) {
    return s3.url(settings.url() + "/" + settings.prefix() + name);
  }

  private AwsReply send(Function<Client, Request> call) throws IOException {
    long deadline = System.nanoTime() + limits.maxCallTime.toNanos();
    for (int attempt = 1; ; attempt++) {
      AwsReply reply;
      try {
        reply = sendWithPresentKey(call, deadline);
      } catch (InterruptedIOException | UntrustedServerException e) {
        throw e;
      } catch (IOException e) {
        if (pauseAfter(attempt, deadline)) {
          continue;
        }
        throw e;
      }
      boolean mayPass =
          PASSING_STATUSES.contains(reply.status()) || PASSING_CODES.contains(reply.errorCode());
      if (!mayPass || !pauseAfter(attempt, deadline)) {
        return reply;
      }
    }
  }

  /** A key may have been revoked or replaced before its time. */
  private AwsReply sendWithPresentKey(Function<Client, Request> call, long deadline)
      throws IOException {
    AccessKey used = key.get();
    AwsReply reply = sendWith(used, call, deadline);
    if (!CODES_OF_OLD_KEYS.contains(reply.errorCode())) {
      return reply;
    }
    key.doubt(used);
    AccessKey present = key.get();
    return present.equals(used) ? reply : sendWith(present, call, deadline);
  }

  private AwsReply sendWith(AccessKey signing, Function<Client, Request> call, long deadline)
      throws IOException {
    return http.send(
        Signer.signed(call, settings.region(), signing),
        Duration.ofNanos(deadline - System.nanoTime()));
  }

  /** Waits for the next attempt, or returns false if there is none. */
  private boolean pauseAfter(int attempt, long deadline) throws InterruptedIOException {
    long longest = limits.firstPause.toNanos() << (attempt - 1);
    long pause = ThreadLocalRandom.current().nextLong(longest / 2, longest);
    if (attempt == MAX_ATTEMPTS || deadline - System.nanoTime() < 2 * pause) {
      return false;
    }
    try {
      Thread.sleep(Duration.ofNanos(pause));
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    }
  }

  private static boolean isNoSuchKey(AwsReply reply) {
    return reply.status() == NOT_FOUND && reply.errorCode().equals("NoSuchKey");
  }

  private IOException refusal(String call, AwsReply reply) {
    String region =
        reply
            .errorPart("Region")
            .or(() -> reply.header("x-amz-bucket-region").map(AwsReply::quoted))
            .filter(it -> !it.equals(settings.region()))
            .map(it -> "; pages.s3.region must be " + it + ", not " + settings.region())
            .orElse("");
    String address =
        reply
            .errorPart("Endpoint")
            .or(() -> reply.header("Location").map(it -> AwsReply.quoted(it.split("\\?", 2)[0])))
            .map(it -> "; pages.s3.url must be the bucket's own address, and it points to " + it)
            .orElse("");
    return new IOException(
        "the bucket answers " + call + " with " + reply.summary() + region + address);
  }

  private static byte[] md5(byte[] bytes) {
    try {
      return MessageDigest.getInstance("MD5").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no MD5, which S3 needs", e);
    }
  }
}
