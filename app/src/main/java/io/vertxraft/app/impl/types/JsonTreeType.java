package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.rows.InvalidData;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A {@code JsonObject} or {@code JsonArray}, with its names sorted. The content is what {@code
 * getValue} returns, so binary data, instants and enums are strings, as in Vert.x's own JSON.
 */
public record JsonTreeType(Class<?> type) implements ValueType {
  private static final Set<Class<?>> PLAIN =
      Set.of(Boolean.class, Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);

  /** So many digits always fit a long. */
  private static final int LONG_DIGITS = 18;

  @Override
  public void write(Object value, JsonText out) {
    if (value instanceof JsonObject object) {
      out.open("{");
      for (String name : sortedNames(object.getMap())) {
        write(object.getValue(name), out.next().quote(name).append(":"));
      }
      out.close("}");
    } else if (value instanceof JsonArray array) {
      out.open("[");
      for (int i = 0; i < array.size(); i++) {
        write(array.getValue(i), out.next());
      }
      out.close("]");
    } else if (value instanceof String text) {
      out.quote(text);
    } else if (value == null || PLAIN.contains(value.getClass())) {
      out.append(String.valueOf(value));
    } else if (value instanceof Double || value instanceof Float) {
      // A float is widened, because its own digits would be read as another double.
      double real = ((Number) value).doubleValue();
      if (!Double.isFinite(real)) {
        throw refusal("NaN or an infinity", "put a string or null");
      }
      Scalar.of(Double.class).write(real, out);
    } else {
      throw refusal(
          "a " + value.getClass().getName(),
          "put a string, a boolean, a whole number, a double, a JsonObject or a JsonArray");
    }
  }

  private List<String> sortedNames(Map<?, ?> map) {
    List<String> names = new ArrayList<>(map.size());
    for (Object key : map.keySet()) {
      if (!(key instanceof String name) || !JsonReader.isValidName(name)) {
        throw refusal("a name that is no valid string", "use strings of whole characters");
      }
      names.add(name);
    }
    names.sort(null);
    return names;
  }

  private IllegalArgumentException refusal(String content, String remedy) {
    return new InvalidData(
        format("a %s holds %s, which JSON cannot preserve: %s", kind(), content, remedy));
  }

  @Override
  public Object read(JsonReader in) throws IOException {
    ValueType.expect(
        in.currentToken(),
        type == JsonObject.class ? JsonToken.START_OBJECT : JsonToken.START_ARRAY);
    return readAny(in);
  }

  private static Object readAny(JsonReader in) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        JsonObject object = new JsonObject();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
          String name = in.text();
          in.nextToken();
          object.put(name, readAny(in));
        }
        yield object;
      }
      case START_ARRAY -> {
        JsonArray array = new JsonArray();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          array.add(readAny(in));
        }
        yield array;
      }
      case VALUE_STRING -> in.text();
      case VALUE_NUMBER_INT -> wholeNumber(in.text());
      case VALUE_NUMBER_FLOAT -> Double.valueOf(in.text());
      case VALUE_TRUE, VALUE_FALSE -> in.currentToken() == JsonToken.VALUE_TRUE;
      default -> null;
    };
  }

  /** Returns the first of {@code Integer}, {@code Long} and {@code BigInteger} that fits. */
  private static Object wholeNumber(String token) {
    BigInteger number =
        token.length() <= LONG_DIGITS
            ? BigInteger.valueOf(Long.parseLong(token))
            : new BigInteger(token);
    if (number.bitLength() < Integer.SIZE) {
      return number.intValue();
    }
    return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
  }

  @Override
  public String kind() {
    return type.getSimpleName();
  }
}
