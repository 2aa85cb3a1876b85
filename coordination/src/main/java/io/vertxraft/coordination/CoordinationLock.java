package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;

/**
 * One grant of a lock. No two grants of a lock are {@linkplain #isValid() valid} at the same time.
 *
 * <p>A process can pause right after it has checked the lock. To protect a resource from such a
 * late write, pass it the {@link #fencingToken()} and let it refuse tokens below the highest seen.
 */
@VertxGen
public interface CoordinationLock {
  /** Returns the name of the lock. */
  String name();

  /** Returns a number that is greater than that of every earlier grant. */
  long fencingToken();

  /**
   * Returns whether this grant certainly holds the lock at this instant. It is false after a
   * release, and while the node's session is past its deadline. If the group then confirms the
   * session, nobody else has held the lock, and the grant is valid again.
   */
  boolean isValid();

  /**
   * Returns a future that completes as soon as the grant is not {@linkplain #isValid() valid}, for
   * any reason. Stop the protected work then, and still call {@link #release()}. If the grant
   * becomes valid again, another call returns a new future.
   */
  Future<Void> lost();

  /**
   * Releases this grant; it can never release a later one. Idempotent.
   *
   * @return completes when the group has freed the lock, the session has ended or is about to, or a
   *     singleton of this node is stopping. Fails after {@link
   *     CoordinationOptions#getCallTimeoutMs()}, although the release is still retried
   */
  Future<Void> release();
}
