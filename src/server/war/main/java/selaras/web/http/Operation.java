package selaras.web.http;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;

/**
 * An operation of the API. Each operation is served by one resource method.
 *
 * @param name the method and the path, as the metrics have them
 * @param method the HTTP method
 * @param path the path as in the documentation of the API, such as {@code /lock/{resource_id}}
 * @param role the role that its callers need
 * @param members the names that its requests may have; empty if its protocol checks them itself
 * @param rights checks a limited caller in place of the role
 */
public record Operation(
    String name,
    String method,
    String path,
    Role role,
    Optional<KnownMembers> members,
    Consumer<Call> rights) {

  /** Creates an operation of another protocol than the JSON API, which checks rights itself. */
  public Operation(String method, String path, Role role) {
    this(method, path, role, Optional.empty(), call -> {});
  }

  private Operation(
      String method,
      String path,
      Role role,
      Optional<KnownMembers> members,
      Consumer<Call> rights) {
    this(method + " " + path, method, path, role, members, rights);
  }

  /** Returns the operation that a method serves, or empty if the method serves none. */
  public static Optional<Operation> of(Method method) {
    RequiresRole needs = method.getAnnotation(RequiresRole.class);
    Role role = needs == null ? Role.OPERATOR : needs.value();
    return Stream.of(method.getAnnotations())
        .map(Annotation::annotationType)
        .map(type -> type.getAnnotation(HttpMethod.class))
        .filter(http -> http != null)
        .findFirst()
        .map(http ->
            new Operation(
                http.value(), path(method), role, members(method, role), rights(method, role)));
  }

  private static Consumer<Call> rights(Method method, Role role) {
    RequiresRight needs = method.getAnnotation(RequiresRight.class);
    if (needs != null) {
      Right right = needs.to();
      NameKind kind = needs.on();
      return call -> call.rights().require(right, kind, call.name());
    }
    return method.isAnnotationPresent(ChecksRights.class) ? call -> {} : call -> call.require(role);
  }

  private static Optional<KnownMembers> members(Method method, Role role) {
    Reads reads = method.getAnnotation(Reads.class);
    boolean refusesAll = role == Role.OPERATOR;
    return Optional.of(
        reads == null
            ? new KnownMembers("", "", refusesAll)
            : new KnownMembers(reads.options().fields + reads.body(), reads.query(), refusesAll));
  }

  private static String path(Method method) {
    String path = "/" + text(method.getDeclaringClass().getAnnotation(Path.class));
    path += "/" + text(method.getAnnotation(Path.class));
    String plain = path.replaceAll("\\{\\s*(\\w+)\\s*:[^}]*}", "{$1}").replaceAll("/+", "/");
    return plain.length() > 1 && plain.endsWith("/")
        ? plain.substring(0, plain.length() - 1)
        : plain;
  }

  private static String text(Path path) {
    return path == null ? "" : path.value();
  }
}
