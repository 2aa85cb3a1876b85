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
 * app.apply(Idempotent.of(tenant + "/" + header, new Charge(account, cents)));
 * }</pre>
 *
 * <p>A call with the same key and another write is refused with {@link #KEY_REUSED}. A call that is
 * rejected, or whose handler {@linkplain WriteHandler#FAILED fails}, leaves its key unused. Only a
 * transactional model supports keys; any other rejects the call.
 *
 * @param key 1 to 255 characters; otherwise the call fails like one that cannot be encoded
 * @param retention how long the key is retained at least, in log time and from its first use
 * @param <R> the type of the reply
 */
public record Idempotent<R>(String key, Write<R> write, Duration retention) implements Write<R> {
  /** The kind of the refusal if a retained key belongs to another write. */
  public static final String KEY_REUSED = "IDEMPOTENCY_KEY_REUSED";

  private static final Duration RETENTION_MAX = Duration.ofDays(3650);

  /** Checks the retention. */
  public Idempotent {
    requireNonNull(write, "write");
    if (retention.compareTo(Duration.ofSeconds(1)) < 0 || retention.compareTo(RETENTION_MAX) > 0) {
      throw new IllegalArgumentException(
          format("retention is %s; expected 1 second to 3650 days", retention));
    }
  }

  /** Returns a write whose key is retained for 24 hours. */
  public static <R> Idempotent<R> of(String key, Write<R> write) {
    return new Idempotent<>(key, write, Duration.ofHours(24));
  }

  /** Returns this write with another retention. */
  public Idempotent<R> retainedFor(Duration other) {
    return new Idempotent<>(key, write, other);
  }
}
