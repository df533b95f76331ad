package selaras.web.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a resource method that is called so often that the time JAX-RS takes matters. For plain
 * requests {@code FastPathDispatcher} finds the method without JAX-RS. The path of the method has
 * variables only in its last two segments. Its parameter is a {@link Call} or a {@link Body}, and
 * its result a {@code CompletionStage} of a {@link JsonAnswer}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface FastPath {}
