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
import io.vertxraft.impl.context.BatchTrigger;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.context.CallQueue;
import io.vertxraft.runtime.context.Completions;
import io.vertxraft.runtime.context.Deadlines;
import io.vertxraft.runtime.context.HostServices;
import io.vertxraft.runtime.context.HostTraffic;
import io.vertxraft.runtime.context.MemoryPool;
import io.vertxraft.runtime.context.StageMeter;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Tracks commands from {@code apply} to their outcome. They are queued on any thread, appended in
 * one batch per turn, and completed exactly once.
 *
 * <p>Appended proposals wait in log order.
 */
public final class PendingProposals {
  /** Receives proposals on the node's context. */
  public interface Sink {
    /** Appends, forwards or rejects each proposal of a batch. */
    void propose(List<Proposal> batch);
  }

  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final Probe probe;
  private final Sink sink;
  private final ProposalBudget budget;

  /** Keep-alives have their own limit, so that commands cannot crowd them out. */
  private final ProposalBudget keepAlives = new ProposalBudget(16_384, Long.MAX_VALUE);

  /** Null without a host. */
  private final HostShare hostShare;

  private final HostTraffic traffic;
  private final BacklogPace pace;
  private final Proposal.Conditions usual;
  private final CallQueue<Proposal> queue = new CallQueue<>();
  private final BatchTrigger intake;
  private final StageMeter meter = new StageMeter(RaftStage.NODE);

  /** The last successful proposal since the previous flush, sampled for latency. */
  private Proposal answered;

  /** The successful commands of local callers since the previous flush. */
  private int writes;

  /** Capacity that the next flush returns to the budget. */
  private int releasedCount;

  private long releasedBytes;

  /** The arrival time of the oldest queued proposal. */
  private volatile long intakeSince;

  private final ArrayDeque<Proposal> appended = new ArrayDeque<>();
  private final Deadlines<Proposal> deadlines;
  private final Completions completions = new Completions();
  private volatile RaftException refusal;
  private CommandValidation validation = new CommandValidation("", CommandValidator.NONE);

  /** The numbers of commands that ended with an unknown outcome, and that were rejected. */
  private long unknownCount;

  private long rejectedCount;

  public PendingProposals(RaftScheduler scheduler, RaftOptions options, Probe probe, Sink sink) {
    this(scheduler, options, probe, sink, HostServices.NONE);
  }

  /** Creates the proposals of a replica that shares its host's memory. */
  public PendingProposals(
      RaftScheduler scheduler, RaftOptions options, Probe probe, Sink sink, HostServices host) {
    this.scheduler = scheduler;
    this.options = options;
    this.probe = probe;
    this.sink = sink;
    this.intake = new BatchTrigger(scheduler, this::drain);
    this.budget =
        new ProposalBudget(
            options.getProposalsInFlightMax(), options.getProposalBytesInFlightMax());
    MemoryPool memory = host.budgets().memory();
    this.hostShare = memory == null ? null : new HostShare(memory, scheduler, options, budget);
    this.traffic = host.traffic();
    this.deadlines =
        new Deadlines<>(
            scheduler, () -> budget.count() + keepAlives.count(), this::expired, this::flush);
    this.usual =
        new Proposal.Conditions(
            TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs()), 0, false);
    this.pace = new BacklogPace(usual.allowedNanos());
    this.refusal =
        new Rejected(Rejected.Reason.NOT_LEADER, options.getNodeId() + " has not started", null);
  }

  /** Sets the validator for commands; call before the first command. */
  public void validator(CommandValidator validator) {
    validation = new CommandValidation(options.getNodeId(), validator);
  }

  public int inFlight() {
    return budget.count();
  }

  public long bytesInFlight() {
    return budget.bytes();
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

  /**
   * Submits a local command; may be called on any thread.
   *
   * @param entry the output of {@link CommandEncoder}
   * @param timeoutMs the timeout in milliseconds, or 0 for the default
   * @param term see {@link Proposal.Conditions#requiredTerm}
   */
  public Future<Buffer> offer(byte[] entry, long timeoutMs, long term) {
    if (timeoutMs == 0 && term == 0) {
      return offer(entry, usual);
    }
    long allowed =
        timeoutMs == 0
            ? usual.allowedNanos()
            : Math.max(1, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    return offer(entry, new Proposal.Conditions(allowed, term, false));
  }

  /** Submits an entry that another member has forwarded to the leader of {@code term}. */
  public Future<Buffer> passedOn(byte[] entry, long term) {
    return offer(entry, new Proposal.Conditions(usual.allowedNanos(), term, true));
  }

  private Future<Buffer> offer(byte[] entry, Proposal.Conditions conditions) {
    RaftException refused = refusal;
    if (refused != null) {
      return CallerFutures.failed(scheduler, refused);
    }
    // Load from other clients must not expire a session.
    boolean isKeepAlive = Envelope.isKeepAlive(entry);
    if (!isKeepAlive && pace.refuses(budget.count(), conditions.allowedNanos())) {
      probe.reached(Mark.OVERLOADED);
      return CallerFutures.failed(scheduler, backlogged());
    }
    int requiredVersion;
    try {
      // On the caller's thread, which is the node's only for forwarded commands.
      requiredVersion = validation.requiredVersion(entry);
    } catch (Rejected invalid) {
      return Future.failedFuture(invalid);
    }
    if (!(isKeepAlive ? keepAlives : budget).tryAcquire(entry.length)) {
      probe.reached(Mark.OVERLOADED);
      return CallerFutures.failed(scheduler, overloaded());
    }
    if (hostShare != null && !isKeepAlive && !hostShare.admits(entry.length)) {
      budget.release(1, entry.length);
      probe.reached(Mark.OVERLOADED);
      return CallerFutures.failed(scheduler, hostShare.overloaded());
    }
    long now = scheduler.nanoTime();
    Proposal proposal =
        new Proposal(entry, scheduler.callerContext(), now, conditions, requiredVersion);
    if (queue.add(proposal)) {
      intakeSince = now;
    }
    intake.trigger();
    return proposal.future();
  }

  private RaftException overloaded() {
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        format(
            "too many pending commands (%d of %d commands, %d of %d bytes); retry with backoff",
            budget.count(),
            options.getProposalsInFlightMax(),
            budget.bytes(),
            options.getProposalBytesInFlightMax()),
        null);
  }

  private RaftException backlogged() {
    int count = budget.count();
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        "too many pending commands: "
            + count
            + " commands need "
            + TimeUnit.NANOSECONDS.toMillis(pace.nanosFor(count))
            + " ms at the current throughput, more than half of applyTimeoutMs; retry with backoff",
        null);
  }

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
    sink.propose(batch);
  }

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

  /** Records that a batch was appended starting at {@code firstIndex}. */
  public void appended(List<Proposal> batch, long firstIndex, long term) {
    long index = firstIndex;
    for (Proposal proposal : batch) {
      proposal.index = index++;
      proposal.term = term;
      appended.add(proposal);
    }
  }

  /** Starts enforcing a proposal's deadline. */
  public void watch(Proposal proposal) {
    if (!proposal.watched) {
      proposal.watched = true;
      deadlines.add(proposal);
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
    drain();
    flush();
    deadlines.stop();
    if (hostShare != null) {
      hostShare.close();
    }
  }

  public void succeed(Proposal proposal, Buffer reply) {
    if (proposal.finish(reply, null)) {
      releaseUnlessAppended(proposal);
      completions.add(proposal);
      answered = proposal;
      writes += proposal.isCheck || proposal.isKeepAlive || proposal.conditions.passedOn() ? 0 : 1;
    }
  }

  public void fail(Proposal proposal, Throwable cause) {
    if (proposal.finish(null, cause)) {
      if (!proposal.isCheck) {
        unknownCount += cause instanceof Unknown ? 1 : 0;
        rejectedCount += cause instanceof Rejected ? 1 : 0;
      }
      releaseUnlessAppended(proposal);
      completions.add(proposal);
    }
  }

  /** An appended proposal uses capacity until it is applied or lost, even after a timeout. */
  private void releaseUnlessAppended(Proposal proposal) {
    if (proposal.index == 0) {
      release(proposal);
    }
  }

  /**
   * Frees capacity at the next {@link #flush()}; batched, because callers contend for the budget.
   */
  private void release(Proposal proposal) {
    if (proposal.released) {
      // It has expired while it was evaluated, and was appended afterwards.
      return;
    }
    proposal.released = true;
    if (proposal.isKeepAlive) {
      keepAlives.release(1, proposal.bytes);
    } else {
      releasedCount++;
      releasedBytes += proposal.bytes;
    }
  }

  /** Frees capacity and completes the callers' futures; called once per batch of outcomes. */
  public void flush() {
    if (releasedCount > 0) {
      long now = scheduler.nanoTime();
      pace.left(releasedCount, oldestNanos(now), now);
      budget.release(releasedCount, releasedBytes);
      releasedCount = 0;
      releasedBytes = 0;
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
    budget.tellWaiting();
  }

  /** Returns the number of commands with an unknown outcome since the node was created. */
  public long unknownCount() {
    return unknownCount;
  }

  /** Returns the number of commands that were queued and then rejected. */
  public long rejectedCount() {
    return rejectedCount;
  }

  /** Checks the latency of commands; see {@link StageMeter#look}. */
  public void look(long now, StageMeter.PaceListener listener) {
    meter.look(oldestNanos(now), now, listener);
  }

  private long oldestNanos(long now) {
    Proposal oldest = appended.peek();
    return oldest == null ? 0 : now - oldest.takenAt();
  }

  /** Calls back once, on any thread, when an {@code OVERLOADED} command may be retried. */
  public void whenRoom(Runnable call) {
    budget.whenRoom(call);
  }

  private void expired(Proposal proposal) {
    probe.reached(Mark.DEADLINE_PASSED);
    // Its capacity is freed, but a queue may still hold it.
    byte[] unused = proposal.takeEncoded();
    fail(
        proposal,
        proposal.unknown(
            Unknown.Reason.DEADLINE,
            format(
                "no outcome within %d ms; the command may still be applied",
                TimeUnit.NANOSECONDS.toMillis(proposal.conditions.allowedNanos())),
            null));
  }
}
