import java.util.function.Consumer;
import selaras.client.Selaras;

/** An instance of a {@link FleetLoad} with the Java client. The argument has the nodes' URLs. */
record SelarasFleet(Selaras client) implements FleetLoad.Instance {
  public static void main(String[] arguments) throws Exception {
    FleetLoad.serve(() -> new SelarasFleet(SelarasSpeed.connect(arguments[0])));
  }

  @Override
  public void send(String queue, String text) {
    client.send(queue, text);
  }

  @Override
  public void listen(String queue, Consumer<String> handler) {
    client.listen(queue, 1, String.class, handler::accept);
  }

  @Override
  public void close() {
    client.close();
  }
}
