package selaras.queue.inspection;

import java.time.Duration;
import java.util.Optional;
import selaras.queue.PeekedMessage;

/**
 * A message in any state.
 *
 * @param error the latest error that a consumer has reported, or an empty text
 * @param sinceDelivery the time since its latest delivery
 * @param timeLeft the time until its lease or delay ends
 * @param holderMark the mark of the program that holds it, or an empty text if none does or that
 *     has no name
 */
public record InspectedMessage(
    PeekedMessage content,
    MessageState state,
    String error,
    Optional<Duration> sinceDelivery,
    Optional<Duration> timeLeft,
    String holderMark) {}
