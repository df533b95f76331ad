package selaras.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigValuesTest {
  private static final String KEY = "selaras.config-values-test";

  @Test
  void withoutMicroProfile_systemPropertiesAndTheEnvironmentApply() throws Exception {
    URL client = ConfigValues.class.getProtectionDomain().getCodeSource().getLocation();
    System.setProperty(KEY, "set");
    try (var bare = new URLClassLoader(new URL[] {client}, ClassLoader.getPlatformClassLoader())) {
      Class<?> type = bare.loadClass(ConfigValues.class.getName());
      Object values = type.getMethod("ofApplication").invoke(null);
      var get = type.getDeclaredMethod("get", String.class);

      assertThat(get.invoke(values, KEY)).isEqualTo(Optional.of("set"));
      assertThat(get.invoke(values, "path")).isEqualTo(Optional.of(System.getenv("PATH")));
      assertThat(get.invoke(values, KEY + ".unset")).isEqualTo(Optional.empty());
    } finally {
      System.clearProperty(KEY);
    }
  }
}
