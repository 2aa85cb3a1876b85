package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandValidator;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStage;
import io.vertxraft.StageStatus;
import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.impl.client.CallTerms;
import io.vertxraft.impl.context.BatchTrigger;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.event.WriteCounts;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.runtime.calls.CallQueue;
import io.vertxraft.runtime.calls.Completions;
import io.vertxraft.runtime.calls.Deadlines;
import io.vertxraft.runtime.command.Proposal.Claim;
import io.vertxraft.runtime.hosting.HostServices;
import io.vertxraft.runtime.hosting.HostTraffic;
import io.vertxraft.runtime.meters.StageMeter;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tracks commands from {@code apply} to their outcome. They are queued on any thread, appended in
 * one batch per turn, and completed exactly once.
 *
 * <p>The methods follow a command's life: it is offered, passed to the sink, admitted by the leader
 * or forwarded, appended, and ended. Appended proposals wait in log order. Outcomes are collected,
 * and reach the callers at the next {@link #flush}.
 */
public final class PendingProposals {
  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final Probe probe;
  private final Consumer<List<Proposal>> sink;
  private final PendingLimits limits;
  private final HostTraffic traffic;
  private final Backlog backlog;
  private final Proposal.Conditions usual;
  private final CallQueue<Proposal> queue = new CallQueue<>();
  private final BatchTrigger intake;
  private final StageMeter meter = new StageMeter(RaftStage.NODE);

  /** The last successful proposal since the previous flush, sampled for latency. */
  private Proposal answered;

  /** The successful commands of local callers since the previous flush. */
  private int writes;

  /** The arrival time of the oldest queued proposal. */
  private volatile long intakeSince;

  private final ArrayDeque<Proposal> appended = new ArrayDeque<>();
  private final Deadlines<Proposal> deadlines;
  private final Completions completions = new Completions();
  private volatile RaftException refusal;
  private CommandValidation validation = new CommandValidation("", CommandValidator.NONE);

  private final boolean isHosted;

  /** Null unless the writes are counted that wait or fail for lack of a leader. */
  private DelayedWrites delayed;

  /** Creates the proposals; {@code sink} appends, forwards or rejects each one of a batch. */
  public PendingProposals(
      RaftScheduler scheduler,
      RaftOptions options,
      Probe probe,
      Consumer<List<Proposal>> sink,
      HostServices host) {
    this.scheduler = scheduler;
    this.options = options;
    this.probe = probe;
    this.sink = sink;
    this.intake = new BatchTrigger(scheduler, this::drain);
    this.limits = new PendingLimits(scheduler, options, host.budgets().memory());
    this.traffic = host.traffic();
    this.isHosted = host != HostServices.NONE;
    this.deadlines = new Deadlines<>(scheduler, limits::count, this::expired, this::flush);
    long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs());
    this.backlog = new Backlog(timeoutNanos);
    this.usual =
        new Proposal.Conditions(
            timeoutNanos, 0, false, CallTerms.UNKNOWN, backlog.shares().local());
    this.refusal =
        new Rejected(Rejected.Reason.NOT_LEADER, options.getNodeId() + " has not started", null);
  }

  /** Sets the validator for commands; call before the first command. */
  public void validator(CommandValidator validator) {
    validation = new CommandValidation(options.getNodeId(), validator);
  }

  public int inFlight() {
    return limits.commands().count();
  }

  public long bytesInFlight() {
    return limits.commands().bytes();
  }

  /** Starts accepting commands. */
  public void open() {
    refusal = null;
  }

  /** Returns whether commands are rejected because the member has failed. */
  public boolean isFailed() {
    return refusal instanceof RaftException.Fatal;
  }

  /** Rejects all further commands with {@code reason}. */
  public void refuse(RaftException reason) {
    refusal = reason;
  }

  // --- on any thread -----------------------------------------------------------------------------

  /**
   * Submits a local command; may be called on any thread.
   *
   * @param entry the output of {@link CommandEncoder}
   * @param timeoutMs the timeout in milliseconds, or 0 for the default
   * @param term see {@link Proposal.Conditions#requiredTerm}
   */
  public Future<Buffer> offer(byte[] entry, long timeoutMs, long term) {
    return offer(entry, conditions(timeoutMs, term, CallTerms.UNKNOWN), CallStages.NONE, true);
  }

  /** Submits one attempt of a call; may be called on any thread. */
  public Future<Buffer> offer(
      byte[] entry, long timeoutMs, long term, CallTerms call, CallStages stages) {
    return offer(entry, conditions(timeoutMs, term, call), stages, false);
  }

  private Proposal.Conditions conditions(long timeoutMs, long term, CallTerms call) {
    if (timeoutMs == 0 && term == 0 && call.timeoutMs() == 0) {
      return usual;
    }
    long allowed =
        timeoutMs == 0
            ? usual.allowedNanos()
            : Math.max(1, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    return new Proposal.Conditions(allowed, term, false, call, usual.source());
  }

  /** Submits an entry that another member has forwarded to the leader of {@code term}. */
  public Future<Buffer> passedOn(
      String from, byte[] entry, long term, CallTerms call, CallStages stages) {
    return offer(
        entry,
        new Proposal.Conditions(usual.allowedNanos(), term, true, call, backlog.shares().of(from)),
        stages,
        false);
  }

  private Future<Buffer> offer(
      byte[] entry, Proposal.Conditions conditions, CallStages stages, boolean isDirect) {
    RaftException refused = refusal;
    if (refused != null) {
      return CallerFutures.failed(scheduler, refused);
    }
    int requiredVersion;
    try {
      // On the caller's thread, which is the node's only for forwarded commands.
      requiredVersion = validation.requiredVersion(entry);
    } catch (Rejected invalid) {
      return Future.failedFuture(invalid);
    }
    long now = scheduler.nanoTime();
    Proposal proposal =
        new Proposal(entry, scheduler.callerContext(), now, conditions, requiredVersion);
    proposal.stages = stages;
    proposal.isDirect = isDirect;
    // A stream needs its rejection now. A session's command may be a retry, which only admit()
    // knows.
    boolean isDecidedNow = proposal.commands > 0 && proposal.id == null;
    Rejected late = isDecidedNow ? backlog.refusal(proposal, now) : null;
    Rejected overloaded = late == null ? limits.acquire(proposal) : late;
    if (overloaded != null) {
      probe.reached(Mark.OVERLOADED);
      return CallerFutures.failed(scheduler, overloaded);
    }
    if (isDecidedNow) {
      backlog.count(proposal);
    }
    if (queue.add(proposal)) {
      intakeSince = now;
    }
    intake.trigger();
    return proposal.future();
  }

  /** Calls back once, on any thread, when an {@code OVERLOADED} command may be retried. */
  public void whenRoom(Runnable call) {
    limits.commands().whenRoom(call);
  }

  // --- on the node's context, before the log -----------------------------------------------------

  private void drain() {
    List<Proposal> taken = queue.takeAll();
    int from = 0;
    for (int to = 1; to <= taken.size() && refusal == null; to++) {
      if (probe.chooses(Choice.SPLIT_PROPOSALS) || to == taken.size()) {
        propose(taken.subList(from, to));
        from = to;
      }
    }
    for (Proposal late : taken.subList(from, taken.size())) {
      fail(late, refusal);
    }
    flush();
  }

  private void propose(List<Proposal> batch) {
    meter.batch(batch.size());
    sink.accept(batch);
  }

  /**
   * Returns whether this leader must append a proposal that it sees for the first time. Otherwise
   * the proposal is rejected or answered, or it has joined an earlier attempt.
   */
  boolean admit(Proposal proposal, AppliedState applied) {
    if (proposal.commands == 0) {
      return true;
    }
    long now = scheduler.nanoTime();
    if (proposal.id != null) {
      if (proposal.isResumable() && backlog.isLate(now) && joins(proposal, applied)) {
        return false;
      }
      if (applied.isSettled(proposal.id.sessionId(), proposal.id.sequence())) {
        // It costs the state machine nothing.
        return true;
      }
      Rejected late = backlog.refusal(proposal, now);
      if (late != null) {
        probe.reached(Mark.OVERLOADED);
        fail(proposal, late);
        return false;
      }
      backlog.count(proposal);
    }
    backlog.take(proposal, now);
    return true;
  }

  /** Gives a retry the outcome of its earlier attempt. Behind the backlog it would time out too. */
  private boolean joins(Proposal retry, AppliedState applied) {
    Proposal earlier = backlog.earlierAttempt(retry);
    if (earlier != null) {
      probe.reached(Mark.RETRY_JOINED);
      byte[] unused = retry.takeEncoded();
      watch(retry);
      retry.retry = earlier.retry == null || earlier.retry.isDone() ? null : earlier.retry;
      earlier.retry = retry;
      return true;
    }
    Buffer reply = applied.replyTo(retry.id.sessionId(), retry.id.sequence());
    if (reply != null) {
      succeed(retry, reply);
    }
    return reply != null;
  }

  /** Records that a proposal is forwarded, so that it is no part of this member's backlog. */
  void forwarded(Proposal proposal) {
    watch(proposal);
    boolean wasInBacklog = proposal.isInBacklog();
    backlog.left(proposal);
    if (wasInBacklog) {
      backlog.flush(scheduler.nanoTime());
    }
  }

  /** Learns that this member leads; see {@link Backlog#lead}. */
  void lead(TimedState.Timers timers, long logTimeMs) {
    backlog.lead(timers, logTimeMs, scheduler.nanoTime());
  }

  /** Starts enforcing a proposal's deadline. */
  public void watch(Proposal proposal) {
    if (!proposal.watched) {
      proposal.watched = true;
      deadlines.add(proposal);
    }
  }

  // --- in the log --------------------------------------------------------------------------------

  /** Records that a batch was appended starting at {@code firstIndex}. */
  public void appended(List<Proposal> batch, long firstIndex, long term) {
    long index = firstIndex;
    for (Proposal proposal : batch) {
      proposal.index = index++;
      proposal.term = term;
      proposal.stages.appended();
      appended.add(proposal);
    }
  }

  /** Completes the command at {@code index} with the state machine's reply. */
  public void applied(long index, long term, Buffer reply) {
    Proposal head = take(index, term);
    if (head != null) {
      succeed(head, reply);
    }
  }

  /** Like {@link #applied}, on a member whose replies cannot be trusted. */
  public void appliedWhileIsolated(long index, long term, Buffer reply) {
    Proposal head = take(index, term);
    if (head != null && head.isCheck) {
      succeed(head, reply);
    } else if (head != null) {
      fail(
          head,
          head.unknown(
              Unknown.Reason.LEADERSHIP_LOST,
              "the command is committed, but the leader's state has diverged, so its reply is withheld",
              null));
    }
  }

  /** Fails the command at {@code index}, which is committed but rejected by the session table. */
  public void refused(long index, long term, RaftException why) {
    Proposal head = take(index, term);
    if (head != null) {
      fail(head, why);
    }
  }

  /** Removes and returns the proposal at {@code index}, or null if the entry is not a local one. */
  private Proposal take(long index, long term) {
    Proposal head = appended.peek();
    if (head == null || head.index != index) {
      return null;
    }
    appended.poll();
    release(head);
    if (head.term == term) {
      head.stages.applied();
      return head;
    }
    // Another leader's entry has replaced it; the loss of leadership has already failed it.
    fail(head, leadershipLost(head, null));
    return null;
  }

  /**
   * Fails the proposals still pending up to the applied {@code index}. They were replaced by
   * entries that produce no reply, such as another leader's first entry.
   */
  public void appliedUpTo(long index) {
    while (!appended.isEmpty() && appended.peek().index <= index) {
      Proposal replaced = appended.poll();
      release(replaced);
      fail(replaced, leadershipLost(replaced, null));
    }
  }

  /** Fails the uncommitted proposals with an unknown outcome, because leadership is lost. */
  public void leadershipLost(long commitIndex, String leaderId) {
    while (!appended.isEmpty() && appended.peekLast().index > commitIndex) {
      release(appended.pollLast());
    }
    for (Proposal proposal : deadlines.snapshot()) {
      if (proposal.index > commitIndex) {
        probe.reached(Mark.LEADERSHIP_LOST_PENDING);
        fail(proposal, leadershipLost(proposal, leaderId));
      }
    }
    for (Proposal proposal : backlog.lingering()) {
      if (proposal.index == 0 || proposal.index > commitIndex) {
        fail(proposal, leadershipLost(proposal, leaderId));
      }
    }
    backlog.follow();
    flush();
  }

  private static Unknown leadershipLost(Proposal proposal, String leaderId) {
    return proposal.unknown(
        Unknown.Reason.LEADERSHIP_LOST,
        "leadership was lost after the command was appended; it may still be applied",
        leaderId);
  }

  /** Rejects the appended proposals, all of which follow the entry that destroys the group. */
  public void rejectAppended(Rejected why) {
    while (!appended.isEmpty()) {
      Proposal late = appended.poll();
      release(late);
      fail(late, why);
    }
    flush();
  }

  // --- outcomes ----------------------------------------------------------------------------------

  /** Fails all pending proposals because the member has failed. */
  public void failAll(RaftException.Fatal cause) {
    endAll(proposal -> cause);
  }

  /** Fails all pending proposals because the node is closed. */
  public void closeAll() {
    endAll(
        proposal ->
            proposal.unknown(
                Unknown.Reason.NODE_STOPPED,
                "the node was closed before the outcome was known; the command may still be"
                    + " applied",
                null));
  }

  private void endAll(Function<Proposal, RaftException> cause) {
    appended.forEach(this::release);
    appended.clear();
    deadlines.snapshot().forEach(proposal -> fail(proposal, cause.apply(proposal)));
    backlog.lingering().forEach(proposal -> fail(proposal, cause.apply(proposal)));
    backlog.follow();
    drain();
    flush();
    deadlines.stop();
    limits.close();
  }

  public void succeed(Proposal proposal, Buffer reply) {
    if (proposal.finish(reply, null)) {
      complete(proposal, null);
      answered = proposal;
      writes += proposal.isCheck || proposal.isKeepAlive || proposal.conditions.passedOn() ? 0 : 1;
    }
    Proposal retry = end(proposal);
    if (retry != null) {
      succeed(retry, reply.copy());
    }
  }

  public void fail(Proposal proposal, Throwable cause) {
    for (Proposal next = proposal; next != null; next = end(next)) {
      report(next, cause);
    }
  }

  private void report(Proposal proposal, Throwable cause) {
    if (proposal.finish(null, cause)) {
      complete(proposal, cause);
    }
  }

  private void complete(Proposal proposal, Throwable failure) {
    if (delayed != null) {
      delayed.ended(proposal, failure);
    }
    completions.add(proposal);
  }

  /** Ends a proposal whose outcome is reported, and returns the retry that shares it, or null. */
  private Proposal end(Proposal proposal) {
    proposal.lingers = false;
    // An appended proposal uses capacity until it is applied or lost, even after a timeout.
    if (proposal.index == 0) {
      release(proposal);
    }
    Proposal retry = proposal.retry;
    proposal.retry = null;
    return retry;
  }

  /** Frees capacity at the next {@link #flush()}. */
  private void release(Proposal proposal) {
    if (proposal.claim != Claim.RELEASED) {
      backlog.left(proposal);
      limits.release(proposal);
      proposal.claim = Claim.RELEASED;
    }
  }

  /** Frees capacity and completes the callers' futures; called once per batch of outcomes. */
  public void flush() {
    if (limits.hasReleased()) {
      backlog.flush(scheduler.nanoTime());
      limits.flush();
    }
    if (answered != null) {
      long now = scheduler.nanoTime();
      meter.left(now - answered.takenAt(), now);
      traffic.wrote(writes, now - answered.takenAt(), now);
      answered = null;
      writes = 0;
    }
    deadlines.forgetDone();
    completions.flush();
    limits.commands().tellWaiting();
  }

  private void expired(Proposal proposal) {
    probe.reached(Mark.DEADLINE_PASSED);
    Unknown timeout =
        proposal.unknown(
            Unknown.Reason.DEADLINE,
            format(
                "no outcome within %d ms; the command may still be applied",
                TimeUnit.NANOSECONDS.toMillis(proposal.conditions.allowedNanos())),
            null);
    long now = scheduler.nanoTime();
    boolean awaitsRetry =
        proposal.isResumable() && proposal.leftNanos(now) > 0 && backlog.isLate(now);
    if (proposal.isInBacklog() && (proposal.isHandedOn() || awaitsRetry)) {
      proposal.lingers = true;
      report(proposal, timeout);
    } else {
      // Its capacity is freed, but a queue may still hold it.
      byte[] unused = proposal.takeEncoded();
      fail(proposal, timeout);
    }
  }

  // --- status ------------------------------------------------------------------------------------

  /**
   * Returns the status of the commands that are accepted but neither appended nor forwarded.
   *
   * @param held the commands that the router holds back
   */
  public StageStatus describe(List<Proposal> held) {
    List<Proposal> waiting = new ArrayList<>();
    queue.forEach(waiting::add);
    long now = scheduler.nanoTime();
    long oldestNanos = waiting.isEmpty() ? 0 : now - intakeSince;
    waiting.addAll(held);
    long bytes = 0;
    for (Proposal proposal : waiting) {
      bytes += proposal.bytes;
    }
    return meter.describe(waiting.size(), bytes, oldestNanos, now);
  }

  /** Returns the backlog that this leader reports, or null; may be called on any thread. */
  public BacklogReport backlog() {
    return backlog.report(scheduler.nanoTime());
  }

  /** Starts counting the writes that the lack of a leader affects, unless it has started. */
  public DelayedWrites countDelayed() {
    delayed = delayed == null ? new DelayedWrites(isHosted) : delayed;
    return delayed;
  }

  /** Ends that count, and returns it. */
  public WriteCounts takeDelayed() {
    WriteCounts counts = countDelayed().counts();
    delayed = null;
    return counts;
  }

  /** Checks the latency of commands; see {@link StageMeter#look}. */
  public void look(long now, StageMeter.PaceListener listener) {
    meter.look(oldestNanos(now), now, listener);
  }

  private long oldestNanos(long now) {
    Proposal oldest = appended.peek();
    return oldest == null ? 0 : now - oldest.takenAt();
  }
}
