package selaras.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the resources of this package, in which a name in double braces stands for a value. */
final class Template {
  private static final Pattern PLACE = Pattern.compile("\\{\\{(\\w+)}}");

  private Template() {}

  static String fill(String name, Map<String, ?> values) {
    try (InputStream in = Template.class.getResourceAsStream(name)) {
      return PLACE
          .matcher(new String(in.readAllBytes(), UTF_8))
          .replaceAll(place ->
              Matcher.quoteReplacement(
                  Objects.requireNonNull(values.get(place.group(1)), place.group()).toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
