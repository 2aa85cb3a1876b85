package io.vertxraft.server.impl.http;

import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException;

/** An error response: HTTP status and JSON body. It has no stack trace. */
public final class Problem extends VertxException {
  /** {@link #outcome()} of requests that certainly changed nothing. */
  static final String REJECTED = "rejected";

  /** {@link #outcome()} of requests that may have changed something, or may yet. */
  static final String UNKNOWN = "unknown";

  private static final long serialVersionUID = 1L;

  private final int status;
  private final String outcome;
  private final String leaderId;

  private Problem(int status, String message, String outcome, String leaderId) {
    super(message, null, true);
    this.status = status;
    this.outcome = outcome;
    this.leaderId = leaderId;
  }

  /** A request that certainly changed nothing. */
  public static Problem rejected(int status, String message) {
    return new Problem(status, message, REJECTED, null);
  }

  /** Maps the failure of a request's body. A client may retry an upload that this member ended. */
  public static Problem ofUpload(Throwable failure) {
    return failure instanceof ClientConnection.Aborted
        ? rejected(503, failure.getMessage() + "; retry with backoff")
        : rejected(400, "the request body is incomplete: " + failure.getMessage());
  }

  /** Maps a failed {@code apply} to a response. */
  public static Problem of(Throwable failure) {
    if (failure instanceof Problem problem) {
      return problem;
    }
    if (failure instanceof RaftException.Rejected rejected) {
      int status =
          switch (rejected.reason()) {
            case TOO_LARGE -> 413;
            case INVALID_COMMAND -> 400;
            // Retrying at another member does not help until the upgrade is complete.
            case VERSION_UNSUPPORTED -> 409;
            default -> 503;
          };
      return new Problem(status, failure.getMessage(), REJECTED, rejected.leaderId());
    }
    if (failure instanceof RaftException raft) {
      // A member that fails with a command in flight may already have replicated it.
      return new Problem(504, failure.getMessage(), UNKNOWN, raft.leaderId());
    }
    String message = failure == null ? "unknown cause" : failure.getMessage();
    return new Problem(500, "unexpected failure: " + message, UNKNOWN, null);
  }

  /** Maps a failed {@code read} to a response. A read never changes anything. */
  public static Problem ofRead(Throwable failure) {
    Problem problem = of(failure);
    int status = failure instanceof RaftException ? 503 : problem.status;
    return new Problem(status, problem.getMessage(), REJECTED, problem.leaderId);
  }

  public int status() {
    return status;
  }

  String outcome() {
    return outcome;
  }

  /** Returns the outcome label for metrics. */
  public String countedAs() {
    return switch (status) {
      case 400 -> "malformed";
      case 413 -> "too_large";
      case 500 -> "error";
      default -> outcome;
    };
  }

  /**
   * The JSON body.
   *
   * @param knownLeaderId the leader to name if the problem itself does not know one; may be null
   */
  JsonObject toJson(String knownLeaderId) {
    return new JsonObject()
        .put("error", getMessage())
        .put("outcome", outcome)
        .put("leader", leaderId == null ? knownLeaderId : leaderId);
  }
}
