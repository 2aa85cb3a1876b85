package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.service.KeyScopes;
import java.time.Duration;

/**
 * A write with an idempotency key. While the group retains the key, at most one write with it takes
 * effect, and every call with it gets that write's reply or refusal, through any member and after
 * any restart.
 *
 * <pre>{@code
 * String key = Idempotent.keyIn(request.getHeader("Idempotency-Key"));
 * app.apply(Idempotent.of(key, new Charge(account, cents)));
 * }</pre>
 *
 * <p>All callers of a group share its keys, so give those of each tenant {@linkplain #of(String,
 * String, Write) a scope}.
 *
 * <p>A call with the same key and another write is refused with {@link #KEY_REUSED}, for which
 * {@link HttpFailures} responds with 422. Writes are compared by their JSON, without the order of
 * maps and sets, and without components that are null, an empty {@code Optional} or the zero of a
 * primitive type. An application's codec must give equal bytes. If a retry can differ, supply a
 * {@linkplain #withFingerprint fingerprint}.
 *
 * <p>A call that is rejected, {@linkplain TemporaryRefusalException refused temporarily}, or whose
 * handler {@linkplain WriteHandler#FAILED fails}, leaves its key as it was: an earlier call may
 * have used it. Only a transactional model supports keys.
 *
 * <p>Keys and their replies count towards the state limit, so at the limit, send a small deletion
 * without a key. A reply can take at most two fifths of {@code commandBytesMax}.
 *
 * @param key 1 to 255 characters; otherwise the call fails like one that cannot be encoded. It
 *     begins with its scope if it has one
 * @param retention see {@link #retainedFor}
 * @param scope null, or that of {@link #of(String, String, Write)}
 * @param fingerprint null, or that of {@link #withFingerprint}
 * @param <R> the type of the reply
 */
public record Idempotent<R>(
    String key, Write<R> write, Duration retention, String scope, String fingerprint)
    implements Write<R> {
  /** The kind of the refusal if a retained key belongs to another write. */
  public static final String KEY_REUSED = "IDEMPOTENCY_KEY_REUSED";

  /**
   * The kind of the refusal if the reply of a key is {@linkplain WriteContext#eraseReplies erased}.
   */
  public static final String REPLY_ERASED = "IDEMPOTENCY_REPLY_ERASED";

  private static final Duration RETENTION = Duration.ofHours(24);
  private static final Duration RETENTION_MAX = Duration.ofDays(3650);

  /**
   * The reply to {@link #withOutcome}.
   *
   * @param isRepeated whether an earlier call with the key has produced the reply
   * @param <R> the type of the reply
   */
  public record Outcome<R>(R reply, boolean isRepeated) {}

  /** Fails a call of {@link #withOutcome} with the refusal of an earlier call with its key. */
  public static final class RepeatedRefusalException extends CommandRefusedException {
    private static final long serialVersionUID = 1L;

    /** Copies the first refusal. */
    public RepeatedRefusalException(CommandRefusedException first) {
      super(first.kind(), first.getMessage(), first.detail());
    }
  }

  /** Checks the retention and the scope. */
  public Idempotent {
    if (KeyedWrite.hasKey(requireNonNull(write, "write"))) {
      throw new IllegalArgumentException("the write already has an idempotency key: keep one");
    } else if (retention.compareTo(Duration.ofSeconds(1)) < 0
        || retention.compareTo(RETENTION_MAX) > 0) {
      throw new IllegalArgumentException(
          format("retention is %s; expected 1 second to 3650 days", retention));
    } else if (scope != null
        && key != null
        && !key.isEmpty()
        && !key.startsWith(KeyScopes.prefixOf(scope))) {
      throw new IllegalArgumentException(
          "the key does not begin with its scope: call Idempotent.of(scope, key, write)");
    }
  }

  /** Creates a write without a scope or a fingerprint. */
  public Idempotent(String key, Write<R> write, Duration retention) {
    this(key, write, retention, null, null);
  }

  /** Returns a write whose key is retained for 24 hours. */
  public static <R> Idempotent<R> of(String key, Write<R> write) {
    return new Idempotent<>(key, write, RETENTION);
  }

  /**
   * Like {@link #of(String, Write)}, with a key that equals none of another scope, and none without
   * a scope.
   *
   * @param scope such as a tenant; it counts towards the length of the key
   */
  public static <R> Idempotent<R> of(String scope, String key, Write<R> write) {
    String prefix = KeyScopes.prefixOf(requireNonNull(scope, "scope"));
    String whole = key == null || key.isEmpty() ? key : prefix + key;
    return new Idempotent<>(whole, write, RETENTION, scope, null);
  }

  /**
   * Returns the key in the value of an {@code Idempotency-Key} header, with or without the quotes
   * of the IETF draft.
   *
   * @return null for null, so that the call fails with a missing key
   */
  public static String keyIn(String header) {
    String value = header == null ? null : header.strip();
    if (value == null || value.length() < 2 || !value.startsWith("\"") || !value.endsWith("\"")) {
      return value;
    }
    return value.substring(1, value.length() - 1).replaceAll("\\\\([\"\\\\])", "$1");
  }

  /**
   * Returns this write with another retention.
   *
   * @param other how long the key is retained at least, from its first use; the time without a
   *     leader does not count. It may stay a twenty-fourth longer, or a second
   */
  public Idempotent<R> retainedFor(Duration other) {
    return new Idempotent<>(key, write, other, scope, fingerprint);
  }

  /**
   * Returns this write with a text that identifies its request, such as the path and a hash of the
   * body. Two writes that both have one are the same if their tags and these texts are equal.
   *
   * <p>The call fails until an upgrade from release 0.0.10 is finalized.
   */
  public Idempotent<R> withFingerprint(String text) {
    return new Idempotent<>(key, write, retention, scope, requireNonNull(text, "fingerprint"));
  }

  /**
   * Returns this write with a reply that states whether it is repeated. A repeated refusal fails
   * the call with {@link RepeatedRefusalException}.
   *
   * <p>The call fails until an upgrade from release 0.0.10 is finalized.
   */
  public Write<Outcome<R>> withOutcome() {
    return new KeyedWrite.WithOutcome<>(this);
  }
}
