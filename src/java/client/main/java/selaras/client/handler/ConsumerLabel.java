package selaras.client.handler;

/**
 * The part of an application that consumes, for the name by which operators know it: {@code
 * application:handler@host:pid}.
 *
 * @param application empty for the name of the process's program
 * @param handler a bean or a method; empty if it is not known
 */
public record ConsumerLabel(String application, String handler) {
  /** Names only the process. */
  public static final ConsumerLabel NONE = new ConsumerLabel("", "");

  /** A handler that a framework has made, and that knows whose method it calls. */
  public interface Source {
    ConsumerLabel label();
  }

  /** Names a handler after its class, or after the class that contains it if it has no name. */
  public static ConsumerLabel ofClass(String application, Class<?> handler) {
    String name = handler.getName().replaceFirst("\\$[$\\d_].*", "").replaceFirst(".*[.$]", "");
    return new ConsumerLabel(application, name);
  }
}
