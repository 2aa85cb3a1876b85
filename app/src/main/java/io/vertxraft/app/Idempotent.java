package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A write with an idempotency key. While the group retains the key, at most one write with it takes
 * effect, and every call with it gets that write's reply or refusal, through any member and after
 * any restart.
 *
 * <pre>{@code
 * app.apply(Idempotent.of(request.getHeader("Idempotency-Key"), new Charge(account, cents)));
 * }</pre>
 *
 * <p>All callers of a group share its keys, so give those of each tenant {@linkplain #of(String,
 * String, Write) a scope}.
 *
 * <p>A call with the same key and another write is refused with {@link #KEY_REUSED}, for which
 * {@link HttpFailures} responds with 422. Writes are compared by their JSON, without the order of
 * maps and sets, and without components that are null, 0, false or empty. So let the handler, not
 * the caller, add the time or a new id. A release that adds a component with another default, or
 * changes a record that is a map's key, changes the write. An application's codec must give equal
 * bytes.
 *
 * <p>A call that is rejected, or whose handler {@linkplain WriteHandler#FAILED fails}, leaves its
 * key as it was: an earlier call may have used it. Only a transactional model supports keys, and
 * only once the leader has this library.
 *
 * <p>Keys and their replies count towards the state limit, so at the limit, send a small deletion
 * without a key. A reply can take at most two fifths of {@code commandBytesMax}.
 *
 * @param key 1 to 255 characters; otherwise the call fails like one that cannot be encoded
 * @param retention how long the key is retained at least, from its first use; the time without a
 *     leader does not count. It may stay a twenty-fourth longer, or a second
 * @param <R> the type of the reply
 */
public record Idempotent<R>(String key, Write<R> write, Duration retention) implements Write<R> {
  /** The kind of the refusal if a retained key belongs to another write. */
  public static final String KEY_REUSED = "IDEMPOTENCY_KEY_REUSED";

  private static final Duration RETENTION_MAX = Duration.ofDays(3650);

  /** Checks the retention. */
  public Idempotent {
    requireNonNull(write, "write");
    if (write instanceof Idempotent) {
      throw new IllegalArgumentException("the write already has an idempotency key: keep one");
    } else if (retention.compareTo(Duration.ofSeconds(1)) < 0
        || retention.compareTo(RETENTION_MAX) > 0) {
      throw new IllegalArgumentException(
          format("retention is %s; expected 1 second to 3650 days", retention));
    }
  }

  /** Returns a write whose key is retained for 24 hours. */
  public static <R> Idempotent<R> of(String key, Write<R> write) {
    return new Idempotent<>(key, write, Duration.ofHours(24));
  }

  /**
   * Like {@link #of(String, Write)}, with a key that no other scope shares. A missing key fails the
   * call, which it would not after a prefix had been added to it.
   *
   * @param scope such as a tenant; it counts towards the length of the key
   */
  public static <R> Idempotent<R> of(String scope, String key, Write<R> write) {
    String prefix = requireNonNull(scope, "scope").length() + ":" + scope + "/";
    return of(key == null || key.isEmpty() ? key : prefix + key, write);
  }

  /** Returns this write with another retention. */
  public Idempotent<R> retainedFor(Duration other) {
    return new Idempotent<>(key, write, other);
  }
}
