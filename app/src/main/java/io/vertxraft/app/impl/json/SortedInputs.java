package io.vertxraft.app.impl.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Lets a container that is sent in natural order arrive as a sorted one, although it is declared as
 * a {@code Map}, {@code Set} or {@code Queue}. A tab follows its opening bracket. The sender does
 * not know the group's format version, and members that apply an earlier one than 2 read the tab as
 * white space.
 */
@SuppressWarnings("serial")
public final class SortedInputs extends BeanDeserializerModifier {
  SortedInputs() {}

  /** Marks the object or array that has just started, if it is sorted. */
  static void mark(Object container, JavaType declared, JsonGenerator out) throws IOException {
    boolean isSorted =
        (container instanceof SortedMap && declared.hasRawClass(Map.class))
            || (container instanceof SortedSet<?> set
                && declared.hasRawClass(Set.class)
                && (set.isEmpty() || set.first() != null))
            || (container instanceof PriorityQueue && declared.hasRawClass(Queue.class));
    if (isSorted && out.getOutputTarget() instanceof OutputStream) {
      out.writeRaw('\t');
    }
  }

  /** A JSON string holds a tab only as an escape. */
  static boolean hasMarks(byte[] json) {
    for (byte each : json) {
      if (each == '\t') {
        return true;
      }
    }
    return false;
  }

  /** Returns the JSON as format version 1 has it. */
  public static Buffer withoutMarks(Buffer json) {
    return hasMarks(json.getBytes())
        ? Buffer.buffer(
            json.toString(ISO_8859_1).replace("{\t", "{").replace("[\t", "[").getBytes(ISO_8859_1))
        : json;
  }

  /** Decodes marked JSON with a reader whose mapper has this modifier. */
  static Object read(ObjectReader reader, byte[] json) throws IOException {
    ByteArrayOutputStream kinds = new ByteArrayOutputStream();
    boolean isText = false;
    for (int at = 0, starts = 0; at + 1 < json.length; at += json[at] == '\\' ? 2 : 1) {
      isText ^= json[at] == '"';
      if (!isText && (json[at] == '{' || json[at] == '[')) {
        starts++;
        if (json[at + 1] == '\t') {
          Marks.writeKind(kinds, starts, ContainerKind.SORTED);
          starts = 0;
        }
      }
    }
    try (JsonParser text =
        reader.createParser(new SurrogateReader(new ByteArrayInputStream(json)))) {
      return reader.readValue(new Marks.Input(text, new Marks(kinds.toByteArray(), null)));
    }
  }

  @Override
  public JsonDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config, MapType type, BeanDescription bean, JsonDeserializer<?> own) {
    return StateContainers.fills(own) ? new Sorting(own, TreeMap::new) : own;
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> own) {
    return StateContainers.fills(own)
        ? new Sorting(own, type.isTypeOrSubTypeOf(Set.class) ? TreeSet::new : PriorityQueue::new)
        : own;
  }

  private static final class Sorting extends DelegatingDeserializer {
    private final transient Supplier<Object> empty;

    Sorting(JsonDeserializer<?> standard, Supplier<Object> empty) {
      super(standard);
      this.empty = empty;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return new Sorting(other, empty);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return GraphReader.markAt(parser).kind() == null
          ? super.deserialize(parser, context)
          : super.deserialize(parser, context, empty.get());
    }
  }
}
