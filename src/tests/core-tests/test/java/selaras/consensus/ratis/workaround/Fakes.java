package selaras.consensus.ratis.workaround;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Implements the few methods of a large interface of Ratis that a test needs. */
public final class Fakes {
  private Fakes() {}

  public static <T> T fake(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
