package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import io.vertxraft.app.impl.json.Containers.Use;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Writes a map or collection of a write or query in its own order, or sorted if it promises none.
 */
final class CanonicalSerializer extends JsonSerializer<Object> {
  private static final JsonFactory TEXT = JsonText.textFactory();
  private static final JsonFactory LEGACY_TEXT = new JsonFactory();

  /** Writes one item of a container. */
  private interface ItemWriter<T> {
    void write(T item, JsonGenerator out) throws IOException;
  }

  private record Keyed<T>(String text, T item) {}

  /** The serializers for one class of values. */
  private record Resolved(Class<?> type, JsonSerializer<Object> values, TypeSerializer tags) {}

  private final Use use;
  private final JavaType type;
  private final JavaType content;

  /** The kind of container that arrives without a mark. */
  private final ContainerKind loaded;

  private final BeanProperty property;

  /** Null unless the values are containers themselves. */
  private final CanonicalSerializer nested;

  private volatile Resolved last;

  CanonicalSerializer(Use use, JavaType type, BeanProperty property) {
    this.use = use;
    this.type = type;
    this.loaded = ContainerKind.ofClass(type.getRawClass());
    this.property = property;
    this.content = type.getContentType();
    this.nested =
        ContainerRules.isContainer(content)
            ? new CanonicalSerializer(use, content, property)
            : null;
  }

  @Override
  public boolean isEmpty(SerializerProvider provider, Object value) {
    return value instanceof Map<?, ?> map
        ? map.isEmpty()
        : value instanceof Collection<?> all && all.isEmpty();
  }

  @Override
  public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    if (value instanceof Map<?, ?> map) {
      writeMap(map, out, provider);
      return;
    }
    Collection<?> elements = (Collection<?>) value;
    if (mustSort(elements, elements.size(), provider)) {
      List<Object> sorted = new ArrayList<>(elements);
      if (ContainerRules.hasSimpleKeys(type)) {
        sorted.sort(ContainerRules.KEY_ORDER);
      } else {
        sortByText(sorted, out, (element, text) -> writeValue(element, text, provider));
      }
      elements = sorted;
    }
    out.writeStartArray();
    mark(value, out);
    for (Object element : elements) {
      writeValue(element, out, provider);
    }
    out.writeEndArray();
  }

  private void writeMap(Map<?, ?> map, JsonGenerator out, SerializerProvider provider)
      throws IOException {

    JsonSerializer<Object> keys = provider.findKeySerializer(type.getKeyType(), property);
    Collection<? extends Map.Entry<?, ?>> entries = map.entrySet();
    if (mustSort(map, map.size(), provider)) {
      List<Map.Entry<?, ?>> sorted = new ArrayList<>(entries);
      if (ContainerRules.hasSimpleKeys(type)) {
        sorted.sort((a, b) -> ContainerRules.KEY_ORDER.compare(a.getKey(), b.getKey()));
      } else {
        sortByText(
            sorted,
            out,
            (entry, text) -> {
              text.writeStartObject();
              keys.serialize(keyOf(entry, provider), text, provider);
              text.writeNull();
            });
      }
      entries = sorted;
    }
    out.writeStartObject();
    mark(map, out);
    for (Map.Entry<?, ?> entry : entries) {
      keys.serialize(keyOf(entry, provider), out, provider);
      writeValue(entry.getValue(), out, provider);
    }
    out.writeEndObject();
  }

  private Object keyOf(Map.Entry<?, ?> entry, SerializerProvider provider) throws IOException {
    if (entry.getKey() == null) {
      throw problem(provider, "has a null key, which JSON cannot hold: refuse such writes");
    }
    return entry.getKey();
  }

  private boolean mustSort(Object container, int size, SerializerProvider provider)
      throws IOException {
    Comparator<?> comparator = ContainerKind.comparatorOf(container);
    if (comparator != null && comparator != ContainerRules.KEY_ORDER) {
      throw problem(
          provider, "has a comparator, which JSON cannot hold: make the keys Comparable instead");
    }
    if (container instanceof Set && !type.isTypeOrSubTypeOf(Set.class)) {
      throw problem(provider, "holds a set, which would be loaded as a list: declare it as Set");
    }
    if (size < 2 || !(container instanceof Set || container instanceof Map)) {
      return false;
    }
    if (use == Use.CONTENT) {
      return true;
    } else if (use == Use.LEGACY_INPUT) {
      boolean isSorted = container instanceof SortedMap || container instanceof SortedSet;
      return !(type.getRawClass().isInstance(container)
              && loaded.isOrdered()
              && container.getClass().getEnclosingClass() != Unordered.class)
          && !(isSorted && ContainerRules.loadsSorted(type));
    }
    ContainerKind kind = ContainerKind.of(container);
    if (kind == ContainerKind.LINKED && loaded != ContainerKind.PLAIN && loaded != kind) {
      throw problem(
          provider,
          "would arrive in another order: give the field no initializer, or a linked one");
    }
    return comparator == null && !kind.isOrdered();
  }

  private void mark(Object container, JsonGenerator out) throws IOException {
    if (use == Use.INPUT) {
      SortedInputs.mark(container, type, out);
    }
  }

  private <T> void sortByText(List<T> items, JsonGenerator target, ItemWriter<T> writer)
      throws IOException {
    List<Keyed<T>> keyed = new ArrayList<>(items.size());
    StringWriter text = WriteLimits.sortingText(target);
    for (T item : items) {
      text.getBuffer().setLength(0);
      try (JsonGenerator out =
          (use == Use.LEGACY_INPUT ? LEGACY_TEXT : TEXT).createGenerator(text)) {
        writer.write(item, out.setCodec(target.getCodec()));
      }
      keyed.add(new Keyed<>(text.toString(), item));
    }
    keyed.sort(Comparator.comparing(Keyed::text));
    items.clear();
    keyed.forEach(each -> items.add(each.item()));
  }

  private void writeValue(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    if (value == null) {
      out.writeNull();
    } else if (nested != null) {
      nested.serialize(value, out, provider);
    } else {
      Resolved resolved = resolve(value.getClass(), provider);
      if (resolved.tags() == null) {
        resolved.values().serialize(value, out, provider);
      } else {
        resolved.values().serializeWithType(value, out, provider, resolved.tags());
      }
    }
  }

  private Resolved resolve(Class<?> actual, SerializerProvider provider) throws IOException {
    Resolved known = last;
    if (known == null || known.type() != actual) {
      known =
          new Resolved(
              actual,
              provider.findContentValueSerializer(
                  provider.constructSpecializedType(content, actual), property),
              known == null ? provider.findTypeSerializer(content) : known.tags());
      last = known;
    }
    return known;
  }

  private String name() {
    return property.getMember().getDeclaringClass().getName() + "." + property.getName();
  }

  private JsonMappingException problem(SerializerProvider provider, String what) {
    return JsonMappingException.from(provider, format("%s %s", name(), what));
  }
}
