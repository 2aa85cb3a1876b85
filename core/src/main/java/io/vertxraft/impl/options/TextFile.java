package io.vertxraft.impl.options;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file in the encoding that its byte-order mark indicates. */
public final class TextFile {
  private static final int BYTES_MAX = 1024 * 1024;
  private static final char MARK = '\uFEFF';

  private TextFile() {}

  /** Returns the text without its byte-order mark. It is UTF-8 unless the mark indicates UTF-16. */
  public static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IOException(
            "'" + file + "' is larger than 1 MiB: check that it is the right file");
      }
      return decode(bytes);
    }
  }

  /** Decodes the content of a file as {@link #read} does. */
  public static String decode(byte[] bytes) {
    boolean isPair = bytes.length >= 2;
    int first = isPair ? Byte.toUnsignedInt(bytes[0]) << 8 | Byte.toUnsignedInt(bytes[1]) : 0;
    Charset charset = StandardCharsets.UTF_8;
    if (first == MARK) {
      charset = StandardCharsets.UTF_16BE;
    } else if (first == Character.reverseBytes(MARK)) {
      charset = StandardCharsets.UTF_16LE;
    }
    String text = new String(bytes, charset);
    return text.isEmpty() || text.charAt(0) != MARK ? text : text.substring(1);
  }
}
