package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.VertxException;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.SilenceTimer;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;

/**
 * Writes a snapshot download to a draft. Storage calls time out after {@code
 * snapshots.receiveTimeoutMs}. Late results are ignored, except that a late publication is
 * reported. Completes exactly once. Confined to the node's context.
 */
final class DownloadWriter {
  /** Receives the writer's progress, on the node's context. */
  interface Listener {
    /** Reports that the draft is open, so the data left by earlier attempts is known. */
    void opened();

    /** Reports that the writer has failed and is closed. The data is kept unless it is corrupt. */
    void failed(Throwable cause);

    /** Reports that the snapshot is durable and verified. */
    void published(SnapshotManifest manifest);

    /** Reports that the snapshot became durable and verified after the writer was aborted. */
    void publishedLate(SnapshotManifest manifest);
  }

  private enum Phase {
    OPENING("opening a draft"),
    WRITING("writing a chunk"),
    PUBLISHING("syncing and verifying the files");

    private final String words;

    Phase(String words) {
      this.words = words;
    }
  }

  private final MemberContext parts;
  private final SnapshotCatalog catalog;
  private final SnapshotManifest manifest;
  private final Listener listener;
  private final long timeoutMs;
  private final SilenceTimer silence;
  private SnapshotDraft draft;
  private Phase phase = Phase.OPENING;
  private boolean opening;
  private boolean over;

  /** The number of storage calls in flight. */
  private int underWay;

  DownloadWriter(
      MemberContext parts, SnapshotCatalog catalog, SnapshotManifest manifest, Listener listener) {
    this.parts = parts;
    this.catalog = catalog;
    this.manifest = manifest;
    this.listener = listener;
    this.timeoutMs = parts.options().getSnapshots().getReceiveTimeoutMs();
    this.silence =
        new SilenceTimer(
            parts.scheduler(),
            Timeouts.nanosFor(manifest, timeoutMs),
            () -> underWay > 0,
            this::nothingIsAnswered);
  }

  /** Opens a new draft, or resumes one left by an earlier attempt. */
  void open() {
    opening = true;
    begun();
    catalog
        .clear(manifest.lastIndex())
        .compose(
            ignored -> GuardedCalls.guarded(() -> parts.storage().snapshots().receive(manifest)))
        .onComplete(this::opened);
  }

  private void opened(AsyncResult<SnapshotDraft> done) {
    opening = false;
    if (over) {
      if (done.succeeded()) {
        GuardedCalls.guarded(done.result()::close);
      }
      return;
    }
    ended();
    if (done.succeeded()) {
      draft = done.result();
      phase = Phase.WRITING;
      listener.opened();
    } else {
      fail(done.cause());
    }
  }

  /** Returns whether the storage is still opening the draft, even if the writer has ended. */
  boolean isOpening() {
    return opening;
  }

  /** Returns whether all data is written and is being fsynced and verified. */
  boolean isPublishing() {
    return !over && phase == Phase.PUBLISHING;
  }

  SnapshotDraft draft() {
    return draft;
  }

  /** Appends a received chunk, and calls {@code appended} on success. */
  void append(SnapshotPiece piece, Runnable appended) {
    begun();
    GuardedCalls.guarded(() -> draft.append(piece.file, piece.chunk))
        .onComplete(
            done -> {
              if (over) {
                return;
              }
              ended();
              if (done.succeeded()) {
                appended.run();
              } else {
                fail(done.cause());
              }
            });
  }

  /** Publishes the complete draft. */
  void publish() {
    phase = Phase.PUBLISHING;
    begun();
    catalog.publishing(manifest.lastIndex());
    GuardedCalls.guarded(draft::publish).onComplete(this::published);
  }

  private void published(AsyncResult<SnapshotManifest> done) {
    if (done.failed()) {
      catalog.notPublished(manifest.lastIndex());
      if (!over && SnapshotCatalog.isCorrupt(done.cause())) {
        // The corrupt chunk cannot be identified, so everything has to be fetched again.
        GuardedCalls.guarded(draft::discard);
        draft = null;
      }
      fail(done.cause());
    } else if (over) {
      listener.publishedLate(done.result());
    } else {
      end();
      listener.published(done.result());
    }
  }

  /** Closes the draft and keeps its data, without notifying the listener. Idempotent. */
  void close() {
    if (!over) {
      end();
      if (draft != null) {
        GuardedCalls.guarded(draft::close);
      }
    }
  }

  private void fail(Throwable cause) {
    if (!over) {
      close();
      listener.failed(cause);
    }
  }

  private void end() {
    over = true;
    silence.stop();
  }

  // --- timeout ----------------------------------------------------------------------------------

  private void begun() {
    underWay++;
    if (underWay == 1) {
      silence.restart();
    }
  }

  private void ended() {
    underWay--;
    silence.heard();
  }

  private void nothingIsAnswered() {
    fail(
        new VertxException(
            format(
                "the disk has not finished within snapshots.receiveTimeoutMs = %d: %s",
                timeoutMs, phase.words),
            true));
  }
}
