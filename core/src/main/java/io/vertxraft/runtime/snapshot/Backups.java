package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Backup;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SnapshotResult;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.spi.StoredSnapshot;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Prepares backups: obtains a snapshot that is recent enough and opens it, which prevents its
 * deletion. Confined to the node's context.
 */
final class Backups {
  private static final int OPEN_MAX = 4;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final MemberContext parts;
  private final SnapshotCatalog catalog;
  private final Supplier<Future<SnapshotResult>> save;
  private final BiConsumer<Long, Throwable> unreadable;
  private final Set<Request> preparing = new LinkedHashSet<>();
  private final Set<BackupStream> streams = new LinkedHashSet<>();
  private Throwable stopped;

  /** A backup that has no stream yet. */
  private static final class Request {
    final Promise<Backup> promise = Promise.promise();
    final long minIndex;
    final Executor reader;
    boolean foundCorrupt;

    Request(long minIndex, Executor reader) {
      this.minIndex = minIndex;
      this.reader = reader;
    }
  }

  /**
   * Creates an instance without backups.
   *
   * @param save takes a snapshot, however few entries are new
   * @param unreadable receives the last index of a snapshot that proves corrupt, and the cause
   */
  Backups(
      MemberContext parts,
      SnapshotCatalog catalog,
      Supplier<Future<SnapshotResult>> save,
      BiConsumer<Long, Throwable> unreadable) {
    this.parts = parts;
    this.catalog = catalog;
    this.save = save;
    this.unreadable = unreadable;
  }

  /** Opens a backup that ends at {@code minIndex} or later, with handlers on {@code reader}. */
  Future<Backup> open(long minIndex, Executor reader) {
    if (stopped != null) {
      return Future.failedFuture(stopped);
    }
    if (preparing.size() + streams.size() >= OPEN_MAX) {
      return Future.failedFuture(
          rejected(
              Rejected.Reason.OVERLOADED,
              format("%d backups are in progress; retry when one has ended", OPEN_MAX)));
    }
    if (minIndex == 0) {
      return Future.failedFuture(
          rejected(Rejected.Reason.RECOVERING, "it has applied no entry yet; use another member"));
    }
    Request request = new Request(minIndex, reader);
    preparing.add(request);
    prepare(request);
    return request.promise.future();
  }

  private void prepare(Request request) {
    if (!preparing.contains(request)) {
      return;
    }
    long newest = catalog.newestIndex();
    if (parts.core().eligibility().isIsolated()) {
      fail(request, Rejections.isolated(parts.core()));
    } else if (newest >= request.minIndex) {
      GuardedCalls.guarded(() -> parts.storage().snapshots().open(newest))
          .onSuccess(snapshot -> opened(request, snapshot))
          .onFailure(cause -> notOpened(request, newest, cause));
    } else {
      save.get()
          .onSuccess(result -> saved(request, result))
          .onFailure(cause -> fail(request, cause));
    }
  }

  private void saved(Request request, SnapshotResult result) {
    String detail = result.getDetail();
    switch (result.getOutcome()) {
      case TAKEN -> parts.scheduler().execute(() -> prepare(request));
      // That save has its own timeout. If it began too early, the next one is recent enough.
      case SKIPPED_SAVING -> parts.scheduler().schedule(RETRY_NANOS, () -> prepare(request));
      case SKIPPED_NO_ROOM -> fail(request, rejected(Rejected.Reason.STORAGE_FULL, detail));
      case SKIPPED_UNSUPPORTED ->
          fail(request, new UnsupportedOperationException("a backup needs snapshots: " + detail));
      case SKIPPED_LOADING, SKIPPED_INSTALLING, SKIPPED_NOTHING_NEW ->
          fail(
              request,
              rejected(Rejected.Reason.RECOVERING, detail + "; retry, or use another member"));
    }
  }

  private void opened(Request request, StoredSnapshot snapshot) {
    if (!preparing.remove(request)) {
      snapshot.close();
      return;
    }
    BackupStream stream =
        new BackupStream(
            parts.scheduler(), new ArchiveWriter(snapshot), request.reader, streams::remove);
    streams.add(stream);
    request.promise.complete(stream);
  }

  /** Replaces a corrupt snapshot once; a disk that corrupts the next one too fails the backup. */
  private void notOpened(Request request, long index, Throwable cause) {
    boolean corrupt = SnapshotCatalog.isCorrupt(cause);
    if (corrupt && stopped == null) {
      unreadable.accept(index, cause);
    }
    if (corrupt && !request.foundCorrupt) {
      request.foundCorrupt = true;
      prepare(request);
    } else {
      fail(request, cause);
    }
  }

  private Rejected rejected(Rejected.Reason reason, String why) {
    return new Rejected(
        reason, format("%s cannot take a backup: %s", parts.options().getNodeId(), why), null);
  }

  private void fail(Request request, Throwable cause) {
    if (preparing.remove(request)) {
      request.promise.fail(cause);
    }
  }

  /** Fails all backups, including later ones. */
  void stop(Throwable cause) {
    stopped = cause;
    List.copyOf(preparing).forEach(request -> fail(request, cause));
    List.copyOf(streams).forEach(stream -> stream.abort(cause));
  }
}
