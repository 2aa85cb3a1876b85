package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A sealed type: an object whose only property has the simple name of the value's class. */
public final class SealedType implements ValueType {
  private record Subtype(Class<?> type, ValueType encoding) {}

  private final Class<?> type;
  private final Map<String, Subtype> byName = new TreeMap<>();

  SealedType(Class<?> type) {
    this.type = type;
  }

  void add(Class<?> subtype, ValueType encoding) {
    Subtype other = byName.put(subtype.getSimpleName(), new Subtype(subtype, encoding));
    if (other != null && other.type() != subtype) {
      throw new IllegalArgumentException(
          format(
              "%s and %s have the same simple name, by which a %s is stored: rename one",
              subtype.getName(), other.type().getName(), type.getSimpleName()));
    }
  }

  @Override
  public void write(Object value, JsonText out) {
    String name = nameOf(value);
    typeOf(name).write(value, out.open("{").quote(name).append(":"));
    out.close("}");
  }

  /** Returns the encoding of a subtype, or null for an unknown one. */
  public ValueType typeOf(String name) {
    Subtype subtype = byName.get(name);
    return subtype == null ? null : subtype.encoding();
  }

  /** Returns the encoding of each subtype, by name. */
  public Map<String, ValueType> subtypes() {
    Map<String, ValueType> subtypes = new TreeMap<>();
    byName.forEach((name, subtype) -> subtypes.put(name, subtype.encoding()));
    return subtypes;
  }

  /** Returns the name of a value's subtype. */
  public String nameOf(Object value) {
    for (Map.Entry<String, Subtype> each : byName.entrySet()) {
      if (each.getValue().type().isInstance(value)) {
        return each.getKey();
      }
    }
    throw new IllegalArgumentException(format("%s is no %s", value.getClass(), type.getName()));
  }

  @Override
  public Object read(JsonReader in) throws IOException {
    ValueType.expect(in.currentToken(), JsonToken.START_OBJECT);
    requireOneSubtype(in.nextToken() == JsonToken.FIELD_NAME);
    Subtype subtype = byName.get(in.text());
    if (subtype == null) {
      throw new IllegalArgumentException(
          format("%s has no subtype %s", type.getSimpleName(), in.text()));
    }
    in.nextToken();
    Object value = subtype.encoding().read(in);
    requireOneSubtype(in.nextToken() == JsonToken.END_OBJECT);
    return value;
  }

  private void requireOneSubtype(boolean hasOne) {
    if (!hasOne) {
      throw new WrongKind("it must have exactly one of the subtypes " + byName.keySet());
    }
  }

  @Override
  public boolean hasRecords() {
    return true;
  }

  @Override
  public String kind() {
    return "sealed";
  }

  @Override
  public Map<String, ValueType> parts() {
    Map<String, ValueType> parts = new HashMap<>();
    byName.forEach((name, subtype) -> parts.put("(" + name + ")", subtype.encoding()));
    return parts;
  }
}
