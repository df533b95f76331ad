package selaras.client.receive;

/**
 * The messages that a withdrawal returns: those of a grant, from one of its leases on.
 *
 * @param from the number of that lease; 0 for all
 */
public record Leases(String pollId, int from) {}
