package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.SilenceTimer;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.runtime.hosting.Slots;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Saves one snapshot. The state is captured between two batches. The data that the state machine
 * then writes is appended to the draft in order, a few chunks at a time, while applying continues.
 * Completes exactly once, regardless of later results from the state machine or the storage.
 */
final class SnapshotSave implements Applier.StateCall, DraftWriter.Sink {
  private static final int APPENDS_MAX = 4;
  private static final int PIECE_BYTES = 256 * 1024;

  /** Receives the outcome, on the node's context. */
  interface Listener {
    /** Returns the last index of a snapshot that begins now. */
    long lastIndexOfSave(long appliedIndex);

    /** Reports that the snapshot is durable and verified. */
    void saved(SnapshotSave save, SnapshotManifest manifest);

    /** Reports that the save was aborted; called instead of {@link #saved}. */
    void failed(SnapshotSave save, Throwable cause);

    /** Reports that the snapshot became durable and verified after the save was aborted. */
    void savedLate(SnapshotManifest manifest);
  }

  private enum Kind {
    BEGIN,
    DATA,
    /** A whole file that the storage adds by itself. */
    LINK,
    END
  }

  /** One write of the state machine, and how much of it has been passed to the draft. */
  private static final class Item {
    final Kind kind;
    final String file;
    final Buffer data;
    final Handler<Throwable> done;
    Function<SnapshotDraft, Future<Void>> link;
    int handedOver;
    int underWay;
    boolean finished;

    Item(Kind kind, String file, Buffer data, Handler<Throwable> done) {
      this.kind = kind;
      this.file = file;
      this.data = data;
      this.done = done;
    }

    /** Reports the outcome only once, although several chunks may fail. */
    void finish(Throwable cause) {
      if (!finished) {
        finished = true;
        done.handle(cause);
      }
    }
  }

  private final MemberContext parts;
  private final Applier applier;
  private final SnapshotCatalog catalog;
  private final Listener listener;
  private final String why;
  private final boolean byItself;
  private final ArrayDeque<Item> queue = new ArrayDeque<>();

  /** The items whose appends are in flight. */
  private final List<Item> handedOver = new ArrayList<>();

  private final Set<String> unfinished = new TreeSet<>();
  private Slots.Ticket slot;
  private long startedAt;

  /** Null while the save waits for a slot. */
  private SilenceTimer timer;

  private CallbackGuard guard;
  private volatile DraftWriter writer;
  private SnapshotManifest head;
  private SnapshotDraft draft;
  private long sum;
  private long bytesDone;
  private boolean isAlone;
  private Room roomAtStart;
  private int underWay;
  private boolean draftWanted;
  private boolean pumping;
  private boolean hasLinks;
  private boolean stateMachineDone;
  private boolean publishing;
  private boolean over;
  private boolean stopped;

  /**
   * Creates a save that has not started.
   *
   * @param why a description of the trigger
   * @param byItself whether the snapshot is automatic rather than requested
   */
  SnapshotSave(
      MemberContext parts,
      Applier applier,
      SnapshotCatalog catalog,
      Listener listener,
      String why,
      boolean byItself) {
    this.parts = parts;
    this.applier = applier;
    this.catalog = catalog;
    this.listener = listener;
    this.why = why;
    this.byItself = byItself;
    this.startedAt = parts.scheduler().nanoTime();
  }

  /** Starts the save as soon as one of the host's slots is free. */
  void start(Slots slots, boolean needsAllSpace) {
    isAlone = needsAllSpace;
    roomAtStart = parts.storage().room();
    slot = slots.ticket(parts.scheduler(), this::run);
    if (isAlone) {
      slot.enterAlone();
    } else {
      slot.enter();
    }
  }

  /** Returns whether no other replica of the host saves meanwhile. */
  boolean isAlone() {
    return isAlone;
  }

  Room roomAtStart() {
    return roomAtStart;
  }

  /** Starts the timeout, and waits for the current batch to end. */
  private void run() {
    roomAtStart = parts.storage().room();
    startedAt = parts.scheduler().nanoTime();
    long longestMs = parts.options().getSnapshots().getSaveTimeoutMs();
    timer =
        new SilenceTimer(
            parts.scheduler(),
            TimeUnit.MILLISECONDS.toNanos(longestMs),
            () -> true,
            () -> giveUp(new VertxException(tooLong(longestMs), true)));
    timer.restart();
    applier.callBetweenBatches(this);
  }

  private String tooLong(long longestMs) {
    String waitedFor =
        head == null
            ? "the batch being applied has not ended"
            : publishing ? "the disk has not finished" : "the state machine has not finished";
    return format(
        "the snapshot was not saved within snapshots.saveTimeoutMs = %d: %s", longestMs, waitedFor);
  }

  /** Returns null until the state is captured; may be called on any thread. */
  DraftWriter writer() {
    return writer;
  }

  String why() {
    return why;
  }

  boolean isByItself() {
    return byItself;
  }

  long startedAt() {
    return startedAt;
  }

  /** Returns the snapshot's last index, or 0 until the state is captured. */
  long lastIndex() {
    return head == null ? 0 : head.lastIndex();
  }

  /** Returns the total size of the entries applied when the state was captured. */
  long sum() {
    return sum;
  }

  long bytesDone() {
    return bytesDone;
  }

  /** Returns whether the state is captured, but has not begun to add its layers. */
  boolean mayAwaitFlush() {
    return head != null && !hasLinks && !stateMachineDone;
  }

  /** Returns whether all data is written and is being fsynced and verified. */
  boolean isPublishing() {
    return publishing;
  }

  // --- the state machine ------------------------------------------------------------------------

  @Override
  public void begin(long appliedIndex) {
    long index = listener.lastIndexOfSave(appliedIndex);
    sum = applier.sizes().total();
    RaftOptions options = parts.options();
    MembershipEntry membership = parts.core().log().memberships().at(index);
    Configuration configuration =
        membership.isKnown()
            ? membership.configuration()
            : Configuration.of(parts.core().configuration().members());
    long forcedAt = parts.core().log().memberships().index();
    // Commands follow the forced entry if an earlier run could not skip. The gap replaces the log.
    long gapEnd = index >= parts.core().log().lastIndex() ? parts.core().snapshots().gapEnd() : 0;
    head =
        new SnapshotManifest(
            options.getClusterId(),
            options.getGroupId(),
            Math.max(index, gapEnd),
            parts.core().log().termAt(index),
            parts.core().term(),
            configuration,
            applier.sessions().encode(),
            parts.scheduler().wallMillis(),
            List.of(),
            membership,
            gapEnd == 0 ? 0 : gapEnd - forcedAt,
            parts.core().log().lineage().upTo(index));
    head = parts.core().witnesses().isLocal() ? head.withoutState() : head;
    guard =
        new CallbackGuard(
            parts.stateMachineContext(), cause -> parts.scheduler().execute(() -> written(cause)));
    int version = applier.sessions().versions().effective();
    writer = new DraftWriter(index, head.lastTerm(), version, guard, this);
  }

  @Override
  public void call() {
    Future<Void> written;
    try {
      guard.enter();
      written =
          Objects.requireNonNull(
              parts.stateMachine().saveSnapshot(writer),
              "StateMachine.saveSnapshot returned null instead of a future");
    } catch (Throwable t) {
      written = Future.failedFuture(t);
    }
    written.onComplete(done -> parts.scheduler().execute(() -> written(done.cause())));
  }

  /** Opens the draft only now, so that a state machine without snapshots causes no disk I/O. */
  @Override
  public void returned() {
    openDraft();
  }

  private void openDraft() {
    if (over || draftWanted) {
      return;
    }
    draftWanted = true;
    catalog
        .clear(head.lastIndex())
        .compose(ignored -> parts.storage().snapshots().save(head))
        .onComplete(done -> opened(done.result(), done.cause()));
  }

  private void written(Throwable cause) {
    if (over) {
      return;
    }
    if (cause != null) {
      giveUp(
          StateMachineFailures.redact(
              parts.features().observed(), "saveSnapshot", head.lastIndex(), cause));
    } else {
      stateMachineDone = true;
      pump();
    }
  }

  // --- written data -----------------------------------------------------------------------------

  @Override
  public void begin(String file) {
    add(new Item(Kind.BEGIN, file, Buffer.buffer(), ignored -> {}));
  }

  @Override
  public void append(String file, Buffer data, Handler<Throwable> done) {
    add(new Item(Kind.DATA, file, data, done));
  }

  @Override
  public void end(String file, Handler<Throwable> done) {
    add(new Item(Kind.END, file, Buffer.buffer(), done));
  }

  @Override
  public void add(
      String file, Function<SnapshotDraft, Future<Void>> call, Handler<Throwable> done) {
    Item item = new Item(Kind.LINK, file, Buffer.buffer(), done);
    item.link = call;
    add(item);
  }

  static VertxException ended() {
    return new VertxException("the snapshot is no longer being saved", true);
  }

  private void add(Item item) {
    parts
        .scheduler()
        .execute(
            () -> {
              if (over) {
                item.finish(ended());
              } else {
                queue.add(item);
                // On a virtual thread saveSnapshot may await this write before it returns.
                openDraft();
                pump();
              }
            });
  }

  private void opened(SnapshotDraft opened, Throwable cause) {
    if (cause != null) {
      giveUp(cause);
    } else if (over) {
      GuardedCalls.guarded(opened::discard);
    } else {
      draft = opened;
      pump();
    }
  }

  /** Drains the queue. Guards against recursion, because appends may complete synchronously. */
  private void pump() {
    if (pumping) {
      return;
    }
    pumping = true;
    try {
      while (!over && draft != null && !queue.isEmpty() && handOver(queue.peek())) {
        if (!over && queue.peek().handedOver >= queue.peek().data.length()) {
          queue.poll();
        }
      }
    } finally {
      pumping = false;
    }
    if (!over && stateMachineDone && draft != null && queue.isEmpty() && underWay == 0) {
      publish();
    }
  }

  /**
   * Passes an item's next chunk to the draft; returns false if it has to wait for earlier appends.
   */
  private boolean handOver(Item item) {
    if (item.kind == Kind.END) {
      // A file ends only after all earlier appends have completed.
      if (underWay > 0) {
        return false;
      }
      unfinished.remove(item.file);
      item.finish(null);
      return true;
    }
    if (underWay == APPENDS_MAX) {
      return false;
    }
    if (item.kind == Kind.BEGIN) {
      unfinished.add(item.file);
    }
    hasLinks |= item.kind == Kind.LINK;
    if (item.handedOver == 0) {
      handedOver.add(item);
    }
    int end = Math.min(item.data.length(), item.handedOver + PIECE_BYTES);
    Buffer piece = item.data.slice(item.handedOver, end);
    item.handedOver = end;
    item.underWay++;
    underWay++;
    GuardedCalls.guarded(
            () ->
                item.kind == Kind.LINK
                    ? item.link.apply(draft)
                    : draft.append(item.file, SnapshotChunk.of(piece)))
        .onComplete(done -> appended(item, piece.length(), done.cause()));
    return true;
  }

  private void appended(Item item, int bytes, Throwable cause) {
    underWay--;
    item.underWay--;
    if (cause != null) {
      item.finish(cause);
      giveUp(cause);
      return;
    }
    bytesDone += bytes;
    if (item.kind == Kind.LINK) {
      // The timeout is for the part of the state that fits the heap, and for each layer.
      timer.heard();
    }
    if (item.underWay == 0 && item.handedOver == item.data.length()) {
      handedOver.remove(item);
      item.finish(null);
    }
    pump();
  }

  // --- completion -------------------------------------------------------------------------------

  private void publish() {
    if (publishing) {
      return;
    }
    if (!unfinished.isEmpty()) {
      giveUp(
          new IllegalStateException(
              format(
                  "StateMachine.saveSnapshot is done, but has not ended the file '%s'",
                  unfinished.iterator().next())));
      return;
    }
    publishing = true;
    catalog.publishing(head.lastIndex());
    GuardedCalls.guarded(draft::publish).onComplete(done -> published(done.result(), done.cause()));
  }

  private void published(SnapshotManifest manifest, Throwable cause) {
    if (stopped) {
      return;
    }
    if (cause != null) {
      catalog.notPublished(head.lastIndex());
      giveUp(cause);
    } else if (over) {
      listener.savedLate(manifest);
    } else {
      over = true;
      timer.stop();
      slot.release();
      listener.saved(this, manifest);
    }
  }

  /** Aborts the save without notifying the listener, because the member has stopped. */
  void stop(Throwable cause) {
    stopped = true;
    giveUp(cause);
  }

  /** Aborts the save; does nothing if it has already ended. */
  void giveUp(Throwable cause) {
    if (over) {
      return;
    }
    over = true;
    if (timer != null) {
      timer.stop();
    }
    slot.release();
    applier.forget(this);
    if (writer != null) {
      writer.giveUp(cause);
    }
    // Fail the pending writes now, because the storage may never complete them.
    handedOver.forEach(item -> item.finish(cause));
    queue.forEach(item -> item.finish(cause));
    handedOver.clear();
    queue.clear();
    if (draft != null) {
      GuardedCalls.guarded(draft::discard);
    }
    if (!stopped) {
      listener.failed(this, cause);
    }
  }
}
