package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertxraft.RaftEventType;
import io.vertxraft.consensus.Effects;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.hosting.Slots;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.SnapshotManifest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Handles the leader's InstallSnapshot offers. It runs one download at a time, replaces it if it no
 * longer satisfies the offer, backs off after a failure, and reports the downloaded snapshot to the
 * core. Confined to the node's context.
 */
final class SnapshotInstaller implements SnapshotDownload.Listener {
  private static final long WAIT_FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WAIT_LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * The maximum backoff after a failure of the network or a source. Retrying is cheap, and the
   * member may be needed for a quorum as soon as a partition heals.
   */
  private static final long WAIT_FOR_SOURCES_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Receives the installer's progress. */
  interface Listener {
    /** Reports that a download starts, which preempts a local save. */
    void beginning(String leader);

    /**
     * Reports that a downloaded snapshot is durable and verified.
     *
     * @param needed whether the state machine has to load it
     */
    void arrived(SnapshotManifest manifest, boolean needed);

    /** Reports that an aborted download became durable and verified; it is not installed. */
    void arrivedLate(SnapshotManifest manifest);

    /** Reports that the download has failed; the next attempt follows after a backoff. */
    void notFetched(SnapshotDownload download, Throwable cause);

    /** Reports that the download was cancelled because it is no longer needed. */
    void cancelled();
  }

  private final MemberContext parts;
  private final SnapshotCatalog catalog;
  private final Listener listener;
  private final Slots slots;

  /** Held, or waited for, from the start of a download until its snapshot is loaded; else null. */
  private Slots.Ticket slot;

  /** Separate from the member's other RPCs, because these need a longer timeout. */
  private final PeerCalls peerCalls;

  private SnapshotDownload download;

  /** The previous download, whose storage calls may still be in flight, or null. */
  private SnapshotDownload previous;

  /** The last index of an installed snapshot that is not loaded yet, or 0. */
  private long installing;

  private long installed;
  private long receivedBytes;
  private long wait;
  private long notBefore;

  /** Completed with the last index of a repair's snapshot; null if no repair is downloading. */
  private Promise<Long> repair;

  SnapshotInstaller(MemberContext parts, SnapshotCatalog catalog, Listener listener, Slots slots) {
    this.slots = slots;
    this.parts = parts;
    this.catalog = catalog;
    this.listener = listener;
    long timeoutMs = SnapshotDownload.silenceMaxMs(parts.options().getSnapshots());
    this.peerCalls = new PeerCalls(parts.scheduler(), TimeUnit.MILLISECONDS.toNanos(timeoutMs), 0);
  }

  void start() {
    peerCalls.bind(parts.peers().endpoint());
  }

  void stop() {
    end();
    releaseSlot();
    failRepair(new VertxException("the member has stopped", true));
    peerCalls.close();
  }

  void answered(String from, SnapshotReply reply) {
    peerCalls.answered(from, reply);
  }

  /** Returns the current download, or null. */
  SnapshotDownload download() {
    return download;
  }

  /** Returns the last index of the snapshot that the state machine has yet to load, or 0. */
  long installing() {
    return installing;
  }

  /** Returns the number of snapshots installed since the member started. */
  long installed() {
    return installed;
  }

  /** Returns the number of bytes downloaded since the member started. */
  long receivedBytes() {
    return receivedBytes + (download == null ? 0 : download.receivedBytes());
  }

  /** Handles a new or repeated offer. An offer of already committed entries is ignored. */
  void offered(Effects.Install install) {
    InstallSnapshot offer = install.offer();
    if (repair != null || offer.minIndex() <= parts.core().commitIndex()) {
      return;
    }
    if (download != null) {
      if (download.serves(install.leader(), offer)) {
        return;
      }
      end();
    }
    if (wait > 0 && parts.scheduler().nanoTime() - notBefore < 0) {
      return;
    }
    if (previous != null && previous.isOpeningDraft()) {
      // Do not add work to a stalled disk; the leader repeats the offer.
      return;
    }
    findSources(offer.members());
    download =
        new SnapshotDownload(
            parts, peerCalls, catalog, this, install.leader(), offer, sources(install));
    listener.beginning(install.leader());
    startDownload();
  }

  /** Starts the download, and with it its timeouts, as soon as one of the host's slots is free. */
  private void startDownload() {
    releaseSlot();
    slot = slots.ticket(parts.scheduler(), download::start);
    slot.enter();
  }

  private void releaseSlot() {
    if (slot != null) {
      slot.release();
      slot = null;
    }
  }

  /**
   * Downloads a snapshot to replace this member's state, although the log could continue.
   *
   * @param minIndex the minimum last index, which must exceed every index that this member has
   *     applied or will apply meanwhile
   * @return the snapshot's last index, once it is durable locally
   */
  Future<Long> fetch(String source, long minIndex) {
    if (download != null || installing > 0 || (previous != null && previous.isOpeningDraft())) {
      return Future.failedFuture(new VertxException("another snapshot is being installed", true));
    }
    Promise<Long> fetched = Promise.promise();
    repair = fetched;
    InstallSnapshot wanted = new InstallSnapshot(parts.core().term(), minIndex, 0, minIndex);
    download =
        new SnapshotDownload(parts, peerCalls, catalog, this, source, wanted, List.of(source));
    listener.beginning(source);
    startDownload();
    return fetched.future();
  }

  /** Cancels the download of a repair. */
  void cancelRepair(Throwable cause) {
    if (repair != null) {
      end();
      failRepair(cause);
    }
  }

  private void failRepair(Throwable cause) {
    Promise<Long> failed = repair;
    repair = null;
    if (failed != null) {
      failed.fail(cause);
    }
  }

  /**
   * Passes the addresses in the offer to the transport. The local log may predate all current
   * members, and learns of them only when the snapshot is installed.
   */
  private void findSources(MembershipEntry members) {
    boolean areStrangers =
        members.members().stream()
            .anyMatch(member -> !parts.core().configuration().isMember(member.id()));
    if (areStrangers) {
      parts.addresses().follow(members.members());
    }
  }

  /** Returns the sources in order: the other followers if so configured, then the leader. */
  private List<String> sources(Effects.Install install) {
    String leader = install.leader();
    MembershipEntry members = install.offer().members();
    List<String> sources = new ArrayList<>();
    if (parts.options().getSnapshots().isFromFollowers()) {
      sources.addAll(
          members.isKnown()
              ? members.configuration().members()
              : parts.core().configuration().members());
      sources.remove(parts.core().nodeId());
      sources.remove(leader);
      sources.removeIf(id -> members.member(id) != null && members.member(id).witness());
      if (!sources.isEmpty()) {
        Collections.rotate(sources, (int) parts.scheduler().random(sources.size()));
      }
    }
    sources.add(leader);
    return sources;
  }

  /** Cancels a download that belongs to an earlier term or another leader. */
  void followTerm() {
    if (download != null
        && repair == null
        && !download.isPublishing()
        && !download.isFor(parts.core().term(), parts.core().leaderId())) {
      end();
      wait = 0;
      listener.cancelled();
    }
  }

  private void end() {
    if (download != null) {
      releaseSlot();
    }
    closeDownload();
  }

  private void closeDownload() {
    if (download != null) {
      SnapshotDownload ended = download;
      download = null;
      previous = ended;
      ended.cancel();
      receivedBytes += ended.receivedBytes();
      parts.core().snapshots().progress(0, 0, 0);
    }
  }

  @Override
  public void begun(SnapshotDownload begun) {
    parts
        .events()
        .publish(
            RaftEventType.SNAPSHOT_DOWNLOADING,
            begun.source(),
            format(
                "index %d, %d bytes, of which %d are already present",
                begun.lastIndex(), begun.bytesTotal(), begun.bytesDone()));
  }

  @Override
  public void done(SnapshotManifest manifest) {
    closeDownload();
    wait = 0;
    install(manifest);
  }

  /** Continues the log after a snapshot that is stored here, and loads it if it is ahead. */
  void install(SnapshotManifest manifest) {
    long index = manifest.lastIndex();
    long now = parts.scheduler().nanoTime();
    parts
        .host()
        .step(
            raft -> {
              if (raft.snapshots()
                  .installed(
                      index,
                      manifest.history().lineage(),
                      manifest.term(),
                      manifest.membership(),
                      now)) {
                installing = index;
              }
            });
    Promise<Long> fetched = repair;
    repair = null;
    if (fetched != null) {
      installing = index;
    }
    if (installing == 0) {
      releaseSlot();
    }
    listener.arrived(manifest, installing > 0);
    if (fetched != null) {
      fetched.complete(index);
    }
  }

  @Override
  public void publishedLate(SnapshotManifest manifest) {
    listener.arrivedLate(manifest);
  }

  @Override
  public void failed(Throwable cause, boolean bySources) {
    SnapshotDownload failed = download;
    end();
    long longest = bySources ? WAIT_FOR_SOURCES_NANOS : WAIT_LONGEST_NANOS;
    wait = wait == 0 ? WAIT_FIRST_NANOS : Math.min(2 * wait, longest);
    notBefore = parts.scheduler().nanoTime() + wait;
    listener.notFetched(failed, cause);
    failRepair(cause);
  }

  /** Records that a downloaded snapshot, if there is one, could not be loaded. */
  void notRestored() {
    if (installing > 0) {
      installing = 0;
      releaseSlot();
    }
  }

  /** Records that a snapshot is loaded, and returns whether it was a downloaded one. */
  boolean restored(long index) {
    if (index != installing) {
      return false;
    }
    installing = 0;
    installed++;
    releaseSlot();
    return true;
  }
}
