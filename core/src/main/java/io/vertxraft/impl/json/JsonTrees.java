package io.vertxraft.impl.json;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Checks that a {@link JsonObject} or {@link JsonArray} survives encoding. Their getters convert
 * between number types and parse instants and binary data, so only the JSON content must stay the
 * same, not the Java classes. Works without Jackson Databind.
 */
public final class JsonTrees {
  private JsonTrees() {}

  /**
   * Encodes an object, and checks that decoding the result gives the same content.
   *
   * @throws IllegalArgumentException if it does not
   */
  public static Buffer encode(JsonObject object) {
    Buffer bytes = object.toBuffer();
    String difference = difference(object, decode(bytes));
    if (difference != null) {
      throw new IllegalArgumentException("$" + difference);
    }
    return bytes;
  }

  /** Decodes an object; a failure does not quote the bytes. */
  public static JsonObject decode(Buffer bytes) {
    try {
      return bytes.toJsonObject();
    } catch (RuntimeException e) {
      throw Redaction.of(e, JsonObject.class);
    }
  }

  /** Returns the path to the first difference and its description, or null if there is none. */
  static String difference(Object sentTree, Object receivedTree) {
    Object sent = unwrap(sentTree);
    Object received = unwrap(receivedTree);
    if (sent instanceof Map<?, ?> from && received instanceof Map<?, ?> to) {
      return entries(from, to);
    }
    if (sent instanceof List<?> from && received instanceof List<?> to) {
      return elements(from, to);
    }
    if (sent instanceof Number number && !isSameNumber(number, received)) {
      return " is a number that a JsonObject cannot carry exactly: put it in as a string";
    }
    return null;
  }

  private static Object unwrap(Object value) {
    if (value instanceof JsonObject object) {
      return object.getMap();
    }
    return value instanceof JsonArray array ? array.getList() : value;
  }

  private static String entries(Map<?, ?> sent, Map<?, ?> received) {
    for (Map.Entry<?, ?> entry : sent.entrySet()) {
      // A mapper may be configured to omit an entry, or to write other keys in a form of its own.
      Object arrived = received.get(String.valueOf(entry.getKey()));
      String difference = arrived == null ? null : difference(entry.getValue(), arrived);
      if (difference != null) {
        // Keys are data, which messages do not show.
        return "[*]" + difference;
      }
    }
    return null;
  }

  private static String elements(List<?> sent, List<?> received) {
    Iterator<?> from = sent.iterator();
    Iterator<?> to = received.iterator();
    for (int i = 0; from.hasNext() && to.hasNext(); i++) {
      String difference = difference(from.next(), to.next());
      if (difference != null) {
        return "[" + i + "]" + difference;
      }
    }
    return null;
  }

  private static boolean isSameNumber(Number sent, Object received) {
    if (sent.equals(received)) {
      return true;
    }
    if (!(received instanceof Number number)) {
      return false;
    }
    if (number instanceof Integer && sent instanceof Long) {
      return sent.longValue() == number.longValue();
    }
    try {
      return new BigDecimal(sent.toString()).compareTo(new BigDecimal(number.toString())) == 0;
    } catch (NumberFormatException notFinite) {
      return false;
    }
  }
}
