package selaras.connector.payara;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;

/**
 * An object or a class of Payara, whose members are reached by their names. A member that does not
 * exist or that fails causes an {@link IllegalStateException}.
 *
 * @param value the object, which may be null; a {@link Class} stands for its static members
 */
public record PayaraObject(Object value) {
  /** A class that the OSGi bundle of the transaction manager exports. */
  private static final String EXPORTED = "com.sun.jts.jta.TransactionManagerImpl";

  public static Class<?> type(String name) {
    try {
      return load(name, PayaraObject.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("this server has no " + name, e);
    }
  }

  /** Payara Server hides most of its transaction manager from everyone but that bundle's loader. */
  private static Class<?> load(String name, ClassLoader own) throws ClassNotFoundException {
    try {
      return Class.forName(name, false, own);
    } catch (ClassNotFoundException hidden) {
      return Class.forName(name, false, Class.forName(EXPORTED, false, own).getClassLoader());
    }
  }

  public static PayaraObject statics(String className) {
    return new PayaraObject(type(className));
  }

  /** Returns the registry of the services of the server. */
  public static PayaraObject services() {
    return statics("org.glassfish.internal.api.Globals").call("getDefaultHabitat");
  }

  /** Returns a service of the server. */
  public static PayaraObject service(String className) {
    return services().call("getService", type(className), new Annotation[0]);
  }

  /** Creates an object by its constructor without parameters. */
  static PayaraObject create(String className) {
    try {
      return new PayaraObject(type(className).getConstructor().newInstance());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The body of a method with one parameter. */
  interface MethodBody {
    Object run(PayaraObject argument) throws Exception;
  }

  /** Implements an interface that has only one method. */
  static Object implement(String interfaceName, MethodBody body) {
    return implementAll(
        interfaceName, (method, arguments) -> body.run(new PayaraObject(arguments[0])));
  }

  /** The bodies of all methods of an interface. */
  interface MethodBodies {
    Object run(String method, Object[] arguments) throws Exception;
  }

  static Object implementAll(String interfaceName, MethodBodies bodies) {
    Class<?> type = type(interfaceName);
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy == arguments[0];
              case "hashCode" -> System.identityHashCode(proxy);
              case "toString" -> "Selaras as " + interfaceName;
              default -> bodies.run(method.getName(), arguments);
            });
  }

  public PayaraObject get(String name) {
    try {
      return new PayaraObject(field(name).get(value));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  public void set(String name, Object other) {
    try {
      field(name).set(value, other);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Calls the first method of that name which accepts the arguments. */
  public PayaraObject call(String name, Object... arguments) {
    try {
      return new PayaraObject(method(name, arguments).invoke(value, arguments));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(name + " has failed", e.getCause());
    }
  }

  public boolean isTrue() {
    return (Boolean) value;
  }

  /** Returns this string or JNDI name, or an empty string for null. */
  String text() {
    return value == null ? "" : value.toString();
  }

  boolean isA(String className) {
    return type(className).isInstance(value);
  }

  /** Returns the elements of this collection. */
  public List<PayaraObject> elements() {
    return ((Collection<?>) value).stream().map(PayaraObject::new).toList();
  }

  private Class<?> owner() {
    return value instanceof Class<?> type ? type : value.getClass();
  }

  /** Some of Payara's fields end with an underscore, which GlassFish has dropped. */
  private Field field(String name) {
    for (Class<?> type = owner(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name) || field.getName().equals(name + "_")) {
          field.setAccessible(true);
          return field;
        }
      }
    }
    throw new IllegalStateException(owner().getName() + " has no field " + name);
  }

  private Method method(String name, Object[] arguments) {
    for (Class<?> type = owner(); type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.getName().equals(name) && accepts(method, arguments)) {
          method.setAccessible(true);
          return method;
        }
      }
    }
    throw new IllegalStateException(owner().getName() + " has no method " + name);
  }

  private static boolean accepts(Method method, Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    boolean fits = types.length == arguments.length;
    for (int i = 0; fits && i < types.length; i++) {
      fits = MethodType.methodType(types[i]).wrap().returnType().isInstance(arguments[i]);
    }
    return fits;
  }
}
