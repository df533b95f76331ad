package selaras.localnode;

import org.jboss.arquillian.container.spi.client.protocol.metadata.HTTPContext;
import org.jboss.arquillian.container.spi.client.protocol.metadata.ProtocolMetaData;
import org.jboss.arquillian.container.spi.client.protocol.metadata.Servlet;
import org.jboss.arquillian.container.spi.event.container.AfterDeploy;
import org.jboss.arquillian.core.api.Instance;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.LoadableExtension;

/**
 * Works around a race in version 3.1 of Arquillian's container for Payara Micro. That polls the
 * server's output, and sometimes parses the startup report before it has read the servlets in it.
 * All tests then fail with "ArquillianServletRunnerEE9 not found". Only Arquillian loads this
 * class.
 *
 * @hidden This class is internal.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class MissedTestServlet implements LoadableExtension {
  private static final String CONTAINER = "PayaraMicroDeployableContainer";
  private static final String SERVLET = "ArquillianServletRunnerEE9";

  @Inject private Instance<ProtocolMetaData> metadata;

  @Override
  public void register(ExtensionBuilder builder) {
    builder.observer(MissedTestServlet.class);
  }

  /** Runs after each deployment. */
  public void complete(@Observes AfterDeploy event) {
    if (event.getDeployableContainer().getClass().getSimpleName().equals(CONTAINER)) {
      String archive = event.getDeployment().getArchive().getName();
      metadata.get().getContexts(HTTPContext.class).forEach(server -> complete(server, archive));
    }
  }

  /** Assumes the context root that Payara derives from the name of a WAR. */
  static void complete(HTTPContext server, String archive) {
    if (server.getServlets().isEmpty() && archive.endsWith(".war")) {
      String name = archive.substring(0, archive.length() - ".war".length());
      server.add(new Servlet(SERVLET, name.equals("ROOT") ? "/" : "/" + name));
    }
  }
}
