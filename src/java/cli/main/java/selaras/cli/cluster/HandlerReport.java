package selaras.cli.cluster;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import selaras.cli.terminal.Counts;
import selaras.cli.terminal.Durations;
import selaras.cli.terminal.JsonFields;
import selaras.cli.terminal.SuggestedCommand;
import selaras.client.http.Target;

/** Finds the oldest running message and the ignored cancellations for {@code doctor}. */
final class HandlerReport {
  /** The alert SelarasHandlerStuck has the same time. */
  private static final Duration LONG_RUN = Duration.ofHours(1);

  private static final int MAX_ROWS = 10;

  private HandlerReport() {}

  /** Asks the nodes in turn until one responds. There is no row while nothing runs. */
  static List<JsonObject> checks(List<RedisSetupChecks.Reader> nodes) {
    return RedisReaders.askInTurn(
        nodes,
        node -> rows(busyQueues(node)),
        why -> List.of(check("note", "Running messages were not checked (" + why + ").")));
  }

  /** Returns the statistics of the queues with running messages, the oldest first. */
  private static List<JsonObject> busyQueues(RedisSetupChecks.Reader node) throws IOException {
    List<JsonObject> busy = new ArrayList<>();
    List<JsonObject> page = page(node, "");
    while (!page.isEmpty()) {
      page.stream().filter(it -> age(it) > 0 || ignored(it) > 0).forEach(busy::add);
      page = page(node, name(page.get(page.size() - 1)));
    }
    busy.sort(Comparator.comparingLong(HandlerReport::age).reversed());
    return busy;
  }

  private static List<JsonObject> page(RedisSetupChecks.Reader node, String after)
      throws IOException {
    String path = Target.of("/queues").with("after", after).toString();
    return JsonFields.objects(RedisReaders.read(node, path), "queues");
  }

  private static List<JsonObject> rows(List<JsonObject> busy) {
    List<JsonObject> rows = new ArrayList<>();
    busy.stream()
        .filter(it -> ignored(it) > 0)
        .limit(MAX_ROWS)
        .forEach(it -> rows.add(ignoredCancellations(it)));
    long longRuns = busy.stream().filter(HandlerReport::runsLong).limit(MAX_ROWS).count();
    busy.stream().limit(Math.max(1, longRuns)).forEach(it -> rows.add(oldestMessage(it)));
    return rows;
  }

  private static JsonObject ignoredCancellations(JsonObject queue) {
    return check(
        ProductionChecks.CHANGE,
        "The queue %s has %s still running. Restart the worker, or set a time limit. See: %s"
            .formatted(
                name(queue), Counts.of(ignored(queue), "cancelled job"), listCommand(queue)));
  }

  /** A long run is only a note, since some work does take hours. */
  private static JsonObject oldestMessage(JsonObject queue) {
    String finding = "The oldest running message of %s was delivered %s ago. See: %s";
    return check(
        runsLong(queue) ? "note" : "ok",
        finding.formatted(name(queue), Durations.text(age(queue)), listCommand(queue)));
  }

  private static String listCommand(JsonObject queue) {
    return SuggestedCommand.of("selaras queue messages", name(queue));
  }

  private static boolean runsLong(JsonObject queue) {
    return age(queue) > LONG_RUN.toMillis();
  }

  private static long age(JsonObject queue) {
    return JsonFields.number(queue, "oldest_running_ms");
  }

  private static long ignored(JsonObject queue) {
    return JsonFields.number(queue, "ignored_cancellations");
  }

  private static String name(JsonObject queue) {
    return JsonFields.text(queue, "queue");
  }

  private static JsonObject check(String result, String finding) {
    return JsonFields.of("result", result, "check", "handlers", "finding", finding);
  }
}
