package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JavaType;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** A record: an object with the components in the order of their names, without absent ones. */
public final class RecordType implements ValueType {
  public static final String KIND = "record";

  private record Component(int position, byte[] quoted, ValueType type) {}

  private final Components components;
  private final Map<String, Component> byName = new HashMap<>();
  private Component[] sorted;
  private Object[] absent;

  /** The components that were removed on purpose; null if no other one is read. */
  private final Set<String> discarded;

  RecordType(Components components, Set<String> discarded) {
    this.components = components;
    this.discarded = discarded;
  }

  public Class<?> type() {
    return components.rawClass();
  }

  public StoredClass stored() {
    return new StoredClass(components, discarded());
  }

  public Set<String> discarded() {
    return discarded == null ? Set.of() : discarded;
  }

  @Override
  public boolean hasRecords() {
    return true;
  }

  public Set<String> names() {
    return byName.keySet();
  }

  /** Returns the type of a component, or null if the class lacks it. */
  public ValueType typeOf(String name) {
    Component component = byName.get(name);
    return component == null ? null : component.type();
  }

  public JavaType declaredType(String name) {
    return components.type(byName.get(name).position());
  }

  /** Returns whether the class lacks a stored component, which it may discard. */
  public boolean isUnknown(String name) {
    return !byName.containsKey(name);
  }

  public Object get(Object record, String name) {
    return components.get(record, byName.get(name).position());
  }

  /** Sets the types of the components, which may refer to this one. */
  void resolve(IntFunction<ValueType> typeAt) {
    for (int i = 0; i < components.size(); i++) {
      byte[] quoted = new JsonText().quote(components.name(i)).toBytes();
      byName.put(components.name(i), new Component(i, quoted, typeAt.apply(i)));
    }
    sorted = new TreeMap<>(byName).values().toArray(Component[]::new);
    absent = new Object[sorted.length];
    Arrays.stream(sorted).forEach(each -> absent[each.position()] = each.type().absent());
  }

  @Override
  public void write(Object value, JsonText out) {
    out.open("{");
    for (Component each : sorted) {
      Object component = components.get(value, each.position());
      if (!each.type().isAbsent(component)) {
        each.type().write(component, out.next().append(each.quoted()).append(':'));
      }
    }
    out.close("}");
  }

  @Override
  public Object read(JsonReader in) throws IOException {
    ValueType.expect(in.currentToken(), JsonToken.START_OBJECT);
    Object[] values = absent.clone();
    int from = in.start();
    for (Component each : sorted) {
      if (in.takesName(each.quoted())) {
        in.nextToken();
        values[each.position()] = read(each, in);
      }
    }
    // What remains was written for other classes, or by an operator.
    while (in.nextToken() == JsonToken.FIELD_NAME) {
      Component component = byName.get(in.text());
      if (component == null && discarded == null) {
        throw new IllegalArgumentException(format("%s has no component %s", components, in.text()));
      }
      in.nextToken();
      if (component != null) {
        values[component.position()] = read(component, in);
      } else {
        in.skipChildren();
      }
    }
    Object record = components.create(values);
    if (!components.isSingleton()) {
      Origins.noteRecord(in, from, record);
    }
    return record;
  }

  /** Names the innermost field whose value does not fit, because the message does not quote it. */
  private Object read(Component component, JsonReader in) throws IOException {
    try {
      return component.type().readOrAbsent(in);
    } catch (IllegalArgumentException e) {
      if (!(e instanceof WrongKind || component.type() instanceof Scalar)) {
        throw e;
      }
      String field = components.name(component.position());
      throw new IllegalArgumentException(
          format("%s (field %s of %s)", e.getMessage(), field, components), e);
    }
  }

  /** Compares in the order of the names, because the schema does not record positions. */
  @Override
  public int compare(Object one, Object other) {
    int order = 0;
    for (int i = 0; order == 0 && i < sorted.length; i++) {
      int at = sorted[i].position();
      order = sorted[i].type().compareNullable(components.get(one, at), components.get(other, at));
    }
    return order;
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public Map<String, ValueType> parts() {
    Map<String, ValueType> parts = new HashMap<>();
    byName.forEach((name, component) -> parts.put("." + name, component.type()));
    return parts;
  }
}
