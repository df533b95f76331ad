package selaras.page.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static selaras.testing.neighbour.StandIn.answer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.testing.neighbour.StandIn;

/** Each variable with an address names a stand-in, so that no case can reach a real service. */
final class BucketSettingsReaderTest {
  private static final AccessKey TEMPORARY =
      new AccessKey(
          "ASIA", "s/+=", Optional.of("t/+="), Optional.of(Instant.parse("2030-01-02T03:04:05Z")));
  private static final String JSON =
      """
      {"Code": "Success", "AccessKeyId": "ASIA", "SecretAccessKey": "s\\/+=", "Token": "t/+=",
       "Expiration": "2030-01-02T03:04:05Z"}\
      """;
  private static final String XML =
      """
      <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
        <AssumeRoleWithWebIdentityResult><Credentials>
          <SessionToken>t/+=</SessionToken><SecretAccessKey>s/+=</SecretAccessKey>
          <Expiration>2030-01-02T03:04:05.000Z</Expiration><AccessKeyId>ASIA</AccessKeyId>
        </Credentials></AssumeRoleWithWebIdentityResult>
      </AssumeRoleWithWebIdentityResponse>\
      """;

  private final Map<String, String> settings = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private volatile HttpHandler handler = exchange -> answer(exchange, 404, "");
  private final StandIn aws = StandIn.http(exchange -> handler.handle(exchange));
  private Path file;

  @BeforeEach
  void bucketWithoutAKey(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("token"), "first\n");
    settings.put("pages.s3.url", aws.url() + "/pages");
    settings.put("pages.s3.role", "auto");
    environment.put("AWS_ENDPOINT_URL_STS", aws.url());
    environment.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", aws.url() + "/");
  }

  @AfterEach
  void stop() {
    aws.close();
  }

  private BucketSettings read() {
    return BucketSettingsReader.read(key -> Optional.ofNullable(settings.get(key)), environment)
        .orElseThrow();
  }

  private KeySource webIdentity() {
    environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", file.toString());
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::1:role/pages");
    return read().keys();
  }

  private KeySource container() {
    environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", aws.url() + "/v1/credentials");
    return read().keys();
  }

  private KeySource instance() {
    settings.put("pages.s3.role", "instance");
    return read().keys();
  }

  @Test
  void givenKey_winsOverARole_andFollowsItsFile() throws IOException {
    settings.put("pages.s3.access_key", "id");
    settings.put("pages.s3.secret_key.file", file.toString());
    settings.put("pages.s3.session_token", "token");
    KeySource keys = container();
    assertThat(keys.fetch())
        .isEqualTo(new AccessKey("id", "first", Optional.of("token"), Optional.empty()));

    Files.writeString(file, "second");
    assertThat(keys.fetch().secret()).isEqualTo("second");
  }

  @Test
  void webIdentity_sendsThePresentToken() throws IOException {
    handler =
        exchange -> {
          seen.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          answer(exchange, 200, XML);
        };
    KeySource keys = webIdentity();
    Files.writeString(file, "second+");

    assertThat(keys.fetch()).isEqualTo(TEMPORARY);
    assertThat(seen)
        .containsExactly(
            "Action=AssumeRoleWithWebIdentity&Version=2011-06-15"
                + "&RoleArn=arn%3Aaws%3Aiam%3A%3A1%3Arole%2Fpages&RoleSessionName=selaras"
                + "&WebIdentityToken=second%2B");
  }

  @Test
  void container_sendsThePresentToken_ofTheFileIfThereIsOne() throws IOException {
    handler =
        exchange -> {
          seen.add(exchange.getRequestURI() + " " + header(exchange, "Authorization"));
          answer(exchange, 200, JSON);
        };
    assertThat(container().fetch()).isEqualTo(TEMPORARY);
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN", "fixed");
    container().fetch();
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", file.toString());
    KeySource keys = container();
    Files.writeString(file, "second");
    keys.fetch();

    assertThat(seen)
        .containsExactly("/v1/credentials none", "/v1/credentials fixed", "/v1/credentials second");
  }

  private static String header(HttpExchange exchange, String name) {
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("none");
  }

  @Test
  void instance_asksWithATokenOfTheSession() throws IOException {
    handler =
        exchange -> {
          String call =
              String.join(
                  " ",
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().getPath(),
                  header(exchange, "X-aws-ec2-metadata-token"),
                  header(exchange, "X-aws-ec2-metadata-token-ttl-seconds"));
          switch (call) {
            case "PUT /latest/api/token none 60" -> answer(exchange, 200, "session");
            case "GET /latest/meta-data/iam/security-credentials/ session none" ->
                answer(exchange, 200, "pages\n");
            case "GET /latest/meta-data/iam/security-credentials/pages session none" ->
                answer(exchange, 200, JSON);
            default -> answer(exchange, 401, "");
          }
        };

    assertThat(instance().fetch()).isEqualTo(TEMPORARY);
  }

  @Test
  void role_thatIsRefusedOrGivesNoKey_saysSoWithoutASecret() {
    handler = it -> answer(it, 200, JSON.replace("Expiration", "Other").replace("Success", "Odd"));
    assertThatThrownBy(container()::fetch).hasMessageEndingWith("with no key: Odd").hasNoCause();
    assertThatThrownBy(webIdentity()::fetch).hasMessage("STS answers with no key").hasNoCause();

    handler =
        it ->
            answer(it, 403, "<Error><Code>AccessDenied</Code><Message>Not yours</Message></Error>");
    assertThatThrownBy(webIdentity()::fetch).hasMessage("STS answers 403 AccessDenied (Not yours)");
    assertThatThrownBy(instance()::fetch)
        .hasMessageStartingWith("the metadata service answers 403");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pages.s3.role=auto | on EC2, set pages.s3.role=instance
          pages.s3.role=pod | must be auto, web_identity, container or instance
          pages.s3.role=instance AWS_EC2_METADATA_DISABLED=TRUE | AWS_EC2_METADATA_DISABLED is true
          pages.s3.role=instance AWS_EC2_METADATA_SERVICE_ENDPOINT=127.0.0.1 | gives no address
          pages.s3.role=instance AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE=6 | must be IPv4 or IPv6
          pages.s3.role=container | needs the variable AWS_CONTAINER_CREDENTIALS_FULL_URI
          pages.s3.role=web_identity | needs the variable AWS_WEB_IDENTITY_TOKEN_FILE
          AWS_WEB_IDENTITY_TOKEN_FILE=token | needs the variable AWS_ROLE_ARN
          AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=v2 | must begin with a slash
          pages.s3.access_key=a | pages.s3.secret_key is not set
          pages.s3.session_token=t | pages.s3.access_key is not set
          pages.s3.access_key=ä pages.s3.secret_key=s | the id of the key must be one line of ASCII
          pages.s3.access_key=a pages.s3.secret_key.file=/missing | secret_key.file=/missing cannot
          pages.s3.access_key=a pages.s3.access_key.file=b | exclude each other
          pages.s3.access_key=a pages.s3.secret_key=s pages.s3.role=instance | exclude each other
          """)
  void wrongSettings_areRefusedByName(String given, String error) {
    for (String one : List.of(given.split(" "))) {
      String[] parts = one.split("=", 2);
      (one.startsWith("AWS_") ? environment : settings).put(parts[0], parts[1]);
    }

    assertThatThrownBy(this::read)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource({
    "https://my-bucket.s3.eu-west-1.amazonaws.com,eu-west-1",
    "https://in-us-east-2.s3-us-gov-west-1.amazonaws.com:443/,us-gov-west-1",
    "https://s3.dualstack.cn-north-1.amazonaws.com.cn/my-bucket,cn-north-1",
    "https://my-bucket.s3.eusc-de-east-1.amazonaws.eu,eusc-de-east-1",
    "https://s3.eusc-de-east-1.amazonaws.eu/my-bucket,eusc-de-east-1",
    "https://my-bucket.s3.amazonaws.com,us-east-1",
    "http://127.0.0.1/s3.eu-west-1.amazonaws.com,us-east-1"
  })
  void regionIn_findsThatOfAws(String text, String region) {
    assertThat(BucketSettings.regionIn(text)).isEqualTo(region);
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:443/b/,https://127.0.0.1/b",
    "http://[::1]:80,http://[::1]",
    "http://127.0.0.1:443/b,http://127.0.0.1:443/b",
    "http://127.0.0.1:8080/b,http://127.0.0.1:8080/b"
  })
  void url_losesOnlyItsUsualPort(String given, String signed) {
    assertThat(new BucketSettings(given, "", "r", () -> TEMPORARY).url()).isEqualTo(signed);
  }
}
