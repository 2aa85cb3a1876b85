package io.vertxraft.runtime.command;

import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.VertxExecutor;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.WorkerRecords;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.PeerClocks;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Has a leader's commands evaluated by an {@link EvaluatingState}, and appends their effects.
 * Confined to the node's context.
 *
 * <p>The entries that were evaluated on one fork form a <em>chain</em>: each has the index of its
 * predecessor as its base. The session table rejects an entry whose base is not the last one that
 * took effect, so safety does not depend on this class. A chain breaks if the table rejects one of
 * its entries, usually because the session has just ended. The next chain starts from the applied
 * state.
 *
 * <p>Invariant: queued entries are appended in their order and in their term, or never. The order
 * of sessions and read-only mode were checked before the queue, and rely on that.
 *
 * <p>A duplicate gets the base -1 and no effects, which yields its cached reply. The entry that
 * switches a group to evaluation is the first base; later commands without a base, which a
 * rolled-back leader may append, have no effect.
 */
final class Evaluations implements EvaluationStage {
  /**
   * What the queue needs from the router.
   *
   * @param onProgress is called when {@link Evaluations#advance} has work to do
   * @param allowsBackground whether this member may append entries that no caller has asked for
   */
  record Links(AppendWindow window, Runnable onProgress, BooleanSupplier allowsBackground) {}

  private static final Logger LOG = Logs.of(Evaluations.class);
  private static final long NO_CHAIN = -1;

  /** An appended entry of the chain; {@code id} is null without a session. */
  private record ChainEntry(long index, CommandId id) {}

  private static final class Queued {
    final Proposal proposal;
    final byte[] entry;

    /** Null for an entry that only keeps its place among the commands. */
    final Envelope command;

    final CommandId id;

    /** Whether it is a duplicate, or follows an entry that has broken the chain. */
    boolean isSkipped;

    Queued(Proposal proposal, byte[] entry, Envelope command) {
      this.proposal = proposal;
      this.entry = entry;
      this.command = command;
      this.id = proposal.id;
    }
  }

  private final MemberContext parts;
  private final RaftCore core;
  private final EvaluatingState state;
  private final Optional<WorkerRecords> workers;
  private final AppliedState applied;
  private final PendingProposals proposals;
  private final LogTime time;
  private final QuorumClock clock;
  private final CommandEncoder encoder;
  private final long seed;
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();

  /** The entries of the chain that are not applied yet. */
  private final ArrayDeque<ChainEntry> chain = new ArrayDeque<>();

  /** The commands in {@link #chain}, and those in the queue that will join it. */
  private final Set<CommandId> ids = new HashSet<>();

  private final AppendWindow window;
  private final Runnable onProgress;
  private final BooleanSupplier allowsBackground;

  /** The base of the next entry. */
  private long tip = NO_CHAIN;

  /** The next chain waits until this index is applied, because entries up to it take effect. */
  private long restartIndex;

  /** The batch that is running or waits to be appended, or null. */
  private Batch batch;

  private boolean isBatchDone;
  private boolean isDue;
  private boolean isHeldBack;
  private boolean areRecordsDue;

  /** The requests for read-only mode that wait for the running attempts. */
  private int switchesWaiting;

  private boolean serves;
  private boolean runsClock;

  /**
   * Is never older than a queued command, and stays the same until the queue is empty, so that
   * timers cannot hold it back for ever.
   */
  private Moment moment;

  private long term;

  /** Creates the queue of a member whose state machine evaluates under its own version. */
  Evaluations(
      MemberContext parts,
      AppliedState applied,
      PendingProposals proposals,
      LogTime time,
      Links links) {
    this.parts = parts;
    this.core = parts.core();
    this.state = parts.features().evaluating();
    this.workers = state.workerRecords();
    this.applied = applied;
    this.proposals = proposals;
    this.time = time;
    this.window = links.window();
    this.onProgress = links.onProgress();
    this.allowsBackground = links.allowsBackground();
    this.clock =
        new QuorumClock(
            parts.scheduler(),
            core,
            peer -> PeerClocks.ask(parts.peers(), peer, parts.options().getElectionTimeoutMs()));
    this.encoder = new CommandEncoder(parts.options());
    long group = Objects.hash(parts.options().getClusterId(), parts.options().getGroupId());
    this.seed = Digests.mix(Digests.mix(group) + parts.scheduler().nanoTime());
    time.onWakeUp(this::wakeUp);
    clock.onChange(this::clockChanged);
    workers.ifPresent(each -> each.onDue(() -> parts.scheduler().execute(this::recordsAreDue)));
    parts.alarms().watchEvenIfQuiescent(this::checkAlarms);
  }

  private void checkAlarms() {
    String lateness = workers.map(each -> each.lateness(time.nowMs())).orElse(null);
    parts.alarms().report(RaftAlarm.TASKS_LATE, lateness, "no task of this member is late");
    parts.alarms().report(RaftAlarm.CLOCK_SKEW, clock.alarm(), "no wrong clock affects the leader");
  }

  private void recordsAreDue() {
    areRecordsDue = true;
    onProgress.run();
  }

  private boolean hasDueRecords() {
    return areRecordsDue && makesRecords();
  }

  /** Not before the first command, for the reason of {@link EvaluatingState#hasBackgroundWork}. */
  private boolean makesRecords() {
    return workers.isPresent()
        && (applied.hasCommands() || core.log().firstIndex() > 1)
        && serves
        && allowsBackground.getAsBoolean()
        && state.evaluatesAt(applied.applicationVersion());
  }

  @Override
  public void offered(List<Proposal> own) {
    for (Proposal proposal : own) {
      if (proposal.startsReadOnly()) {
        finishAttemptsBefore(proposal);
      }
    }
  }

  /** Holds a request for read-only mode back, because no attempt could be recorded after it. */
  private void finishAttemptsBefore(Proposal request) {
    if (workers.isPresent()) {
      long leftMs = TimeUnit.NANOSECONDS.toMillis(request.leftNanos(parts.scheduler().nanoTime()));
      switchesWaiting++;
      workers
          .get()
          .pause(request.future(), leftMs - leftMs / 5)
          .onComplete(finished -> parts.scheduler().execute(this::attemptsFinished));
    }
  }

  private void attemptsFinished() {
    switchesWaiting--;
    onProgress.run();
  }

  @Override
  public void turnEnded() {
    boolean needsClock = core.isLeader() && state.usesTimeOfDay();
    if (needsClock) {
      enterTerm();
    }
    serve(allowsBackground.getAsBoolean());
    // The first round of a term runs while its first entry commits, so it delays no failover.
    runClock(needsClock);
  }

  private void serve(boolean servesNow) {
    if (serves != servesNow) {
      serves = servesNow;
      state.servesAsLeader(serves);
    }
  }

  private void runClock(boolean runs) {
    runsClock = runs;
    if (runs) {
      clock.await(serves ? state.nextDeadlineMs() : Long.MAX_VALUE);
    } else {
      clock.stop();
    }
  }

  private void clockChanged() {
    if (runsClock) {
      turnEnded();
      onProgress.run();
    }
  }

  private static boolean isOrdered(Envelope.Kind kind) {
    return kind == Envelope.Kind.COMMAND
        || kind == Envelope.Kind.CLOSE_SESSION
        || kind == Envelope.Kind.READ_ONLY;
  }

  /**
   * Returns whether an entry must stay before the queue. Until a leader is ready, it knows neither
   * the version at the end of its log nor which commands are duplicates.
   */
  @Override
  public boolean holds(Envelope.Kind kind) {
    return (kind == Envelope.Kind.READ_ONLY && switchesWaiting > 0)
        || (isOrdered(kind) && !(queue.isEmpty() && core.isReady()));
  }

  @Override
  public boolean takes(byte[] entry, int version) {
    EntryType type = EntryCodec.typeOf(entry);
    return state.evaluatesAt(version)
        && (type == EntryType.COMMAND
            || (type == EntryType.ENVELOPE && isOrdered(Envelope.kindOfUnsealed(entry))));
  }

  /** Returns why not even the refusals of a compressed entry might fit into the log, or null. */
  @Override
  public Rejected refusal(byte[] entry) {
    return EntryCodec.typeOf(entry) == EntryType.ENVELOPE
        ? EntrySizeCheck.refusal(
            CommandBodies.bytesOf(Envelope.ofUnsealed(entry))
                + Envelope.BODY_AT
                + Envelope.BASE_BYTES,
            parts.peers().endpoint())
        : null;
  }

  @Override
  public void add(Proposal proposal, byte[] entry) {
    enterTerm();
    Envelope envelope =
        EntryCodec.typeOf(entry) == EntryType.COMMAND
            ? Envelope.ofPlainCommand(entry)
            : Envelope.ofUnsealed(entry);
    Queued next =
        new Queued(proposal, entry, envelope.kind() == Envelope.Kind.COMMAND ? envelope : null);
    next.isSkipped = next.id != null && applied.isSettled(next.id.sessionId(), next.id.sequence());
    if (next.id != null && !next.isSkipped && !ids.add(next.id)) {
      parts.probe().reached(Mark.DUPLICATE_NOT_EVALUATED);
      next.isSkipped = true;
    }
    moment = queue.isEmpty() ? null : moment;
    queue.add(next);
  }

  private void wakeUp() {
    enterTerm();
    isDue = state.evaluatesAt(applied.applicationVersion());
  }

  private void enterTerm() {
    if (term != core.term()) {
      abandon();
      term = core.term();
    }
  }

  @Override
  public void advance() {
    enterTerm();
    if (isBatchDone) {
      append();
    }
    if (batch == null
        && (isDue || !queue.isEmpty() || startsBackgroundWork() || hasDueRecords())
        && window.freeBytes() > 0
        && !awaitsApply()
        && core.leadership().mayAppend()
        && !core.eligibility().isIsolated()) {
      evaluate();
    }
  }

  private boolean awaitsApply() {
    isHeldBack = !chain.isEmpty() && state.awaitsApply();
    return isHeldBack;
  }

  private boolean hasBackgroundWork() {
    return (state.hasBackgroundWork() || state.nextDeadlineMs() <= clock.passedMs())
        && allowsBackground.getAsBoolean();
  }

  /** Without commands, each piece of background work waits until the previous one is applied. */
  private boolean startsBackgroundWork() {
    return chain.isEmpty() && hasBackgroundWork();
  }

  private void evaluate() {
    boolean restarts = tip == NO_CHAIN;
    if (restarts && !mayRestart()) {
      return;
    }
    if (moment == null) {
      moment = timeOfDay().map(this::momentAt).orElse(null);
    }
    if (moment == null) {
      return;
    } else if (restarts) {
      tip = applied.lastEvaluatedIndex();
    }
    List<Envelope> commands = new ArrayList<>();
    boolean switchesMode = false;
    for (Queued each : queue) {
      if (commands.size() == Batch.CALLS_MAX) {
        break;
      }
      commands.add(each.isSkipped ? null : each.command);
      switchesMode |=
          each.command == null && Envelope.kindOfUnsealed(each.entry) == Envelope.Kind.READ_ONLY;
    }
    // A batch can end between the entries that turn read-only mode on and off.
    boolean records = makesRecords() && !switchesMode;
    Batch started = new Batch(moment, encoder, commands, isDue || records, hasBackgroundWork());
    if (CallStages.areMeasured(parts.scheduler())) {
      started.measure(queue.stream().limit(commands.size()).map(e -> e.proposal.stages).toList());
    }
    batch = started;
    isDue = false;
    areRecordsDue = !records;
    parts.stateMachineContext().call(() -> run(started, restarts, records));
  }

  private Optional<QuorumClock.Time> timeOfDay() {
    if (!state.usesTimeOfDay()) {
      return Optional.of(new QuorumClock.Time(parts.scheduler().wallMillis(), false));
    }
    runsClock = true;
    return clock.now();
  }

  private Moment momentAt(QuorumClock.Time now) {
    int carried =
        parts.peers().endpoint().entryLimit().bytesMax() - Envelope.BODY_AT - Envelope.BASE_BYTES;
    return new Moment(
        term,
        time.nowMs(),
        applied.applicationVersion(),
        applied.formatVersion(),
        Math.min(parts.options().getCommandBytesMax(), carried),
        core.log().lastIndex(),
        now.wallMs(),
        allowsBackground.getAsBoolean() ? clock.passedMs() : Long.MIN_VALUE,
        seed,
        now.isDisputed());
  }

  private boolean mayRestart() {
    return applied.isBetweenBatches()
        && applied.index() >= restartIndex
        && state.evaluatesAt(applied.applicationVersion());
  }

  /** Runs on the state machine's context. */
  private void run(Batch started, boolean restarts, boolean records) {
    try {
      parts
          .stateMachine()
          .evaluate(
              state::evaluating,
              () -> {
                if (restarts) {
                  state.restart();
                }
                started.run(state, parts.scheduler()::nanoTime);
                if (records) {
                  started.runRecords(workers.orElseThrow(), parts.scheduler()::nanoTime);
                }
              });
      if (started.isOverdue() && parts.scheduler() instanceof VertxExecutor eventLoop) {
        eventLoop.executeAfterIo(() -> evaluated(started));
      } else {
        parts.scheduler().execute(() -> evaluated(started));
      }
    } catch (Throwable t) {
      parts.scheduler().execute(() -> failed(started, t));
    }
  }

  private void evaluated(Batch finished) {
    if (finished == batch) {
      isBatchDone = true;
      if (core.leadership().holdsProposals()) {
        parts.probe().reached(Mark.SLICE_HELD);
      }
      onProgress.run();
    }
  }

  private void failed(Batch finished, Throwable cause) {
    if (finished != batch) {
      return;
    }
    if (OutOfMemory.in(cause) != null && rejectEvaluating()) {
      onProgress.run();
      LOG.log(Logger.Level.WARNING, Rejections.outOfMemory(core.nodeId()).getMessage(), cause);
    } else {
      if (ReadFailure.in(cause).isPresent()) {
        // The member goes on without its state, and the next leader takes these commands.
        abandon();
      }
      parts.failed().accept(cause);
    }
  }

  /**
   * Rejects the command at which the fork has run out of memory, without a log entry, and discards
   * the fork. Otherwise the retries of one such command could end each leader in turn.
   *
   * @return false if no command is being evaluated
   */
  @Override
  public boolean rejectEvaluating() {
    int position = batch == null ? -1 : batch.evaluating();
    if (position < 0) {
      return false;
    }
    Queued culprit = queue.stream().skip(position).findFirst().orElseThrow();
    queue.remove(culprit);
    restartIndex = core.log().lastIndex();
    breakChain();
    proposals.fail(culprit.proposal, Rejections.outOfMemory(core.nodeId()));
    proposals.flush();
    return true;
  }

  private void append() {
    long first = core.log().lastIndex() + 1;
    List<byte[]> entries = new ArrayList<>();
    List<Proposal> taken = new ArrayList<>();
    for (byte[] effects : batch.due()) {
      entries.add(linked(effects, first + entries.size(), null));
    }
    for (byte[] effects : batch.results()) {
      Queued next = queue.remove();
      taken.add(next.proposal);
      entries.add(
          effects == null ? unevaluated(next) : linked(effects, first + entries.size(), next.id));
    }
    for (byte[] effects : batch.records()) {
      entries.add(linked(effects, first + entries.size(), null));
    }
    int due = batch.due().size();
    isDue |= batch.hasMoreDue();
    areRecordsDue |= batch.hasMoreRecords();
    moment = batch.hasMoreDue() || !queue.isEmpty() ? moment : null;
    batch = null;
    isBatchDone = false;
    if (!entries.isEmpty()) {
      long timeMs = time.nowMs();
      long bytes = 0;
      for (byte[] entry : entries) {
        Envelope.stamp(entry, timeMs);
        bytes += entry.length;
      }
      parts.host().step(raft -> proposals.appended(taken, raft.propose(entries) + due, term));
      window.appended(first + entries.size() - 1, bytes);
    }
  }

  private byte[] linked(byte[] effects, long index, CommandId id) {
    byte[] entry = Envelope.evaluated(effects, tip);
    chain.add(new ChainEntry(index, id));
    tip = index;
    return entry;
  }

  private static byte[] unevaluated(Queued next) {
    Envelope command = next.command;
    if (command == null) {
      return next.entry;
    }
    return Envelope.evaluated(
        Envelope.allocate(
            Envelope.Kind.COMMAND,
            false,
            false,
            command.sessionId(),
            command.sequence(),
            command.acknowledged(),
            0),
        Envelope.NO_BASE);
  }

  @Override
  public void applied(long index) {
    long last = NO_CHAIN;
    while (!chain.isEmpty() && chain.peek().index() <= index) {
      ChainEntry entry = chain.remove();
      ids.remove(entry.id());
      last = entry.index();
    }
    if (last != NO_CHAIN && last != applied.lastEvaluatedIndex()) {
      parts.probe().reached(Mark.EVALUATION_CHAIN_BROKEN);
      breakChain();
    }
    if ((tip == NO_CHAIN && !isIdle()) || startsBackgroundWork() || isHeldBack) {
      onProgress.run();
    }
  }

  @Override
  public void restored() {
    breakChain();
  }

  /** No queued command may take effect now, because it could overtake a rejected one. */
  private void breakChain() {
    queue.forEach(each -> each.isSkipped = true);
    applied.forgetOrder();
    chain.clear();
    ids.clear();
    tip = NO_CHAIN;
    areRecordsDue = true;
    batch = null;
    isBatchDone = false;
    moment = null;
  }

  @Override
  public void abandon() {
    for (Queued each; (each = queue.poll()) != null; ) {
      parts.probe().reached(Mark.EVALUATION_ABANDONED);
      Rejected notLeader = Rejections.notLeader(parts);
      Proposal.Conditions conditions = each.proposal.conditions;
      // The member that has forwarded a proposal knows whether its caller requires this term.
      long callersTerm = conditions.passedOn() ? 0 : conditions.requiredTerm();
      proposals.fail(each.proposal, Rejections.inTerm(callersTerm, notLeader));
    }
    proposals.flush();
    breakChain();
    serve(false);
    runClock(false);
    restartIndex = 0;
    isDue = false;
  }

  @Override
  public boolean isIdle() {
    return queue.isEmpty() && batch == null && !isDue && !hasBackgroundWork() && !hasDueRecords();
  }
}
