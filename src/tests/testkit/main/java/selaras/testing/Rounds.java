package selaras.testing;

import org.junit.platform.launcher.LauncherInterceptor;

/**
 * Runs the tests of a JVM {@code selaras.rounds} times, for {@code .ci/repeat}. Later rounds are
 * much cheaper than new JVMs, because the code is compiled and the shared nodes are up.
 */
public final class Rounds implements LauncherInterceptor {
  private final int rounds = Integer.getInteger("selaras.rounds", 1);

  @Override
  public <T> T intercept(Invocation<T> invocation) {
    T result = invocation.proceed();
    boolean wasExecution = result == null; // all other calls return a launcher or a test plan
    for (int round = 2; wasExecution && round <= rounds; round++) {
      invocation.proceed();
    }
    return result;
  }

  @Override
  public void close() {}
}
