package selaras.web.http;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;
import java.io.BufferedWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * The writer for responses in JSON, also for JAX-RS. A record becomes an object with names in
 * snake_case and the order of the record components.
 *
 * <p>It uses Gson, because JSON-B does not keep the order of the members and cannot write a stored
 * JSON text without parsing it.
 */
@Provider
@Produces(MediaType.APPLICATION_JSON)
public final class JsonWriter implements MessageBodyWriter<JsonAnswer> {
  /**
   * The size of the buffer in characters. Most responses are shorter. The default buffer of 16 KB
   * would be a seventh of the memory that a request allocates.
   */
  private static final int BUFFER_CHARS = 512;

  private static final Gson GSON =
      new GsonBuilder()
          .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
          .disableHtmlEscaping()
          .create();

  /** Returns the JSON text of a response in one line. */
  public static String text(JsonAnswer answer) {
    StringWriter text = new StringWriter();
    try {
      write(answer, GSON.newJsonWriter(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  static JsonObject tree(Record record) {
    return GSON.toJsonTree(record).getAsJsonObject();
  }

  @Override
  public boolean isWriteable(
      Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
    return type == JsonAnswer.class;
  }

  @Override
  public void writeTo(
      JsonAnswer answer,
      Class<?> type,
      Type genericType,
      Annotation[] annotations,
      MediaType mediaType,
      MultivaluedMap<String, Object> headers,
      OutputStream out)
      throws IOException {
    write(answer, out);
  }

  /** Writes a response in pieces, so that the whole text of a long response is never in memory. */
  public static void write(JsonAnswer answer, OutputStream out) throws IOException {
    Writer text =
        new BufferedWriter(
            new OutputStreamWriter(new Unflushed(out), StandardCharsets.UTF_8), BUFFER_CHARS);
    write(answer, GSON.newJsonWriter(text));
    text.flush(); // not after a failure, so that a short response can still become a 500
  }

  private static void write(Object value, com.google.gson.stream.JsonWriter out)
      throws IOException {
    switch (value) {
      case String text -> out.value(text);
      case Boolean flag -> out.value(flag);
      case Number number -> out.value(number);
      case RawJson json -> out.jsonValue(json.text());
      case JsonAnswer answer -> write(answer.members(), out);
      case Map<?, ?> members -> {
        out.beginObject();
        for (Map.Entry<?, ?> member : members.entrySet()) {
          write(member.getValue(), out.name(member.getKey().toString()));
        }
        out.endObject();
      }
      case List<?> items -> {
        out.beginArray();
        for (Object item : items) {
          write(item, out);
        }
        out.endArray();
      }
      default -> GSON.toJson(value, value.getClass(), out);
    }
  }

  /**
   * A stream that ignores flushes. The server can send the Content-Length only if it has the whole
   * response before it sends the first byte.
   */
  private static final class Unflushed extends FilterOutputStream {
    Unflushed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      out.write(bytes, from, count);
    }

    @Override
    public void flush() {}
  }
}
