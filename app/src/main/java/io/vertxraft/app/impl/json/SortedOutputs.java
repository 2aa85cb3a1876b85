package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decodes the sorted maps and sets of replies and events in the order of their JSON, which is
 * ascending or descending, or fails.
 */
@SuppressWarnings("serial")
final class SortedOutputs extends BeanDeserializerModifier {
  private static final List<Comparator<Object>> ORDERS =
      Arrays.asList(null, Collections.reverseOrder());

  @Override
  public JsonDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config, MapType type, BeanDescription bean, JsonDeserializer<?> own) {
    return type.hasRawClass(TreeMap.class) && StateContainers.fills(own) ? new InOrder(own) : own;
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> own) {
    return type.hasRawClass(TreeSet.class) && StateContainers.fills(own) ? new InOrder(own) : own;
  }

  private static final class InOrder extends DelegatingDeserializer {
    InOrder(JsonDeserializer<?> standard) {
      super(standard);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return new InOrder(other);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      String property = parser.currentName();
      boolean isMap = parser.isExpectedStartObjectToken();
      Map<Object, Object> entries = new LinkedHashMap<>();
      List<Object> keys = new ArrayList<>();
      super.deserialize(parser, context, isMap ? entries : keys);
      keys.addAll(entries.keySet());
      for (Comparator<Object> order : ORDERS) {
        TreeMap<Object, Object> map = new TreeMap<>(order);
        TreeSet<Object> set = new TreeSet<>(order);
        map.putAll(entries);
        set.addAll(keys);
        if (keys.equals(new ArrayList<>(set))) {
          return isMap ? map : set;
        }
      }
      throw JsonMappingException.from(
          context,
          format(
              "%s is sorted by a comparator, which JSON cannot hold: declare it as a Map, Set or List, which keeps the order",
              property == null ? "the value" : "the property '" + property + "'"));
    }
  }
}
