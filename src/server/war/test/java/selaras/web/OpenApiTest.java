package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import selaras.web.http.KnownMembers;
import selaras.web.http.Operation;
import selaras.web.http.RequiresRole;

/** Checks that {@code META-INF/openapi.yaml} describes all resource methods and nothing else. */
final class OpenApiTest {
  private static final Set<String> METHODS =
      Set.of("get", "head", "post", "put", "patch", "delete", "options");

  /**
   * The paths that the server itself serves in the format of MicroProfile. They have no resource
   * methods.
   */
  private static final Set<String> OF_THE_SERVER =
      Set.of("/health", "/health/live", "/health/ready", "/health/locks", "/metrics");

  private final Map<String, Object> document = read();
  private final Map<String, Object> paths = object(document, "paths");

  @Test
  void document_namesEveryResourceMethod_andNothingElse() {
    Set<String> documented = new TreeSet<>();
    forEachOperation((name, operation) -> documented.add(name));
    Set<String> served = served();
    assertThat(difference(served, documented))
        .as("to be described in src/server/war/main/resources/META-INF/openapi.yaml")
        .isEmpty();
    assertThat(difference(documented, served))
        .as(
            "described in src/server/war/main/resources/META-INF/openapi.yaml, but served by nobody")
        .isEmpty();
  }

  @Test
  void document_saysWhichRoleEachOperationNeeds() {
    Map<String, String> roles = new TreeMap<>();
    for (Method method : ResourceMethods.all()) {
      roles.put(
          Operation.of(method).orElseThrow().name(),
          method.getAnnotation(RequiresRole.class).value().word());
    }
    forEachOperation((name, operation) ->
        assertThat(operation.get("description"))
            .as(name)
            .asString()
            .startsWith("For the role " + roles.get(name) + "."));
  }

  @Test
  void document_namesTheMembersThatEachOperationReads() {
    for (Method method : ResourceMethods.all()) {
      Operation served = Operation.of(method).orElseThrow();
      KnownMembers known = served.members().orElseThrow();
      Map<String, Object> item = object(paths, served.path());
      Map<String, Object> operation = object(item, served.method().toLowerCase(Locale.ROOT));

      assertThat(known.ofQuery())
          .as("the query in @Reads of " + served.name())
          .hasSameElementsAs(
              Stream.concat(list(item, "parameters"), list(operation, "parameters"))
                  .filter(parameter -> parameter.get("in").equals("query"))
                  .map(parameter -> (String) parameter.get("name"))
                  .toList());
      assertThat(known.ofBody())
          .as("the body in @Reads of " + served.name())
          .hasSameElementsAs(
              list(operation, "requestBody")
                  .map(body -> object(object(body, "content"), "application/json"))
                  .flatMap(json -> list(json, "schema"))
                  .flatMap(this::members)
                  .toList());
    }
  }

  /** Returns the members of a schema. Nested ones are named like {@code fence.resource_id}. */
  private Stream<String> members(Map<String, Object> schema) {
    if (schema.containsKey("x-rejects-unknown-fields")) {
      return Stream.empty(); // its reader rejects unknown fields itself
    }
    Stream<String> ofParts =
        Stream.of("allOf", "oneOf", "anyOf", "items")
            .flatMap(kind -> list(schema, kind))
            .flatMap(this::members);
    Stream<String> own =
        list(schema, "properties")
            .flatMap(all -> all.keySet().stream().flatMap(name -> withInner(all, name)));
    return Stream.concat(ofParts, own);
  }

  private Stream<String> withInner(Map<String, Object> properties, String name) {
    Stream<String> inner = list(properties, name).flatMap(this::members);
    return Stream.concat(Stream.of(name), inner.map(member -> name + "." + member));
  }

  /** Returns the objects of a member that is a list, one object or missing, without references. */
  @SuppressWarnings("unchecked")
  private Stream<Map<String, Object>> list(Map<String, Object> parent, String member) {
    Object value = parent.get(member);
    Stream<?> all = value instanceof List<?> many ? many.stream() : Stream.ofNullable(value);
    return all.map(each -> resolved((Map<String, Object>) each));
  }

  private Map<String, Object> resolved(Map<String, Object> object) {
    if (!(object.get("$ref") instanceof String reference)) {
      return object;
    }
    Map<String, Object> target = document;
    for (String name : reference.substring("#/".length()).split("/")) {
      target = object(target, name);
    }
    return resolved(target);
  }

  @Test
  void document_ofEachOperation_isComplete() {
    forEachOperation((name, operation) -> {
      assertThat(operation).as(name).containsKeys("summary", "operationId", "tags");
      assertThat(object(operation, "responses"))
          .as(name)
          .containsKeys("200", "401", "403", "default");
      if (operation.containsKey("requestBody")) {
        Map<String, Object> json =
            object(object(object(operation, "requestBody"), "content"), "application/json");
        assertThat(json).as(name).containsKey("schema");
        assertThat(object(json, "examples")).as("examples of " + name).isNotEmpty();
      }
      Map<String, Object> content = content(object(object(operation, "responses"), "200"));
      if (content.containsKey("application/json")) {
        assertThat(object(content, "application/json"))
            .as("answer of " + name)
            .containsKeys("schema", "example");
      }
    });
  }

  /**
   * Returns the content of a response, which may be a reference to a shared response. The response
   * to HEAD has no content.
   */
  private Map<String, Object> content(Map<String, Object> answer) {
    Map<String, Object> own = answer;
    if (answer.get("$ref") instanceof String shared) {
      String name = shared.substring(shared.lastIndexOf('/') + 1);
      own = object(object(object(document, "components"), "responses"), name);
    }
    return own.containsKey("content") ? object(own, "content") : Map.of();
  }

  private static Set<String> served() {
    return ResourceMethods.all().stream()
        .map(method -> Operation.of(method).orElseThrow().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> difference(Set<String> all, Set<String> without) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(without);
    return rest;
  }

  private void forEachOperation(Look look) {
    for (String path : difference(paths.keySet(), OF_THE_SERVER)) {
      Map<String, Object> item = object(paths, path);
      for (String method : item.keySet()) {
        if (METHODS.contains(method)) {
          look.at(method.toUpperCase(Locale.ROOT) + " " + path, object(item, method));
        }
      }
    }
  }

  private static Map<String, Object> read() {
    try (InputStream in = OpenApiTest.class.getResourceAsStream("/META-INF/openapi.yaml")) {
      return new Yaml().load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> object(Map<String, Object> parent, String member) {
    assertThat(parent).as(member).containsKey(member);
    return (Map<String, Object>) parent.get(member);
  }

  private interface Look {
    void at(String name, Map<String, Object> operation);
  }
}
