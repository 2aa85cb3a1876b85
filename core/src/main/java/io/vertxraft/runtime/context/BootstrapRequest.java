package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.logging.Logs;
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

  private boolean isAutomatic;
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
   * @param bootstrap makes the call once
   * @return completes when the first call has ended, or none was due; never fails
   */
  public Future<Void> start(
      Bootstrap mode, BooleanSupplier isKnown, Supplier<Future<Boolean>> bootstrap) {
    isAutomatic = mode == Bootstrap.AUTO;
    exists = isKnown;
    call = bootstrap;
    return isAutomatic || file.isPresent() ? check() : Future.succeededFuture();
  }

  /** Stops watching. The file stays, so the next start continues the request. */
  public void stop() {
    isStopped = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Returns whether this node has been asked to create the group. */
  public boolean isPending() {
    return isPending;
  }

  private Future<Void> check() {
    if (exists.getAsBoolean()) {
      return finish();
    }
    Future<Boolean> isRequested =
        isAutomatic ? Future.succeededFuture(true) : file.orElseThrow().exists().otherwise(false);
    return isRequested.compose(
        requested -> {
          isPending = requested;
          return requested && !isStopped ? attempt() : checkLater();
        });
  }

  private Future<Void> attempt() {
    return GuardedCalls.guarded(call)
        .transform(
            outcome -> {
              if (outcome.succeeded()) {
                return finish();
              }
              progress = outcome.cause().getMessage();
              return checkLater();
            });
  }

  private Future<Void> checkLater() {
    if (!isStopped) {
      timer = scheduler.schedule(PAUSE_NANOS, this::check);
    }
    return Future.succeededFuture();
  }

  private Future<Void> finish() {
    isPending = false;
    return file.map(this::delete).orElseGet(Future::succeededFuture);
  }

  private Future<Void> delete(BootstrapFile used) {
    return used.delete()
        .onFailure(
            cause ->
                LOG.log(
                    isStopped ? Logger.Level.DEBUG : Logger.Level.WARNING,
                    () ->
                        format(
                            "node '%s': the %s exists, but '%s' cannot be deleted (%s): delete it",
                            nodeId, subject, used.path(), cause)))
        .otherwiseEmpty();
  }

  /** Returns why an empty node that knows of no group waits, and what the operator can do. */
  public String advice() {
    if (isPending) {
      return format(
          "no %s has been created yet, although %s has a request for it: %s",
          subject, nodeId, progress);
    }
    return format(
        "no %1$s has been created: %2$s has found no data in %3$s. If %2$s belongs to an existing"
            + " %1$s, do not create another: look for its data, or start the nodes that have theirs."
            + " To create a new %1$s, start all initial members and %4$s",
        subject,
        nodeId,
        file.map(found -> "'" + found.path().getParent() + "'").orElse("its storage"),
        file.map(BootstrapRequest::commands).orElse("call bootstrap() or `raftctl bootstrap`"));
  }

  private static String commands(BootstrapFile file) {
    String quoted = file.path().toString().replace("'", "'\\''");
    return format("run `touch '%s'` on this node, or `raftctl bootstrap`", quoted);
  }
}
