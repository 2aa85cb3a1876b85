package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks whether a member is ready, and the callers waiting for it. Confined to the node's context.
 */
public final class Readiness {
  private List<Promise<Void>> waiting = new ArrayList<>();
  private boolean ready;
  private long leaderTerm;
  private Runnable leadershipHandler = () -> {};

  /** Why the member will never be ready again, or null. */
  private RaftException ending;

  /** Why the member is outside its group; null while it is not. */
  private RaftException exclusion;

  /** Returns a future that completes when the member is ready. */
  public Future<Void> future() {
    if (ending != null) {
      return Future.failedFuture(ending);
    }
    if (exclusion != null) {
      return Future.failedFuture(exclusion);
    }
    if (ready) {
      return Future.succeededFuture();
    }
    Promise<Void> promise = Promise.promise();
    waiting.add(promise);
    return promise.future();
  }

  /** Updates the readiness, and returns whether the member has just become ready. */
  boolean becomes(boolean nowReady) {
    boolean news = nowReady && !ready;
    ready = nowReady;
    return news;
  }

  /** Returns the term in which the member's leader tasks may run, or 0. */
  public long leaderTerm() {
    return leaderTerm;
  }

  /** Sets the callback for changes of {@link #leaderTerm()}, which may run inside a turn. */
  public void leadershipHandler(Runnable handler) {
    leadershipHandler = handler;
  }

  /** Updates {@link #leaderTerm()}. */
  void leads(long term) {
    long effective = ending == null ? term : 0;
    if (effective != leaderTerm) {
      leaderTerm = effective;
      leadershipHandler.run();
    }
  }

  /** Completes the waiting futures. */
  void tell() {
    takeAll().forEach(Promise::complete);
  }

  /** Fails callers while the member is outside its group; null when it is back. */
  void exclude(RaftException reason) {
    exclusion = reason;
    if (reason != null) {
      takeAll().forEach(promise -> promise.fail(reason));
    }
  }

  void end(RaftException cause) {
    ending = cause;
    leads(0);
    takeAll().forEach(promise -> promise.fail(cause));
  }

  private List<Promise<Void>> takeAll() {
    List<Promise<Void>> all = waiting;
    waiting = new ArrayList<>();
    return all;
  }
}
