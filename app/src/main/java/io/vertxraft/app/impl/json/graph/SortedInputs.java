package io.vertxraft.app.impl.json.graph;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.json.values.ContainerKind;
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

/**
 * Lets a container that is sent in natural order arrive as a sorted one, although it is declared as
 * a {@code Map}, {@code Set} or {@code Queue}. A tab follows its opening bracket. The sender does
 * not know the group's format version, and members that apply an earlier one than 2 read the tab as
 * white space.
 */
public final class SortedInputs {
  private SortedInputs() {}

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
  public static boolean hasMarks(Buffer json) {
    // A copy and an intrinsic search take a fraction of the time of Buffer.getByte.
    return json.toString(ISO_8859_1).indexOf('\t') >= 0;
  }

  /** Returns the JSON as format version 1 has it. */
  public static Buffer withoutMarks(Buffer json) {
    return hasMarks(json)
        ? Buffer.buffer(
            json.toString(ISO_8859_1).replace("{\t", "{").replace("[\t", "[").getBytes(ISO_8859_1))
        : json;
  }

  /** Decodes marked JSON with a reader whose mapper has {@link OrderedContainers}. */
  public static Object read(ObjectReader reader, byte[] json) throws IOException {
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
      return reader.readValue(
          new Marks.Input(text, new Marks(kinds.toByteArray(), null, false, null, false)));
    }
  }
}
