package selaras.queue.discard.notice;

import selaras.queue.HiddenQueue;
import selaras.queue.Partition;
import selaras.queue.discard.DiscardCause;

/**
 * What all nodes hear when a partition or a topic discards messages.
 *
 * @param uncounted the messages that the store could not count, because their topic does not exist
 */
public record DiscardNotice(Partition partition, DiscardCause cause, long uncounted) {
  /** Returns the name of the queue or the topic. */
  String name() {
    return HiddenQueue.topicOf(partition.queue()).orElse(partition.queue());
  }
}
