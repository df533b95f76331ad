package selaras.client.job;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import selaras.client.http.Names;
import selaras.client.lease.LockFence;
import selaras.client.messaging.MessageOptions;
import selaras.client.messaging.Uniqueness;

/**
 * The options of a job: its id, and those of its message. {@link #id} makes them for a job that has
 * only an id, and {@code SendOptions.forJob} for one with a key, a delay or any other option.
 * Immutable.
 */
public final class JobOptions {
  private static final JobOptions DEFAULTS =
      new JobOptions(Optional.empty(), MessageOptions::defaults, Optional.empty());

  private final Optional<String> id;
  private final Supplier<MessageOptions> ofMessage;
  private final Optional<LockFence> fence;

  /**
   * @param ofMessage called for each job, whose trace context is that of the sending thread
   * @hidden This constructor is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public JobOptions(
      Optional<String> id, Supplier<MessageOptions> ofMessage, Optional<LockFence> fence) {
    this.id = id;
    this.ofMessage = ofMessage;
    this.fence = fence;
  }

  /** Returns the options of a job whose id the client chooses. */
  public static JobOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Returns the options of a job with an id. A second job with this id is not stored in its queue
   * for as long as the record of the first lives.
   */
  public static JobOptions id(String id) {
    return new JobOptions(Optional.of(id), DEFAULTS.ofMessage, Optional.empty());
  }

  /**
   * Returns the options of a job that is discarded while another job with this name is waiting or
   * running. The handle then refers to that job.
   */
  public static JobOptions uniqueUntilFinished(String name) {
    return DEFAULTS.withUniqueUntilFinished(name);
  }

  /**
   * Returns the options of a job that is discarded while another job with this name has yet to
   * start. The handle then refers to that job. Use this if a change during a run needs another run.
   */
  public static JobOptions uniqueUntilStarted(String name) {
    return DEFAULTS.withUniqueUntilStarted(name);
  }

  /** Returns a copy that is {@linkplain #uniqueUntilFinished unique until finished}. */
  public JobOptions withUniqueUntilFinished(String name) {
    return unique(name, new Uniqueness(false, false));
  }

  /** Returns a copy that is {@linkplain #uniqueUntilStarted unique until started}. */
  public JobOptions withUniqueUntilStarted(String name) {
    return unique(name, new Uniqueness(true, false));
  }

  private JobOptions unique(String name, Uniqueness rule) {
    Objects.requireNonNull(name, "name");
    return new JobOptions(id, () -> ofMessage.get().withUniqueName(name, rule), fence);
  }

  /** Returns the lock whose holder sends the job. */
  public Optional<LockFence> fence() {
    return fence;
  }

  /**
   * Returns the options of the message of a new job, which have its id.
   *
   * @hidden This method is internal.
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
  public MessageOptions toMessageOptions() {
    return toMessageOptions(message -> placed(message, Names.random()));
  }

  /**
   * @param defaultId is asked only if these options have no id
   */
  MessageOptions toMessageOptions(Function<MessageOptions, String> defaultId) {
    MessageOptions message = ofMessage.get();
    return message.withJobId(id.orElseGet(() -> defaultId.apply(message)));
  }

  /**
   * Returns an id that chooses the partition of the key or the name of a message. A key that leaves
   * no room in an id is left out, which only a queue with several partitions refuses.
   */
  static String placed(MessageOptions message, String unique) {
    return message
        .key()
        .or(message::name)
        .map(place -> "{" + place + "}" + unique)
        .filter(it -> it.length() <= Names.MAX_LENGTH)
        .orElse(unique);
  }

  Optional<String> ownId() {
    return id;
  }

  /** Returns these options, or throws if a join would have to drop one of them. */
  JobOptions requireNoFence() {
    if (fence.isPresent()) {
      throw new IllegalArgumentException("fence: the parts and the message of a join have none");
    }
    return this;
  }
}
