package io.vertxraft.impl.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts the collections of value types to and from JSON. An absent collection is empty. */
public final class JsonLists {
  private JsonLists() {}

  /** Returns an array of the encoded items. */
  public static <T> JsonArray array(Iterable<T> items, Function<T, Object> encode) {
    JsonArray array = new JsonArray();
    items.forEach(item -> array.add(encode.apply(item)));
    return array;
  }

  /** Returns an object of numbers or strings, in the order of the map. */
  public static JsonObject object(Map<?, ?> values) {
    JsonObject json = new JsonObject();
    values.forEach((key, value) -> json.put(key.toString(), value));
    return json;
  }

  /** Returns a shallow copy without the properties that are null. */
  public static JsonObject withoutNulls(JsonObject json) {
    JsonObject copy = new JsonObject();
    json.stream()
        .filter(each -> each.getValue() != null)
        .forEach(each -> copy.put(each.getKey(), each.getValue()));
    return copy;
  }

  /** Reads an array of strings. */
  public static List<String> strings(JsonArray array) {
    List<String> items = new ArrayList<>();
    for (int i = 0; array != null && i < array.size(); i++) {
      items.add(array.getString(i));
    }
    return items;
  }

  /** Reads an array of whole numbers. */
  public static List<Long> numbers(JsonArray array) {
    return array == null
        ? List.of()
        : array.stream().map(each -> ((Number) each).longValue()).toList();
  }

  /** Reads an array of objects. */
  public static <T> List<T> objects(JsonArray array, Function<JsonObject, T> decode) {
    List<T> items = new ArrayList<>();
    for (int i = 0; array != null && i < array.size(); i++) {
      items.add(decode.apply(array.getJsonObject(i)));
    }
    return items;
  }

  /** Reads an object of numbers. */
  public static Map<String, Long> longs(JsonObject json) {
    Map<String, Long> numbers = new TreeMap<>();
    if (json != null) {
      json.fieldNames().forEach(name -> numbers.put(name, json.getLong(name)));
    }
    return numbers;
  }

  /** Reads an object of strings. */
  public static Map<String, String> texts(JsonObject json) {
    Map<String, String> texts = new TreeMap<>();
    if (json != null) {
      json.fieldNames().forEach(name -> texts.put(name, json.getString(name)));
    }
    return texts;
  }
}
