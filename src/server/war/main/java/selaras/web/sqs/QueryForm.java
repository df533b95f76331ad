package selaras.web.sqs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import selaras.web.aws.FormTree;

/**
 * Reads the form of the query protocol into the tree of the JSON protocol. The name of a parameter
 * is its path in the tree, such as {@code MessageAttribute.1.Value.DataType}.
 */
final class QueryForm {
  private final FormTree root;

  QueryForm(String body) {
    try {
      root = FormTree.parse(body);
    } catch (IllegalArgumentException e) {
      throw SqsException.malformed("form");
    }
  }

  JsonObject members() {
    return object(root);
  }

  private static JsonObject object(FormTree node) {
    JsonObject object = new JsonObject();
    node.children()
        .forEach((name, child) -> {
          QueryNames.Collection collection = QueryNames.REQUESTS.get(name);
          if (collection == null) {
            object.add(name, value(child));
          } else {
            object.add(
                collection.member(), collection.isMap() ? map(child, collection) : list(child));
          }
        });
    return object;
  }

  private static JsonElement value(FormTree node) {
    return node.text() == null ? object(node) : new JsonPrimitive(node.text());
  }

  private static JsonArray list(FormTree node) {
    JsonArray list = new JsonArray();
    if (node.text() != null) { // a list of one may come without a number
      list.add(node.text());
    }
    node.children().values().forEach(entry -> list.add(value(entry)));
    return list;
  }

  private static JsonObject map(FormTree node, QueryNames.Collection collection) {
    JsonObject map = new JsonObject();
    boolean isOne = node.children().containsKey(collection.key()); // without a number
    for (FormTree entry : isOne ? List.of(node) : node.children().values()) {
      FormTree key = entry.children().get(collection.key());
      FormTree value = entry.children().get(collection.value());
      if (key == null || key.text() == null) {
        throw SqsException.missing(collection.member() + "." + collection.key());
      }
      map.add(key.text(), value == null ? new JsonPrimitive("") : value(value));
    }
    return map;
  }
}
