package selaras.localnode;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a JUnit test class against a {@link LocalNode}, which all classes in the JVM share. Methods
 * and constructors can take it as a parameter, and must not close it.
 *
 * <p>Before any other extension prepares the class, it sets two system properties:
 *
 * <ul>
 *   <li>{@code selaras.nodes} is the node's address. Spring Boot, the injected client and the
 *       resource adapter read it.
 *   <li>{@code selaras.payara.options} has the arguments with which Payara Micro listens on the
 *       loopback interface, deploys the adapter and uses the node. It is for {@code
 *       extraMicroOptions} in {@code arquillian.xml}.
 * </ul>
 *
 * <p>An Arquillian deployment does not have to contain this annotation.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SharedNodeExtension.class)
public @interface WithSelaras {}
