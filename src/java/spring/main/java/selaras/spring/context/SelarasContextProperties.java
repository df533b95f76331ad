package selaras.spring.context;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code selaras.context.*} of an application.
 *
 * @param mdcKeys the MDC entries that travel from the sender of a message to its handler
 */
@ConfigurationProperties("selaras.context")
public record SelarasContextProperties(@DefaultValue List<String> mdcKeys) {}
