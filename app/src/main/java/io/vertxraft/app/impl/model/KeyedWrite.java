package io.vertxraft.app.impl.model;

import static io.vertxraft.app.impl.service.KeyScopes.KEY_CHARS_MAX;
import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.json.StoredJson;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.KeyScopes;
import io.vertxraft.app.impl.service.RetainedKey;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.rows.KeyBytes;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/**
 * An {@link Idempotent} write on the network. Its frame has a tag of its own, so a member that
 * knows no keys rejects it. It lies {@linkplain Frame#around around} that of the write.
 *
 * @param fingerprint the digest of the caller's fingerprint; empty for none
 * @param wantsOutcome whether the reply must state if it is repeated
 */
public record KeyedWrite(
    String key,
    long retentionMs,
    Scoping scoping,
    String fingerprint,
    boolean wantsOutcome,
    Frame write) {
  /** Whether a key has a scope. */
  public enum Scoping {
    PLAIN,
    SCOPED,

    /** A caller of release 0.0.10 does not say. */
    UNSTATED
  }

  /** See {@link Idempotent#withOutcome}. */
  public record WithOutcome<R>(Idempotent<R> keyed) implements Write<Idempotent.Outcome<R>> {}

  private static final String TAG = "$keyed";

  /** Release 0.0.10 rejects this tag. With the other, it would ignore the options. */
  private static final String TAG_WITH_OPTIONS = "$keyedWith";

  /** An earlier library takes it for a version that it lacks, which is a reason to retry. */
  private static final int SINCE = 0xffff;

  private static final int DIGEST_BYTES = 16;

  /** Returns whether a caller's value has an idempotency key. */
  public static boolean hasKey(Object value) {
    return value instanceof Idempotent || value instanceof WithOutcome;
  }

  private static Idempotent<?> keyed(Write<?> write) {
    return write instanceof WithOutcome<?> wrapped ? wrapped.keyed() : (Idempotent<?>) write;
  }

  /** Returns the write that a model has registered. */
  public static Write<?> withoutKey(Write<?> write) {
    return hasKey(write) ? keyed(write).write() : write;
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
  static Frame frameOf(Write<?> call, Frame write) {
    Idempotent<?> keyed = keyed(call);
    String key = keyed.key();
    if (key == null || key.isEmpty() || key.length() > KEY_CHARS_MAX) {
      throw new UnencodableCall(
          format(
              "the idempotency key %s; expected 1 to %d characters",
              key == null ? "is missing" : format("has %d characters", key.length()),
              KEY_CHARS_MAX),
          null);
    }
    KeyBytes head =
        new KeyBytes().add(key).add(keyed.retention().toMillis()).add(keyed.scope() != null);
    String text = keyed.fingerprint();
    if (text == null && call instanceof Idempotent) {
      return Frame.around(SINCE, TAG, head, write);
    }
    head.add(text == null ? "" : digestOf(write, text.getBytes(UTF_8)));
    return Frame.around(SINCE, TAG_WITH_OPTIONS, head.add(call instanceof WithOutcome), write);
  }

  public static boolean isIn(Frame frame) {
    return frame.tag().equals(TAG) || frame.tag().equals(TAG_WITH_OPTIONS);
  }

  public static KeyedWrite parse(Frame frame) {
    List<Object> head = frame.head();
    boolean hasOptions = frame.tag().equals(TAG_WITH_OPTIONS);
    String fingerprint = hasOptions ? (String) head.get(3) : "";
    // It becomes part of a row, as the key does.
    if (HexFormat.of().parseHex(fingerprint).length > DIGEST_BYTES) {
      throw new IllegalArgumentException("the digest of the fingerprint is too long");
    }
    return new KeyedWrite(
        (String) head.get(0),
        (Long) head.get(1),
        head.size() == 2
            ? Scoping.UNSTATED
            : (Boolean) head.get(2) ? Scoping.SCOPED : Scoping.PLAIN,
        fingerprint,
        hasOptions && (Boolean) head.get(4),
        requireNonNull(frame.inner(), "write"));
  }

  boolean hasOptions() {
    return wantsOutcome || !fingerprint.isEmpty();
  }

  /**
   * Returns the name of the row that this key has or gets. A row in the form of release 0.0.10 may
   * belong to a plain key or to a scoped one, so it counts for both.
   *
   * @param isExact whether a new row gets the exact form
   */
  String nameIn(IdempotencyKeys keys, boolean isExact) {
    if (scoping == Scoping.SCOPED || KeyScopes.prefixIn(key) == null) {
      return key;
    }
    String apart = KeyScopes.apart(key);
    RetainedKey shared = keys.find(key);
    if (keys.find(apart) != null) {
      return (scoping == Scoping.PLAIN || shared == null) ? apart : key;
    }
    boolean isApart = scoping == Scoping.PLAIN && isExact && (shared == null || shared.isExact());
    return isApart ? apart : key;
  }

  /** Returns whether this is the write that has first used a key. */
  boolean repeats(RetainedKey first, Registered<?> registered) {
    return (fingerprint.isEmpty() || first.fingerprint().isEmpty())
        ? first.digest().equals(digest(registered, first.isExact()))
        : first.fingerprint().equals(fingerprint);
  }

  /** Identifies the write. With an application's codec, equal writes must have equal bytes. */
  public String digest(Registered<?> registered, boolean isExact) {
    StoredJson json = registered.encoding().stored();
    return digestOf(
        write,
        json == null
            ? write.payload().getBytes()
            : json.format().contentOf(registered.decode(write.payload()), isExact).getBytes(UTF_8));
  }

  private static String digestOf(Frame write, byte[] content) {
    MessageDigest digest = Digests.sha256();
    digest.update((write.tag() + "\n").getBytes(UTF_8));
    return HexFormat.of().formatHex(digest.digest(content), 0, DIGEST_BYTES);
  }
}
