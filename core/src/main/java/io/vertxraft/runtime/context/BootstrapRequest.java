package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Bootstrap;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.BootstrapFile;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Repeats the bootstrap call of an empty node for as long as its {@link BootstrapFile} or {@link
 * Bootstrap#AUTO} requests that, and explains why the node waits. The file is deleted as soon as
 * the node knows that its group exists. Confined to the context of the node or host.
 */
public final class BootstrapRequest {
  private static final Logger LOG = Logs.of(BootstrapRequest.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final String nodeId;
  private final String subject;
  private final Optional<BootstrapFile> file;
  private final RaftScheduler scheduler;
  private final Promise<Void> firstAttempt = Promise.promise();

  private boolean isAutomatic;
  private Future<Boolean> attempt = Future.succeededFuture();
  private BooleanSupplier exists;
  private Supplier<Future<Boolean>> call;
  private RaftScheduler.Timer timer;
  private boolean isStopped;
  private boolean isPending;
  private String progress = "all initial members must be running and empty";

  /**
   * Creates a request that is not watched yet.
   *
   * @param subject "group" or "cluster"
   */
  public BootstrapRequest(
      String nodeId, String subject, Optional<BootstrapFile> file, RaftScheduler scheduler) {
    this.nodeId = nodeId;
    this.subject = subject;
    this.file = file;
    this.scheduler = scheduler;
  }

  /**
   * Starts to watch for the request.
   *
   * @param mode with {@code AUTO}, the request needs no file
   * @param isKnown returns whether the node knows that its group exists
   * @param bootstrap makes the call once, and ends it when the request is no longer {@link
   *     #isPending}
   * @return completes when the first call has ended, or none was due; never fails
   */
  public Future<Void> start(
      Bootstrap mode, BooleanSupplier isKnown, Supplier<Future<Boolean>> bootstrap) {
    isAutomatic = mode == Bootstrap.AUTO;
    exists = isKnown;
    call = bootstrap;
    if (isAutomatic || file.isPresent()) {
      check();
    } else {
      stop();
    }
    return firstAttempt.future();
  }

  /** Stops watching. The file stays, so the next start continues the request. */
  public void stop() {
    halt();
    firstAttempt.tryComplete();
  }

  private void halt() {
    isStopped = true;
    isPending = false;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Returns whether this node has been asked to create the group. */
  public boolean isPending() {
    return isPending;
  }

  private void check() {
    if (exists.getAsBoolean()) {
      finish();
      return;
    }
    Future<Boolean> isRequested =
        isAutomatic ? Future.succeededFuture(true) : file.orElseThrow().exists().otherwise(false);
    isRequested.onSuccess(this::serve);
  }

  /** Keeps watching during a call, so that the deletion of the file withdraws the request. */
  private void serve(boolean isRequested) {
    if (isStopped) {
      return;
    }
    isPending = isRequested;
    timer = scheduler.schedule(PAUSE_NANOS, this::check);
    if (!isRequested) {
      firstAttempt.tryComplete();
    } else if (attempt.isComplete()) {
      attempt = GuardedCalls.guarded(call).onSuccess(isNew -> finish()).onFailure(this::failed);
    }
  }

  private void failed(Throwable cause) {
    progress = cause.getMessage();
    firstAttempt.tryComplete();
  }

  private void finish() {
    if (!isStopped) {
      halt();
      file.map(this::delete)
          .orElseGet(Future::succeededFuture)
          .onComplete(done -> firstAttempt.tryComplete());
    }
  }

  private Future<Void> delete(BootstrapFile used) {
    return used.delete()
        .onFailure(
            cause ->
                LOG.log(
                    Logger.Level.WARNING,
                    () ->
                        format(
                            "node '%s': the %s exists, but '%s' cannot be deleted (%s): delete it",
                            nodeId, subject, used.path(), cause)));
  }

  /** Returns the failure of a call whose request has ended. */
  public Rejected withdrawn() {
    return new Rejected(Rejected.Reason.NODE_UNAVAILABLE, "the request was withdrawn", null);
  }

  /** Returns why an empty node that knows of no group waits, and what the operator can do. */
  public String advice() {
    if (isPending) {
      return format(
          "no %s has been created yet, although %s has a request for it: %s",
          subject, nodeId, progress);
    }
    return format(
        "no %1$s has been created: %2$s has found no data for it in %3$s. If %2$s belongs to an existing"
            + " %1$s, do not create another: look for its data, or start the nodes that have theirs."
            + " To create a new %1$s, start all initial members and %4$s",
        subject,
        nodeId,
        file.map(found -> "'" + found.path().getParent() + "'").orElse("its storage"),
        file.map(BootstrapRequest::commands).orElse("call bootstrap() or `raftctl bootstrap`"));
  }

  private static String commands(BootstrapFile file) {
    String quoted = file.path().toString().replace("'", "'\\''");
    return format(
        "run `touch '%s'` on this node, or `raftctl bootstrap` against a console with actions",
        quoted);
  }
}
