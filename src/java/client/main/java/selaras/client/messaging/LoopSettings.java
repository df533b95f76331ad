package selaras.client.messaging;

import java.lang.System.Logger;
import java.time.Duration;

/**
 * The settings of a {@link ConsumeLoop}.
 *
 * @param name the name of the consumer and its queue, with which each line of the log begins
 * @param concurrency the maximum number of messages that are handled at the same time
 * @param pollWait how long a poll waits at the node if the queue is empty
 * @param timeout how long a poll is retried before it fails
 */
public record LoopSettings(
    String name, Logger log, int concurrency, Duration pollWait, Duration timeout) {}
