package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Records which objects and arrays of a JSON text stand for another {@link ContainerKind} than a
 * load would choose by itself. They are kept beside the JSON, so that earlier releases and
 * migrations read plain data.
 *
 * <p>Format: a varint per mark, with the kind in its lowest three bits. The bits above count the
 * objects and arrays that start after the previous mark, including the marked one.
 */
final class Marks {
  private static final int KIND_BITS = 3;
  private static final ContainerKind[] KINDS = ContainerKind.values();

  private Marks() {}

  /** A generator that collects marks. */
  static final class Output extends JsonGeneratorDelegate {
    private final ByteArrayOutputStream marks = new ByteArrayOutputStream();
    private long sinceMark;

    Output(JsonGenerator target) {
      super(target, false);
    }

    /** Marks the object or array that has just started. */
    void mark(ContainerKind kind) {
      long rest = (sinceMark << KIND_BITS) | kind.ordinal();
      for (; rest >= 0x80; rest >>>= 7) {
        marks.write((int) rest | 0x80);
      }
      marks.write((int) rest);
      sinceMark = 0;
    }

    byte[] marks() {
      return marks.toByteArray();
    }

    @Override
    public void writeStartObject() throws IOException {
      sinceMark++;
      delegate.writeStartObject();
    }

    @Override
    public void writeStartObject(Object value) throws IOException {
      sinceMark++;
      delegate.writeStartObject(value);
    }

    @Override
    public void writeStartObject(Object value, int size) throws IOException {
      sinceMark++;
      delegate.writeStartObject(value, size);
    }

    @Override
    public void writeStartArray() throws IOException {
      sinceMark++;
      delegate.writeStartArray();
    }

    @Override
    @SuppressWarnings("deprecation") // serializers may still call it
    public void writeStartArray(int size) throws IOException {
      sinceMark++;
      delegate.writeStartArray(size);
    }

    @Override
    public void writeStartArray(Object value) throws IOException {
      sinceMark++;
      delegate.writeStartArray(value);
    }

    @Override
    public void writeStartArray(Object value, int size) throws IOException {
      sinceMark++;
      delegate.writeStartArray(value, size);
    }

    @Override
    public void writeArray(int[] array, int offset, int length) throws IOException {
      sinceMark++;
      delegate.writeArray(array, offset, length);
    }

    @Override
    public void writeArray(long[] array, int offset, int length) throws IOException {
      sinceMark++;
      delegate.writeArray(array, offset, length);
    }

    @Override
    public void writeArray(double[] array, int offset, int length) throws IOException {
      sinceMark++;
      delegate.writeArray(array, offset, length);
    }

    @Override
    public void writeArray(String[] array, int offset, int length) throws IOException {
      sinceMark++;
      delegate.writeArray(array, offset, length);
    }
  }

  /** A parser that finds the marks again. */
  static final class Input extends JsonParserDelegate {
    private final byte[] marks;
    private int position;
    private long untilMark;
    private ContainerKind next;
    private ContainerKind current;
    private long tokens;

    /**
     * Creates a parser.
     *
     * @param marks null for the JSON of a release that has written none
     */
    Input(JsonParser source, byte[] marks) {
      super(source);
      this.marks = marks;
      readMark();
    }

    private void readMark() {
      long value = 0;
      for (int shift = 0; marks != null && position < marks.length; shift += 7) {
        value |= (marks[position] & 0x7fL) << shift;
        if (marks[position++] >= 0) {
          break;
        }
      }
      untilMark = value >>> KIND_BITS;
      next = KINDS[(int) value & ((1 << KIND_BITS) - 1)];
    }

    boolean isOfEarlierRelease() {
      return marks == null;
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
      if (token != null && token.isStructStart()) {
        current = --untilMark == 0 ? next : null;
        if (current != null) {
          readMark();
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
