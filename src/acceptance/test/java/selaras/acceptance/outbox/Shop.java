package selaras.acceptance.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * The application around the manual's class {@code Orders}, which {@link ShopProject} puts beside
 * it. Each line of its input places an order, and has the id of the order and a {@link Fault}.
 */
@SpringBootApplication
public class Shop {
  /** What goes wrong with an order. The next process of the shop knows nothing of it. */
  enum Fault {
    NONE,
    ROLLBACK,
    SEND_THROWS,
    HANGS_BEFORE_SEND,
    HANGS_AFTER_SEND
  }

  private static final Map<String, Fault> FAULTS = new ConcurrentHashMap<>();

  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext shop = SpringApplication.run(Shop.class, arguments)) {
      // the last advice is the innermost, so it runs within that of Modulith
      shop.getBean("orders", Advised.class).addAdvice((MethodInterceptor) Shop::disturb);
      new BufferedReader(new InputStreamReader(System.in, UTF_8))
          .lines()
          .map(line -> line.split(" ", 2))
          .forEach(words -> place(shop, words[0], Fault.valueOf(words[1])));
    }
  }

  private static void place(ConfigurableApplicationContext shop, String id, Fault fault) {
    FAULTS.put(id, fault);
    Object orders = shop.getBean("orders");
    Runnable place = () -> call(orders, "place", id);
    if (fault == Fault.ROLLBACK) {
      shop.getBean(TransactionTemplate.class)
          .executeWithoutResult(
              transaction -> {
                place.run();
                transaction.setRollbackOnly();
              });
    } else {
      place.run();
    }
  }

  private static Object disturb(MethodInvocation call) throws Throwable {
    if (!call.getMethod().getName().equals("send")) {
      return call.proceed();
    }
    Fault fault = FAULTS.getOrDefault(call(call.getArguments()[0], "id"), Fault.NONE);
    if (fault == Fault.SEND_THROWS) {
      throw new IllegalStateException("the send fails on purpose");
    }
    if (fault == Fault.HANGS_BEFORE_SEND) {
      Thread.sleep(Long.MAX_VALUE);
    }
    Object result = call.proceed();
    if (fault == Fault.HANGS_AFTER_SEND) {
      Thread.sleep(Long.MAX_VALUE);
    }
    return result;
  }

  /** The classes of the manual do not exist when the tests are compiled. */
  private static Object call(Object target, String name, Object... arguments) {
    Method method =
        ReflectionUtils.findMethod(AopUtils.getTargetClass(target), name, (Class<?>[]) null);
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, target, arguments);
  }
}
