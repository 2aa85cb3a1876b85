package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotReply.Outcome;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StoredSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Serves this member's snapshots to peers. A snapshot being downloaded stays open, which prevents
 * its deletion, until it has been idle for a while. Concurrent reads per peer are limited. Further
 * requests are queued, and dropped if the queue is full, in which case the peer retries. Confined
 * to the node's context.
 */
final class SnapshotServer {
  private static final int PIECE_BYTES_MAX = 4 * 1024 * 1024;
  private static final int READS_MAX = 4;
  private static final int WAITING_MAX = 64;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** An open snapshot. */
  private static final class Pin {
    final Future<StoredSnapshot> opening;
    long usedAt;
    int reads;

    /** The files by name, once it is open. */
    final Map<String, SnapshotFile> files = new HashMap<>();

    /** What closing it frees once it is deleted, and the newest snapshot for which that holds. */
    long bytes;

    long measuredAt = -1;

    Pin(Future<StoredSnapshot> opening) {
      this.opening = opening;
      opening.onSuccess(
          open -> open.manifest().files().forEach(file -> files.put(file.name(), file)));
    }
  }

  /** A peer that is downloading. */
  private static final class Reader {
    final ArrayDeque<SnapshotRequest> waiting = new ArrayDeque<>();
    int reads;

    /** The snapshot whose manifest it is reading. */
    long manifestIndex;

    /** The snapshot of which it has read the end of a file, or 0 once that is verified again. */
    long finishedIndex;
  }

  private final RaftScheduler scheduler;
  private final SnapshotStorage storage;
  private final SnapshotCatalog catalog;
  private final BiConsumer<String, SnapshotReply> sender;
  private final BiConsumer<Long, Throwable> unreadable;
  private final TreeMap<Long, Pin> pins = new TreeMap<>();
  private final Map<String, Reader> readers = new LinkedHashMap<>();
  private RaftScheduler.Timer timer;
  private long sentBytes;
  private boolean stopped;

  /**
   * Creates a server without open snapshots.
   *
   * @param sender sends the replies
   * @param unreadable receives the last index of a snapshot that proves unreadable, and the cause
   */
  SnapshotServer(
      RaftScheduler scheduler,
      SnapshotStorage storage,
      SnapshotCatalog catalog,
      BiConsumer<String, SnapshotReply> sender,
      BiConsumer<Long, Throwable> unreadable) {
    this.scheduler = scheduler;
    this.storage = storage;
    this.catalog = catalog;
    this.sender = sender;
    this.unreadable = unreadable;
  }

  long sentBytes() {
    return sentBytes;
  }

  /** Returns the size of the snapshots that are deleted, but take space while they are open. */
  long supersededBytes() {
    return pins.isEmpty() ? 0 : superseded().stream().map(pins::get).mapToLong(this::bytes).sum();
  }

  private long bytes(Pin pin) {
    if (pin.opening.succeeded() && pin.measuredAt != catalog.newestIndex()) {
      pin.measuredAt = catalog.newestIndex();
      pin.bytes = catalog.bytesBeyondNewest(pin.opening.result().manifest());
    }
    return pin.bytes;
  }

  /** Closes those snapshots, if no peer has used them for a time. */
  void closeSuperseded(long idleNanos) {
    superseded().stream()
        .filter(index -> scheduler.nanoTime() - pins.get(index).usedAt >= idleNanos)
        .forEach(this::unpin);
  }

  private List<Long> superseded() {
    return pins.keySet().stream().filter(index -> !isListed(index)).toList();
  }

  private boolean isListed(long index) {
    return catalog.readable().stream().anyMatch(manifest -> manifest.lastIndex() == index);
  }

  /** Queues a peer's request. */
  void serve(String from, SnapshotRequest request) {
    Reader reader = readers.computeIfAbsent(from, ignored -> new Reader());
    if (!stopped && reader.waiting.size() < WAITING_MAX) {
      reader.waiting.add(request);
      next(from, reader);
    }
  }

  /** Replies that no snapshot is available. */
  void refuse(String from, SnapshotRequest request, String why) {
    sender.accept(from, refusal(request, Outcome.NOT_FOUND, why));
  }

  /** Stops serving, and closes all open snapshots. */
  void stop() {
    stopped = true;
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    readers.values().forEach(reader -> reader.waiting.clear());
    List.copyOf(pins.keySet()).forEach(this::unpin);
  }

  private void next(String to, Reader reader) {
    while (reader.reads < READS_MAX && !reader.waiting.isEmpty()) {
      SnapshotRequest request = reader.waiting.poll();
      reader.reads++;
      GuardedCalls.guarded(() -> answer(reader, request))
          .otherwise(cause -> refusal(request, Outcome.FAILED, String.valueOf(cause.getMessage())))
          .onSuccess(reply -> answered(to, reader, reply));
    }
  }

  private void answered(String to, Reader reader, SnapshotReply reply) {
    reader.reads--;
    if (stopped) {
      return;
    }
    if (reply.outcome() == Outcome.OK) {
      sentBytes += reply.data().length;
    }
    sender.accept(to, reply);
    if (!reader.waiting.isEmpty()) {
      // Deferred, because reads that complete synchronously would otherwise recurse.
      scheduler.execute(() -> next(to, reader));
    }
  }

  private Future<SnapshotReply> answer(Reader reader, SnapshotRequest request) {
    if (!request.file().isEmpty()) {
      return piece(reader, request);
    }
    if (request.offset() > 0) {
      return manifest(reader, request, reader.manifestIndex);
    }
    return newestManifest(reader, request);
  }

  // --- manifests --------------------------------------------------------------------------------

  /** Serves the manifest of the newest snapshot that can be opened and verified. */
  private Future<SnapshotReply> newestManifest(Reader reader, SnapshotRequest request) {
    SnapshotManifest newest = catalog.newest();
    if (newest == null || newest.lastIndex() < request.lastIndex()) {
      return refused(request, "the latest local snapshot ends at index " + catalog.newestIndex());
    }
    long index = newest.lastIndex();
    if (reader.finishedIndex == index) {
      // A peer that starts over may have found a checksum mismatch. Verify the snapshot again,
      // because a corrupt one would otherwise stay open for as long as it is requested.
      reader.finishedIndex = 0;
      reopen(index);
    }
    return pin(index)
        .compose(
            open -> manifest(reader, request, index),
            // An unreadable snapshot has left the catalog, so try the next one.
            cause ->
                foundUnreadable(index, cause)
                    ? newestManifest(reader, request)
                    : Future.failedFuture(cause));
  }

  private Future<SnapshotReply> manifest(Reader reader, SnapshotRequest request, long index) {
    Pin pin = pins.get(index);
    if (pin == null || !pin.opening.succeeded()) {
      return refused(request, "the manifest was closed meanwhile");
    }
    reader.manifestIndex = index;
    Buffer encoded = pin.opening.result().manifest().encode();
    long from = Math.min(request.offset(), encoded.length());
    long to = Math.min(from + bytesMax(request), encoded.length());
    // Sent uncompressed: it is short, and deflating would block this context for too long.
    SnapshotChunk part = SnapshotChunk.of(encoded.slice((int) from, (int) to));
    return Future.succeededFuture(reply(request, part));
  }

  // --- chunks -----------------------------------------------------------------------------------

  private Future<SnapshotReply> piece(Reader reader, SnapshotRequest request) {
    long index = request.lastIndex();
    if (!pins.containsKey(index) && !isListed(index)) {
      return refused(request, "there is no snapshot that ends at index " + index);
    }
    return pin(index)
        .compose(open -> read(reader, open, request))
        .compose(
            Future::succeededFuture,
            cause ->
                foundUnreadable(index, cause)
                    ? refused(request, cause.getMessage())
                    : Future.failedFuture(cause));
  }

  private Future<SnapshotReply> read(Reader reader, StoredSnapshot open, SnapshotRequest request) {
    Pin pin = pins.get(request.lastIndex());
    if (pin == null || !pin.opening.succeeded()) {
      return refused(request, "the snapshot was closed meanwhile");
    }
    SnapshotFile file = pin.files.get(request.file());
    if (file == null || request.offset() < 0 || request.offset() > file.bytes()) {
      return refused(
          request, format("there is no byte %d of '%s'", request.offset(), request.file()));
    }
    if (request.offset() + bytesMax(request) >= file.bytes()) {
      reader.finishedIndex = request.lastIndex();
    }
    pin.reads++;
    return open.read(request.file(), request.offset(), bytesMax(request), request.deflate())
        .map(chunk -> reply(request, chunk))
        .onComplete(done -> pin.reads--);
  }

  private static int bytesMax(SnapshotRequest request) {
    return Math.max(1, Math.min(request.bytesMax(), PIECE_BYTES_MAX));
  }

  // --- open snapshots ---------------------------------------------------------------------------

  private Future<StoredSnapshot> pin(long index) {
    Pin pin = pins.get(index);
    if (pin == null) {
      pin = new Pin(GuardedCalls.guarded(() -> storage.open(index)));
      pins.put(index, pin);
      pin.opening.onComplete(done -> opened(index, done.failed()));
      arm(IDLE_NANOS);
    }
    pin.usedAt = scheduler.nanoTime();
    return pin.opening;
  }

  private void opened(long index, boolean failed) {
    Pin pin = pins.get(index);
    if (pin != null && failed) {
      pins.remove(index);
    } else if (pin != null) {
      pin.usedAt = scheduler.nanoTime();
    }
  }

  /** Returns whether a failure means that the snapshot is unreadable, and if so reports it. */
  private boolean foundUnreadable(long index, Throwable cause) {
    boolean damaged =
        cause instanceof StorageException e
            && (e.kind() == StorageException.Kind.CORRUPT
                || e.kind() == StorageException.Kind.IO_ERROR);
    if (damaged && !stopped) {
      unpin(index);
      unreadable.accept(index, cause);
    }
    return damaged && !stopped;
  }

  /** Closes a snapshot so that its next use verifies it again, unless it is being verified now. */
  private void reopen(long index) {
    Pin pin = pins.get(index);
    if (pin != null && pin.opening.isComplete()) {
      unpin(index);
    }
  }

  private void unpin(long index) {
    Pin pin = pins.remove(index);
    if (pin != null) {
      pin.opening.onSuccess(StoredSnapshot::close);
    }
  }

  private void arm(long nanos) {
    if (timer == null) {
      timer = scheduler.schedule(nanos, this::closeIdle);
    }
  }

  private void closeIdle() {
    timer = null;
    long now = scheduler.nanoTime();
    long next = Long.MAX_VALUE;
    Iterator<Map.Entry<Long, Pin>> open = pins.entrySet().iterator();
    while (open.hasNext()) {
      Pin pin = open.next().getValue();
      long left = pin.usedAt + IDLE_NANOS - now;
      if (left <= 0 && pin.reads == 0 && pin.opening.isComplete()) {
        open.remove();
        pin.opening.onSuccess(StoredSnapshot::close);
      } else {
        next = Math.min(next, left <= 0 ? IDLE_NANOS : left);
      }
    }
    if (!pins.isEmpty()) {
      arm(next);
    }
  }

  // --- replies ----------------------------------------------------------------------------------

  private static SnapshotReply reply(SnapshotRequest request, SnapshotChunk chunk) {
    return new SnapshotReply(
        request.requestId(), Outcome.OK, chunk.data().getBytes(), chunk.deflated(), chunk.length());
  }

  private static Future<SnapshotReply> refused(SnapshotRequest request, String why) {
    return Future.succeededFuture(refusal(request, Outcome.NOT_FOUND, why));
  }

  private static SnapshotReply refusal(SnapshotRequest request, Outcome outcome, String why) {
    byte[] text = why.getBytes(StandardCharsets.UTF_8);
    return new SnapshotReply(request.requestId(), outcome, text, false, text.length);
  }
}
