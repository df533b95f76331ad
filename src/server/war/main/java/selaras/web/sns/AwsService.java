package selaras.web.sns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import selaras.web.aws.XmlResponse;
import selaras.web.http.JsonAnswer;
import selaras.web.http.WholeResponse;

/**
 * A service of AWS, which writes its results and errors. In a result, a {@link JsonAnswer} is a
 * structure and a {@link Map} is a map.
 */
enum AwsService {
  SNS("2010-03-31", "http://sns.amazonaws.com/doc/2010-03-31/"),
  STS("2011-06-15", "https://sts.amazonaws.com/doc/2011-06-15/");

  private final String version;
  private final String namespace;

  AwsService(String version, String namespace) {
    this.version = "Version=" + version;
    this.namespace = namespace;
  }

  /**
   * Returns the service that a form calls, which only the version of its API tells. The form is not
   * parsed for that, since most are for SQS. No value can contain an unescaped ampersand.
   */
  static Optional<AwsService> of(String form) {
    return Stream.of(values())
        .filter(it -> form.startsWith(it.version) || form.contains("&" + it.version))
        .findFirst();
  }

  WholeResponse result(String action, JsonAnswer result) {
    return XmlResponse.result(namespace, action, xml -> members(xml, result));
  }

  WholeResponse error(SnsException error) {
    return XmlResponse.error(
        namespace,
        error.status(),
        xml -> xml.text("Code", error.code()).text("Message", error.getMessage()));
  }

  private static void members(XmlResponse xml, JsonAnswer structure) {
    structure.members().forEach((name, value) -> element(xml, name, value));
  }

  private static void element(XmlResponse xml, String name, Object value) {
    switch (value) {
      case JsonAnswer structure -> members(xml.begin(name), structure);
      case List<?> list -> {
        xml.begin(name);
        list.forEach(item -> element(xml, "member", item));
      }
      case Map<?, ?> map -> {
        xml.begin(name);
        map.forEach((key, text) ->
            element(xml, "entry", new JsonAnswer().with("key", key).with("value", text)));
      }
      default -> {
        xml.text(name, value.toString());
        return;
      }
    }
    xml.end(name);
  }
}
