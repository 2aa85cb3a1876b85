package io.vertxraft.cli.impl.http;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * The body of a POST.
 *
 * @param length the number of bytes that {@code content} writes
 */
public record RequestBody(String type, long length, Content content) {
  /** Writes a body. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  static RequestBody of(JsonObject json) {
    byte[] bytes = json.encode().getBytes(StandardCharsets.UTF_8);
    return new RequestBody("application/json", bytes.length, out -> out.write(bytes));
  }
}
