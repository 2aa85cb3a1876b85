package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStage;
import io.vertxraft.StageStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.context.VertxExecutor;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.state.ConvertingState;
import io.vertxraft.impl.state.Thrown;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.ReplicaCheckEntry;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.StateMachineFailures;
import io.vertxraft.runtime.meters.StageMeter;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Applies committed entries to the state machine: without gaps, in order, one batch at a time.
 * Entries that commit while a batch is in flight form the next one. Snapshots are saved and loaded
 * between batches.
 */
public final class Applier {
  /** Receives the results of applying entries. */
  public interface Listener extends CommittedBatch.Listener {
    /**
     * Reports that all entries up to {@code index} are applied; called after the batch's replies.
     */
    void applied(long index);

    /**
     * Reports that a replica check is applied. A call queued on the state machine's context now
     * sees the state at the check's index.
     *
     * @param replies covers the replies since the previous check, or since the state was loaded
     */
    void reachedCheck(LogEntry check, ReplyChecksum replies);

    /** Reports that the snapshot ending at {@code index} is loaded. */
    void restored(long index);

    /** Reports that the next entry destroys the group; nothing more is applied. */
    void destroyed();

    /** Reports that the state machine has failed; nothing more is applied. */
    void stuck(StuckEntry where, Throwable cause);

    /**
     * Reports a failure that is fatal to the member, or with a {@link ReadFailure} to its state;
     * nothing more is applied.
     */
    void failed(Throwable cause);
  }

  /** A call that needs a consistent state between two batches. */
  public interface StateCall {
    /** Called on the node's context when exactly the entries up to {@code index} are applied. */
    void begin(long index);

    /** Called on the state machine's context. The next batch waits until this returns. */
    void call();

    /** Called on the node's context after {@link #call} has returned. */
    void returned();
  }

  /** Loads snapshots into the state machine. */
  public interface Loader {
    /**
     * Loads the snapshot that ends at an index. The future always completes on the node's context,
     * exactly once, and yields the snapshot's sessions.
     *
     * @param stateToo whether to load the state; false if the state machine is already ahead and
     *     only the sessions are needed
     */
    Future<SessionTable> load(long index, boolean stateToo);
  }

  /** What the applier is doing. It begins something new only when it is idle. */
  private enum Activity {
    IDLE,
    /** Reading entries that the cache no longer has. */
    READING,
    APPLYING,
    /** Loading a snapshot. */
    LOADING,
    /** Running a {@link StateCall}. */
    CALLING,
    /** Rehearsing the conversions of the next version. */
    REHEARSING,
    /** Final, like the next one. */
    STOPPED,
    /** The next entry destroys the group. */
    DESTROYED
  }

  /** A batch of a replay must not block an event loop that other groups share. */
  private static final long REPLAY_BYTES_MAX = 128 * 1024;

  private final RaftScheduler scheduler;
  private final CallContext stateMachineContext;
  private final StateMachine stateMachine;
  private final StoredEntries stored;
  private final RaftCore core;
  private final Runnable requestTurn;
  private final LogView log;
  private final RaftOptions options;
  private final Probe probe;
  private Listener listener;
  private final WaitingQueries queries;
  private final CommitPacer pacer;
  private final Loader loader;
  private final LogSizes sizes;
  private final boolean tellsSessionEnds;
  private final EntrySkips skips;
  private final boolean keepsState;
  private SessionTable sessions;
  private final StageMeter meter = new StageMeter(RaftStage.STATE_MACHINE);
  private boolean queriesScheduled;
  private long commitIndex;

  /**
   * The last index included in a restored or durable state; the session table may lag behind it.
   */
  private long stateIndex;

  /** Rises only after the state machine has published the state that includes it. */
  private volatile long appliedIndex;

  private long commandsApplied;

  /** The last index of the latest applied batch that had commands. */
  private long commandsIndex;

  private Activity activity = Activity.IDLE;

  /** The size of the batch in flight, or 0 if there is none, and its start time. */
  private long batchBytes;

  private long batchSince;

  /** Latches the result of {@link #knowsDecisions()}. */
  private boolean knowsDecisions;

  /** The last index of the latest batch. */
  private long givenIndex;

  private StateCall waitingCall;

  /** The last index of the snapshot to load before applying anything else, or 0. */
  private long restoreIndex;

  /** Incremented to invalidate the storage read in flight. */
  private long readEpoch;

  private ReplyChecksum replyChecksum;
  private final ReplayCheck replay;

  /** The last result of {@link StateMachine#wakeAtMs}; written by the thread that asks. */
  private volatile long wakeAtMs = Long.MAX_VALUE;

  /** Whether applying entries is suspended; snapshots are still loaded. */
  private boolean paused;

  /** Whether the state has a corrupt file. Nothing uses it until a snapshot replaces it. */
  private boolean isStateLost;

  private final Rehearsal rehearsal;

  /** Creates the applier of one member. */
  Applier(MemberContext parts, StateAtStart start, Loader loader) {
    this.scheduler = parts.scheduler();
    this.stateMachineContext = parts.stateMachineContext();
    this.stateMachine = parts.stateMachine();
    this.stored = new StoredEntries(parts.storage()::read);
    this.core = parts.core();
    this.requestTurn = () -> parts.host().step(unchanged -> {});
    this.log = core.log();
    this.rehearsal = new Rehearsal(core, parts.features().converting().orElse(null));
    this.options = parts.options();
    this.probe = parts.probe();
    this.loader = loader;
    this.tellsSessionEnds = stateMachine.wantsSessionEnds();
    this.appliedIndex = start.appliedIndex();
    this.stateIndex = start.stateIndex();
    this.sessions = start.sessions();
    this.skips = start.skips();
    this.keepsState = start.keepsState();
    this.sizes = new LogSizes(appliedIndex);
    sessions.ineffective().seenFrom(appliedIndex + 1);
    this.queries = new WaitingQueries(scheduler, stateMachineContext, stateMachine);
    this.pacer = new CommitPacer(scheduler, this::committed);
    this.commitIndex = appliedIndex;
    this.replyChecksum = new ReplyChecksum(Math.max(appliedIndex, stateIndex));
    this.replay = new ReplayCheck(parts, Math.max(appliedIndex, stateIndex));
    requireSupportedVersion();
  }

  /** Sets the receiver of the results; call before the first commit or restore. */
  public void connect(Listener newListener) {
    listener = newListener;
  }

  /** Returns the log time at which the state machine wants its next wake-up. */
  public long wakeAtMs() {
    return wakeAtMs;
  }

  /** Returns the last entry up to an applied index that has converted the state, or 0. */
  public long convertedIndex(long upTo) {
    return sessions.versions().convertedIndex(upTo);
  }

  /** Returns whether the state machine is notified when a session ends. */
  public boolean reportsSessionEnds() {
    return tellsSessionEnds;
  }

  /** Asks for the next wake-up of a state that no batch has produced. Call between batches. */
  public void askWakeTime() {
    long index = appliedIndex();
    stateMachineContext.call(
        () -> {
          try {
            wakeAtMs = stateMachine.wakeAtMs();
          } catch (Throwable t) {
            scheduler.execute(() -> wakeTimeFailed(index, t));
          }
        });
  }

  private void wakeTimeFailed(long index, Throwable cause) {
    if (ReadFailure.in(cause).isPresent()) {
      listener.failed(cause);
    } else {
      fail(StateMachineFailures.redact("wakeAtMs", index, cause));
    }
  }

  private void requireSupportedVersion() {
    sessions.versions().requireSupported(stateMachine);
  }

  /** Returns the checksum of the replies since the last replica check. */
  public ReplyChecksum replyChecksum() {
    return replyChecksum;
  }

  public ReplayCheck replay() {
    return replay;
  }

  /** Suspends or resumes applying entries. A batch in flight still completes. */
  public void pause(boolean isPaused) {
    paused = isPaused;
    guarded(this::next);
  }

  /** Returns whether all entries before the one that destroys the group are applied. */
  boolean isDestroyed() {
    return activity == Activity.DESTROYED;
  }

  public boolean isPaused() {
    return paused || isStateLost;
  }

  /**
   * Stops applying until a snapshot is loaded, and drops the outcome of the call in flight.
   *
   * @return false if the applier has ended, and so loads no snapshot
   */
  public boolean loseState() {
    isStateLost = true;
    return !hasEnded();
  }

  /** Returns whether the state is lost, and no load has begun since. */
  public boolean isStateLost() {
    return isStateLost;
  }

  /** Returns whether a call of the state machine has failed only because the state is lost. */
  private boolean isLoss(Throwable cause) {
    return isStateLost || ReadFailure.in(cause).isPresent();
  }

  /** Ends such a call. No entry is to blame, so the member is not stuck. */
  private void lost(Throwable cause) {
    listener.failed(ReadFailure.in(cause).orElseGet(() -> new ReadFailure(cause)));
    dropCall();
  }

  private void dropCall() {
    batchBytes = 0;
    enter(Activity.IDLE);
    runQueries();
    next();
  }

  /** Returns the session table, which matches the applied index only between batches. */
  public SessionTable sessions() {
    return sessions;
  }

  /** Returns the record of applied commands that had no effect. */
  public IneffectiveCommands ineffective() {
    return sessions.ineffective();
  }

  public WaitingQueries queries() {
    return queries;
  }

  /** Runs a query once the state machine has applied {@code index}. */
  public void query(long index, Read read) {
    queries.add(index, read);
    scheduleQueries();
  }

  /** Returns the index after which no entry has reached the state machine. */
  public long changedIndex() {
    return Math.max(commandsIndex, stateIndex);
  }

  /** Runs the due queries and watches as soon as no batch is in flight. */
  public void scheduleQueries() {
    pacer.flush();
    if (!queriesScheduled) {
      queriesScheduled = true;
      // Deferred, so that all queries of this turn run as one batch.
      scheduler.execute(this::runQueries);
    }
  }

  /** Runs the due queries between batches, so that none sees a partly applied batch. */
  private void runQueries() {
    queriesScheduled = false;
    if (activity == Activity.IDLE && !rehearsal.isOwed(appliedIndex)) {
      queries.run(appliedIndex, Math.max(appliedIndex, stateIndex));
    }
  }

  public long commandsApplied() {
    return commandsApplied;
  }

  /** See {@link AppliedView#hasCommands}. */
  boolean hasCommands() {
    return commandsApplied > 0 || stateIndex > 0;
  }

  public long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the sizes of the applied entries. */
  public LogSizes sizes() {
    return sizes;
  }

  /** Returns the status of the entries that are committed but not yet applied. */
  public StageStatus describe(long now) {
    return meter.describe(
        commitIndex - appliedIndex, batchBytes, batchBytes == 0 ? 0 : now - batchSince, now);
  }

  /** Checks the latency of batches; see {@link StageMeter#look}. */
  public void look(long now, StageMeter.PaceListener listener) {
    meter.look(batchBytes == 0 ? 0 : now - batchSince, now, listener);
  }

  /** Allows the entries up to {@code index} to be applied. */
  public void commit(long index) {
    if (index <= commitIndex) {
      return;
    }
    boolean moreFollows = index < log.lastIndex();
    pacer.commit(index, moreFollows && !core.isLeader() && queries.isEmpty());
  }

  private void committed(long index) {
    commitIndex = Math.max(commitIndex, index);
    guarded(this::next);
  }

  /**
   * Returns whether the entries may be appended. A decision to skip an entry that a durable state
   * machine is applying has to wait for that batch to end, because a decision on disk implies that
   * the durable state lacks the entry.
   *
   * @throws IllegalStateException if the state already includes an entry that the group skips
   */
  public boolean admits(AppendEntries message) {
    if (!keepsState || message.entries().isEmpty()) {
      return true;
    }
    long seenIndex = Math.max(appliedIndex, stateIndex);
    Envelope decision = skips.lateDecision(message, seenIndex);
    if (decision != null) {
      throw CommittedBatch.appliedAndSkipped(decision);
    }
    boolean applying = activity != Activity.IDLE && !hasEnded();
    return !applying || skips.lateDecision(message, Math.max(givenIndex, seenIndex)) == null;
  }

  /** Continues applying, because more of the log may be durable, or the replay may have ended. */
  public void turnEnded() {
    if (keepsState || rehearsal.isOwed(appliedIndex)) {
      next();
    }
  }

  /**
   * Returns the highest index that may be applied. A durable state machine must not get ahead of
   * the local durable log, or after a crash it would include entries that the log lacks. When it
   * rebuilds an empty database, it must also not apply an entry that the group decided to skip
   * while this member was down.
   */
  private long applicableIndex() {
    if (!keepsState) {
      return commitIndex;
    }
    long durable = Math.min(commitIndex, log.durableIndex());
    return knowsDecisions() ? durable : Math.min(durable, stateIndex);
  }

  /** Returns whether the log has all skip decisions made while this member was down. */
  private boolean knowsDecisions() {
    knowsDecisions = knowsDecisions || core.hasCommitted();
    return knowsDecisions;
  }

  /**
   * Loads the snapshot that ends at {@code index} instead of applying the remaining entries up to
   * that index, including any being read. A state that is already that recent is kept.
   */
  public void restore(long index) {
    if (index <= appliedIndex) {
      listener.restored(index);
      return;
    }
    if (index <= restoreIndex) {
      return;
    }
    restoreIndex = index;
    commitIndex = Math.max(commitIndex, index);
    if (activity == Activity.READING) {
      // What is read may be gone from the log by now, and be part of another one.
      enter(Activity.IDLE);
      readEpoch++;
    }
    stored.forget();
    next();
  }

  /** Returns whether a snapshot is being loaded. */
  public boolean isLoading() {
    return restoreIndex > appliedIndex;
  }

  /** Returns whether the state is loaded, the log is replayed, and the rehearsal has passed. */
  public boolean isRecovered() {
    return core.isRecovered() && !isLoading() && !rehearsal.isOwed(appliedIndex);
  }

  /** Returns whether the state machine and the session table are both at the applied index. */
  boolean isBetweenBatches() {
    return givenIndex <= appliedIndex && !isLoading();
  }

  /** Returns the last index of the snapshot being loaded, or 0. */
  public long loadingIndex() {
    return isLoading() ? restoreIndex : 0;
  }

  /** Runs a call as soon as no batch is in flight. Only one call may be pending at a time. */
  public void callBetweenBatches(StateCall call) {
    waitingCall = call;
    next();
  }

  /** Cancels a call unless it has already begun. */
  public void forget(StateCall unwanted) {
    if (waitingCall == unwanted) {
      waitingCall = null;
    }
  }

  /** Stops applying entries, without waiting for the state machine's current call. */
  public void stop() {
    pacer.cancel();
    enter(Activity.STOPPED);
  }

  private boolean hasEnded() {
    return activity == Activity.STOPPED || activity == Activity.DESTROYED;
  }

  /** A result that arrives after the end must not revive the applier. */
  private void enter(Activity next) {
    if (!hasEnded()) {
      activity = next;
    }
  }

  private void next() {
    if (activity != Activity.IDLE || (isStateLost && !isLoading())) {
      return;
    }
    if (isLoading()) {
      load(restoreIndex);
    } else if (rehearsal.isOwed(appliedIndex)) {
      rehearse();
    } else if (waitingCall != null
        && appliedIndex >= stateIndex
        && !skips.isBetween(appliedIndex)) {
      callState(waitingCall);
    } else if (appliedIndex < commitIndex && !paused) {
      applyNext();
    }
  }

  private void load(long index) {
    enter(Activity.LOADING);
    isStateLost = false;
    loader
        .load(index, index > stateIndex)
        .onComplete(done -> loaded(index, done.result(), done.cause()));
  }

  private void loaded(long index, SessionTable table, Throwable cause) {
    if (hasEnded()) {
      return;
    }
    if (cause != null && isLoss(cause)) {
      restoreIndex = restoreIndex == index ? 0 : restoreIndex;
      guarded(() -> lost(cause));
      return;
    }
    if (cause != null) {
      fail(cause);
      return;
    }
    guarded(
        () -> {
          appliedIndex = index;
          stateIndex = Math.max(stateIndex, index);
          sessions = table;
          replyChecksum = new ReplyChecksum(stateIndex);
          replay.loaded(stateIndex);
          table.ineffective().seenFrom(index + 1);
          sizes.restart(index);
          askWakeTime();
          enter(Activity.IDLE);
          listener.restored(index);
          runQueries();
          next();
        });
  }

  private void callState(StateCall due) {
    waitingCall = null;
    enter(Activity.CALLING);
    replay.saving(appliedIndex);
    due.begin(appliedIndex);
    stateMachineContext.call(
        () -> {
          due.call();
          scheduler.execute(() -> guarded(() -> stateCalled(due)));
        });
  }

  private void stateCalled(StateCall due) {
    if (!hasEnded()) {
      enter(Activity.IDLE);
      due.returned();
      runQueries();
      next();
    }
  }

  private void applyNext() {
    long from = appliedIndex + 1;
    long last = skips.appliesUpTo(from, applicableIndex());
    if (last < from) {
      // Wait until this entry is durable, or until a decision to skip it is committed or lost.
      return;
    }
    enter(Activity.APPLYING);
    int batchMax = probe.chooses(Choice.APPLY_ONE_ENTRY) ? 1 : options.getApplyEntriesMax();
    int entriesMax = (int) Math.min(batchMax, last - appliedIndex);
    List<LogEntry> cached = log.cachedFrom(from, entriesMax, options.getApplyBytesMax());
    if (cached.isEmpty()) {
      probe.reached(Mark.APPLY_LOADED);
      enter(Activity.READING);
      long epoch = readEpoch;
      // Entries evicted from the cache are durable; later ones may not be, and are still cached.
      long bytesMax =
          Math.min(options.getApplyBytesMax(), keepsState ? Long.MAX_VALUE : REPLAY_BYTES_MAX);
      stored
          .read(from, entriesMax, bytesMax, Math.min(commitIndex, log.durableIndex()))
          .onComplete(done -> afterIo(() -> read(epoch, done.result(), done.cause())));
    } else {
      stored.forget();
      guarded(() -> apply(cached));
    }
  }

  /** An event loop that always has a further task would not poll its sockets. */
  private void afterIo(Runnable task) {
    if (scheduler instanceof VertxExecutor eventLoop) {
      eventLoop.executeAfterIo(task);
    } else {
      task.run();
    }
  }

  private void read(long epoch, List<LogEntry> entries, Throwable cause) {
    if (epoch != readEpoch) {
      return;
    }
    enter(Activity.APPLYING);
    if (cause == null) {
      guarded(() -> applyRead(entries));
    } else {
      fail(cause);
    }
  }

  /** Applies entries read from storage, unless a decision to skip one has arrived meanwhile. */
  private void applyRead(List<LogEntry> entries) {
    long last = entries.get(entries.size() - 1).index();
    if (isStateLost || skips.appliesUpTo(appliedIndex + 1, applicableIndex()) < last) {
      enter(Activity.IDLE);
      next();
    } else {
      apply(entries);
    }
  }

  /** Runs a step from a future's callback or a timer, which would swallow its exceptions. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (Throwable t) {
      fail(t);
    }
  }

  private void apply(List<LogEntry> available) {
    if (hasEnded()) {
      return;
    }
    if (core.witnesses().isLocal()) {
      // Deferred, because a turn is not reentrant.
      scheduler.execute(() -> guarded(() -> passOver(available)));
      return;
    }
    if (Envelope.destroys(available.get(0))) {
      enter(Activity.DESTROYED);
      // Deferred, because a turn is not reentrant.
      scheduler.execute(listener::destroyed);
      return;
    }
    CommittedBatch batch =
        new CommittedBatch(
            available, sessions, stateIndex, tellsSessionEnds, stateMachine::wantsWakeUpAt, skips);
    requireSupportedVersion();
    givenIndex = batch.lastIndex();
    sizes.add(givenIndex, batch.bytes());
    meter.batch((int) (givenIndex - appliedIndex));
    batchBytes = batch.bytes();
    batchSince = scheduler.nanoTime();
    ConvertingState conversions = rehearsal.takeIfDue(givenIndex);
    if (batch.commands().isEmpty() && conversions == null) {
      // Complete asynchronously even so, because a turn is not reentrant.
      scheduler.execute(() -> guarded(() -> applied(batch, List.of())));
      return;
    }
    callStateMachine(batch.commands(), conversions, replies -> applied(batch, replies));
  }

  /** A witness only measures the entries, so it needs to know no version of their content. */
  private void passOver(List<LogEntry> entries) {
    if (!hasEnded()) {
      appliedIndex = entries.get(entries.size() - 1).index();
      sizes.add(appliedIndex, entries.stream().mapToLong(LogEntry::encodedBytes).sum());
      enter(Activity.IDLE);
      listener.applied(appliedIndex);
      next();
    }
  }

  private void rehearse() {
    enter(Activity.REHEARSING);
    callStateMachine(List.of(), rehearsal.conversions(), none -> rehearsed());
  }

  private void rehearsed() {
    rehearsal.end();
    enter(Activity.IDLE);
    requestTurn.run();
    runQueries();
    next();
  }

  /** Applies commands, rehearses the conversions if given, and returns to the node's context. */
  private void callStateMachine(
      List<Command> commands, ConvertingState conversions, Consumer<List<Buffer>> done) {
    int formatVersion = sessions.versions().effectiveFormat();
    stateMachineContext.call(
        () ->
            applyAndRehearse(commands, conversions, formatVersion)
                .onComplete(
                    replies -> scheduler.execute(() -> guarded(() -> done.accept(replies))),
                    cause -> scheduler.execute(() -> stuck(commands, cause))));
  }

  private Future<List<Buffer>> applyAndRehearse(
      List<Command> commands, ConvertingState conversions, int formatVersion) {
    Future<List<Buffer>> applied =
        commands.isEmpty() ? Future.succeededFuture(List.of()) : applyCommands(commands);
    return conversions == null
        ? applied
        : applied.compose(replies -> conversions.rehearse(formatVersion).map(replies));
  }

  private Future<List<Buffer>> applyCommands(List<Command> commands) {
    try {
      return Objects.requireNonNull(
              stateMachine.apply(commands), "StateMachine.apply returned null instead of a future")
          .map(
              replies -> {
                wakeAtMs = stateMachine.wakeAtMs();
                return replies;
              });
    } catch (Throwable t) {
      return Future.failedFuture(t);
    }
  }

  private void applied(CommittedBatch batch, List<Buffer> replies) {
    if (hasEnded()) {
      return;
    }
    if (isStateLost) {
      dropCall();
      return;
    }
    int commands = batch.commands().size();
    if (replies == null || replies.size() != commands) {
      stuck(
          batch.commands(),
          new Thrown.Redacted(
              format(
                  "StateMachine.apply returned %s replies for %d commands",
                  replies == null ? "no" : replies.size(), commands),
              null));
      return;
    }
    String difference = replay.add(batch.commands(), replies, batch.lastIndex());
    if (difference != null) {
      enter(Activity.STOPPED);
      listener.stuck(new StuckEntry(0, 0, 0, difference), new IllegalStateException(difference));
      return;
    }
    appliedIndex = batch.lastIndex();
    batchBytes = 0;
    long now = scheduler.nanoTime();
    meter.left(now - batchSince, now);
    commandsApplied += commands;
    commandsIndex = batch.commands().isEmpty() ? commandsIndex : appliedIndex;
    batch.withoutEffect().forEach(ineffective()::add);
    replyChecksum.add(batch.commands(), replies);
    batch.settle(replies, listener);
    if (ReplicaCheckEntry.is(batch.lastEntry())) {
      checked(batch.lastEntry());
    }
    enter(Activity.IDLE);
    listener.applied(appliedIndex);
    runQueries();
    next();
  }

  private void checked(LogEntry check) {
    listener.replied(check.index(), check.term(), Buffer.buffer().appendLong(check.index()));
    // A durable state machine may already be past this index.
    if (check.index() > stateIndex) {
      ReplyChecksum ended = replyChecksum;
      replyChecksum = new ReplyChecksum(check.index());
      listener.reachedCheck(check, ended);
    }
  }

  /** Stops after a state machine failure, which invalidates the state but not the log. */
  private void stuck(List<Command> batch, Throwable cause) {
    if (!hasEnded() && isLoss(cause)) {
      guarded(() -> lost(cause));
    } else if (!hasEnded()) {
      enter(Activity.STOPPED);
      listener.stuck(StuckEntry.in(batch, cause, options.getGroupId()), cause);
    }
  }

  private void fail(Throwable cause) {
    if (hasEnded()) {
      return;
    }
    enter(Activity.STOPPED);
    if (cause instanceof ApplicationVersions.Unsupported) {
      // The member keeps answering, so that its vote counts and the leader learns its version.
      listener.stuck(new StuckEntry(0, 0, 0, cause.getMessage()), cause);
    } else {
      listener.failed(cause);
    }
  }
}
