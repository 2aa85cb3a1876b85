package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import java.util.function.Supplier;

/**
 * A reply that may still refer to the state, so it must be encoded before the next write.
 *
 * @param isLarge whether that takes too long for an event loop
 */
record Reply(Supplier<Buffer> encoder, boolean isLarge) {
  static Reply encoded(Buffer bytes) {
    return new Reply(() -> bytes, false);
  }

  static Reply of(Registered<?> request, Object value, int formatVersion) {
    boolean isLarge;
    try {
      isLarge = request.reply().isLarge().test(value);
    } catch (RuntimeException reportedWhenEncoded) {
      isLarge = false;
    }
    return new Reply(() -> Replies.encode(request, value, formatVersion), isLarge);
  }

  Reply atRevision(long revision) {
    return new Reply(() -> Replies.atRevision(revision, encoder.get()), isLarge);
  }

  Buffer encode() {
    return encoder.get();
  }
}
