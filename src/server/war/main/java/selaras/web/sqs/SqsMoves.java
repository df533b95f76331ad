package selaras.web.sqs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import selaras.access.rules.Right;
import selaras.queue.QueueCatalog;
import selaras.queue.QueueDefinition;
import selaras.queue.QueueLimits;
import selaras.queue.move.MoveTask;
import selaras.queue.move.MoveTasks;
import selaras.web.http.JsonAnswer;

/**
 * The actions that find the sources of a dead-letter queue and send its messages back. Thread-safe.
 */
@Singleton
public class SqsMoves {
  private static final int MOST_PER_SECOND = 500;
  private static final Gson GSON = new Gson();

  /** What a task handle contains, as JSON in Base64. */
  private record Handle(String taskId, String sourceArn) {}

  @Inject private QueueCatalog catalog;
  @Inject private MoveTasks tasks;
  @Inject private QueueLimits limits;

  /** Returns the queues whose dead letters go to this queue. */
  List<String> sourcesOf(String queue) {
    return catalog.names("", limits.queuesMax()).stream()
        .filter(name ->
            catalog
                .definition(name)
                .flatMap(QueueDefinition::deadLetterQueue)
                .filter(queue::equals)
                .isPresent())
        .toList();
  }

  JsonAnswer sources(SqsRequest request) {
    String queue = request.queue();
    catalog.latestOfAll(); // refreshes the cache
    if (catalog.definition(queue).isEmpty()) {
      throw SqsException.noSuchQueue();
    }
    return new JsonAnswer()
        .with(
            "queueUrls",
            sourcesOf(queue).stream()
                .filter(request.call().rights()::seesQueue)
                .map(request.address()::url)
                .toList());
  }

  JsonAnswer start(SqsRequest request) {
    String source = existing(request, Right.MANAGE, "SourceArn", request.text("SourceArn"));
    Optional<String> destination =
        request
            .optionalText("DestinationArn")
            .map(arn -> existing(request, Right.SEND, "DestinationArn", arn));
    if (destination.isEmpty() && request.call().caller().isLimited()) {
      // the task would return each message to its origin, which can be any queue
      throw SqsException.accessDenied(
          request.call().principal() + " is limited to names, and has to give a DestinationArn.");
    }
    int perSecond =
        request
            .number(
                "MaxNumberOfMessagesPerSecond", 1, MOST_PER_SECOND, "Must be between 1 and 500.")
            .orElse(0);
    catalog.latestOfAll(); // refreshes the cache
    if (sourcesOf(source).isEmpty()) {
      throw SqsException.invalid("Source queue must be configured as a Dead Letter Queue.");
    }
    if (destination.filter(source::equals).isPresent()) {
      throw SqsException.invalid("The destination must be another queue than the source.");
    }
    MoveTask task =
        tasks
            .start(source, destination, perSecond)
            .orElseThrow(() ->
                SqsException.invalid(
                    "There is already a task running. Only one active task is allowed for a"
                        + " source queue arn at a given time."));
    return new JsonAnswer().with("TaskHandle", handle(task, request.address()));
  }

  private String existing(SqsRequest request, Right right, String parameter, String arn) {
    return QueueAddress.nameInArn(arn)
        .map(name -> request.require(right, name))
        .filter(name -> catalog.latest(name).isPresent())
        .orElseThrow(() ->
            SqsException.noSuchResource(
                "The resource that you specified for the "
                    + parameter
                    + " parameter doesn't exist."));
  }

  private static String handle(MoveTask task, QueueAddress address) {
    Handle handle = new Handle(task.id(), address.arn(task.source()));
    return Base64.getEncoder().encodeToString(GSON.toJson(handle).getBytes(UTF_8));
  }

  JsonAnswer list(SqsRequest request) {
    String source = existing(request, Right.KNOW, "SourceArn", request.text("SourceArn"));
    return new JsonAnswer()
        .with(
            "Results",
            tasks.latest(source).stream().map(task -> json(task, request.address())).toList());
  }

  private static JsonAnswer json(MoveTask task, QueueAddress address) {
    return new JsonAnswer()
        .with("TaskHandle", task.isRunning() ? handle(task, address) : null)
        .with("Status", task.status())
        .with("SourceArn", address.arn(task.source()))
        .with("DestinationArn", task.destination().map(address::arn).orElse(null))
        .with("MaxNumberOfMessagesPerSecond", task.perSecond() > 0 ? task.perSecond() : null)
        .with("ApproximateNumberOfMessagesMoved", task.moved())
        .with("ApproximateNumberOfMessagesToMove", task.toMove())
        .with("FailureReason", task.failure().isEmpty() ? null : task.failure())
        .with("StartedTimestamp", task.startedMillis());
  }

  JsonAnswer cancel(SqsRequest request) {
    Handle handle = parse(request.text("TaskHandle"));
    MoveTask cancelled =
        tasks
            .cancel(
                existing(request, Right.MANAGE, "SourceArn", handle.sourceArn()), handle.taskId())
            .orElseThrow(() -> SqsException.noSuchResource("Task does not exist."));
    return new JsonAnswer().with("ApproximateNumberOfMessagesMoved", cancelled.moved());
  }

  private static Handle parse(String text) {
    try {
      Handle handle =
          GSON.fromJson(new String(Base64.getDecoder().decode(text), UTF_8), Handle.class);
      if (handle != null && handle.taskId() != null && handle.sourceArn() != null) {
        return handle;
      }
    } catch (IllegalArgumentException | JsonParseException e) {
      // reported below
    }
    throw SqsException.invalid("Value for parameter TaskHandle is invalid.");
  }
}
