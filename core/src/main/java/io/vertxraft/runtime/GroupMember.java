package io.vertxraft.runtime;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.admin.AdminRequests;
import io.vertxraft.runtime.admin.StuckMember;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.command.Proposal;
import io.vertxraft.runtime.context.BootstrapRequest;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.context.StateFeatures;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.runtime.events.EventHistory;
import io.vertxraft.runtime.events.MemberEvents;
import io.vertxraft.runtime.format.UnvalidatedCommands;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.runtime.membership.MembershipRequests;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.peers.MemberAddresses;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.runtime.recovery.CoreFactory;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A running member: connects its {@link Subsystems} with the consensus core, and starts and stops
 * them. Commands and messages pass directly between the subsystems. Confined to the node's context.
 */
public final class GroupMember {
  private final MemberRecovery.Opened opened;
  private final NodeCalls calls;
  private final Supplier<RaftStatus> status;
  private final FailureSink lifecycle;
  private final RaftCore core;
  private final UnvalidatedCommands unvalidated;
  private final MemberContext parts;
  private final Subsystems systems;
  private final MemberNotices notices;
  private final ViewPublisher views;
  private final HostedMember hosted;
  private final MessageReceiver receiver;

  public GroupMember(
      RaftOptions options,
      RaftScheduler scheduler,
      StateMachine stateMachine,
      StateFeatures features,
      MemberRecovery.Opened opened,
      NodeCalls calls,
      Supplier<RaftStatus> status,
      Probe probe,
      FailureSink lifecycle) {
    this.opened = opened;
    this.calls = calls;
    this.status = status;
    this.lifecycle = lifecycle;
    this.core = CoreFactory.create(options, opened, scheduler, probe);
    core.versions(stateMachine.applicationVersion(), stateMachine.formatVersion());
    this.unvalidated =
        new UnvalidatedCommands(
            stateMachine,
            opened.state().stateIndex(),
            opened.storage(),
            scheduler,
            this::storageFailed);
    this.parts = newContext(options, scheduler, features, probe);
    features.layered().ifPresent(state -> state.runOn(parts.stateMachineContext()));
    this.systems = Subsystems.of(parts, opened, calls, lifecycle::rejoin, this::diverged);
    this.notices = new MemberNotices(parts, systems, calls.readiness());
    this.views = new ViewPublisher(parts, systems);
    this.hosted = new HostedMember(parts, systems, views);
    this.receiver = new MessageReceiver(parts, systems, calls, notices, hosted, status);
    connect();
  }

  private MemberContext newContext(
      RaftOptions options, RaftScheduler scheduler, StateFeatures features, Probe probe) {
    GroupStorage storage = opened.storage();
    EventHistory history =
        new EventHistory(options.getNodeId(), storage.events(), calls.shared().budgets().events());
    MemberEvents events = new MemberEvents(options, scheduler, core, calls.events(), history);
    PeerCalls peers =
        new PeerCalls(
            scheduler,
            TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs()),
            TimeUnit.MILLISECONDS.toNanos(2 * options.getHeartbeatIntervalMs()));
    return new MemberContext(
        options,
        scheduler,
        storage,
        new StateMachineCalls(unvalidated, scheduler::nanoTime),
        features,
        new CallContext(opened.context(), VertxScheduler.vitalsOf(scheduler)),
        core,
        new ConsensusHost(scheduler, core, lifecycle),
        peers,
        new MemberAddresses(options, scheduler, core, peers),
        new BootstrapRequest(options.getNodeId(), "group", storage.bootstrapFile(), scheduler),
        events,
        new Alarms(options, scheduler, events, calls.shared().isHosted()),
        this::failed,
        probe,
        calls.shared());
  }

  /** Adds the links that lead back to earlier stages, which no constructor can be given. */
  private void connect() {
    EffectExecutor effects = new EffectExecutor(parts, systems, opened, notices, calls.feeds());
    parts.host().connect(new TurnSequence(systems, effects, hosted)::endTurn);
    parts
        .host()
        .watch(
            List.of(
                systems.reads()::timerFired,
                systems.log()::timerFired,
                systems.health()::check,
                views::refresh));
    systems.log().writer().connect(systems.writes().router()::release);
    systems
        .applier()
        .connect(
            new ApplyResults(
                parts, systems, calls.proposals(), this::stateMachineFailed, lifecycle::destroyed));
  }

  public MemberContext parts() {
    return parts;
  }

  public Subsystems systems() {
    return systems;
  }

  public RaftCore core() {
    return core;
  }

  public MessageReceiver receiver() {
    return receiver;
  }

  /** Returns the group's identity, or 0 if it is unknown; may be called on any thread. */
  public long groupIdentity() {
    return systems.identity().own().origin().groupId();
  }

  /** Returns the leader's id, or null if it is unknown; may be called on any thread. */
  public String leaderId() {
    return notices.leaderId();
  }

  // --- lifecycle --------------------------------------------------------------------------------

  /**
   * Starts the member. The calls before the consensus core starts decide what its first turn sends,
   * and to whom. The replay begins when everything that follows its results is running.
   */
  public void start(Transport.Endpoint endpoint) {
    parts.peers().bind(endpoint);
    systems.writes().start();
    systems.replicas().start();
    systems.identity().prepare();
    systems.membership().prepare();
    hosted.start(this::mayQuiesce);
    parts.host().start();
    systems.identity().start();
    systems.membership().start();
    systems.log().start();
    systems.identity().reportFencing();
    systems.reads().start();
    systems.health().start();
    systems.snapshots().start();
    systems
        .state()
        .start(opened.toLoad() == null ? null : opened.toLoad().manifest(), opened.commitIndex());
    systems.admin().start();
  }

  /** See {@link StartupHandshake#done} and {@code BootstrapCalls.started}. */
  public Future<Void> introduced() {
    return systems
        .identity()
        .handshake()
        .done()
        .compose(done -> systems.admin().bootstrap().started());
  }

  /**
   * Stops the member permanently; its status remains available.
   *
   * @param why the event to publish, which distinguishes a close from a failure
   * @param cause a description of the cause
   * @param answer the exception with which to fail pending snapshot and replica calls
   */
  public void end(RaftEventType why, String cause, RaftException answer) {
    if (why == RaftEventType.STOPPED && systems.serves()) {
      systems.replicas().recordReplies();
    }
    // First end the lease and the turns: the later calls fail futures, whose callbacks run at once.
    systems.reads().stop();
    parts.host().stop();
    hosted.stop();
    systems.writes().stop();
    systems.health().stop();
    systems.log().stop();
    systems.state().stop();
    unvalidated.stop();
    systems.replicas().stop(answer);
    systems.snapshots().stop(answer);
    systems.admin().stop(answer);
    systems.identity().stop();
    systems.membership().stop();
    parts.peers().close();
    views.end(why == RaftEventType.FAULT, cause);
    parts.events().publish(why, null, cause);
    parts.events().history().stop();
  }

  public void describe(RaftStatus target) {
    long now = parts.scheduler().nanoTime();
    notices.describe(target, now);
    systems.describe(target, core, now);
    // Last, because the subsystems check some of their alarms for a status.
    target
        .setAlarms(parts.alarms().describe(now))
        .setRecentEvents(parts.events().history().recent());
  }

  // --- requests that concern several subsystems -------------------------------------------------

  public void propose(List<Proposal> batch) {
    hosted.called();
    systems.writes().router().offer(batch);
  }

  public void read(List<Read> batch) {
    hosted.called();
    systems.reads().router().route(batch);
  }

  public void readOnlyChanged(boolean readOnly) {
    String cause = readOnly ? "writes are rejected" : "writes are accepted";
    RaftEvent event = parts.events().event(RaftEventType.READ_ONLY_CHANGED, null, cause);
    parts.events().publish(event.setDetails(new JsonObject().put("readOnly", readOnly)));
  }

  public Future<Integer> finalizeUpgrade() {
    if (!core.isLeader() && core.leaderId() != null) {
      return AdminRequests.finalizeUpgrade(parts, core.leaderId());
    }
    Future<Integer> finalized = systems.writes().finalizer().run();
    if (!finalized.isComplete()) {
      hosted.wake(WakeCause.COMMAND);
    }
    return finalized;
  }

  /** Applies options that have changed at runtime. */
  public void optionsChanged() {
    long nanos = parts.electionTimeoutNanos();
    parts
        .host()
        .step(raft -> raft.leadership().changeElectionTimeout(nanos, parts.scheduler().nanoTime()));
    systems.snapshots().optionsChanged();
  }

  public MembershipRequests membership() {
    core.quiescence().refreshContacts(parts.scheduler().nanoTime());
    return systems.membership().requests();
  }

  // --- shutdown ---------------------------------------------------------------------------------

  /** Announces the shutdown to the peers, and stops this member from becoming leader. */
  public void leave() {
    parts.host().step(raft -> raft.leadership().leave());
    // Peers read only the request id, and a host closes thousands of replicas at once.
    JsonObject last = parts.shared().isHosted() ? new JsonObject() : status.get().toJson();
    byte[] farewell = last.toBuffer().getBytes();
    for (Member other : CurrentMembers.of(parts.options(), core)) {
      if (!other.getNodeId().equals(core.nodeId())) {
        parts.peers().send(other.getNodeId(), new StatusReply(MessageReceiver.FAREWELL, farewell));
      }
    }
  }

  /** Returns whether no command, read or log write is in flight. */
  public boolean isIdle() {
    return calls.proposals().inFlight() == 0
        && calls.reads().inFlight() == 0
        && systems.log().writer().writesInFlight() == 0;
  }

  /** Returns whether commands in flight can still be committed, as far as this member knows. */
  public boolean canCommit() {
    return !isCutOff() && core.leadership().canCommit(parts.scheduler().nanoTime());
  }

  /** Returns whether there are peers and the transport reports all of them as unreachable. */
  public boolean isCutOff() {
    List<Member> members = CurrentMembers.of(parts.options(), core);
    return members.size() > 1
        && members.stream()
            .map(Member::getNodeId)
            .allMatch(
                id -> id.equals(core.nodeId()) || parts.peers().endpoint().trouble(id) != null);
  }

  private boolean mayQuiesce() {
    return systems.serves()
        && systems.writes().isIdle()
        && core.appliedIndex() >= core.commitIndex()
        && !systems.applier().isLoading()
        && !core.eligibility().isIsolated()
        && core.snapshots().gapEnd() == 0;
  }

  // --- failures ---------------------------------------------------------------------------------

  private void failed(Throwable cause) {
    ReadFailure.in(cause).ifPresentOrElse(this::stateCorrupt, () -> lifecycle.accept(cause));
  }

  /** Replaces a state that has a corrupt file, or ends the member if nothing can. Idempotent. */
  private void stateCorrupt(ReadFailure cause) {
    if (!systems.applier().loseState()) {
      lifecycle.accept(cause);
    } else if (!systems.replicas().repairCorruption(cause)) {
      lifecycle.accept(
          new StorageException(
              StorageException.Kind.CORRUPT,
              format(
                  "%s. No other voter has a state to replace it: check the disk and restart '%s'. If its snapshots share the corruption, keep its directory and restore a backup into a new one",
                  cause.getMessage(), core.nodeId()),
              cause));
    } else {
      systems.snapshots().stateCorrupt(cause);
      calls.reads().failAll(Rejections.isolated(core));
      calls.proposals().appliedUpTo(core.log().lastIndex());
      calls.proposals().flush();
      hosted.wake(WakeCause.FAULT);
    }
  }

  private void storageFailed(Throwable cause) {
    parts.storageFailed(cause);
  }

  private void stateMachineFailed(StuckEntry where, Throwable cause) {
    StuckMember stuck =
        systems.admin().stuckAt(where, systems.writes().time()::nowMs, lifecycle::news);
    systems.writes().stop();
    RaftException failure = lifecycle.stuck(where, cause);
    systems.replicas().stop(failure);
    systems.snapshots().stateLost(failure);
    parts.events().publish(RaftEventType.FAULT, null, where.detail());
    views.stuck(where.detail());
    hosted.wake(WakeCause.FAULT);
    stuck.start();
  }

  private void diverged(String how) {
    views.diverged(how);
  }
}
