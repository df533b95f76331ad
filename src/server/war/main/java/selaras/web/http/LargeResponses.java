package selaras.web.http;

import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import selaras.async.ElasticExecutor;
import selaras.async.ResponseBacklog;
import selaras.queue.dispatch.ReservedBytes;

/**
 * Writes long responses in separate threads. When a client reads slowly or not at all and the
 * buffers of its connection are full, the thread that writes to it is blocked. Messages, cached
 * values and lists each have their own threads, so that a message, whose lease is already running,
 * never waits for a client that reads a value or a list.
 */
@Singleton
public class LargeResponses {
  /**
   * The length in characters up to which a response always fits into the buffers of a connection.
   */
  private static final int SHORT_CHARS = 16_384;

  /**
   * The size of the heap divided by this number is how many bytes the cached values that clients
   * have not read yet may take.
   */
  private static final int VALUES_DIVISOR = 8;

  private final ElasticExecutor messageThreads = new ElasticExecutor("messages");
  private final ElasticExecutor valueThreads = new ElasticExecutor("values");
  private final ElasticExecutor listThreads = new ElasticExecutor("lists");
  private final ResponseBacklog values =
      new ResponseBacklog(Runtime.getRuntime().maxMemory() / VALUES_DIVISOR);

  /** Returns a future that is completed in a thread for lists, since a list may be long. */
  public <T> CompletableFuture<T> ofList(CompletableFuture<T> answer) {
    return answer.thenApplyAsync(Function.identity(), listThreads);
  }

  /**
   * Reads a large list in a thread for lists, so that there are never more such lists in memory
   * than threads to write them.
   */
  public <T> CompletableFuture<T> ofList(Supplier<T> question) {
    return CompletableFuture.supplyAsync(question, listThreads);
  }

  /**
   * Returns a future that is completed in a thread for messages if they are long. Short messages
   * stay in the current thread.
   *
   * @param reservation is released when the call's response is written
   */
  public <T> CompletableFuture<T> ofMessages(
      Call call, T messages, long chars, ReservedBytes reservation) {
    Runnable release = () -> call.connection().afterResponse(reservation::release);
    CompletableFuture<T> known = CompletableFuture.completedFuture(messages);
    if (chars <= SHORT_CHARS) {
      release.run();
      return known;
    }
    return known.thenApplyAsync(
        Function.identity(),
        writing ->
            messageThreads.execute(() -> {
              try {
                writing.run();
              } finally {
                release.run();
              }
            }));
  }

  /** Returns a future that is completed in a thread for cached values if they are long. */
  public <T> CompletableFuture<T> ofValues(CompletableFuture<T> answer, ToLongFunction<T> chars) {
    return answer.thenCompose(known -> {
      long length = chars.applyAsLong(known);
      return length > SHORT_CHARS
          ? answer.thenApplyAsync(Function.identity(), values.counting(length, valueThreads))
          : answer;
    });
  }

  /**
   * Does the same for the result of a job, and refuses a long one as {@link #requireRoomForValues}
   * does.
   */
  public <T> CompletableFuture<T> ofResults(CompletableFuture<T> answer, ToLongFunction<T> chars) {
    return ofValues(
        answer.thenApply(known -> {
          if (chars.applyAsLong(known) > SHORT_CHARS) {
            requireRoomForValues();
          }
          return known;
        }),
        chars);
  }

  /**
   * Throws a {@link Problem} with status 429 while clients have not read too many of the values
   * sent to them.
   */
  public void requireRoomForValues() {
    if (values.isFull()) {
      throw Problem.tooMany(
          "long answers", "clients have not read the values that this node has sent them");
    }
  }

  @PreDestroy
  void close() {
    messageThreads.close();
    valueThreads.close();
    listThreads.close();
  }
}
