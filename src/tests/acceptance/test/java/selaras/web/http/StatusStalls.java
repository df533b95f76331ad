package selaras.web.http;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.ModificationWatchpointEvent;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A debugger that stalls each thread of a node just before it gives a response the status 200, as a
 * busy machine can.
 */
final class StatusStalls implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  private final VirtualMachine node;
  private final Value ok;
  private final Executor later;
  private final AtomicInteger count = new AtomicInteger();

  /** Returns the JVM option with which a node accepts the debugger on this port. */
  static String option(int port) {
    return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=%s:%d"
        .formatted(HOST, port);
  }

  StatusStalls(int port, Duration stall) throws IOException, IllegalConnectorArgumentsException {
    node = attach(port);
    later = CompletableFuture.delayedExecutor(stall.toMillis(), TimeUnit.MILLISECONDS);
    ReferenceType statuses = type("org.glassfish.grizzly.http.util.HttpStatus");
    ok = statuses.getValue(statuses.fieldByName("OK_200"));
    var status = type("org.glassfish.grizzly.http.HttpResponsePacket").fieldByName("httpStatus");
    EventRequest writes = node.eventRequestManager().createModificationWatchpointRequest(status);
    writes.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
    writes.enable();
    Thread.ofVirtual().start(this::stallWriters);
  }

  private static VirtualMachine attach(int port)
      throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector socket =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(connector -> connector.name().equals("com.sun.jdi.SocketAttach"))
            .findAny()
            .orElseThrow();
    var arguments = socket.defaultArguments();
    arguments.get("hostname").setValue(HOST);
    arguments.get("port").setValue("" + port);
    arguments.get("timeout").setValue("30000");
    return socket.attach(arguments);
  }

  private ReferenceType type(String name) {
    return node.classesByName(name).get(0);
  }

  private void stallWriters() {
    try {
      while (true) {
        EventSet events = node.eventQueue().remove();
        if (events.iterator().next() instanceof ModificationWatchpointEvent write
            && ok.equals(write.valueToBe())) {
          count.incrementAndGet();
          later.execute(events::resume);
        } else {
          events.resume();
        }
      }
    } catch (InterruptedException | VMDisconnectedException closed) {
      // the node resumes its threads when the debugger leaves
    }
  }

  /** Returns the number of stalls so far. */
  int count() {
    return count.get();
  }

  @Override
  public void close() {
    node.dispose();
  }
}
