package selaras.spring.context;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.MDC;
import selaras.client.queue.MessageInterceptor;

/** Carries MDC entries in message properties of the same names. */
record MdcPropagation(List<String> keys) implements MessageInterceptor {
  @Override
  public Map<String, String> onSend(String destination) {
    Map<String, String> entries = new HashMap<>();
    keys.forEach(key -> entries.put(key, MDC.get(key)));
    return entries;
  }

  /** Restores the whole MDC, so that the handler's own entries do not reach the next job either. */
  @Override
  public void around(Delivery delivery) throws Exception {
    Map<String, String> before = MDC.getCopyOfContextMap();
    try {
      keys.forEach(key -> set(key, delivery.properties().get(key)));
      delivery.proceed();
    } finally {
      MDC.setContextMap(before == null ? Map.of() : before);
    }
  }

  private static void set(String key, Object value) {
    if (value == null || value instanceof byte[]) {
      MDC.remove(key);
    } else {
      MDC.put(key, value.toString());
    }
  }
}
