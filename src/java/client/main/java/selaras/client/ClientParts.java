package selaras.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import selaras.client.handler.HandlerThreads;
import selaras.client.http.DelayedTasks;
import selaras.client.lease.LockFence;
import selaras.client.messaging.QueuedMessage;
import selaras.client.queue.ReceivedMessage;

/**
 * The objects that all parts of a client share.
 *
 * @param clock the clock of the leases, in nanoseconds
 */
record ClientParts(
    Options options,
    ServiceCalls calls,
    LossWatch lossWatch,
    Renewals renewals,
    LongSupplier clock,
    DelayedTasks delayedTasks) {
  private static final int LONGEST_NAME = 256;

  /** Returns the executor that calls the listeners of changes. */
  Executor listeners() {
    return options
        .executor()
        .map(delayedTasks::withOwnThreadsIfRefused)
        .orElseGet(delayedTasks::executor);
  }

  /** Returns the executor that runs message handlers. */
  Executor workers() {
    HandlerThreads.Unlimited own = delayedTasks.threads().handlers()::execute;
    return options.workers().orElse(own);
  }

  /**
   * Returns a value as JSON.
   *
   * @throws IllegalArgumentException if the format of the application cannot convert it
   */
  JsonElement json(Object value) {
    try {
      return JsonParser.parseString(options.json().write(value));
    } catch (RuntimeException e) {
      String type = value == null ? "null" : value.getClass().getName();
      throw new IllegalArgumentException(
          type + " cannot be converted to JSON; see Options.withJson: " + e.getMessage(), e);
    }
  }

  /** Returns a fence as the member of a body. */
  static JsonObject fenceJson(LockFence fence) {
    JsonObject json = new JsonObject();
    json.addProperty("resource_id", fence.resource());
    json.addProperty("fencing_token", fence.token());
    return json;
  }

  /** Returns the value of a JSON text as an instance of the given type. */
  Object value(String json, Type type) {
    return type instanceof Class<?> its
        ? options.json().readAs(json, its)
        : options.json().read(json, type);
  }

  /** Returns a message with its content as an instance of the given type. */
  @SuppressWarnings("unchecked") // the caller names the type
  <T> ReceivedMessage<T> received(QueuedMessage message, Type type) {
    return new ReceivedMessage<>(
        (T) value(message.json(), type),
        message.id(),
        message.key(),
        message.deliveries(),
        message.trace(),
        message.properties());
  }

  /**
   * Checks a name that is used in the background, where a refusal of the service would only be
   * logged, again and again.
   *
   * @param what the name of the argument, for the exception
   * @throws IllegalArgumentException if the service would not accept the name
   */
  static void checkName(String what, String name) {
    Objects.requireNonNull(name, what);
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          what + ": " + name.length() + " characters; 1 to " + LONGEST_NAME);
    }
    if (name.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(what + ": must not contain control characters");
    }
  }

  static void checkTime(String what, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(what + ": " + time + "; at least a millisecond");
    }
  }

  /**
   * Returns a name that is going to be a segment of a path.
   *
   * @param what the name of the argument, for the exception
   * @throws IllegalArgumentException if the name is empty, since the path would be another one
   */
  static String segment(String what, String name) {
    Objects.requireNonNull(name, what);
    if (name.isEmpty()) {
      throw new IllegalArgumentException(what + ": must not be empty");
    }
    return name;
  }
}
