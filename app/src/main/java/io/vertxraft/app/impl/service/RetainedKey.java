package io.vertxraft.app.impl.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import java.util.Base64;

/**
 * The row of an idempotency key.
 *
 * @param isExact false for the form of release 0.0.10, whose digest omits all empty values, and
 *     whose name does not tell a plain key from a scoped one
 * @param digest of the first write; empty if erased
 * @param fingerprint the digest of the first caller's; empty for none
 * @param reply null if erased
 */
public record RetainedKey(boolean isExact, String digest, String fingerprint, Buffer reply) {
  private static final String EXACT = "=";
  private static final int DIGEST_CHARS = 32;

  static RetainedKey parse(byte[] row) {
    String text = new String(row, 1, row.length - 2, UTF_8);
    boolean isExact = text.startsWith(EXACT);
    int space = text.indexOf(' ');
    if (space < 0) {
      return erased(isExact);
    }
    int start = isExact ? EXACT.length() : 0;
    return new RetainedKey(
        isExact,
        text.substring(start, start + DIGEST_CHARS),
        text.substring(start + DIGEST_CHARS, space),
        Buffer.buffer(Base64.getDecoder().decode(text.substring(space + 1))));
  }

  /** The digests go too, because they would confirm a guess of the write. */
  static RetainedKey erased(boolean isExact) {
    return new RetainedKey(isExact, "", "", null);
  }

  public boolean isErased() {
    return reply == null;
  }

  byte[] toRow() {
    String outcome = isErased() ? "" : " " + Base64.getEncoder().encodeToString(reply.getBytes());
    return ('"' + (isExact ? EXACT : "") + digest + fingerprint + outcome + '"').getBytes(UTF_8);
  }
}
