package selaras.client.outbox;

/**
 * A message that stays in the outbox because the cluster rejected it, or because its writer stopped
 * before it had declared its queues and subscriptions.
 *
 * @param id the row's ID, for {@link Outbox#retry} and {@link Outbox#discard}
 * @param destination {@code queue:} or {@code topic:}, followed by the name
 * @param messageId the job ID or deduplication ID
 * @param error why it was rejected
 */
public record RefusedMessage(long id, String destination, String messageId, String error) {}
