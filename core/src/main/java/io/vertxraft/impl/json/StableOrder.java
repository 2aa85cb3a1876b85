package io.vertxraft.impl.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.StringCollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.CollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.MapSerializer;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.stream.Collectors;

/**
 * Sorts what has no defined order, so that equal values have equal bytes in every JVM: the
 * iteration order of {@code Set.of}, {@code Map.of} and hashed enums differs between runs, and so
 * does the order in which reflection lists getters. A set or map with a defined order keeps it.
 */
@SuppressWarnings("serial")
final class StableOrder extends BeanSerializerModifier {
  private final ObjectMapper mapper;

  /** An element with what it is sorted by. The class tells apart elements with the same JSON. */
  private record Keyed<E>(long number, String text, String className, E element)
      implements Comparable<Keyed<E>> {
    @Override
    public int compareTo(Keyed<E> other) {
      int order = Long.compare(number, other.number);
      order = order != 0 ? order : text.compareTo(other.text);
      return order != 0 ? order : className.compareTo(other.className);
    }
  }

  StableOrder(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  @Override
  public JsonSerializer<?> modifyMapSerializer(
      SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> standard) {
    return standard instanceof MapSerializer && !type.hasRawClass(LinkedHashMap.class)
        ? sorting(type, standard)
        : standard;
  }

  @Override
  public JsonSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonSerializer<?> standard) {
    boolean takesAnyCollection =
        standard instanceof CollectionSerializer || standard instanceof StringCollectionSerializer;
    return takesAnyCollection && !type.isTypeOrSubTypeOf(List.class)
        ? sorting(type, standard)
        : standard;
  }

  /** Sorts the properties without a field by name; the others keep their places. */
  @Override
  public List<BeanPropertyWriter> orderProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
    if (config.getAnnotationIntrospector().findSerializationPropertyOrder(bean.getClassInfo())
        != null) {
      return properties;
    }
    Set<String> onlyGetters =
        bean.findProperties().stream()
            .filter(property -> !property.hasField() && !property.hasConstructorParameter())
            .map(BeanPropertyDefinition::getName)
            .collect(Collectors.toSet());
    Iterator<BeanPropertyWriter> byName =
        properties.stream()
            .filter(property -> onlyGetters.contains(property.getName()))
            .sorted(Comparator.comparing(BeanPropertyWriter::getName))
            .toList()
            .iterator();
    List<BeanPropertyWriter> ordered = new ArrayList<>(properties);
    ordered.replaceAll(
        property -> onlyGetters.contains(property.getName()) ? byName.next() : property);
    return ordered;
  }

  private JsonSerializer<?> sorting(JavaType type, JsonSerializer<?> standard) {
    return new StdDelegatingSerializer(
        new StdConverter<Object, Object>() {
          @Override
          public Object convert(Object container) {
            return inStableOrder(container);
          }
        },
        type,
        standard);
  }

  private Object inStableOrder(Object container) {
    if (container instanceof Set<?> set && !(set instanceof EnumSet) && isUnordered(set)) {
      return sorted(set);
    }
    if (container instanceof Map<?, ?> map
        && !(map instanceof EnumMap)
        && isUnordered(map.entrySet())) {
      Map<Object, Object> ordered = new LinkedHashMap<>();
      sorted(map.keySet()).forEach(key -> ordered.put(key, map.get(key)));
      return ordered;
    }
    return container;
  }

  private static boolean isUnordered(Set<?> set) {
    return set.size() > 1 && !set.spliterator().hasCharacteristics(Spliterator.ORDERED);
  }

  /** Returns the elements in an order that depends only on their content. */
  <E> List<E> sorted(Collection<E> elements) {
    return elements.stream().map(this::keyed).sorted().map(Keyed::element).toList();
  }

  private <E> Keyed<E> keyed(E element) {
    String className = element == null ? "" : element.getClass().getName();
    if (element instanceof Integer || element instanceof Long) {
      return new Keyed<>(((Number) element).longValue(), "", className, element);
    }
    try {
      String text = element instanceof String string ? string : jsonOf(element);
      return new Keyed<>(0, text, className, element);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Bytes rather than text, which a mapper for a binary format cannot write. */
  private String jsonOf(Object element) throws JsonProcessingException {
    return new String(mapper.writeValueAsBytes(element), ISO_8859_1);
  }
}
