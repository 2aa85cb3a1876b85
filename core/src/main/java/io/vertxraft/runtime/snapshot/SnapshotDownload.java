package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.SilenceTimer;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Downloads a snapshot from a peer: first the manifest, then the missing parts of its files, in
 * order and a few chunks at a time. Chunks may be reordered, duplicated or lost; missing ones are
 * requested again after a timeout. An aborted download keeps its data, so that the next one can
 * resume. Completes exactly once. Confined to the node's context.
 */
final class SnapshotDownload implements DownloadWriter.Listener {
  private static final int STALLS_MAX = 5;
  private static final int MANIFESTS_MAX = 3;

  /** Receives the download's progress, on the node's context. */
  interface Listener {
    /** Reports that the source and the manifest are known, and the file transfer starts. */
    void begun(SnapshotDownload download);

    /** Reports that the snapshot is durable and verified. */
    void done(SnapshotManifest manifest);

    /**
     * Reports a failure; not called after a cancellation. The received data is kept.
     *
     * @param bySources whether the cause lies with the sources or the network rather than this
     *     member
     */
    void failed(Throwable cause, boolean bySources);

    /** Reports that the snapshot became durable and verified after the download was aborted. */
    void publishedLate(SnapshotManifest manifest);
  }

  private final MemberContext parts;
  private final SnapshotOptions options;
  private final PeerCalls peerCalls;
  private final SnapshotCatalog catalog;
  private final Listener listener;
  private final String leader;
  private final long term;
  private final LogHistory ofLeader;
  private final ArrayDeque<String> sources;
  private final ChunkWindow window = new ChunkWindow();
  private final SilenceTimer silence;
  private long startedAt;
  private long minIndex;
  private String source;
  private ManifestChunks encodedManifest;
  private SnapshotManifest manifest;
  private DownloadWriter draft;
  private SnapshotPiece.Source pieces;
  private long bytesDone;
  private long bytesTotal;
  private long receivedBytes;

  /** Incremented to ignore the replies to earlier requests. */
  private int epoch;

  private int stalls;
  private int manifests;
  private boolean receiving;
  private boolean pumping;
  private boolean over;

  /**
   * Creates a download that has not started.
   *
   * @param sources the peers to try, in order
   */
  SnapshotDownload(
      MemberContext parts,
      PeerCalls peerCalls,
      SnapshotCatalog catalog,
      Listener listener,
      String leader,
      InstallSnapshot offer,
      List<String> sources) {
    this.parts = parts;
    this.options = parts.options().getSnapshots();
    this.peerCalls = peerCalls;
    this.catalog = catalog;
    this.listener = listener;
    this.leader = leader;
    this.term = offer.term();
    this.ofLeader = offer.history();
    this.minIndex = offer.minIndex();
    this.manifest = offer.isForWitness() ? startOfWitness(offer) : null;
    this.sources = new ArrayDeque<>(sources);
    this.source = sources.get(0);
    this.startedAt = parts.scheduler().nanoTime();
    this.silence =
        new SilenceTimer(
            parts.scheduler(),
            TimeUnit.MILLISECONDS.toNanos(options.getChunkTimeoutMs()),
            () -> encodedManifest != null || !window.missing().isEmpty(),
            this::nothingArrives);
  }

  /** Returns the milliseconds for which a source may be silent; later replies are ignored. */
  static long silenceMaxMs(SnapshotOptions options) {
    return (STALLS_MAX + 1) * options.getChunkTimeoutMs();
  }

  void start() {
    startedAt = parts.scheduler().nanoTime();
    if (manifest == null) {
      nextSource("no member to download from");
    } else {
      receive();
    }
  }

  /** A witness fetches nothing: the offer has all that its snapshot records. */
  private SnapshotManifest startOfWitness(InstallSnapshot offer) {
    return new SnapshotManifest(
            parts.options().getClusterId(),
            parts.options().getGroupId(),
            offer.lastIndex(),
            offer.lastTerm(),
            offer.term(),
            offer.witnessBase().configuration(),
            Buffer.buffer(),
            parts.scheduler().wallMillis(),
            List.of(),
            offer.witnessBase(),
            0,
            offer.history().lineage().upTo(offer.lastIndex()))
        .withoutState();
  }

  /** Returns whether this download also satisfies an offer, and if so adopts its minimum index. */
  boolean serves(String from, InstallSnapshot offer) {
    if (isPublishing()) {
      return true;
    }
    boolean same = from.equals(leader) && offer.term() == term;
    if (!same || (manifest != null && manifest.lastIndex() < offer.minIndex())) {
      return false;
    }
    minIndex = Math.max(minIndex, offer.minIndex());
    return true;
  }

  /** Returns whether the download's term is still current and no other leader is known. */
  boolean isFor(long currentTerm, String currentLeader) {
    return currentTerm == term && (currentLeader == null || currentLeader.equals(leader));
  }

  /** Returns whether all data is being fsynced and verified, so a new offer cannot preempt it. */
  boolean isPublishing() {
    return draft != null && draft.isPublishing();
  }

  /**
   * Returns whether the storage is still opening the draft, even if the download has ended. Only
   * one draft may be open at a time.
   */
  boolean isOpeningDraft() {
    return draft != null && draft.isOpening();
  }

  long startedAt() {
    return startedAt;
  }

  /** Returns the id of the current source. */
  String source() {
    return source;
  }

  boolean hasLayers() {
    return manifest != null && WorkingFiles.layerBytes(manifest) > 0;
  }

  /** Returns the snapshot's last index, or 0 until the manifest has arrived. */
  long lastIndex() {
    return manifest == null ? 0 : manifest.lastIndex();
  }

  long bytesDone() {
    return bytesDone;
  }

  long bytesTotal() {
    return manifest == null ? 0 : bytesTotal;
  }

  /** Returns the number of bytes received over the network. */
  long receivedBytes() {
    return receivedBytes;
  }

  /** Cancels the download and keeps its data, without notifying the listener. */
  void cancel() {
    if (!over) {
      over = true;
      letGo();
    }
  }

  private void fail(Throwable cause, boolean bySources) {
    if (!over) {
      over = true;
      letGo();
      listener.failed(cause, bySources);
    }
  }

  private void letGo() {
    epoch++;
    silence.stop();
    window.clear();
    receiving = false;
    if (draft != null) {
      draft.close();
    }
  }

  // --- the manifest -----------------------------------------------------------------------------

  private void nextSource(String whyNotTheLast) {
    letGo();
    String next = sources.poll();
    if (next == null) {
      fail(new VertxException(whyNotTheLast, true), true);
      return;
    }
    source = next;
    manifests = 0;
    askManifest();
  }

  private void askManifest() {
    letGo();
    manifest = null;
    encodedManifest = new ManifestChunks();
    manifests++;
    stalls = 0;
    silence.restart();
    askManifestPiece();
  }

  private void askManifestPiece() {
    int asked = epoch;
    int offset = encodedManifest.bytes();
    peerCalls
        .snapshot(source, minIndex, "", offset, ManifestChunks.PIECE_BYTES, options.isCompressed())
        .onSuccess(
            reply -> {
              if (asked == epoch && manifest == null && encodedManifest.bytes() == offset) {
                manifestArrived(reply);
              }
            });
  }

  private void manifestArrived(SnapshotReply reply) {
    if (reply.outcome() != SnapshotReply.Outcome.OK) {
      nextSource(
          format(
              "%s has no snapshot that ends at index %d or later: %s",
              source, minIndex, text(reply)));
      return;
    }
    receivedBytes += reply.data().length;
    stalls = 0;
    silence.restart();
    try {
      manifest = encodedManifest.add(chunk(reply));
    } catch (IllegalArgumentException e) {
      nextSource(format("%s has sent no manifest: %s", source, e.getMessage()));
      return;
    }
    if (manifest == null) {
      askManifestPiece();
      return;
    }
    encodedManifest = null;
    bytesTotal = manifest.bytes();
    if (manifest.lastIndex() < minIndex && manifests < MANIFESTS_MAX) {
      // It was recent enough when requested, but the leader now needs a newer one.
      askManifest();
      return;
    }
    LogHistory offered = manifest.history();
    if (offered.isDivergedFrom(parts.core().histories().own())
        || offered.isDivergedFrom(ofLeader)) {
      nextSource(format("the snapshot of %s contradicts the committed entries", source));
      return;
    }
    String refusal = ManifestChunks.refusal(parts, source, manifest, minIndex);
    if (refusal == null) {
      tellProgress();
      receive();
    } else {
      // An outdated snapshot is a transient problem, whereas one of another group is permanent.
      fail(new VertxException(refusal, true), manifest.lastIndex() < minIndex);
    }
  }

  // --- the files --------------------------------------------------------------------------------

  private void receive() {
    draft = new DownloadWriter(parts, catalog, manifest, this);
    draft.open();
  }

  @Override
  public void opened() {
    receiving = true;
    pieces = new SnapshotPiece.Source(manifest, draft.draft(), options.getChunkBytes());
    bytesDone =
        manifest.files().stream().map(SnapshotFile::name).mapToLong(draft.draft()::bytes).sum();
    tellProgress();
    listener.begun(this);
    pump();
  }

  @Override
  public void failed(Throwable cause) {
    fail(cause, false);
  }

  /**
   * Advances the download. Guards against recursion, because appends may complete synchronously.
   */
  private void pump() {
    if (pumping) {
      return;
    }
    pumping = true;
    try {
      while (receiving && step()) {
        // Repeat until every remaining step has to wait.
      }
    } finally {
      pumping = false;
    }
  }

  private boolean step() {
    SnapshotPiece written = window.takeWritten();
    if (written != null) {
      bytesDone += written.length;
      tellProgress();
      return true;
    }
    SnapshotPiece here = window.nextToWrite();
    if (here != null) {
      handOver(here);
      return true;
    }
    if (window.size() < options.getChunksInFlightMax()) {
      SnapshotPiece next = pieces.next();
      if (next != null) {
        window.add(next);
        ask(next);
        return true;
      }
      if (window.size() == 0 && !isPublishing()) {
        silence.stop();
        draft.publish();
      }
    }
    return false;
  }

  private void ask(SnapshotPiece piece) {
    if (piece.length == 0) {
      piece.chunk = SnapshotChunk.of(Buffer.buffer());
      return;
    }
    if (window.missing().size() == 1) {
      silence.restart();
    }
    int asked = epoch;
    int length = piece.length;
    peerCalls
        .snapshot(
            source, manifest.lastIndex(), piece.file, piece.offset, length, options.isCompressed())
        .onSuccess(
            reply -> {
              if (asked == epoch && piece.chunk == null) {
                arrived(piece, length, reply);
              }
            });
  }

  private void arrived(SnapshotPiece piece, int askedBytes, SnapshotReply reply) {
    if (reply.outcome() == SnapshotReply.Outcome.NOT_FOUND && manifests < MANIFESTS_MAX) {
      // The source has deleted the snapshot or has restarted, and may have a newer one.
      askManifest();
      return;
    }
    if (reply.outcome() != SnapshotReply.Outcome.OK) {
      nextSource(format("%s cannot read its snapshot: %s", source, text(reply)));
      return;
    }
    if (reply.length() < 1 || reply.length() > askedBytes) {
      nextSource(
          format(
              "%s was asked for %d bytes of '%s' and sent %d",
              source, askedBytes, piece.file, reply.length()));
      return;
    }
    receivedBytes += reply.data().length;
    stalls = 0;
    manifests = 1;
    silence.restart();
    piece.chunk = chunk(reply);
    if (reply.length() < askedBytes) {
      SnapshotPiece rest = piece.split(reply.length());
      window.addAfter(piece, rest);
      ask(rest);
    }
    pump();
  }

  private void handOver(SnapshotPiece piece) {
    piece.handedOver = true;
    draft.append(
        piece,
        () -> {
          piece.appended = true;
          pump();
        });
  }

  private void tellProgress() {
    parts.core().snapshots().progress(lastIndex(), bytesDone, bytesTotal());
  }

  @Override
  public void published(SnapshotManifest complete) {
    over = true;
    receiving = false;
    listener.done(complete);
  }

  @Override
  public void publishedLate(SnapshotManifest complete) {
    listener.publishedLate(complete);
  }

  /** Retries after a timeout. A source that has never replied may be down, so others come first. */
  private void nothingArrives() {
    stalls++;
    boolean isSilent = encodedManifest != null && encodedManifest.bytes() == 0;
    if (stalls > STALLS_MAX || (isSilent && !sources.isEmpty())) {
      nextSource(
          format(
              "%s has sent nothing for %d times snapshots.chunkTimeoutMs = %d",
              source, stalls, options.getChunkTimeoutMs()));
      return;
    }
    silence.restart();
    if (encodedManifest != null) {
      askManifestPiece();
    } else {
      window.missing().forEach(this::ask);
    }
  }

  private static SnapshotChunk chunk(SnapshotReply reply) {
    return new SnapshotChunk(Buffer.buffer(reply.data()), reply.deflated(), reply.length());
  }

  private static String text(SnapshotReply reply) {
    return new String(reply.data(), StandardCharsets.UTF_8);
  }
}
