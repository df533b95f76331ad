package selaras.cli.bridge;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.StringReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.naming.NoInitialContextException;
import selaras.cli.terminal.CommandFailure;
import selaras.cli.terminal.TextFiles;

/** A provider of JMS, loaded from its own jars and found by JNDI. Thread-safe. */
final class ForeignProvider {
  private static final int MAX_SETTINGS_BYTES = 1 << 20;

  private final ClassLoader loader;
  private final Properties settings = new Properties();
  private final String factoryName;

  /**
   * @param jars jars, and directories of jars
   */
  ForeignProvider(List<Path> jars, Path jndiFile, String factoryName) {
    this.factoryName = factoryName;
    try {
      settings.load(new StringReader(TextFiles.read(jndiFile, MAX_SETTINGS_BYTES)));
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(jndiFile + " is not a properties file: " + e.getMessage());
    }
    settings.replaceAll((key, value) ->
        key.equals(Context.SECURITY_CREDENTIALS) ? value : value.toString().strip());
    if (!settings.containsKey(Context.INITIAL_CONTEXT_FACTORY)) {
      throw new CommandFailure(
          jndiFile + " has no line " + Context.INITIAL_CONTEXT_FACTORY + "=CLASS");
    }
    this.loader =
        new URLClassLoader(
            jars.stream().flatMap(it -> urlsOf(it).stream()).toArray(URL[]::new),
            ForeignProvider.class.getClassLoader());
  }

  private static List<URL> urlsOf(Path path) {
    try (Stream<Path> files = Files.walk(path.toRealPath(), 1)) {
      List<URL> urls = new ArrayList<>();
      for (Path jar : files.filter(it -> it.toString().endsWith(".jar")).sorted().toList()) {
        urls.add(jar.toUri().toURL());
      }
      if (urls.isEmpty()) {
        throw CommandFailure.usage(
            "--jars " + path + " is neither a jar nor a directory with jars");
      }
      return urls;
    } catch (IOException e) {
      throw CommandFailure.ofFile(path, "read", e);
    }
  }

  /**
   * Returns the loader that each thread needs as its context class loader while it uses the
   * provider.
   */
  ClassLoader loader() {
    return loader;
  }

  Connection connect() throws JMSException {
    Object found;
    try {
      found = lookUp(factoryName);
    } catch (NoInitialContextException e) {
      throw new CommandFailure(
          "cannot load "
              + settings.get(Context.INITIAL_CONTEXT_FACTORY)
              + " ("
              + e.getCause()
              + "); name all its jars with --jars");
    } catch (NamingException e) {
      throw new JMSException("JNDI gives no " + factoryName + " (see --factory): " + e, null, e);
    }
    if (!(found instanceof ConnectionFactory factory)) {
      throw new CommandFailure(
          factoryName + " is not a JMS connection factory; name one with --factory");
    }
    String user = settings.getProperty(Context.SECURITY_PRINCIPAL);
    return user == null
        ? factory.createConnection()
        : factory.createConnection(user, settings.getProperty(Context.SECURITY_CREDENTIALS));
  }

  /** Returns the queue that JNDI has under a name, or else the one that the broker calls so. */
  Queue queue(Session session, String name) throws JMSException {
    try {
      if (lookUp(name) instanceof Queue queue) {
        return queue;
      }
      throw new CommandFailure("JNDI has something other than a queue under the name " + name);
    } catch (NamingException e) {
      return session.createQueue(name);
    }
  }

  @SuppressWarnings("BanJNDI") // the operator gives both the context and the name
  private Object lookUp(String name) throws NamingException {
    Context context = new InitialContext(settings);
    try {
      return JavaxAdapter.adapt(context.lookup(name));
    } catch (ClassNotFoundException e) {
      throw new CommandFailure("the provider has an unknown JMS interface: " + e.getMessage());
    } finally {
      context.close();
    }
  }
}
