package selaras.localnode;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Implements {@link WithSelaras}. The node ends with the JVM, like Spring's cached contexts. */
final class SharedNodeExtension implements ExecutionCondition, ParameterResolver {
  private static LocalNode node;

  private static synchronized LocalNode node() {
    if (node == null) {
      LocalNode started = LocalNode.start();
      System.setProperty("selaras.nodes", started.address());
      System.setProperty("selaras.payara.options", PayaraOptions.forNode(started.address()));
      node = started;
    }
    return node;
  }

  /**
   * Conditions run before all callbacks. Otherwise, the order of a class's annotations would decide
   * whether Arquillian and Spring see the node, or use their defaults.
   */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return ConditionEvaluationResult.enabled("a node runs at " + node().address());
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
