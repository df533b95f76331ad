package selaras.web.sns;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.Map;
import selaras.web.sqs.SqsMessage;
import software.amazon.event.ruler.Machine;

/**
 * The filter policy of a subscription. Event Ruler, the library with which AWS matches events,
 * checks and evaluates it. This class adds the limits of SNS. Thread-safe.
 */
final class FilterPolicy {
  private static final int MAX_KEYS = 5;
  private static final int MAX_COMBINATIONS = 150;
  private static final int MAX_WILDCARDS = 3;

  /** Null for an empty policy, which accepts all messages. */
  private final Machine machine;

  private final boolean readsBody;
  private final boolean asksForExistence;

  /**
   * Compiles a policy, or throws an {@link SnsException}.
   *
   * @param json the policy; empty for none
   * @param readsBody whether it applies to the body, and not to the attributes
   */
  FilterPolicy(String json, boolean readsBody) {
    this.readsBody = readsBody;
    ObjectNode policy = SnsJson.object("FilterPolicy", json.isEmpty() ? "{}" : json);
    if (policy.size() > MAX_KEYS) {
      throw refused("Filter policy can not have more than 5 keys");
    }
    if (combinations(policy, 1) > MAX_COMBINATIONS) {
      throw refused("Filter policy is too complex");
    }
    Machine asWritten = policy.isEmpty() ? null : compile(policy);
    if (!readsBody && isNested(policy)) {
      throw SnsException.invalid(
          "Filter policy scope MessageAttributes does not support nested filter policy");
    }
    asksForExistence = Existence.rewrite(policy);
    machine = asksForExistence ? compile(policy) : asWritten;
  }

  private static Machine compile(ObjectNode policy) {
    // the structured matching takes linear time also for messages with many arrays
    Machine machine = Machine.builder().withStructuredMatching(true).build();
    try {
      machine.addRule("policy", policy.toString());
      return machine;
    } catch (JsonProcessingException e) {
      throw refused(e.getOriginalMessage());
    } catch (IOException | RuntimeException e) {
      throw refused(e.getMessage());
    }
  }

  /**
   * Returns the complexity as SNS counts it: keys multiply, alternatives add up, and each list of
   * values counts with its depth.
   */
  private static double combinations(JsonNode policy, int depth) {
    double product = 1;
    for (Map.Entry<String, JsonNode> member : policy.properties()) {
      JsonNode value = member.getValue();
      if (value.isObject()) {
        product *= combinations(value, depth + 1);
      } else if (isAlternatives(member)) {
        product *= value.valueStream().mapToDouble(it -> combinations(it, depth)).sum();
      } else {
        value.findValues("wildcard").forEach(FilterPolicy::limitWildcards);
        product *= Math.max(1, value.size()) * (double) depth;
      }
    }
    return product;
  }

  private static void limitWildcards(JsonNode patterns) {
    if (patterns.asText().chars().filter(c -> c == '*').count() > MAX_WILDCARDS) {
      throw refused("A pattern can not have more than 3 wildcards");
    }
    patterns.forEach(FilterPolicy::limitWildcards);
  }

  private static boolean isAlternatives(Map.Entry<String, JsonNode> member) {
    return member.getKey().equals("$or") && member.getValue().size() > 1;
  }

  private static boolean isNested(JsonNode policy) {
    return policy
        .propertyStream()
        .anyMatch(member ->
            member.getValue().isObject()
                || (isAlternatives(member)
                    && member.getValue().valueStream().anyMatch(FilterPolicy::isNested)));
  }

  private static SnsException refused(String why) {
    return SnsException.invalid("FilterPolicy: " + why);
  }

  boolean accepts(SqsMessage message) {
    if (machine == null) {
      return true;
    }
    if (!readsBody && message.attributes().isEmpty()) {
      return false; // in SNS, even for "exists": false
    }
    JsonNode event = readsBody ? SnsJson.parse(message.body()) : event(message.attributes());
    if (asksForExistence) {
      Existence.mark(event);
    }
    return event.isObject() && !machine.rulesForJSONEvent(event).isEmpty();
  }

  /** Returns the attributes as a JSON object. Policies do not see binary attributes. */
  private static ObjectNode event(JsonObject attributes) {
    ObjectNode event = SnsJson.newObject();
    for (String name : attributes.keySet()) {
      JsonObject attribute = attributes.getAsJsonObject(name);
      if (attribute.has("StringValue")) {
        String text = attribute.get("StringValue").getAsString();
        put(event, name, attribute.get("DataType").getAsString(), text);
      }
    }
    return event;
  }

  /** A value that is none of its type, which other clients can send, counts as a string. */
  private static void put(ObjectNode event, String name, String type, String text) {
    boolean isArray = type.equals("String.Array") || type.equals(SnsMessageAttributes.NUMBERS);
    if (isArray && SnsJson.parse(text) instanceof ArrayNode array) {
      event.set(name, array);
    } else if (type.startsWith("Number") && SnsMessageAttributes.isNumber(text)) {
      event.put(name, Double.parseDouble(text));
    } else {
      event.put(name, text);
    }
  }
}
