package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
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
      // Whether Jackson reads an unpaired surrogate in a name depends on its version.
      if (!(key instanceof String name)
          || name.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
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
  public Object read(JsonParser in) throws IOException {
    ValueType.expect(
        in.currentToken(),
        type == JsonObject.class ? JsonToken.START_OBJECT : JsonToken.START_ARRAY);
    return readAny(in);
  }

  private static Object readAny(JsonParser in) throws IOException {
    return switch (in.currentToken()) {
      case START_OBJECT -> {
        JsonObject object = new JsonObject();
        for (String name; (name = in.nextFieldName()) != null; ) {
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
      case VALUE_STRING -> in.getText();
      case VALUE_NUMBER_INT -> in.getNumberValue();
      case VALUE_NUMBER_FLOAT -> Double.valueOf(in.getText());
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      default -> null;
    };
  }

  @Override
  public String kind() {
    return type.getSimpleName();
  }
}
