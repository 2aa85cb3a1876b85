package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Backup;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.LeaseState;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.apply.AppliedView;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.MemberGate;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.apply.ReadRouter;
import io.vertxraft.runtime.apply.SessionOrder;
import io.vertxraft.runtime.apply.StateReports;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.command.Proposal;
import io.vertxraft.runtime.command.Writes;
import io.vertxraft.runtime.context.Alarms;
import io.vertxraft.runtime.context.BootstrapRequest;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.CurrentMembers;
import io.vertxraft.runtime.context.EventHistory;
import io.vertxraft.runtime.context.MemberAddresses;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.MemberEvents;
import io.vertxraft.runtime.context.PeerCalls;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.context.StateFeatures;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.context.StatusBuilder;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.divergence.ReplicaChecks;
import io.vertxraft.runtime.format.UnvalidatedCommands;
import io.vertxraft.runtime.health.MemberMonitor;
import io.vertxraft.runtime.identity.ForeignGroups;
import io.vertxraft.runtime.identity.IdentityAlarms;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.runtime.membership.JoinTroubles;
import io.vertxraft.runtime.membership.MembershipRequests;
import io.vertxraft.runtime.membership.PeerFailures;
import io.vertxraft.runtime.membership.RemovalWatch;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.runtime.snapshot.SnapshotLoader;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running member: creates, starts and stops its components, and reports their status. Commands
 * and messages pass directly between the components. Confined to the node's context.
 */
final class GroupMember {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final MemberRecovery.Opened opened;
  private final NodeCalls calls;
  private final PendingProposals proposals;
  private final Supplier<RaftStatus> status;
  private final FailureSink failureSink;
  private final RaftCore core;
  private final ConsensusHost host;
  private final MemberEvents events;
  private final MemberMonitor health;
  private final EventHistory history;

  private final MemberContext parts;
  private final LogWriter logWriter;
  private final LogReader logReader;
  private final Applier applier;
  private final StateReports reports;
  private final SnapshotExecutor snapshots;
  private final LogRoom room;
  private final StateLimit stateLimit;
  private final TransferCalls transfers;
  private final CopyHold copy;
  private final UnvalidatedCommands unvalidated;
  private final ReplicaChecks replicas;
  private final Writes writes;
  private final MemberNotices notices;
  private final EffectExecutor effects;
  private final MemberIdentity identity;
  private final ForeignGroups foreignGroups;
  private final Fencing fencing;
  private final StartupHandshake handshake;
  private final ViewPublisher views;
  private final HostedMember hosted;
  private final TurnSequence turns;
  private final MessageReceiver receiver;

  /** Null unless queries may run on their callers' threads. */
  private final MemberGate gate;

  private final ReadRouter reads;
  private final EntrySkipCalls skips;
  private final MembershipRequests membership;
  private final RemovalWatch removal;
  private final BootstrapCalls bootstrap;
  private RaftScheduler.Timer promiseTimer;

  /** Whether the application has requested the lease since the core's timer last fired. */
  private volatile boolean isLeaseAskedFor;

  /** Null while the state machine works. */
  private StuckMember stuck;

  GroupMember(
      RaftOptions options,
      RaftScheduler scheduler,
      StateMachine stateMachine,
      StateFeatures features,
      MemberRecovery.Opened opened,
      NodeCalls calls,
      Supplier<RaftStatus> status,
      Probe probe,
      FailureSink failureSink) {
    this.options = options;
    this.scheduler = scheduler;
    this.opened = opened;
    this.calls = calls;
    this.proposals = calls.proposals();
    this.status = status;
    this.failureSink = failureSink;
    this.core = CoreFactory.create(options, opened, scheduler, probe);
    this.host = new ConsensusHost(scheduler, core, failureSink);
    this.history = newHistory();
    this.events = new MemberEvents(options, scheduler, core, calls.events(), history);
    core.versions(stateMachine.applicationVersion(), stateMachine.formatVersion());
    this.unvalidated =
        new UnvalidatedCommands(
            stateMachine,
            opened.state().stateIndex(),
            opened.storage(),
            scheduler,
            this::storageFailed);
    this.parts = newContext(features, probe);
    this.logWriter = new LogWriter(parts);
    this.logReader = new LogReader(parts);
    SnapshotLoader loader = new SnapshotLoader(parts, opened.toLoad());
    this.applier = new Applier(parts, opened.state(), loader);
    calls.feeds().attach(parts, applier);
    this.snapshots = new SnapshotExecutor(parts, applier, loader, opened.unreadable());
    this.room = new LogRoom(parts, applier, snapshots);
    this.stateLimit = new StateLimit(parts, opened.metadata(), snapshots::newestBytes);
    this.transfers = new TransferCalls(parts);
    AppliedView applied = new AppliedView(applier, new SessionOrder());
    this.copy = new CopyHold(parts, opened, applied);
    this.writes = new Writes(parts, proposals, applied, copy, logWriter::writesInFlight);
    this.replicas =
        new ReplicaChecks(parts, applier, snapshots, proposals, how -> views().diverged(how));
    this.identity = new MemberIdentity(parts);
    this.foreignGroups = new ForeignGroups(parts, identity);
    this.fencing =
        new Fencing(
            parts,
            opened.metadata(),
            () -> calls.exclude(Rejections.notLeader(parts)),
            failureSink);
    this.handshake = new StartupHandshake(parts, identity, foreignGroups, fencing::claimedBy);
    parts.alarms().watch(new IdentityAlarms(parts, handshake)::check);
    this.reports = new StateReports(parts);
    this.health =
        new MemberMonitor(
            parts,
            proposals,
            handshake::trouble,
            logWriter::writeNanos,
            List.of(proposals::look, logWriter::look, applier::look));
    this.notices = newNotices();
    this.gate = MemberGate.of(parts, calls.reads(), applier);
    this.reads = new ReadRouter(parts, calls.reads(), applier, gate);
    this.effects = newEffects();
    this.views = newViews();
    this.skips = new EntrySkipCalls(parts, opened.state().skips(), () -> stuck);
    this.membership =
        new MembershipRequests(parts, health.contacts()::candidates, identity::reachesOthers);
    this.removal = new RemovalWatch(parts, calls::exclude);
    this.bootstrap = new BootstrapCalls(parts);
    this.hosted = new HostedMember(parts, health, replicas, views, removal);
    this.turns =
        new TurnSequence(
            identity,
            effects,
            handshake,
            writes,
            calls.memberPolls(),
            hosted,
            membership,
            removal,
            room);
    WritePath path = new WritePath(proposals, applier, snapshots);
    this.receiver =
        new MessageReceiver(
            parts,
            path,
            handshake,
            identity,
            health.contacts(),
            notices,
            hosted,
            reads,
            skips,
            membership,
            calls.admin(),
            status);
    connectStages(path);
  }

  /** Adds the links that lead back to earlier stages, which no constructor can be given. */
  private void connectStages(WritePath path) {
    host.connect(turns::endTurn);
    host.watch(List.of(this::renewLeaseDemand, stateLimit::look, health::check, views::refresh));
    logWriter.connect(writes.router()::release);
    applier.connect(
        new ApplyResults(
            parts,
            path,
            writes.evaluation(),
            replicas,
            writes.time()::nowMs,
            this::stateMachineFailed,
            failureSink));
  }

  private EventHistory newHistory() {
    return new EventHistory(
        options.getNodeId(), opened.storage().events(), calls.shared().budgets().events());
  }

  private MemberContext newContext(StateFeatures features, Probe probe) {
    PeerCalls peers =
        new PeerCalls(
            scheduler,
            TimeUnit.MILLISECONDS.toNanos(options.getApplyTimeoutMs()),
            TimeUnit.MILLISECONDS.toNanos(2 * options.getHeartbeatIntervalMs()));
    return new MemberContext(
        options,
        scheduler,
        opened.storage(),
        new StateMachineCalls(unvalidated, scheduler::nanoTime),
        features,
        new CallContext(opened.context(), VertxScheduler.vitalsOf(scheduler)),
        core,
        host,
        peers,
        new MemberAddresses(options, scheduler, core, peers),
        new BootstrapRequest(
            options.getNodeId(), "group", opened.storage().bootstrapFile(), scheduler),
        events,
        new Alarms(options, scheduler, events, calls.shared().isHosted()),
        failureSink,
        probe,
        calls.shared());
  }

  private EffectExecutor newEffects() {
    return new EffectExecutor(
        parts,
        logWriter,
        logReader,
        opened.state().skips(),
        applier,
        reads,
        snapshots,
        notices,
        calls.feeds(),
        this::serves,
        this::discovered);
  }

  private ViewPublisher newViews() {
    return new ViewPublisher(
        parts,
        identity,
        writes.versions()::hasOlderFormat,
        copy::isReadOnly,
        writes.time()::isAwaited,
        () -> applier.isRecovered(),
        snapshots::replicaBytes);
  }

  private MemberNotices newNotices() {
    return new MemberNotices(
        parts, applier, writes.time(), copy, writes.router(), transfers, calls.readiness(), health);
  }

  RaftCore core() {
    return core;
  }

  /** Runs a step of the consensus core in the current turn. */
  void step(Consumer<RaftCore> step) {
    host.step(step);
  }

  void fail(Throwable cause) {
    failureSink.accept(cause);
  }

  /** Returns the group's identity, or 0 if it is unknown; may be called on any thread. */
  long groupIdentity() {
    return identity.origin().groupId();
  }

  /** See {@link StartupHandshake#done} and {@link BootstrapCalls#started}. */
  Future<Void> introduced() {
    return handshake.done().compose(done -> bootstrap.started());
  }

  void start(Transport.Endpoint endpoint) {
    core.troubles(
        new JoinTroubles(
            health.contacts(), this::obstacleToJoining, new PeerFailures(this::askStatus)));
    parts.peers().bind(endpoint);
    writes.start();
    replicas.start();
    parts.addresses().start(Relocation.listed(parts, opened));
    // A host decides for its replicas, and a transport without connections dials nothing.
    boolean dials = !parts.shared().isHosted() && endpoint.redialNanos() > 0;
    copy.start(dials && Relocation.check(parts, opened));
    identity.start();
    calls.memberPolls().attach(parts, hosted::located);
    hosted.start(this::mayQuiesce);
    host.start();
    handshake.start();
    removal.start();
    room.start();
    opened.storage().failureHandler(this::storageFailed);
    stateLimit.start();
    events.publish(
        RaftEventType.STARTED,
        null,
        "log " + core.log().firstIndex() + ".." + core.log().lastIndex());
    if (core.eligibility().isDamaged()) {
      events.publish(RaftEventType.DAMAGE_FOUND, null, opened.log().health().detail());
    }
    fencing.start();
    shortenRecordedPromise();
    health.start();
    snapshots.start();
    if (opened.toLoad() != null) {
      applier.restore(opened.toLoad().manifest().lastIndex());
    } else {
      applier.askWakeTime();
      applier.commit(opened.commitIndex());
    }
    bootstrap.start();
  }

  private String obstacleToJoining(String nodeId) {
    String foreign = foreignGroups.obstacle(nodeId);
    return foreign == null ? writes.versions().obstacle(nodeId) : foreign;
  }

  /** Records a shorter election timeout once the promises made with the longer one have ended. */
  private void shortenRecordedPromise() {
    long recorded = opened.metadata().promiseNanos();
    long promise = TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
    if (promise < recorded) {
      promiseTimer =
          scheduler.schedule(
              recorded,
              () -> opened.metadata().promiseNanos(promise).onFailure(this::storageFailed));
    }
  }

  private void discovered(long group) {
    opened.metadata().existingGroup(group).onFailure(this::storageFailed);
  }

  /** Rejects the write whose handler is running, because the member is about to fail for it. */
  void outOfMemory() {
    writes.evaluation().rejectEvaluating();
  }

  /**
   * Stops the member permanently; its status remains available.
   *
   * @param why the event to publish, which distinguishes a close from a failure
   * @param cause a description of the cause
   * @param answer the exception with which to fail pending snapshot and replica calls
   */
  void end(RaftEventType why, String cause, RaftException answer) {
    if (stuck != null) {
      stuck.stop();
    }
    if (promiseTimer != null) {
      promiseTimer.cancel();
    }
    if (why == RaftEventType.STOPPED && stuck == null) {
      replicas.recordReplies();
    }
    if (gate != null) {
      gate.close();
    }
    host.stop();
    hosted.stop();
    writes.stop();
    health.stop();
    logWriter.stop();
    logReader.stop();
    applier.stop();
    stateLimit.stop();
    unvalidated.stop();
    replicas.stop(answer);
    snapshots.stop(answer);
    transfers.stop();
    effects.stop();
    handshake.stop();
    parts.addresses().stop();
    bootstrap.stop(answer);
    membership.stop();
    removal.stop();
    parts.peers().close();
    views.end(why == RaftEventType.FAULT, cause);
    events.publish(why, null, cause);
    history.stop();
  }

  /**
   * Returns a future that completes, on any thread, when no state machine call is in flight. Call
   * after {@link #end}.
   */
  Future<Void> lastCall() {
    Promise<Void> ended = Promise.promise();
    parts
        .stateMachineContext()
        .call(
            () -> {
              Future<?> applied = parts.stateMachine().applied();
              if (applied == null) {
                ended.complete();
              } else {
                applied.onComplete(done -> ended.complete());
              }
            });
    return ended.future();
  }

  void describe(RaftStatus target) {
    long now = scheduler.nanoTime();
    StatusBuilder.addCore(target, core, notices.roleSince(), now);
    health.describe(target, now);
    reports.describe(target);
    writes.describe(target);
    target.setAlarms(parts.alarms().describe(now));
    stateLimit.describe(target.getProcess());
    copy.describe(target);
    replicas.describe(target).setEffectiveApplicationVersion(effectiveVersion());
    boolean damaged = core.eligibility().isDamaged();
    target
        .setAppliedIndex(applier.appliedIndex())
        .setFormatVersion(parts.stateMachine().formatVersion())
        .setEffectiveFormatVersion(applier.sessions().versions().effectiveFormat())
        .setRecovering(!applier.isRecovered())
        .setMembers(CurrentMembers.of(options, core))
        .setLearners(List.copyOf(core.configuration().learners()))
        .setMembersIndex(core.log().memberships().committedIndex(core.commitIndex()))
        .setSnapshots(snapshots.describe(now))
        .setRoleCause(notices.roleCause())
        .setLeaderChanging(notices.isLeaderChanging(now))
        .setDamage(damaged ? opened.log().health().detail() : null)
        .setGroupIdentity(Origin.text(identity.origin().groupId()))
        .setIncarnation(Origin.text(identity.origin().incarnation()))
        .setStorageShortage(room.shortage())
        .setWitness(room.describe())
        .setStages(
            List.of(
                writes.router().describe(),
                logWriter.describe(core.eligibility().oldestWriteAge(now)),
                applier.describe(now)))
        .setReadsInFlight(calls.reads().inFlight())
        .setCommandsApplied(applier.commandsApplied())
        .setRecentEvents(history.recent())
        .setWritesInFlight(logWriter.writesInFlight());
    if (stuck != null) {
      StuckEntry entry = stuck.entry();
      target.setStuckIndex(entry.index()).setStuckTerm(entry.term()).setStuckBytes(entry.bytes());
    }
  }

  // --- requests ---------------------------------------------------------------------------------

  void propose(List<Proposal> batch) {
    hosted.called();
    writes.router().offer(batch);
  }

  void read(List<Read> batch) {
    hosted.called();
    reads.route(batch);
  }

  MessageReceiver receiver() {
    return receiver;
  }

  /** See {@link CopyHold#notice}. */
  String notice(String ofState) {
    return copy.notice(ofState);
  }

  String alarmText(String code) {
    return parts.alarms().textOf(code);
  }

  /** See {@link Transport.Receiver#mayDial}; may be called on any thread. */
  boolean mayDial(PeerAddress listed) {
    return parts.addresses().mayDial(listed);
  }

  Future<SnapshotResult> snapshot() {
    return snapshots.save();
  }

  Future<Backup> backup(Executor reader) {
    return snapshots.backup(reader);
  }

  Future<Void> transferLeadership(String target) {
    return transfers.request(target);
  }

  /** Transfers the leadership without waiting for workers, which a stop has drained already. */
  Future<Void> transferAtOnce() {
    return transfers.begin(null);
  }

  void readOnlyChanged(boolean readOnly) {
    String cause = readOnly ? "writes are rejected" : "writes are accepted";
    events.publish(
        events
            .event(RaftEventType.READ_ONLY_CHANGED, null, cause)
            .setDetails(new JsonObject().put("readOnly", readOnly)));
  }

  Future<Boolean> bootstrap() {
    return bootstrap.run();
  }

  Future<Void> triggerElection() {
    return new ElectionCalls(parts, transfers).trigger();
  }

  Future<JsonObject> administer(String peer, JsonObject request) {
    return AdminRequests.send(parts, peer, request);
  }

  Future<Integer> finalizeUpgrade() {
    if (!core.isLeader() && core.leaderId() != null) {
      return AdminRequests.finalizeUpgrade(parts, core.leaderId());
    }
    Future<Integer> finalized = writes.finalizer().run();
    if (!finalized.isComplete()) {
      hosted.wake(WakeCause.COMMAND);
    }
    return finalized;
  }

  /** Applies options that have changed at runtime. */
  void optionsChanged() {
    long nanos = TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
    host.step(raft -> raft.leadership().changeElectionTimeout(nanos, scheduler.nanoTime()));
    snapshots.optionsChanged();
  }

  Future<Void> skipEntry(long index, long term) {
    return skips.ask(index, term);
  }

  ReplicaChecks replicas() {
    return replicas;
  }

  MembershipRequests membership() {
    core.quiescence().refreshContacts(scheduler.nanoTime());
    return membership;
  }

  /** Returns whether the member is running, is waiting to be added, or has been removed. */
  NodeState state() {
    return removal.state();
  }

  Future<RaftStatus> askStatus(String peer) {
    return parts
        .peers()
        .status(peer, options.getElectionTimeoutMs())
        .map(reply -> new RaftStatus(new JsonObject(Buffer.buffer(reply.json()))))
        .onSuccess(told -> history.heard(told.getRecentEvents()));
  }

  /** Returns the group's events that are known to this member. */
  List<RaftEvent> history() {
    return history.all();
  }

  /** Returns the leader's id, or null if it is unknown; may be called on any thread. */
  String leaderId() {
    return notices.leaderId();
  }

  /** Records that the application relies on the lease; may be called on any thread. */
  void useLease() {
    if (!isLeaseAskedFor) {
      isLeaseAskedFor = true;
      scheduler.execute(() -> host.step(raft -> raft.leadership().useLease(scheduler.nanoTime())));
    }
  }

  private void renewLeaseDemand() {
    isLeaseAskedFor = false;
    if (gate != null) {
      gate.timerFired();
    }
  }

  /** Returns the gate for reads on other threads, or null; may be called on any thread. */
  ReadGate gate() {
    return gate;
  }

  /** Returns the current lease state; may be called on any thread. */
  LeaseState lease() {
    // Check the clock first, so that the lease is at least as recent as that check.
    boolean isSteady = host.isClockSteady();
    LeaseState lease = effects.lease();
    return isSteady ? lease : new LeaseState(LeaseState.Kind.EXPIRED, lease.term(), 0);
  }

  /** Returns the entry at which the state machine has failed, or null. */
  StuckEntry stuckEntry() {
    return stuck == null ? null : stuck.entry();
  }

  // --- shutdown ---------------------------------------------------------------------------------

  /** Announces the shutdown to the peers, and stops this member from becoming leader. */
  void leave() {
    host.step(raft -> raft.leadership().leave());
    // Peers read only the request id, and a host closes thousands of replicas at once.
    JsonObject last = parts.shared().isHosted() ? new JsonObject() : status.get().toJson();
    byte[] farewell = last.toBuffer().getBytes();
    for (Member other : CurrentMembers.of(options, core)) {
      if (!other.getNodeId().equals(options.getNodeId())) {
        parts.peers().send(other.getNodeId(), new StatusReply(MessageReceiver.FAREWELL, farewell));
      }
    }
  }

  /** Returns whether no command, read or log write is in flight. */
  boolean isIdle() {
    return proposals.inFlight() == 0
        && calls.reads().inFlight() == 0
        && logWriter.writesInFlight() == 0;
  }

  ForwardDrain newForwardDrain() {
    return new ForwardDrain(parts, health.contacts()::isResponsive);
  }

  private boolean mayQuiesce() {
    return stuck == null
        && writes.isIdle()
        && core.appliedIndex() >= core.commitIndex()
        && !applier.isLoading()
        && !core.eligibility().isIsolated()
        && core.snapshots().gapEnd() == 0;
  }

  /** Returns whether commands in flight can still be committed, as far as this member knows. */
  boolean canCommit() {
    return !isCutOff() && core.leadership().canCommit(scheduler.nanoTime());
  }

  /** Returns whether there are peers and the transport reports all of them as unreachable. */
  boolean isCutOff() {
    List<Member> members = CurrentMembers.of(options, core);
    return members.size() > 1
        && members.stream()
            .map(Member::getNodeId)
            .allMatch(
                id ->
                    id.equals(options.getNodeId()) || parts.peers().endpoint().trouble(id) != null);
  }

  // --- wiring -----------------------------------------------------------------------------------

  private void storageFailed(Throwable cause) {
    parts.storageFailed(cause);
  }

  private int effectiveVersion() {
    return applier.sessions().versions().effective();
  }

  private boolean serves() {
    return stuck == null;
  }

  private void stateMachineFailed(StuckEntry where, Throwable cause) {
    stuck =
        new StuckMember(
            parts,
            transfers,
            opened.state().skips(),
            where,
            writes.time()::nowMs,
            failureSink::news);
    writes.stop();
    RaftException failure = failureSink.stuck(where, cause);
    replicas.stop(failure);
    snapshots.stateLost(failure);
    events.publish(RaftEventType.FAULT, null, where.detail());
    views.stuck(where.detail());
    hosted.wake(WakeCause.FAULT);
    stuck.start();
  }

  private ViewPublisher views() {
    return views;
  }
}
