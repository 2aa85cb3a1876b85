package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertxraft.Backup;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.SnapshotResult;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.SnapshotsUnsupportedException;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.Witnesses;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.hosting.CacheLimit;
import io.vertxraft.runtime.hosting.HostBudgets;
import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/**
 * Coordinates a member's snapshot operations, one at a time: saving its own state, downloading a
 * peer's snapshot, or loading one. A snapshot offered by the leader preempts a local save. Confined
 * to the node's context.
 */
public final class SnapshotExecutor implements SnapshotSave.Listener, SnapshotInstaller.Listener {
  private final MemberContext parts;
  private final SnapshotOptions options;
  private final Applier applier;
  private final SnapshotLoader loader;
  private final SnapshotCatalog catalog;
  private final SaveTriggers triggers;
  private final LogCompactor compactor;
  private final SnapshotInstaller installer;
  private final List<String> foundAtStart;
  private final SaveRequests requests = new SaveRequests();
  private final SnapshotReport report;
  private final GapAttempts gap;
  private final Backups backups;
  private final HostBudgets budgets;
  private final CacheLimit cacheLimit;

  private SnapshotServer server;
  private SpaceReclaimer reclaimer;
  private volatile SnapshotSave save;

  /** Empty unless the state machine and the storage both support a state in files. */
  private final Optional<MemberFiles> files;

  /** Whether the disk budget requires a snapshot. */
  private boolean needsSpace;

  /** The latest save that did not fit, or null. */
  private Misfit misfit;

  private long loadingSince;
  private String unsupported;

  /** The members for whose repair an operator has chosen this one during its present isolation. */
  private final Set<String> borrowers = new TreeSet<>();

  /** The minimum last index of the snapshot that a repair needs. */
  private long borrowedIndex;

  /** The minimum last index of the snapshot that a witness needs. */
  private long safeIndex;

  /** The minimum last index of the snapshot that a purge needs. */
  private long purgeIndex;

  /** The latest deletion of old snapshots. */
  private Future<Void> deleted = Future.succeededFuture();

  private boolean started;
  private boolean stopped;

  /**
   * Creates an executor that has not started.
   *
   * @param unreadable the reason why each unusable snapshot was rejected, by its last index
   */
  public SnapshotExecutor(
      MemberContext parts, Applier applier, SnapshotLoader loader, Map<Long, String> unreadable) {
    this.parts = parts;
    this.options = parts.options().getSnapshots();
    this.applier = applier;
    this.loader = loader;
    this.catalog =
        new SnapshotCatalog(parts.storage().snapshots(), options.getKept(), unreadable.keySet());
    this.report = new SnapshotReport(parts, applier, catalog);
    this.gap = new GapAttempts(parts, report);
    this.foundAtStart = List.copyOf(unreadable.values());
    this.backups = new Backups(parts, catalog, this::saveForBackup, this::foundUnreadable);
    this.compactor = new LogCompactor(parts, catalog, applier);
    this.budgets = parts.shared().budgets();
    this.cacheLimit = new CacheLimit(budgets, parts.scheduler(), parts.core().log());
    this.installer = new SnapshotInstaller(parts, catalog, this, budgets.installs());
    this.triggers =
        new SaveTriggers(
            parts.scheduler(), options, applier.sizes(), catalog.newestIndex(), this::saveIfDue);
    this.files =
        parts
            .features()
            .layered()
            .flatMap(
                state -> WorkingFiles.of(parts.storage()).map(working -> storeIn(working, state)));
    if (parts.storage().snapshots() == SnapshotStorage.none()) {
      unsupported = "the storage keeps no snapshots";
    }
  }

  private MemberFiles storeIn(WorkingFiles working, LayeredState state) {
    MemberFiles created = new MemberFiles(parts, working, new FilesOwner());
    catalog.shareWith(working);
    state.storeIn(created);
    return created;
  }

  private final class FilesOwner implements MemberFiles.Owner {
    @Override
    public DraftWriter writer() {
      SnapshotSave current = save;
      return current == null ? null : current.writer();
    }

    @Override
    public StoredReader reader() {
      return loader.reader();
    }

    @Override
    public void lacksSpace(Throwable cause) {
      reclaimer.freeExpendable();
      if (save != null && save.mayAwaitFlush()) {
        save.giveUp(cause);
      }
      saveIfDue();
    }

    @Override
    public void verified() {
      if (catalog.keepsFallback()) {
        catalog.releaseFallback();
        tidy();
        saveIfDue();
      }
    }
  }

  /** Starts serving and taking snapshots. */
  public void start() {
    started = true;
    installer.start();
    server =
        new SnapshotServer(
            parts.scheduler(),
            parts.storage().snapshots(),
            catalog,
            parts.peers()::send,
            this::foundUnreadable);
    reclaimer =
        new SpaceReclaimer(
            parts,
            new SpaceReclaimer.Stores(catalog, compactor, server),
            applier.sizes(),
            this::saveIfDue,
            this::foundUnreadable);
    loadingSince = parts.scheduler().nanoTime();
    foundAtStart.forEach(why -> report.failed(null, why));
    offerNewest();
    if (unsupported == null) {
      triggers.start();
    } else {
      gap.waive(unsupported);
    }
  }

  /** Applies snapshot options that have changed at runtime. */
  public void optionsChanged() {
    if (unsupported == null) {
      triggers.start();
      saveIfDue();
    }
  }

  /**
   * Aborts all operations without waiting for them.
   *
   * @param cause the exception with which to fail a pending snapshot request
   */
  public void stop(Throwable cause) {
    stopped = true;
    backups.stop(cause);
    triggers.stop();
    compactor.stop();
    cacheLimit.stop();
    files.ifPresent(present -> present.stop(cause));
    if (server != null) {
      server.stop();
      reclaimer.stop();
    }
    if (save != null) {
      save.stop(cause);
      save = null;
    }
    requests.fail(cause);
    installer.stop();
    loader.stop(String.valueOf(cause.getMessage()));
  }

  /**
   * Stops saving and installing after a state machine failure; existing snapshots are still served.
   */
  public void stateLost(RaftException why) {
    unsupported = why.getMessage();
    triggers.stop();
    installer.stop();
    if (save != null) {
      save.stop(why);
      save = null;
    }
    requests.fail(why);
  }

  /** Ends the save or the failed load of a state that has a corrupt file. */
  public void stateCorrupt(Throwable cause) {
    if (save != null && !save.isPublishing()) {
      save.giveUp(new Preempted(cause.getMessage()));
    }
    if (!applier.isLoading()) {
      installer.notRestored();
    }
  }

  // --- saving -----------------------------------------------------------------------------------

  /** Takes a snapshot on request, or reports why it is skipped. */
  public Future<SnapshotResult> save() {
    SnapshotOutcome obstacle = obstacle(false);
    if (obstacle != null) {
      return Future.succeededFuture(skipped(obstacle));
    }
    Future<SnapshotResult> result = requests.add();
    begin("requested", false);
    return result;
  }

  /**
   * Opens a backup of at least the state that is applied now.
   *
   * @param reader the context on which the stream's handlers run
   */
  public Future<Backup> backup(Executor reader) {
    return parts.core().witnesses().isLocal()
        ? Future.failedFuture(Rejections.notLeader(parts))
        : backups.open(applier.appliedIndex(), reader);
  }

  /** Like {@link #save}, but ignores {@code entriesMin}. */
  private Future<SnapshotResult> saveForBackup() {
    SnapshotOutcome obstacle = obstacle(false);
    boolean tooFew =
        obstacle == SnapshotOutcome.SKIPPED_NOTHING_NEW
            && parts.core().log().contains(applier.appliedIndex());
    if (obstacle != null && !tooFew) {
      return Future.succeededFuture(
          new SnapshotResult().setOutcome(obstacle).setDetail(detail(obstacle)));
    }
    Future<SnapshotResult> result = requests.add();
    begin("backup", false);
    return result;
  }

  /** Returns the last index of the newest readable snapshot, or 0. */
  public long newestIndex() {
    return catalog.newestIndex();
  }

  /** Requests a snapshot for a follower, because there is none to offer. */
  public void wanted() {
    triggers.want();
  }

  /** Lets a witness record its safe index in a snapshot, and discard the entries up to it. */
  public void saveSafeIndex() {
    safeIndex = Math.min(applier.appliedIndex(), parts.core().witnesses().safeIndex());
    saveIfDue();
  }

  /** Returns the size of the newest snapshot and of the entries that were applied since. */
  public long replicaBytes() {
    return catalog.newestBytes() + triggers.logBytes();
  }

  /** Returns the size of the newest snapshot, or 0. */
  public long newestBytes() {
    return catalog.newestBytes();
  }

  /** Starts an automatic snapshot if one is due; called whenever that may have changed. */
  public void saveIfDue() {
    if (stopped || unsupported != null) {
      return;
    }
    needsSpace =
        started && !isLoading() && reclaimer.check(triggers.logBytes()) && triggers.areEnabled();
    Room room = parts.storage().room();
    if (save != null || (misfit != null && misfit.wouldRepeat(applier.appliedIndex(), room))) {
      return;
    }
    String why = triggers.reason(savableIndex(), owed(), catalog.ownBytes(), room);
    if (why == null
        || (owed() == null && !triggers.isWanted() && reclaimer.protectsDownload(room))) {
      return;
    }
    SnapshotOutcome obstacle = obstacle(triggers.isWanted());
    if (obstacle == null) {
      begin(why, true);
    } else if (obstacle == SnapshotOutcome.SKIPPED_NOTHING_NEW) {
      triggers.nothingNew();
    }
  }

  /**
   * Returns whether the log must wait for a snapshot, whose space further entries would take. That
   * ends with a save that succeeds, or that another attempt would not improve on.
   */
  public boolean needsRemainingSpace() {
    Room room = parts.storage().room();
    boolean maySucceed = misfit == null ? !triggers.isBackingOff() : misfit.hasMoreSpace(room);
    boolean maySave = started && unsupported == null && triggers.areEnabled() && maySucceed;
    if (room.budget() == null || room.budget().headroomBytes() > 0 || !maySave) {
      return false;
    }
    long lastIndex = parts.core().log().lastIndex();
    if (lastIndex <= catalog.newestIndex()) {
      return false;
    }
    // Until the state is loaded, the size of the log is unknown, and may be that of the whole disk.
    long unappliedBytes =
        isLoading()
            ? Long.MAX_VALUE / 2
            : applier.sizes().between(applier.appliedIndex() + 1, lastIndex);
    reclaimer.observe(room);
    return reclaimer
        .pressure(room, triggers.logBytes() + unappliedBytes)
        .pausesLog(Math.max(0, catalog.ownBytes() - (save == null ? 0 : save.bytesDone())));
  }

  /** Returns why a snapshot is needed regardless of the options, or null. */
  private String owed() {
    RaftCore core = parts.core();
    if (core.snapshots().gapEnd() > 0 && applier.appliedIndex() >= core.log().lastIndex()) {
      return "the group continues after a forced recovery";
    }
    if (catalog.newestIndex() < applier.convertedIndex(applier.appliedIndex())) {
      // Later code may lack the conversion, and then cannot replay the log.
      return "the state was converted";
    }
    if (catalog.newestIndex() < safeIndex) {
      return "the witness can discard entries";
    }
    if (catalog.newestIndex() < purgeIndex) {
      return "a purge needs one";
    }
    if (catalog.newestIndex() < borrowedIndex) {
      return "a repair needs one";
    }
    if (misfit != null && triggers.areEnabled() && misfit.hasMoreSpace(parts.storage().room())) {
      // Only a save that succeeds ends the alarm.
      return "the last one has failed for lack of disk space";
    }
    return needsSpace ? "disk space is running out" : null;
  }

  private void begin(String why, boolean byItself) {
    DiskBudget budget = parts.storage().room().budget();
    save = new SnapshotSave(parts, applier, catalog, this, why, byItself);
    // The budget keeps space for one snapshot.
    save.start(
        budgets.saves(),
        budget != null && (misfit != null || budget.headroomBytes() < catalog.ownBytes()));
  }

  /**
   * Returns why no snapshot can be taken now, or null. Runs after every batch, so must be cheap.
   */
  private SnapshotOutcome obstacle(boolean wanted) {
    if (unsupported != null) {
      return SnapshotOutcome.SKIPPED_UNSUPPORTED;
    }
    if (isLoading()) {
      return SnapshotOutcome.SKIPPED_LOADING;
    }
    if (installer.download() != null || applier.isPaused()) {
      return SnapshotOutcome.SKIPPED_INSTALLING;
    }
    if (save != null) {
      return SnapshotOutcome.SKIPPED_SAVING;
    }
    Room room = parts.storage().room();
    if (room.low() && room.budget() == null && !parts.core().witnesses().isLocal()) {
      return SnapshotOutcome.SKIPPED_NO_ROOM;
    }
    // A snapshot that the log does not continue from is useless to a follower.
    boolean none = catalog.newestIndex() + 1 < parts.core().log().firstIndex();
    long needed = (wanted && none) || owed() != null ? 1 : options.getEntriesMin();
    boolean enough = entriesSinceNewest() >= needed;
    return enough && parts.core().log().contains(savableIndex())
        ? null
        : SnapshotOutcome.SKIPPED_NOTHING_NEW;
  }

  private long entriesSinceNewest() {
    return savableIndex() - catalog.newestIndex();
  }

  private long savableIndex() {
    return lastIndexOfSave(applier.appliedIndex());
  }

  /**
   * A witness with a low disk takes no more entries, but compaction needs all kept snapshots to be
   * recent. So it takes them at consecutive indexes.
   */
  @Override
  public long lastIndexOfSave(long appliedIndex) {
    Witnesses witnesses = parts.core().witnesses();
    long last = Math.min(appliedIndex, witnesses.safeIndex());
    return witnesses.isLocal() && parts.storage().room().low()
        ? Math.min(last, Math.max(catalog.newestIndex() + 1, last + 1 - options.getKept()))
        : last;
  }

  private SnapshotResult skipped(SnapshotOutcome outcome) {
    return report.skipped(outcome, detail(outcome));
  }

  private String detail(SnapshotOutcome outcome) {
    return switch (outcome) {
      case SKIPPED_UNSUPPORTED -> unsupported;
      case SKIPPED_LOADING -> "a snapshot is being loaded";
      case SKIPPED_INSTALLING ->
          installer.download() == null
              ? "the state is being repaired"
              : "a snapshot is being fetched from " + installer.download().source();
      case SKIPPED_SAVING -> "one is being saved: " + save.why();
      case SKIPPED_NO_ROOM -> parts.storage().room().reason();
      case SKIPPED_NOTHING_NEW ->
          format(
              "only %d entries were applied since the latest snapshot, snapshots.entriesMin = %d",
              Math.max(0, entriesSinceNewest()), options.getEntriesMin());
      case TAKEN -> null;
    };
  }

  @Override
  public void saved(SnapshotSave ended, SnapshotManifest manifest) {
    save = null;
    misfit = null;
    alarm(null);
    SnapshotResult result = report.saved(ended, manifest);
    triggers.taken(manifest.lastIndex(), ended.sum());
    added(manifest);
    requests.answer(result);
    saveIfDue();
  }

  @Override
  public void savedLate(SnapshotManifest manifest) {
    triggers.taken(manifest.lastIndex(), applier.sizes().total());
    added(manifest);
  }

  @Override
  public void arrivedLate(SnapshotManifest manifest) {
    if (!stopped) {
      savedLate(manifest);
    }
  }

  @Override
  public void failed(SnapshotSave ended, Throwable cause) {
    save = null;
    if (cause instanceof SnapshotsUnsupportedException) {
      unsupported = cause.getMessage();
      triggers.stop();
      gap.waive(unsupported);
      requests.answer(skipped(SnapshotOutcome.SKIPPED_UNSUPPORTED));
      return;
    }
    String what = "no snapshot was saved: " + cause.getMessage();
    report.failed(null, what);
    String gapAlarm = gap.failed(ended, cause);
    misfit = Misfit.of(cause, ended, parts.storage().room());
    if (gapAlarm != null) {
      alarm(gapAlarm);
    } else if (misfit != null) {
      alarm(misfit.describe(catalog.ownBytes()));
    } else if (!(cause instanceof Preempted
        || cause instanceof SnapshotPostponedException
        || cause instanceof StorageException)) {
      alarm("the state cannot be saved, so the log grows and backups fail: " + cause.getMessage());
    }
    if (ended.isByItself() && !(cause instanceof Preempted)) {
      triggers.failed();
    }
    if (misfit != null && ended.roomAtStart().low()) {
      String why = misfit.describe(catalog.ownBytes());
      requests.answer(report.skipped(SnapshotOutcome.SKIPPED_NO_ROOM, why));
    }
    requests.fail(cause);
    saveIfDue();
  }

  /** Aborts a local save of a state that another member's snapshot will replace. */
  private static final class Preempted extends VertxException {
    private static final long serialVersionUID = 1L;

    Preempted(String why) {
      super(why, true);
    }
  }

  // --- the catalog ------------------------------------------------------------------------------

  private void added(SnapshotManifest manifest) {
    if (manifest.lastIndex() == parts.core().snapshots().gapEnd()) {
      installer.install(manifest);
      return;
    }
    catalog.published(manifest.lastIndex());
    offerNewest();
    tidy();
  }

  /** Deletes old snapshots and compacts the log. */
  private void tidy() {
    if (catalog.keepsFallback()) {
      return;
    }
    deleted = catalog.deleteOld(parts.core().log().firstIndex());
    deleted.onFailure(
        cause -> {
          if (!stopped) {
            report.publish(
                RaftEventType.SNAPSHOT_FAILED,
                null,
                "an old snapshot could not be deleted: " + cause.getMessage());
          }
        });
    compactor.cut();
  }

  private void offerNewest() {
    SnapshotManifest newest = catalog.newest();
    long index = newest == null ? 0 : newest.lastIndex();
    long term = newest == null ? 0 : newest.lastTerm();
    parts.host().step(raft -> raft.snapshots().available(index, term));
  }

  private void foundUnreadable(long index, Throwable cause) {
    if (!catalog.foundUnreadable(index)) {
      return;
    }
    String what =
        format("the snapshot that ends at index %d cannot be read: %s", index, cause.getMessage());
    report.failed(null, what);
    triggers.lost(catalog.newestIndex());
    offerNewest();
    // Take a new snapshot immediately, because there may be no other.
    triggers.want();
  }

  // --- installation -----------------------------------------------------------------------------

  /** Handles the leader's InstallSnapshot offer, which is repeated until it is installed. */
  public void install(Effects.Install install) {
    if (!stopped && !isLoading()) {
      installer.offered(install);
    }
  }

  /** Limits the log cache and cancels a download of an earlier term; called after each turn. */
  public void turnEnded() {
    cacheLimit.turnEnded();
    installer.followTerm();
    if (parts.core().witnesses().isLocal()) {
      // The safe index may have advanced without an entry being applied.
      saveIfDue();
    }
    if (!borrowers.isEmpty() && !parts.core().eligibility().isIsolated()) {
      borrowers.clear();
    }
  }

  @Override
  public void beginning(String leader) {
    files.ifPresent(MemberFiles::discardUnfinishedLoad);
    // Another member has the state, and the download may need the space.
    catalog.releaseFallback();
    if (save != null && !save.isPublishing()) {
      save.giveUp(new Preempted(format("it is superseded by the snapshot that %s offers", leader)));
    }
  }

  @Override
  public void arrived(SnapshotManifest manifest, boolean needed) {
    if (stopped) {
      return;
    }
    loadingSince = parts.scheduler().nanoTime();
    catalog.published(manifest.lastIndex());
    offerNewest();
    if (!needed) {
      // No longer needed for catching up, but still a valid snapshot.
      triggers.taken(manifest.lastIndex(), applier.sizes().total());
      tidy();
      saveIfDue();
    }
  }

  @Override
  public void notFetched(SnapshotDownload download, Throwable cause) {
    String what = "no snapshot was fetched: " + cause.getMessage();
    report.failed(download.source(), what);
    if (download.hasLayers() && SnapshotCatalog.isFull(cause)) {
      // The budget keeps no space for a whole state in files.
      reclaimer.freeExpendable();
    }
    saveIfDue();
  }

  @Override
  public void cancelled() {
    saveIfDue();
  }

  /** Records that the snapshot ending at {@code index} is loaded. */
  public void restored(long index) {
    files.ifPresent(MemberFiles::loaded);
    catalog.measureNewest();
    if (installer.restored(index)) {
      report.installed(index);
      triggers.taken(index, applier.sizes().total());
      tidy();
    }
    saveIfDue();
  }

  /** Returns whether the state machine is loading a snapshot or is about to. */
  boolean isLoading() {
    return installer.installing() > 0 || applier.isLoading();
  }

  /** Serves a peer's request for a snapshot chunk. */
  public void serve(String from, SnapshotRequest request) {
    if (!started || stopped) {
      return;
    }
    if (parts.core().witnesses().isLocal()) {
      server.refuse(from, request, "it is a witness");
    } else if (parts.core().eligibility().isIsolated() && !borrowers.contains(from)) {
      server.refuse(from, request, "its state has diverged");
    } else {
      server.serve(from, request);
    }
  }

  // --- repairs ----------------------------------------------------------------------------------

  /** Requests a snapshot that ends at {@code index} or later, for the repair of another member. */
  public void lend(String target, long index) {
    if (parts.core().eligibility().isIsolated()) {
      borrowers.add(target);
    }
    borrowedIndex = index;
  }

  /**
   * Downloads a peer's snapshot and loads it. The applier must be paused.
   *
   * @param minIndex the minimum last index, which must exceed every index passed to the applier
   * @return the snapshot's last index, once loading has begun
   */
  public Future<Long> borrow(String source, long minIndex) {
    return installer
        .fetch(source, minIndex)
        .onSuccess(catalog::repairedAt)
        .onSuccess(applier::restore);
  }

  /** Cancels the download that {@link #borrow} has started. */
  public void cancelBorrowing(Throwable cause) {
    installer.cancelRepair(cause);
  }

  /** Completes when the snapshots from before the one that was just loaded are deleted. */
  public Future<Void> replacedAreDeleted() {
    return deleted;
  }

  /** Handles a peer's reply to a chunk request. */
  public void answered(String from, SnapshotReply reply) {
    if (started && !stopped) {
      installer.answered(from, reply);
    }
  }

  // --- purges -----------------------------------------------------------------------------------

  /** Runs a {@link ReplicaPurge}. The storage must be scrubbed afterwards. */
  public Future<Void> purge(long index) {
    SpaceReclaimer.Stores stores = new SpaceReclaimer.Stores(catalog, compactor, server);
    return new ReplicaPurge(parts, this, stores, index).run();
  }

  void saveForPurge(long index) {
    purgeIndex = Math.max(purgeIndex, index);
    saveIfDue();
  }

  /** Fails if this member takes no snapshots. */
  void requireSaves() {
    if (!started || stopped || unsupported != null) {
      throw new VertxException(
          unsupported == null ? "it is not running" : "it takes no snapshot: " + unsupported, true);
    }
  }

  /** A save makes no progress while the flush that it waits for cannot write. */
  boolean isBusy() {
    boolean saves = save != null && files.filter(MemberFiles::isUnwritable).isEmpty();
    return saves || installer.download() != null || isLoading();
  }

  // --- status -----------------------------------------------------------------------------------

  public SnapshotStatus describe(long now) {
    SnapshotStatus status = report.describe(installer, server);
    if (stopped) {
      return status;
    }
    if (isLoading()) {
      long index = Math.max(installer.installing(), applier.loadingIndex());
      return SnapshotReport.underWay(status, SnapshotActivity.LOADING, index, now - loadingSince);
    }
    SnapshotDownload download = installer.download();
    if (download != null) {
      status
          .setSource(download.source())
          .setBytesDone(download.bytesDone())
          .setBytesTotal(download.bytesTotal());
      return SnapshotReport.underWay(
          status, SnapshotActivity.DOWNLOADING, download.lastIndex(), now - download.startedAt());
    }
    if (save != null) {
      status.setBytesDone(save.bytesDone());
      return SnapshotReport.underWay(
          status, SnapshotActivity.SAVING, save.lastIndex(), now - save.startedAt());
    }
    return status;
  }

  private void alarm(String text) {
    parts.alarms().report(RaftAlarm.SNAPSHOT_FAILING, text, "a snapshot has been saved");
  }
}
