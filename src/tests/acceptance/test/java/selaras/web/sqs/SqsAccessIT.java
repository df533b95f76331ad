package selaras.web.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Answer;
import selaras.testing.neighbour.Issuer;
import selaras.web.sns.AwsClients;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.AuthorizationErrorException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;
import software.amazon.awssdk.services.sts.StsClient;

/**
 * Calls a node that requires tokens. The program is the same for each kind of token, and has its
 * token from the configuration of the SDK alone.
 */
@Tag("release")
@Tag("own-nodes")
final class SqsAccessIT {
  private static Issuer issuer;
  private static OwnNode node;

  @BeforeAll
  static void start() throws Exception {
    issuer = new Issuer();
    node =
        new OwnNode(
            Map.of(
                "security.mode", "jwt",
                "security.tokens",
                    "olga operator %s,carl client %s,rita reader %s,hasty client %s"
                        .formatted(
                            digest("of-olga/+="),
                            digest("of-carl"),
                            digest("of-rita"),
                            digest("of-hasty")),
                "security.rate.per_second", "1",
                "security.rate.burst", "40",
                "log.access", "true",
                "mp.jwt.verify.issuer", Issuer.NAME,
                "mp.jwt.verify.publickey.location", issuer.keys()));
  }

  private static String digest(String token) throws Exception {
    return HexFormat.of()
        .formatHex(
            MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
  }

  @AfterAll
  static void stop() {
    node.close();
    issuer.close();
  }

  /** Runs the program with the properties with which the SDK is configured. */
  private static void withCredentials(String keyId, String sessionToken, Runnable program) {
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty("aws.accessKeyId", keyId);
    System.setProperty("aws.secretAccessKey", "any");
    if (!sessionToken.isEmpty()) {
      System.setProperty("aws.sessionToken", sessionToken);
    }
    try {
      program.run();
    } finally {
      System.setProperties(before);
    }
  }

  private static void program(String queue) {
    try (SqsClient sqs =
        SqsClients.with(SystemPropertyCredentialsProvider.create(), node.httpPort())) {
      String url = sqs.createQueue(to -> to.queueName(queue)).queueUrl();
      sqs.sendMessage(to -> to.queueUrl(url).messageBody("hello"));
      Message message =
          sqs.receiveMessage(from -> from.queueUrl(url).waitTimeSeconds(5)).messages().get(0);
      sqs.deleteMessage(of -> of.queueUrl(url).receiptHandle(message.receiptHandle()));
      assertThat(message.body()).isEqualTo("hello");
    }
  }

  @Test
  void staticToken_asSessionTokenOrAsKey() {
    withCredentials("any", "of-olga/+=", () -> program("static"));
    withCredentials("of-olga/+=", "", () -> program("static"));
    withCredentials("of-carl", "", () -> program("static")); // the queue exists
  }

  @Test
  void signedToken_asSessionTokenOrAsKey() {
    withCredentials("any", issuer.token("olga", "operator"), () -> program("signed"));
    withCredentials(issuer.token("olga", "operator"), "", () -> program("signed"));
  }

  /** The older protocol has the action in the body, so that it is not known at first. */
  @Test
  void formOfACallerWhoCallsTooOften_stillDeletesMessages() {
    assertThat(IntStream.range(0, 50).map(i -> hasty("ListQueues").status()))
        .startsWith(200)
        .contains(429);
    // One call a second is let through, so a single call would show nothing.
    assertThat(IntStream.range(0, 10).mapToObj(i -> hasty("DeleteMessage").text()))
        .allMatch(text -> text.contains("<Code>MissingParameter</Code>"));
    assertThat(IntStream.range(0, 10).mapToObj(i -> hasty("ListQueues").text()))
        .anyMatch(text -> text.contains("<Code>RequestThrottled</Code>"));
  }

  private static Answer hasty(String action) {
    return node.api()
        .as("of-hasty")
        .send("POST", 1, "/", "application/x-www-form-urlencoded", "Action=" + action);
  }

  @Test
  void changesOfOperators_areLoggedWithTheirResults() {
    withCredentials("of-olga/+=", "", () -> program("purged"));
    String purge = "Action=PurgeQueue&QueueUrl=/000000000000/purged";
    for (String token : List.of("of-olga/+=", "of-carl")) {
      node.api().as(token).send("POST", 1, "/", "application/x-www-form-urlencoded", purge);
    }
    assertThat(node.log())
        .contains("olga at 127.0.0.1: POST /000000000000/purged?Action=PurgeQueue, 200")
        .contains("carl at 127.0.0.1: POST /000000000000/purged?Action=PurgeQueue, 403");
  }

  @Test
  void calls_areLoggedAndMeasuredByTheirAction() {
    withCredentials("of-olga/+=", "", () -> program("shown"));
    assertThat(node.log()).contains("olga POST /?Action=SendMessage 200");
    assertThat(node.api().as("of-rita").get(1, "/metrics").ok().text())
        .contains("selaras_requests_total{operation=\"POST /?Action=SendMessage\",status=\"200\"}");
  }

  @Test
  void sns_hasTheSameTokensAndRoles() {
    int port = node.httpPort();
    try (SnsClient carl = AwsClients.of(SnsClient.builder(), port, "of-carl");
        SnsClient rita = AwsClients.of(SnsClient.builder(), port, "of-rita");
        SnsClient nobody = AwsClients.of(SnsClient.builder(), port, "of-nobody");
        StsClient sts = AwsClients.of(StsClient.builder(), port, "of-rita")) {
      String topic = carl.createTopic(to -> to.name("news")).topicArn();
      carl.publish(to -> to.topicArn(topic).message("m"));

      assertThat(rita.listTopics().topics()).hasSize(1);
      assertThat(sts.getCallerIdentity().arn()).endsWith(":user/rita");
      assertThatThrownBy(() -> rita.publish(to -> to.topicArn(topic).message("m")))
          .isInstanceOf(AuthorizationErrorException.class);
      assertThatThrownBy(() -> carl.deleteTopic(of -> of.topicArn(topic)))
          .isInstanceOf(AuthorizationErrorException.class);
      assertThatThrownBy(nobody::listTopics).hasMessageContaining("token");
      assertThat(node.log())
          .contains("carl at 127.0.0.1: POST /000000000000/news?Action=sns:DeleteTopic, 403");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"of-carl", "of-rita", "of-nobody"})
  void missingRight_isTheExceptionOfTheSdk(String token) {
    withCredentials(
        "any",
        token,
        () ->
            assertThatThrownBy(() -> program("new"))
                .isInstanceOfSatisfying(
                    SqsException.class, refusal -> assertThat(refusal.statusCode()).isEqualTo(403))
                .hasMessageContaining(token.equals("of-nobody") ? "token" : "role"));
  }
}
