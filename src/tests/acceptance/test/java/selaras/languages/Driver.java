package selaras.languages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import selaras.testing.Eventually;
import selaras.testing.Processes;

/**
 * A running driver, as {@code src/tests/acceptance/test/drivers/README.md} describes it. For one
 * thread at a time.
 */
final class Driver implements AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(60);

  /** A name that only this driver uses, for its queue, resource and key. */
  final String name;

  final FaultyNetwork network;
  private final Process process;
  private final Writer input;
  private final List<JsonObject> lines = new CopyOnWriteArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private int commands;

  Driver(String language, ProcessBuilder program, FaultyNetwork network) throws IOException {
    this.name = language + "-" + UUID.randomUUID().toString().substring(0, 8);
    this.network = network;
    this.process = program.start();
    this.input = process.outputWriter(UTF_8);
    follow(process.inputReader(UTF_8), line -> lines.add(json(line).getAsJsonObject()));
    follow(process.errorReader(UTF_8), log::add);
  }

  private static void follow(BufferedReader output, Consumer<String> reader) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
              reader.accept(line);
            }
          } catch (IOException ended) {
            // the driver was killed
          }
        });
  }

  /** Reads JSON in which strings may have single quotes, and names none. */
  static JsonElement json(String text) {
    return JsonParser.parseString(text);
  }

  /** Sends a command, in which {@code $} stands for {@link #name}. Returns its id. */
  int start(String action, String members) {
    JsonObject command = json("{" + members.replace("$", name) + "}").getAsJsonObject();
    command.addProperty("id", ++commands);
    command.addProperty("do", action);
    try {
      input.write(command + "\n");
      input.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return commands;
  }

  /** Runs a command that must succeed, and returns its result. */
  JsonElement run(String action, String members) {
    return result(start(action, members));
  }

  JsonElement result(int command) {
    JsonObject answer = answer(command);
    assertThat(answer.get("error")).as(answer.toString()).isNull();
    return answer.get("result");
  }

  /** Waits until a command has failed with this error, and returns the answer. */
  JsonObject failure(int command, String error) {
    JsonObject answer = answer(command);
    assertThat(answer.get("error")).as(answer.toString()).isEqualTo(json(error));
    return answer;
  }

  boolean hasAnswered(int command) {
    return lines.stream().anyMatch(answers(command));
  }

  JsonObject answer(int command) {
    return Eventually.found(
        "the answer to command " + command,
        BOUND,
        () -> lines.stream().filter(answers(command)).findFirst());
  }

  private static Predicate<JsonObject> answers(int command) {
    return line -> line.has("id") && line.get("id").getAsInt() == command;
  }

  List<JsonObject> events(String kind) {
    return lines.stream().filter(line -> json(kind).equals(line.get("event"))).toList();
  }

  /** Waits for an event. Those of one kind are numbered from 1. */
  JsonObject event(String kind, int number) {
    return Eventually.found(
        "event " + kind + " number " + number,
        BOUND,
        () ->
            Optional.of(events(kind))
                .filter(all -> all.size() >= number)
                .map(all -> all.get(number - 1)));
  }

  /** Returns what the client has logged. */
  String log() {
    return String.join("\n", log);
  }

  void signal(String signal) throws IOException, InterruptedException {
    String kill = "kill -" + signal + " " + process.pid();
    assertThat(Processes.output(new ProcessBuilder("bash", "-c", kill), BOUND)).isEmpty();
  }

  int exitStatus() throws InterruptedException {
    assertThat(process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).as("has ended").isTrue();
    return process.exitValue();
  }

  @Override
  public String toString() {
    return name + " has said " + last(lines) + " and logged\n" + String.join("\n", last(log));
  }

  private static <T> List<T> last(List<T> changing) {
    List<T> all = List.copyOf(changing);
    return all.subList(Math.max(0, all.size() - 20), all.size());
  }

  @Override
  public void close() {
    Processes.kill(process);
    network.close();
  }
}
