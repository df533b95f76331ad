package selaras.cli;

import jakarta.jms.JMSContext;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import selaras.testing.Ports;

/** A real Artemis with a journal on disk, inside this JVM, that clients reach over TCP. */
final class ArtemisBroker {
  private static final Pattern CLIENT_JAR =
      Pattern.compile(
          "(artemis-(commons|core-client|selector)|netty-(?!nio)|slf4j-api|commons-(beanutils|logging|collections)).*");

  private final String url = "tcp://127.0.0.1:" + Ports.free(1);
  private final Path directory;
  private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
  private final AtomicReference<Runnable> insteadOfCommit = new AtomicReference<>();
  private volatile boolean isSilent;
  private EmbeddedActiveMQ server;

  ArtemisBroker(Path directory) throws Exception {
    this.directory = directory;
    start();
  }

  void start() throws Exception {
    var settings = new ConfigurationImpl();
    settings.setBrokerInstance(directory.toFile());
    settings.setSecurityEnabled(false).setJMXManagementEnabled(false).setMaxDiskUsage(-1);
    settings.setJournalType(JournalType.NIO).addAcceptorConfiguration("tcp", url);
    server = new EmbeddedActiveMQ().setConfiguration(settings).start();
    Interceptor commits =
        (packet, connection) -> {
          Runnable action =
              packet.getType() == PacketImpl.SESS_COMMIT ? insteadOfCommit.getAndSet(null) : null;
          if (action != null) {
            action.run();
          }
          return action == null && !isSilent;
        };
    server.getActiveMQServer().getRemotingService().addIncomingInterceptor(commits);
  }

  void stop() throws Exception {
    server.stop();
  }

  /** Drops the next commit of any client, and runs an action in its place. */
  void insteadOfNextCommit(Runnable action) {
    insteadOfCommit.set(action);
  }

  /** While it is silent, the broker answers nothing, and keeps its connections open. */
  void setSilent(boolean isSilent) {
    this.isSilent = isSilent;
  }

  void pause(String queue) {
    server.getActiveMQServer().locateQueue(queue).pause();
  }

  boolean hasConsumer(String queue) {
    return server.getActiveMQServer().locateQueue(queue).getConsumerCount() > 0;
  }

  JMSContext transacted() {
    return factory.createContext(JMSContext.SESSION_TRANSACTED);
  }

  void sendWithoutJms(String queue) throws Exception {
    try (var sessions = factory.getServerLocator().createSessionFactory();
        var session = sessions.createSession()) {
      session.createProducer(queue).send(session.createMessage(true).writeBodyBufferString("body"));
    }
  }

  long depth(String queue) {
    return server.getActiveMQServer().locateQueue(queue).getMessageCount();
  }

  /**
   * Returns the options with which the bridge finds this broker, through jakarta.jms or javax.jms.
   */
  List<String> options(boolean usesJavax) throws IOException {
    String jndi =
        "java.naming.factory.initial = org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory \r\n"
            + "connectionFactory.ConnectionFactory = "
            + url;
    String jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> {
              String name = Path.of(jar).getFileName().toString();
              return CLIENT_JAR.matcher(name).matches()
                  || (!usesJavax && name.startsWith("artemis-jakarta-client"));
            })
            .collect(Collectors.joining(","));
    return List.of(
        "--jndi",
        Files.writeString(directory.resolve("jndi.properties"), jndi).toString(),
        "--jars",
        usesJavax ? jars + ",target/servers/javax-provider" : jars);
  }
}
