package io.vertxraft.impl.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;

/**
 * Reads JSON in UTF-8, and resolves the escapes of surrogates. Jackson writes a key with half an
 * emoji as such an escape, but its newer versions refuse to read it.
 */
public final class SurrogateReader extends Reader {
  private static final int ESCAPE_CHARS = 6;

  private final Reader source;

  /** Wraps a stream, which it closes when it is closed. */
  public SurrogateReader(InputStream json) {
    this.source = new BufferedReader(new InputStreamReader(json, UTF_8));
  }

  /** Reads one value, and resolves surrogates only if Jackson has refused the bytes. */
  public static Object readValue(ObjectReader reader, byte[] json) throws IOException {
    try {
      return reader.readValue(json);
    } catch (JsonProcessingException refused) {
      if (!new String(json, UTF_8).contains("\\uD")) {
        throw refused;
      }
      return reader.readValue(new SurrogateReader(new ByteArrayInputStream(json)));
    }
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    // The spare room takes the rest of an escape at the end. Jackson asks for thousands of chars.
    int count = source.read(target, offset, length - ESCAPE_CHARS);
    int end = offset + count;
    int kept = offset;
    for (int at = offset; at < end; ) {
      int size = 1;
      if (target[at] == '\\') {
        end = fill(target, end, at + 2);
        size = target[at + 1] == 'u' ? ESCAPE_CHARS : 2;
        end = fill(target, end, at + size);
      }
      char escaped =
          size == ESCAPE_CHARS ? (char) Integer.parseInt(new String(target, at + 2, 4), 16) : 0;
      if (Character.isSurrogate(escaped)) {
        target[kept++] = escaped;
        at += size;
      } else {
        for (int last = at + size; at < last; ) {
          target[kept++] = target[at++];
        }
      }
    }
    return count < 0 ? count : kept - offset;
  }

  private int fill(char[] target, int end, int needed) throws IOException {
    int filled = end;
    for (; filled < needed; filled++) {
      int next = source.read();
      if (next < 0) {
        throw new IOException("the JSON ends within an escape");
      }
      target[filled] = (char) next;
    }
    return filled;
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
