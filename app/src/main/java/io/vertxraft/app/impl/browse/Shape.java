package io.vertxraft.app.impl.browse;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.types.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The JSON of one type within a {@link Form}. A check refuses only what a decoder would read as
 * another value, and leaves unknown names and wrong brackets to the decoder.
 */
interface Shape {
  /**
   * Where a value is checked.
   *
   * @param path such as {@code lines[0].sku}; empty for the whole value
   * @param needsAll whether a record must have all its components
   */
  record Place(String path, boolean needsAll) {
    Place component(String name) {
      return new Place(path.isEmpty() ? name : path + "." + name, needsAll);
    }

    /** Names an entry by its position, because the key of a map is data. */
    Place entry(int position) {
      return new Place(path + "[" + position + "]", needsAll);
    }

    /** Names all entries. */
    Place entries() {
      return new Place(path + "[*]", needsAll);
    }

    IllegalArgumentException refusal(String problem) {
      return new IllegalArgumentException((path.isEmpty() ? "it" : path) + " " + problem);
    }
  }

  /** Returns an example with every component, given a function that does so for the parts. */
  Json template(Template parts);

  /** Throws an {@link IllegalArgumentException} that does not quote the value. */
  default void check(Json value, Place place) {}

  /**
   * Throws an {@link IllegalArgumentException} if a new value omits a component that is set in a
   * value that it may replace. There are several of each within a list, whose elements have no
   * identity.
   */
  default void requireNamed(List<Json> given, List<Json> stored, Place place) {}

  /** Returns a value that is not null, with the components that it omits. */
  default Json complete(Json value) {
    return value;
  }

  /** Returns a value without its unset components, except those with certain names. */
  default Json compact(Json value, Predicate<String> keeps) {
    return value;
  }

  /** Returns the value of an omitted component. */
  default Json unset() {
    return Json.NONE;
  }

  /** Returns the templates of the parts of a shape. */
  interface Template {
    Json of(Shape part);
  }

  private static Json completeOrUnset(Shape shape, Json value) {
    return value.equals(Json.NONE) ? shape.unset() : shape.complete(value);
  }

  /** Returns the properties of objects by name. */
  private static Map<String, List<Json>> propertiesOf(List<Json> objects) {
    Map<String, List<Json>> all = new TreeMap<>();
    for (Json object : objects) {
      object
          .properties()
          .forEach((name, part) -> all.computeIfAbsent(name, none -> new ArrayList<>()).add(part));
    }
    return all;
  }

  private static Json mapProperties(Json object, BiFunction<String, Json, Json> change) {
    Map<String, Json> properties = object.properties();
    properties.replaceAll(change);
    return object.isObject() ? Json.object(properties) : object;
  }

  private static Json mapElements(Json array, UnaryOperator<Json> change) {
    return array.isArray() ? Json.array(array.elements().stream().map(change).toList()) : array;
  }

  /** A value that only its decoder checks. */
  record Opaque(Json example) implements Shape {
    /** One about which nothing is known, such as that of a custom serializer. */
    static final Shape ANY = new Opaque(Json.NONE);

    @Override
    public Json template(Template parts) {
      return example;
    }
  }

  /**
   * One token.
   *
   * @param expected completes "must be"
   * @param unset null in JSON, unless the type is primitive
   */
  record Token(String expected, Json example, Json unset, Predicate<String> accepts)
      implements Shape {
    @Override
    public Json template(Template parts) {
      return example;
    }

    @Override
    public void check(Json value, Place place) {
      boolean isValid =
          value.equals(Json.NONE)
              ? unset.equals(Json.NONE)
              : !value.isObject() && !value.isArray() && accepts.test(value.token());
      if (!isValid) {
        throw place.refusal("must be " + expected);
      }
    }
  }

  /** A record. Its components are added after its creation, because they may refer to it. */
  final class Struct implements Shape {
    final Map<String, Shape> components = new LinkedHashMap<>();

    /** The component that each further name stands for in a call. */
    final Map<String, String> aliases = new HashMap<>();

    @Override
    public Json template(Template parts) {
      Map<String, Json> example = new LinkedHashMap<>();
      components.forEach((name, shape) -> example.put(name, parts.of(shape)));
      return Json.object(example);
    }

    @Override
    public void check(Json value, Place place) {
      Map<String, Json> given = new TreeMap<>();
      value
          .properties()
          .forEach(
              (name, part) -> {
                String component =
                    components.containsKey(name) ? name : aliases.getOrDefault(name, name);
                if (given.put(component, part) != null) {
                  throw place.refusal(format("has %s under two names: keep one", component));
                }
              });
      List<String> omitted =
          components.keySet().stream().filter(name -> !given.containsKey(name)).toList();
      if (place.needsAll() && value.isObject() && !omitted.isEmpty()) {
        throw place.refusal(format("omits %s", String.join(", ", omitted)));
      }
      given.forEach(
          (name, part) ->
              components.getOrDefault(name, Opaque.ANY).check(part, place.component(name)));
    }

    @Override
    public void requireNamed(List<Json> given, List<Json> stored, Place place) {
      long records = given.stream().filter(Json::isObject).count();
      Map<String, List<Json>> named = propertiesOf(given);
      Map<String, List<Json>> set = propertiesOf(stored);
      set.keySet().retainAll(components.keySet());
      set.forEach((name, parts) -> parts.removeIf(components.get(name).unset()::equals));
      set.values().removeIf(List::isEmpty);
      List<String> omitted =
          set.keySet().stream()
              .filter(name -> named.getOrDefault(name, List.of()).size() < records)
              .toList();
      if (!omitted.isEmpty()) {
        throw place.refusal(
            format(
                "omits %s, which the row has set: repeat the stored value, or clear it with 0,"
                    + " false or null",
                String.join(", ", omitted)));
      }
      set.keySet().retainAll(named.keySet());
      set.forEach(
          (name, parts) ->
              components.get(name).requireNamed(named.get(name), parts, place.component(name)));
    }

    @Override
    public Json complete(Json value) {
      Map<String, Json> all = value.properties();
      components.forEach(
          (name, shape) ->
              all.put(name, completeOrUnset(shape, all.getOrDefault(name, Json.NONE))));
      return value.isObject() ? Json.object(all) : value;
    }

    @Override
    public Json compact(Json value, Predicate<String> keeps) {
      Map<String, Json> all = value.properties();
      components.forEach(
          (name, shape) ->
              all.computeIfPresent(
                  name,
                  (same, part) ->
                      part.equals(shape.unset()) && !keeps.test(name)
                          ? null
                          : shape.compact(part, keeps)));
      return value.isObject() ? Json.object(all) : value;
    }
  }

  /**
   * A sealed type, whose subtypes may refer to it.
   *
   * <p>A row has {@code {"Card":{"last":1}}}, and a call usually {@code {"@type":"Card","last":1}}.
   */
  final class Choice implements Shape {
    final Map<String, Shape> subtypes = new LinkedHashMap<>();

    /** The property that names the subtype; null if the name encloses the value. */
    private final String tag;

    Choice(String tag) {
      this.tag = tag;
    }

    @Override
    public Json template(Template parts) {
      if (subtypes.isEmpty()) {
        return Json.NONE;
      }
      String first = subtypes.keySet().iterator().next();
      Json content = parts.of(subtypes.get(first));
      if (content.equals(Json.NONE)) {
        return content;
      } else if (tag == null) {
        return Json.object(Map.of(first, content));
      }
      Map<String, Json> tagged = new LinkedHashMap<>(Map.of(tag, Json.string(first)));
      content.properties().forEach(tagged::putIfAbsent);
      return Json.object(tagged);
    }

    @Override
    public void check(Json value, Place place) {
      Map<String, Json> given = value.properties();
      if (tag == null) {
        given.forEach((name, content) -> subtype(name).check(content, place.component(name)));
      } else if (given.containsKey(tag)) {
        subtype(given.get(tag).token()).check(value, place);
      }
    }

    @Override
    public void requireNamed(List<Json> given, List<Json> stored, Place place) {
      Map<String, List<Json>> old = propertiesOf(stored);
      propertiesOf(given)
          .forEach(
              (name, contents) ->
                  subtype(name)
                      .requireNamed(
                          contents, old.getOrDefault(name, List.of()), place.component(name)));
    }

    @Override
    public Json complete(Json value) {
      return mapProperties(value, (name, content) -> completeOrUnset(subtype(name), content));
    }

    @Override
    public Json compact(Json value, Predicate<String> keeps) {
      return mapProperties(value, (name, content) -> subtype(name).compact(content, keeps));
    }

    private Shape subtype(String name) {
      return subtypes.getOrDefault(name, Opaque.ANY);
    }
  }

  /** An array. The template has one element. */
  record Sequence(Shape element) implements Shape {
    @Override
    public Json template(Template parts) {
      Json example = parts.of(element);
      return Json.array(example.equals(Json.NONE) ? List.of() : List.of(example));
    }

    @Override
    public void check(Json value, Place place) {
      List<Json> elements = value.elements();
      for (int i = 0; i < elements.size(); i++) {
        element.check(elements.get(i), place.entry(i));
      }
    }

    /** An element that both sides have is unchanged, wherever it has moved. */
    @Override
    public void requireNamed(List<Json> given, List<Json> stored, Place place) {
      Map<Json, List<Json>> replaced = new LinkedHashMap<>();
      for (Json each : elementsOf(stored)) {
        replaced.computeIfAbsent(normal(each), none -> new ArrayList<>()).add(each);
      }
      List<Json> changed = new ArrayList<>();
      for (Json each : elementsOf(given)) {
        List<Json> same = replaced.getOrDefault(normal(each), List.of());
        if (same.isEmpty()) {
          changed.add(each);
        } else {
          same.remove(same.size() - 1);
        }
      }
      element.requireNamed(
          changed, replaced.values().stream().flatMap(List::stream).toList(), place.entries());
    }

    private Json normal(Json each) {
      return element.compact(each, name -> false);
    }

    private static List<Json> elementsOf(List<Json> arrays) {
      return arrays.stream().flatMap(array -> array.elements().stream()).toList();
    }

    @Override
    public Json complete(Json value) {
      return mapElements(value, each -> completeOrUnset(element, each));
    }

    @Override
    public Json compact(Json value, Predicate<String> keeps) {
      return mapElements(value, each -> element.compact(each, keeps));
    }
  }

  /** An entry of a map in a row. */
  record Pair(Shape key, Shape content) implements Shape {
    @Override
    public Json template(Template parts) {
      return Json.array(List.of(parts.of(key), parts.of(content)));
    }

    @Override
    public void check(Json value, Place place) {
      key.check(value.element(0), place.entry(0));
      content.check(value.element(1), place.entry(1));
    }

    @Override
    public void requireNamed(List<Json> given, List<Json> stored, Place place) {
      Map<Json, List<Json>> old = contentsByKey(stored);
      contentsByKey(given)
          .forEach(
              (same, contents) ->
                  content.requireNamed(contents, old.getOrDefault(same, List.of()), place));
    }

    private Map<Json, List<Json>> contentsByKey(List<Json> pairs) {
      Map<Json, List<Json>> contents = new LinkedHashMap<>();
      for (Json pair : pairs) {
        contents
            .computeIfAbsent(key.compact(pair.element(0), name -> false), none -> new ArrayList<>())
            .add(pair.element(1));
      }
      return contents;
    }

    @Override
    public Json complete(Json value) {
      List<Json> pair = value.elements();
      return pair.size() != 2
          ? value
          : Json.array(
              List.of(completeOrUnset(key, pair.get(0)), completeOrUnset(content, pair.get(1))));
    }

    @Override
    public Json compact(Json value, Predicate<String> keeps) {
      List<Json> pair = value.elements();
      return pair.size() != 2
          ? value
          : Json.array(
              List.of(key.compact(pair.get(0), keeps), content.compact(pair.get(1), keeps)));
    }
  }

  /** A map in a call, which is an object. */
  record Dictionary(Shape key, Shape content) implements Shape {
    @Override
    public Json template(Template parts) {
      return Json.object(
          key instanceof Token token
              ? Map.of(token.example().token(), parts.of(content))
              : Map.of());
    }

    @Override
    public void check(Json value, Place place) {
      int position = 0;
      for (Map.Entry<String, Json> entry : value.properties().entrySet()) {
        Place at = place.entry(position++);
        key.check(Json.string(entry.getKey()), at.component("key"));
        content.check(entry.getValue(), at);
      }
    }
  }
}
