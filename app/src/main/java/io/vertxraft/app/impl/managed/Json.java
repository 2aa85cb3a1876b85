package io.vertxraft.app.impl.managed;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A stored value as {@link JsonText} has written it, with access to its parts. */
record Json(String text) {
  /** Stands for a value that does not exist. It has no parts. */
  static final Json NONE = new Json("null");

  /** Returns the value of a row, or {@link #NONE} for null. */
  static Json of(byte[] row) {
    return row == null ? NONE : new Json(new String(row, StandardCharsets.UTF_8));
  }

  /** Returns the properties of an object; otherwise none. */
  Map<String, Json> properties() {
    Map<String, Json> properties = new TreeMap<>();
    split('{', properties::put);
    return properties;
  }

  /** Returns the elements of an array; otherwise none. */
  List<Json> elements() {
    List<Json> elements = new ArrayList<>();
    split('[', (none, element) -> elements.add(element));
    return elements;
  }

  /** Returns an element of an array, or {@link #NONE}. */
  Json element(int position) {
    List<Json> elements = elements();
    return position < elements.size() ? elements.get(position) : NONE;
  }

  byte[] toBytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void split(char bracket, BiConsumer<String, Json> parts) {
    if (text.charAt(0) != bracket) {
      return;
    }
    try (JsonParser in = ValueType.PARSERS.createParser(text)) {
      in.nextToken();
      while (!in.nextToken().isStructEnd()) {
        String name = null;
        if (in.hasToken(JsonToken.FIELD_NAME)) {
          name = in.currentName();
          in.nextToken();
        }
        parts.accept(name, new Json(new JsonText().copy(in).toString()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
