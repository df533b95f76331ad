import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/** Runs a broker until it is killed. The argument is the URL of its {@code broker.xml}. */
final class ArtemisServer {
  private ArtemisServer() {}

  public static void main(String[] arguments) throws Exception {
    new EmbeddedActiveMQ().setConfigResourcePath(arguments[0]).start();
    Thread.currentThread().join();
  }
}
