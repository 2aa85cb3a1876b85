package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.rows.KeyBytes;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/**
 * An {@link Idempotent} write on the network. Its frame has a tag of its own, so a member that
 * knows no keys rejects it. It lies {@linkplain Frame#around around} that of the write.
 */
public record KeyedWrite(String key, long retentionMs, Frame write) {
  private static final String TAG = "$keyed";

  /** An earlier library takes it for a version that it lacks, which is a reason to retry. */
  private static final int SINCE = 0xffff;

  private static final int KEY_CHARS_MAX = 255;
  private static final int DIGEST_BYTES = 16;

  /** Returns the write that a model has registered. */
  public static Write<?> withoutKey(Write<?> write) {
    return write instanceof Idempotent<?> keyed ? keyed.write() : write;
  }

  /** Returns the frame of a write without its key. */
  public static Frame withoutKey(Frame frame) {
    return isIn(frame) ? parse(frame).write() : frame;
  }

  /**
   * Adds a caller's key to the frame of its write.
   *
   * @throws UnencodableCall if the key is invalid
   */
  static Frame frameOf(Idempotent<?> keyed, Frame write) {
    String key = keyed.key();
    if (key == null || key.isEmpty() || key.length() > KEY_CHARS_MAX) {
      throw new UnencodableCall(
          format(
              "the idempotency key %s; expected 1 to %d characters",
              key == null ? "is missing" : format("has %d characters", key.length()),
              KEY_CHARS_MAX),
          null);
    }
    KeyBytes head = new KeyBytes().add(key).add(keyed.retention().toMillis());
    return Frame.around(SINCE, TAG, head, write);
  }

  public static boolean isIn(Frame frame) {
    return frame.tag().equals(TAG);
  }

  public static KeyedWrite parse(Frame frame) {
    List<Object> head = frame.head();
    return new KeyedWrite(
        (String) head.get(0), (Long) head.get(1), requireNonNull(frame.inner(), "write"));
  }

  /** Identifies the write. With an application's codec, equal writes must have equal bytes. */
  String digest(Registered<?> registered) {
    StoredJson json = registered.encoding().stored();
    MessageDigest digest = Digests.sha256();
    digest.update((write.tag() + "\n").getBytes(UTF_8));
    digest.update(
        json == null
            ? write.payload().getBytes()
            : json.format().contentOf(registered.decode(write.payload())).getBytes(UTF_8));
    return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
  }
}
