package selaras.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import selaras.jms.SelarasConnectionFactory;
import selaras.link.Gateway;

/**
 * Sends messages between the JMS providers of the release and of this build, each at a node of the
 * release and at one of this build.
 */
final class MessagesOfTwoBuilds {
  private static final int LARGE = 64 << 10;
  private static final int ROUNDS = 5;
  private static final long WAIT_MILLIS = 60_000;

  /** Reads as Base64, so that Redis has it as bytes. */
  private static final String TEXT = "text".repeat(100);

  private MessagesOfTwoBuilds() {}

  private record Program(Gateway gateway, JMSContext context) {}

  static void exchange(Path release, int newPort, int releasedPort)
      throws IOException, JMSException, ReflectiveOperationException {
    List<Program> programs = new ArrayList<>();
    try (URLClassLoader released = loaderOf(release)) {
      try {
        for (ClassLoader loader :
            List.of(SelarasConnectionFactory.class.getClassLoader(), released)) {
          programs.add(connect(loader, newPort));
          programs.add(connect(loader, releasedPort));
        }
        for (Program sender : programs) {
          for (Program receiver : programs) {
            exchange(sender, receiver);
          }
        }
        checkEncodings(programs);
      } finally {
        programs.forEach(program -> program.context().close());
        programs.forEach(program -> program.gateway().close());
      }
    }
  }

  /** No pair of a program and a node needs Base64 for bytes. */
  private static void checkEncodings(List<Program> programs) throws JMSException {
    for (Program program : programs) {
      long before = program.gateway().linkBytes();
      exchange(program, program);
      double size = (program.gateway().linkBytes() - before) / (2.0 * ROUNDS * LARGE);
      assertThat(size)
          .as("program %d: bytes on its links for each byte", programs.indexOf(program))
          .isBetween(1.0, 1.2);
    }
  }

  private static void exchange(Program sender, Program receiver) throws JMSException {
    Queue out = sender.context().createQueue("two-builds");
    byte[] bytes = new byte[LARGE];
    Random random = new Random(1);
    try (JMSConsumer consumer =
        receiver.context().createConsumer(receiver.context().createQueue("two-builds"))) {
      for (int round = 0; round < ROUNDS; round++) {
        random.nextBytes(bytes);
        ArrayList<String> object = new ArrayList<>(List.of("round " + round));
        sender.context().createProducer().send(out, bytes).send(out, TEXT).send(out, object);

        assertThat(next(consumer).getBody(byte[].class)).isEqualTo(bytes);
        assertThat(next(consumer).getBody(String.class)).isEqualTo(TEXT);
        assertThat(next(consumer).getBody(Object.class)).isEqualTo(object);
      }
    }
  }

  private static Message next(JMSConsumer consumer) {
    Message message = consumer.receive(WAIT_MILLIS);
    assertThat(message).isNotNull();
    return message;
  }

  private static Program connect(ClassLoader loader, int port) throws ReflectiveOperationException {
    Gateway gateway = new Gateway(port, true);
    Class<?> type = loader.loadClass(SelarasConnectionFactory.class.getName());
    var factory =
        (ConnectionFactory) type.getConstructor(String.class).newInstance(gateway.address());
    return new Program(gateway, factory.createContext());
  }

  /** Returns a loader of the released jars, which shares only the API of JMS with this build. */
  private static URLClassLoader loaderOf(Path release) throws IOException {
    ClassLoader api =
        new ClassLoader(ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("jakarta.jms.") ? Class.forName(name) : super.findClass(name);
          }
        };
    URL[] jars = {
      release.resolve("target/selaras-jms.jar").toUri().toURL(),
      release.resolve("target/selaras-client.jar").toUri().toURL()
    };
    return new URLClassLoader(jars, api);
  }
}
