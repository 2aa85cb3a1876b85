package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringCollectionDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Decodes the maps and sets of calls in the order in which they were sent. */
@SuppressWarnings("serial")
final class OrderedContainers extends BeanDeserializerModifier {
  private static final List<Comparator<Object>> ORDERS =
      Arrays.asList(null, Collections.reverseOrder(), anyCase());

  /** The classes that Jackson would fill in another order than the sender's. */
  private static final Set<Class<?>> REORDERING =
      Set.of(
          HashMap.class,
          HashSet.class,
          TreeMap.class,
          TreeSet.class,
          ConcurrentSkipListMap.class,
          ConcurrentSkipListSet.class);

  /** Whether the JSON has the marks of {@link SortedInputs}, unlike that of a reply or event. */
  private final boolean isInput;

  OrderedContainers(boolean isInput) {
    this.isInput = isInput;
  }

  @SuppressWarnings("unchecked") // tried only on strings
  private static Comparator<Object> anyCase() {
    return (Comparator<Object>) (Comparator<?>) String.CASE_INSENSITIVE_ORDER;
  }

  @Override
  public JsonDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config, MapType type, BeanDescription bean, JsonDeserializer<?> own) {
    return inOrder(own, type);
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> own) {
    return inOrder(own, type);
  }

  private JsonDeserializer<?> inOrder(JsonDeserializer<?> own, JavaType type) {
    boolean fillsAnyContainer =
        own instanceof MapDeserializer
            || own.getClass() == CollectionDeserializer.class
            || own instanceof StringCollectionDeserializer;
    return fillsAnyContainer && (isInput || REORDERING.contains(type.getRawClass()))
        ? new InOrder(own, type)
        : own;
  }

  private final class InOrder extends DelegatingDeserializer {
    private final JavaType type;

    InOrder(JsonDeserializer<?> standard, JavaType type) {
      super(standard);
      this.type = type;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return new InOrder(other, type);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      boolean isMap = type.isMapLikeType();
      if (SortedInputs.isMarked(parser)) {
        return super.deserialize(
            parser,
            context,
            isMap
                ? new TreeMap<>()
                : type.isTypeOrSubTypeOf(Set.class) ? new TreeSet<>() : new PriorityQueue<>());
      }
      if (isInput) {
        return super.deserialize(parser, context);
      }
      return ContainerKind.ofClass(type.getRawClass()) == ContainerKind.SORTED
          ? sorted(parser, context, isMap)
          : super.deserialize(
              parser, context, isMap ? new LinkedHashMap<>() : new LinkedHashSet<>());
    }

    /** Keeps the order of the JSON, if possible with a comparator of the JDK. */
    private Object sorted(JsonParser parser, DeserializationContext context, boolean isMap)
        throws IOException {
      boolean isTree = type.hasRawClass(TreeMap.class) || type.hasRawClass(TreeSet.class);
      Map<Object, Object> entries = new LinkedHashMap<>();
      List<Object> keys = new ArrayList<>();
      super.deserialize(parser, context, isMap ? entries : keys);
      keys.addAll(entries.keySet());
      Comparator<Object> order = orderOf(keys);
      if (isMap) {
        Map<Object, Object> map =
            isTree ? new TreeMap<>(order) : new ConcurrentSkipListMap<>(order);
        map.putAll(entries);
        return map;
      }
      Set<Object> set = isTree ? new TreeSet<>(order) : new ConcurrentSkipListSet<>(order);
      set.addAll(keys);
      return set;
    }
  }

  /** Returns null for the natural order. In an order of the application, other keys come last. */
  private static Comparator<Object> orderOf(List<Object> keys) {
    boolean areStrings = keys.stream().allMatch(String.class::isInstance);
    for (Comparator<Object> order : ORDERS.subList(0, areStrings ? 3 : 2)) {
      Set<Object> sorted = new TreeSet<>(order);
      sorted.addAll(keys);
      if (keys.equals(new ArrayList<>(sorted))) {
        return order;
      }
    }
    Map<Object, Integer> positions = new TreeMap<>();
    keys.forEach(key -> positions.put(key, positions.size()));
    return Comparator.comparingInt((Object key) -> positions.getOrDefault(key, Integer.MAX_VALUE))
        .thenComparing(ContainerRules.KEY_ORDER);
  }
}
