package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks responses against an OpenAPI file, and records which parts of the file they have used.
 * Unlike a JSON Schema validator, it reports fields that the file does not describe, unless their
 * object has {@code additionalProperties}.
 */
final class OpenApi {
  private final Map<?, ?> file;
  private final Set<Object> used = Collections.newSetFromMap(new IdentityHashMap<>());

  OpenApi(String yaml) {
    file = new Yaml().load(yaml);
  }

  /** Returns the differences between a response and its description. */
  List<String> check(String method, String path, int status, String mediaType, Object body) {
    for (var route : at(file, "paths").entrySet()) {
      if (path.matches(route.getKey().toString().replaceAll("\\{\\w+}", "[^/]+"))) {
        Map<?, ?> operation = at(route.getValue(), method);
        Map<?, ?> responses = at(operation, "responses");
        String key = String.valueOf(status);
        boolean isOtherError = status >= 400 && !responses.containsKey(key);
        Map<?, ?> response = resolve(at(responses, isOtherError ? "default" : key));
        if (at(response, "content").containsKey(mediaType)) {
          used.add(operation);
          return check(at(response, "content", mediaType, "schema"), body, path);
        }
      }
    }
    return List.of(format("%s %s: %d with %s is not described", method, path, status, mediaType));
  }

  /** Returns the differences between a value and a named schema. */
  List<String> check(String schema, Object value) {
    return check(Map.of("$ref", "#/components/schemas/" + schema), value, schema);
  }

  private List<String> check(Map<?, ?> reference, Object value, String where) {
    Map<?, ?> schema = resolve(reference);
    List<String> problems = new ArrayList<>();
    if (schema.get("anyOf") instanceof List<?> alternatives) {
      for (Object alternative : alternatives) {
        Set<Object> before = Collections.newSetFromMap(new IdentityHashMap<>());
        before.addAll(used);
        List<String> found = check(at(alternative), value, where);
        if (found.isEmpty()) {
          return found;
        }
        used.retainAll(before);
        problems.addAll(found);
      }
    } else if (schema.containsKey("type") && !hasType(schema.get("type"), value)) {
      problems.add(format("%s: %s is not of type %s", where, typeOf(value), schema.get("type")));
    } else if (schema.get("enum") instanceof List<?> values && !values.contains(value)) {
      problems.add(format("%s: %s is not one of %s", where, value, values));
    } else if (value instanceof JsonArray array) {
      array.forEach(item -> problems.addAll(check(at(schema, "items"), item, where + "[]")));
    } else if (value instanceof JsonObject object && schema.containsKey("type")) {
      object.forEach(f -> problems.addAll(checkField(schema, f.getKey(), f.getValue(), where)));
    }
    return problems;
  }

  private List<String> checkField(Map<?, ?> schema, String name, Object value, String where) {
    String field = where + "." + name;
    if (at(schema, "properties").get(name) instanceof Map<?, ?> property) {
      used.add(property);
      return check(property, value, field);
    }
    return schema.containsKey("additionalProperties")
        ? check(at(schema, "additionalProperties"), value, field)
        : List.of(field + " is not described");
  }

  /** Returns the operations and fields that no checked response has had. */
  List<String> unused() {
    List<String> unused = new ArrayList<>();
    for (var route : at(file, "paths").entrySet()) {
      if (!used.containsAll(at(route.getValue()).values())) {
        unused.add(route.getKey().toString());
      }
    }
    at(file, "components", "schemas").forEach((k, v) -> addUnused(at(v), k.toString(), unused));
    return unused;
  }

  private void addUnused(Map<?, ?> schema, String where, List<String> unused) {
    for (var property : at(schema, "properties").entrySet()) {
      if (!used.contains(property.getValue())) {
        unused.add(where + "." + property.getKey());
      }
      addUnused(at(property.getValue()), where + "." + property.getKey(), unused);
    }
    if (schema.containsKey("items")) {
      addUnused(at(schema, "items"), where + "[]", unused);
    }
  }

  /** Returns the numeric schemas for which a generator may choose a type of 32 bits. */
  List<String> narrowNumbers() {
    List<String> narrow = new ArrayList<>();
    addNarrow(file, "#", narrow);
    return narrow;
  }

  private static void addNarrow(Object node, String where, List<String> narrow) {
    if (node instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        addNarrow(list.get(i), where + "/" + i, narrow);
      }
    } else if (node instanceof Map<?, ?> map) {
      List<?> types = map.containsKey("type") ? types(map.get("type")) : List.of();
      if ((types.contains("integer") && !"int64".equals(map.get("format")))
          || (types.contains("number") && !"double".equals(map.get("format")))) {
        narrow.add(where);
      }
      map.forEach((key, value) -> addNarrow(value, where + "/" + key, narrow));
    }
  }

  boolean hasPathBelow(String prefix) {
    return at(file, "paths").keySet().stream().anyMatch(p -> (p + "/").startsWith(prefix + "/"));
  }

  private Map<?, ?> resolve(Map<?, ?> node) {
    if (!(node.get("$ref") instanceof String reference)) {
      return node;
    }
    Map<?, ?> target = at(file, reference.substring("#/".length()).split("/", -1));
    if (target.isEmpty()) {
      throw new IllegalArgumentException(reference + " does not exist");
    }
    return target;
  }

  /** Returns the mapping at a path, or an empty one. */
  private static Map<?, ?> at(Object root, String... keys) {
    Object node = root;
    for (String key : keys) {
      node = node instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return node instanceof Map<?, ?> map ? map : Map.of();
  }

  private static List<?> types(Object type) {
    return type instanceof List<?> several ? several : List.of(type);
  }

  private static boolean hasType(Object type, Object value) {
    List<?> allowed = types(type);
    String actual = typeOf(value);
    return allowed.contains(actual) || (actual.equals("integer") && allowed.contains("number"));
  }

  private static String typeOf(Object value) {
    if (value == null) {
      return "null";
    } else if (value instanceof Number) {
      return value instanceof Double ? "number" : "integer";
    } else if (value instanceof JsonObject) {
      return "object";
    } else if (value instanceof JsonArray) {
      return "array";
    }
    return value instanceof Boolean ? "boolean" : "string";
  }
}
