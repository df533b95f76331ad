package selaras.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

@Tag("faults")
final class AheadOfTimeTest {
  record Mail(String account) {}

  record Address(String city) {}

  static class Mails {
    @QueueWorker(queue = "mails")
    void send(Mail mail) {}

    @Cacheable("addresses")
    List<Address> addresses(String account) {
      return List.of();
    }
  }

  @Test
  void processing_keepsWorkersMessagesAndCachedValues() {
    var generation =
        new DefaultGenerationContext(
            new NameGenerator(ClassName.get(AheadOfTimeTest.class)), new InMemoryGeneratedFiles());
    try (var context = new AnnotationConfigApplicationContext()) {
      TestPropertyValues.of("selaras.cache.time-to-live=1m").applyTo(context);
      context.register(SelarasAutoConfiguration.class, Mails.class);
      new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
    }
    assertThat(generation.getRuntimeHints())
        .matches(reflection().onMethodInvocation(Mails.class, "send"))
        .matches(reflection().onMethodInvocation(Mail.class, "account"))
        .matches(reflection().onMethodInvocation(Address.class, "city"));
  }
}
