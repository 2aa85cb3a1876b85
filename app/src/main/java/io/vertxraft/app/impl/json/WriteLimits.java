package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.vertxraft.impl.json.JsonMapping;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stops encoding a caller's write as soon as it is too large or too deep. Decoding has no such
 * limits, and neither has a timer's write, so every log replays as before. Thread-safe.
 */
public final class WriteLimits {
  /** Leaves most of a thread's stack, also where an event, timer or reply adds some levels. */
  static final int DEPTH_MAX = 256;

  /** The JSON has exceeded its size limit. */
  public static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private TooLarge() {
      super("it is too large", null, false, false);
    }
  }

  private final Map<ObjectMapper, JsonFactory> factories = new ConcurrentHashMap<>(2);

  WriteLimits() {}

  /** Returns the output for one write. */
  JsonMapping.Output output(int bytesMax) {
    return new Output(bytesMax);
  }

  private static JsonFactory shallowFactory(ObjectMapper mapper) {
    return mapper
        .getFactory()
        .copy()
        .setCodec(mapper)
        .setStreamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(DEPTH_MAX).build());
  }

  /**
   * Returns a writer for the text by which a container's items are sorted before they are written
   * to {@code target}. It has the limit of that target, if there is one.
   */
  static StringWriter sortingText(JsonGenerator target) {
    Object sink = target.getOutputTarget();
    Output output =
        sink instanceof Text outer ? outer.output : sink instanceof Output own ? own : null;
    return output == null ? new StringWriter() : new Text(output);
  }

  private static final class Text extends StringWriter {
    private final Output output;
    private long length;

    Text(Output output) {
      this.output = output;
    }

    @Override
    public void write(char[] chars, int offset, int count) {
      length += count;
      // The text of a map's key is up to twice as long as the entry.
      output.requireRoom(length / 2);
      super.write(chars, offset, count);
    }
  }

  private final class Output extends OutputStream implements JsonMapping.Output {
    private final int bytesMax;
    private ByteArrayBuilder bytes;

    /** Kept, because Jackson wraps it, and so that no second mapper is tried. */
    private RuntimeException refusal;

    Output(int bytesMax) {
      this.bytesMax = bytesMax;
    }

    @Override
    public byte[] write(ObjectMapper mapper, ObjectWriter writer, Object value) throws IOException {
      if (refusal != null) {
        throw refusal;
      }
      bytes = new ByteArrayBuilder();
      try {
        writer
            .with(factories.computeIfAbsent(mapper, WriteLimits::shallowFactory))
            .writeValue(this, value);
        return bytes.toByteArray();
      } catch (IOException | RuntimeException e) {
        if (refusal == null && isTooDeep(e)) {
          refusal =
              new IllegalArgumentException(
                  format(
                      "its JSON has more than %d levels, or it contains itself: nest it less deeply",
                      DEPTH_MAX));
        }
        if (refusal != null) {
          throw refusal;
        }
        throw e;
      }
    }

    private static boolean isTooDeep(Exception failure) {
      return failure instanceof StreamConstraintsException
          || failure.getCause() instanceof StreamConstraintsException;
    }

    @Override
    public void write(int value) {
      requireRoom(1);
      bytes.write(value);
    }

    @Override
    public void write(byte[] source, int offset, int count) {
      requireRoom(count);
      bytes.write(source, offset, count);
    }

    void requireRoom(long more) {
      if (bytes.size() + more > bytesMax) {
        refusal = new TooLarge();
        throw refusal;
      }
    }
  }
}
