package io.vertxraft.runtime.membership;

import io.vertx.core.Future;
import io.vertxraft.RaftStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Fetches the cause from a peer whose heartbeat replies say that it does not serve. Confined to the
 * node's context.
 */
public final class PeerFailures {
  /** The cause becomes part of a configuration entry. */
  private static final int CHARS_MAX = 500;

  private static final String UNKNOWN = "its state machine has failed or diverged";

  private final Function<String, Future<RaftStatus>> askStatus;
  private final Map<String, Future<String>> asked = new HashMap<>();

  /** Creates an instance that requests a peer's status with the given function. */
  public PeerFailures(Function<String, Future<RaftStatus>> askStatus) {
    this.askStatus = askStatus;
  }

  /** Returns the cause once, or null while the request for it is in flight. */
  public String take(String peer) {
    Future<String> cause =
        asked.computeIfAbsent(
            peer, id -> askStatus.apply(id).map(PeerFailures::causeIn).otherwise(UNKNOWN));
    return cause.isComplete() ? asked.remove(peer).result() : null;
  }

  private static String causeIn(RaftStatus status) {
    String failure = status.getFailure();
    return failure == null ? UNKNOWN : failure.substring(0, Math.min(failure.length(), CHARS_MAX));
  }
}
