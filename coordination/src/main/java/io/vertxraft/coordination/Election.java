package io.vertxraft.coordination;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.function.Function;

/**
 * A candidate in an election. Candidates lead in the order in which they joined, and one that loses
 * its leadership joins again. The handlers run on the context that calls {@link #campaign()}.
 */
@VertxGen
public interface Election {
  /** Sets the handler for the start of a term. If it throws, the next candidate gets a turn. */
  @Fluent
  Election onElected(Handler<LeaderTerm> handler);

  /**
   * Sets the handler for the end of a term. If the node loses contact with the group, it runs
   * {@link CoordinationOptions#getStopTimeoutMs()} before another node can be elected.
   */
  @Fluent
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Election onRevoked(Runnable handler);

  /**
   * Sets the handler for the end of a term, for work that stops asynchronously. It replaces that of
   * {@code onRevoked}. The successor waits for its future, as long as a {@link
   * io.vertxraft.GracefulStop} would; if this node is cut off, only for the stop timeout.
   */
  @Fluent
  Election onRevokedAsync(Function<LeaderTerm, Future<Void>> handler);

  /**
   * Joins the election.
   *
   * @return completes when this node is a candidate, whether or not it leads
   * @throws IllegalStateException if it has been called before
   */
  Future<Void> campaign();

  /** Returns whether this candidate has a {@linkplain LeaderTerm#isValid() valid} term. */
  boolean isLeader();

  /** Returns the {@code nodeName} of the current leader, or null if there is none. */
  Future<@Nullable String> leader();

  /**
   * Watches who leads, without joining. Each item has the election's name as its key and the
   * leader's {@code nodeName} as its value; a removal means that nobody leads any more.
   */
  default MapWatch<String, String> watch() {
    throw new UnsupportedOperationException("this implementation has no watches");
  }

  /** Ends this candidate's term, if it has one, and leaves the election for good. Idempotent. */
  Future<Void> resign();
}
