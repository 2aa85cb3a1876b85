package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;

/** A grant as the application sees it. */
final class LockImpl implements CoordinationLock {
  private static final System.Logger LOG = Logs.of(Coordination.class);

  private final CoordinationImpl owner;
  private final String name;
  private final Grant grant;
  private volatile boolean released;

  LockImpl(CoordinationImpl owner, String name, Grant grant) {
    this.owner = owner;
    this.name = name;
    this.grant = grant;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public long fencingToken() {
    return grant.token();
  }

  @Override
  public boolean isValid() {
    return !released && grant.isValid();
  }

  @Override
  public Future<Void> lost() {
    return owner.run(client -> grant.lost());
  }

  @Override
  public Future<Void> release() {
    return release(owner.host().options().getCallTimeoutMs());
  }

  Future<Void> release(long timeoutMs) {
    released = true;
    boolean isUndeploying = Callers.isClosing();
    return owner.run(
        client -> {
          Future<Void> freed = client.unlessStopping(grant.release(), isUndeploying);
          if (freed.isComplete()) {
            return freed;
          }
          Promise<Void> bounded = Promise.promise();
          RaftScheduler.Timer timer =
              client.after(timeoutMs, () -> bounded.tryFail(unanswered(timeoutMs)));
          freed.onComplete(
              done -> {
                timer.cancel();
                bounded.tryComplete();
              });
          return bounded.future();
        });
  }

  /** Bounds the action of an undeployed verticle, whose timers and handlers may never run again. */
  void releaseAfterStopTimeout() {
    long timeoutMs = owner.host().client().settings().stopTimeoutMs();
    owner
        .host()
        .run(client -> Future.succeededFuture(client.after(timeoutMs, this::releaseOverdue)));
  }

  private void releaseOverdue() {
    if (!grant.hasEnded()) {
      LOG.log(
          System.Logger.Level.WARNING,
          format(
              "releasing %s: its verticle is undeployed, and the action has not completed within"
                  + " stopTimeoutMs",
              this));
      grant.release();
    }
  }

  private CoordinationException unanswered(long timeoutMs) {
    return new CoordinationException(
        Reason.OUTCOME_UNKNOWN,
        format(
            "the release of lock '%s' was not acknowledged within %d ms; it is retried until the"
                + " session ends",
            name, timeoutMs));
  }

  @Override
  public String toString() {
    return format("lock '%s' with token %d", name, grant.token());
  }
}
