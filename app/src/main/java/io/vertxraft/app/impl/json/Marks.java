package io.vertxraft.app.impl.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Records what the JSON of a state does not say. The marks are kept beside the JSON, in which a
 * shared object appears in full at each place, so that earlier releases and migrations read plain
 * data.
 *
 * @param kinds the objects and arrays that stand for another {@link ContainerKind} than a load
 *     would choose by itself; null if the release has written none. A varint per mark, with the
 *     kind in its lowest three bits. The bits above count the objects and arrays that start after
 *     the previous mark, including the marked one
 * @param graph the {@link Mark}s of values; null if the release has written none. Four varints per
 *     mark: the number of values since the previous one, the type, the table's bits and the id. The
 *     type is 0 for none, 1 if a varint length and a name in UTF-8 follow, and otherwise 2 plus the
 *     position among the first 1,024 such names
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Marks(byte[] kinds, byte[] graph) {
  private static final int KIND_BITS = 3;
  private static final int NAMES_MAX = 1_024;
  private static final ContainerKind[] KINDS = ContainerKind.values();

  /**
   * The mark of a value.
   *
   * @param type a name of {@link ContainerTypes} or {@link ValueTypes}, or null
   * @param tableBits the logarithm of the length of a hash table, or 0
   * @param id the same for all occurrences of a shared object, or 0
   */
  record Mark(String type, int tableBits, int id) {
    static final Mark NONE = new Mark(null, 0, 0);
  }

  private static void writeVarint(ByteArrayOutputStream out, long value) {
    long rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      out.write((int) rest | 0x80);
    }
    out.write((int) rest);
  }

  /** Returns 0 at the end. */
  private static long readVarint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; in.hasRemaining(); shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        break;
      }
    }
    return value;
  }

  /** A generator that collects marks. */
  static final class Output extends JsonGeneratorDelegate {
    private final ByteArrayOutputStream kinds = new ByteArrayOutputStream();
    private final ByteArrayOutputStream graph = new ByteArrayOutputStream();
    private final Map<String, Integer> names = new HashMap<>();
    private final ToIntFunction<Object> ids;
    private long sinceKind;
    private long sinceMark;
    private Mark next;

    /** Creates a generator; {@code ids} gives the id of a shared object, and 0 for any other. */
    Output(JsonGenerator target, ToIntFunction<Object> ids) {
      super(target, false);
      this.ids = ids;
      target.setPrettyPrinter(new Counter());
    }

    /** Marks the object or array that has just started. */
    void mark(ContainerKind kind) {
      writeVarint(kinds, (sinceKind << KIND_BITS) | kind.ordinal());
      sinceKind = 0;
    }

    /** Marks the value that is written next. */
    void markNext(String type, int tableBits, Object identity) {
      int id = identity == null ? 0 : ids.applyAsInt(identity);
      markNext(type == null && tableBits == 0 && id == 0 ? null : new Mark(type, tableBits, id));
    }

    void markNext(Mark mark) {
      next = mark;
    }

    private void valueStarts() {
      sinceMark++;
      if (next == null) {
        return;
      }
      writeVarint(graph, sinceMark);
      int name = next.type() == null ? 0 : names.getOrDefault(next.type(), 1);
      writeVarint(graph, name);
      if (name == 1) {
        byte[] text = next.type().getBytes(UTF_8);
        writeVarint(graph, text.length);
        graph.writeBytes(text);
        if (names.size() < NAMES_MAX) {
          names.put(next.type(), names.size() + 2);
        }
      }
      writeVarint(graph, next.tableBits());
      writeVarint(graph, next.id());
      sinceMark = 0;
      next = null;
    }

    Marks marks() {
      return new Marks(kinds.toByteArray(), graph.toByteArray());
    }

    /** A generator calls its printer once per value, whichever method writes that. */
    @SuppressWarnings("serial")
    private final class Counter extends MinimalPrettyPrinter {
      @Override
      public void writeStartObject(JsonGenerator out) throws IOException {
        sinceKind++;
        super.writeStartObject(out);
      }

      @Override
      public void writeStartArray(JsonGenerator out) throws IOException {
        sinceKind++;
        super.writeStartArray(out);
      }

      @Override
      public void beforeArrayValues(JsonGenerator out) {
        valueStarts();
      }

      @Override
      public void writeArrayValueSeparator(JsonGenerator out) throws IOException {
        valueStarts();
        super.writeArrayValueSeparator(out);
      }

      @Override
      public void writeObjectFieldValueSeparator(JsonGenerator out) throws IOException {
        valueStarts();
        super.writeObjectFieldValueSeparator(out);
      }
    }
  }

  /** A parser that finds the marks again. */
  static final class Input extends JsonParserDelegate {
    private final Marks marks;
    private final ByteBuffer kinds;
    private final ByteBuffer graph;
    private final List<String> names = new ArrayList<>();
    private long untilKind;
    private long untilMark;
    private ContainerKind next;
    private ContainerKind current;
    private Mark mark;
    private long tokens;

    Input(JsonParser source, Marks marks) {
      super(source);
      this.marks = marks;
      this.kinds = ByteBuffer.wrap(marks.kinds == null ? new byte[0] : marks.kinds);
      this.graph = ByteBuffer.wrap(marks.graph == null ? new byte[0] : marks.graph);
      readKind();
      untilMark = readVarint(graph);
    }

    private void readKind() {
      long value = readVarint(kinds);
      untilKind = value >>> KIND_BITS;
      next = KINDS[(int) value & ((1 << KIND_BITS) - 1)];
    }

    private Mark readMark() {
      int name = (int) readVarint(graph);
      String type = name > 1 ? names.get(name - 2) : null;
      if (name == 1) {
        byte[] text = new byte[(int) readVarint(graph)];
        graph.get(text);
        type = new String(text, UTF_8);
        if (names.size() < NAMES_MAX) {
          names.add(type);
        }
      }
      Mark read = new Mark(type, (int) readVarint(graph), (int) readVarint(graph));
      untilMark = readVarint(graph);
      return read;
    }

    boolean isOfEarlierRelease() {
      return marks.kinds == null;
    }

    /** Returns the {@link Mark} of the current token, or null. */
    @Override
    public Object getObjectId() {
      return mark;
    }

    /** Returns the kind of the object or array that has started last; null if it has no mark. */
    ContainerKind kind() {
      return current;
    }

    /** Returns the number of tokens read so far. */
    long tokens() {
      return tokens;
    }

    @Override
    public JsonToken nextToken() throws IOException {
      JsonToken token = delegate.nextToken();
      tokens++;
      boolean isValue = token != null && (token.isStructStart() || token.isScalarValue());
      mark = isValue && tokens > 1 && --untilMark == 0 ? readMark() : null;
      if (isValue && token.isStructStart()) {
        current = --untilKind == 0 ? next : null;
        if (current != null) {
          readKind();
        }
      }
      return token;
    }

    @Override
    public JsonToken nextValue() throws IOException {
      JsonToken token = nextToken();
      return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }

    @Override
    public String nextTextValue() throws IOException {
      return nextToken() == JsonToken.VALUE_STRING ? getText() : null;
    }

    @Override
    public String nextFieldName() throws IOException {
      return nextToken() == JsonToken.FIELD_NAME ? currentName() : null;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
      for (int open = hasCurrentToken() && currentToken().isStructStart() ? 1 : 0; open > 0; ) {
        JsonToken token = nextToken();
        open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      }
      return this;
    }
  }
}
