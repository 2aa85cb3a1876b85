package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** A stored value as {@link JsonText} has written it, with access to its parts. */
public record Json(String text) {
  /** Stands for a value that does not exist. It has no parts. */
  public static final Json NONE = new Json("null");

  /** Returns the value of a row, or {@link #NONE} for null. */
  public static Json of(byte[] row) {
    return row == null ? NONE : new Json(new String(row, StandardCharsets.UTF_8));
  }

  /** Returns an operator's JSON with the spaces and escapes of a stored row. */
  public static Json parse(String what, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    JsonReader in = new JsonReader(bytes);
    try {
      JsonText json = in.nextToken() == null ? null : JsonText.unlimited().copy(in);
      if (json == null || in.nextToken() != null) {
        throw new IllegalArgumentException(format("%s must be exactly one JSON value", what));
      }
      // Half of a surrogate pair needs an escape, without which it has become a question mark.
      in.require(text.equals(new String(bytes, StandardCharsets.UTF_8)));
      return new Json(json.toString());
    } catch (IOException invalid) {
      String[] lines = new String(bytes, 0, in.end(), StandardCharsets.UTF_8).split("\r\n?|\n", -1);
      throw new IllegalArgumentException(
          format(
              "%s is not valid JSON at line %d, column %d: write it like the stored values, with"
                  + " names and strings in double quotes",
              what, lines.length, lines[lines.length - 1].length() + 1));
    }
  }

  public static Json string(String content) {
    return new Json(JsonText.unlimited().quote(content).toString());
  }

  /** Returns an object, within the limits of a row. */
  public static Json object(Map<String, Json> properties) {
    JsonText out = new JsonText().open("{");
    properties.forEach((name, value) -> out.next().quote(name).append(":").append(value.text));
    return new Json(out + "}");
  }

  /** Returns an array, within the limits of a row. */
  public static Json array(List<Json> elements) {
    JsonText out = new JsonText().open("[");
    elements.forEach(element -> out.next().append(element.text));
    return new Json(out + "]");
  }

  public boolean isObject() {
    return text.charAt(0) == '{';
  }

  public boolean isArray() {
    return text.charAt(0) == '[';
  }

  private boolean isNumber() {
    return text.charAt(0) == '-' || Character.isDigit(text.charAt(0));
  }

  /** Returns the text of a scalar, without the quotes and escapes of a string. */
  public String token() {
    JsonReader in = new JsonReader(toBytes());
    try {
      in.nextToken();
      return in.text();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Compares by structure, and numbers by their value: {@code 10.50} is the same as {@code 10.5}.
   */
  public boolean isSame(Json other) {
    if (equals(other)) {
      return true;
    } else if (isObject() && other.isObject()) {
      Map<String, Json> own = properties();
      Map<String, Json> others = other.properties();
      return own.keySet().equals(others.keySet())
          && own.keySet().stream().allMatch(name -> own.get(name).isSame(others.get(name)));
    } else if (isArray() && other.isArray()) {
      List<Json> own = elements();
      List<Json> others = other.elements();
      return own.size() == others.size()
          && IntStream.range(0, own.size()).allMatch(i -> own.get(i).isSame(others.get(i)));
    }
    Scalar decimals = Scalar.of(BigDecimal.class);
    return isNumber()
        && other.isNumber()
        && decimals.compare(decimals.parse(text), decimals.parse(other.text)) == 0;
  }

  /** Returns the properties of an object; otherwise none. */
  public Map<String, Json> properties() {
    Map<String, Json> properties = new TreeMap<>();
    split('{', properties::put);
    return properties;
  }

  /** Returns the elements of an array; otherwise none. */
  public List<Json> elements() {
    List<Json> elements = new ArrayList<>();
    split('[', (none, element) -> elements.add(element));
    return elements;
  }

  /** Returns an element of an array, or {@link #NONE}. */
  public Json element(int position) {
    List<Json> elements = elements();
    return position < elements.size() ? elements.get(position) : NONE;
  }

  public byte[] toBytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void split(char bracket, BiConsumer<String, Json> parts) {
    if (text.charAt(0) != bracket) {
      return;
    }
    JsonReader in = new JsonReader(toBytes());
    try {
      in.nextToken();
      while (!in.nextToken().isStructEnd()) {
        String name = null;
        if (in.currentToken() == JsonToken.FIELD_NAME) {
          name = in.text();
          in.nextToken();
        }
        parts.accept(name, new Json(JsonText.unlimited().copy(in).toString()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
