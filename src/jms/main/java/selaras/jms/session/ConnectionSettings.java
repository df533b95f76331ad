package selaras.jms.session;

import selaras.jms.message.MessageCodec;

/**
 * What a connection takes from its factory.
 *
 * @param clientId the client id, or null if the application may set one
 * @param blockOnAcknowledge whether even a fast consumer in {@code AUTO_ACKNOWLEDGE} waits for each
 *     acknowledgement
 */
public record ConnectionSettings(String clientId, MessageCodec codec, boolean blockOnAcknowledge) {}
