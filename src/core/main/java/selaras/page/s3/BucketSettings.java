package selaras.page.s3;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where the pages are in S3.
 *
 * @param url that of the bucket, whose name is in the host or in the path
 * @param prefix the beginning of the name of each object
 */
public record BucketSettings(
    String url, String prefix, String region, String accessKey, String secretKey) {
  private static final Pattern PREFIX = Pattern.compile("([A-Za-z0-9_-][A-Za-z0-9._-]*/)*");

  public BucketSettings {
    if (!isUrlOfBucket(url)) {
      throw new IllegalArgumentException(
          "pages.s3.url must be the address of a bucket, such as"
              + " https://my-bucket.s3.eu-west-1.amazonaws.com or http://host:8333/my-bucket");
    }
    if (!PREFIX.matcher(prefix).matches()) {
      throw new IllegalArgumentException(
          "pages.s3.prefix must be letters, digits, dots, hyphens and slashes, and end with a slash: "
              + prefix);
    }
    url = url.replaceAll("/$", "");
  }

  private static boolean isUrlOfBucket(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null
          && Set.of("http", "https").contains(String.valueOf(url.getScheme()))
          && url.getRawUserInfo() == null
          && url.getRawQuery() == null
          && url.getRawFragment() == null
          && url.getRawPath().matches("(/[A-Za-z0-9._-]+)?/?");
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** Leaves out the keys. */
  @Override
  public String toString() {
    return url + "/" + prefix;
  }
}
