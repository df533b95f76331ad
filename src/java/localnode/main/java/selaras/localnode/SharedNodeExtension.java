package selaras.localnode;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Implements {@link WithSelaras}. The node ends with the JVM, like Spring's cached contexts. */
final class SharedNodeExtension
    implements ExecutionCondition, BeforeAllCallback, ParameterResolver {
  private static LocalNode node;
  private static RuntimeException failure;

  /** Starts no second node inside the server that Arquillian has started for the first. */
  private static synchronized void startOnce() {
    if (node == null && failure == null && !Boolean.getBoolean(PayaraOptions.IN_CONTAINER)) {
      try {
        node = LocalNode.start();
        System.setProperty("selaras.nodes", node.address());
        System.setProperty("selaras.payara.options", PayaraOptions.forNode(node.address()));
      } catch (RuntimeException e) {
        failure = e;
      }
    }
  }

  private static synchronized LocalNode node() {
    startOnce();
    if (failure != null) {
      throw new IllegalStateException("the node has not started: " + failure, failure);
    }
    return node;
  }

  /**
   * Conditions run before all callbacks. Otherwise, the order of a class's annotations would decide
   * whether Arquillian and Spring see the node, or use their defaults. A failure is only thrown
   * later, since another condition may still disable the class.
   */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    startOnce();
    return ConditionEvaluationResult.enabled("it only starts a node");
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    node();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == LocalNode.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return node();
  }
}
