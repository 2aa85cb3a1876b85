package io.vertxraft.runtime.node;

import static io.vertxraft.impl.context.CallerFutures.onContext;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Backup;
import io.vertxraft.Command;
import io.vertxraft.CommandFate;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.LeaderLease;
import io.vertxraft.LeaderTask;
import io.vertxraft.LogRecord;
import io.vertxraft.Member;
import io.vertxraft.MemberAdmin;
import io.vertxraft.Membership;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.NodeState;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftSession;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.StateUpdate;
import io.vertxraft.WatchUpdate;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.client.BoundedCommands;
import io.vertxraft.impl.client.ClientSession;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.impl.client.Replies;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.purge.Purgeable;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.GroupMember;
import io.vertxraft.runtime.NodeCalls;
import io.vertxraft.runtime.Subsystems;
import io.vertxraft.runtime.admin.AdminRequests;
import io.vertxraft.runtime.admin.RuntimeOptions;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.command.BacklogReport;
import io.vertxraft.runtime.command.CommandStreamImpl;
import io.vertxraft.runtime.context.StateFeatures;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.events.StatusBuilder;
import io.vertxraft.runtime.feed.ChangeFeed;
import io.vertxraft.runtime.feed.LogRecords;
import io.vertxraft.runtime.hosting.HostServices;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Implements the node API by moving each call from the caller's context to the node's, where a
 * {@link NodeLifecycle} runs the member. It depends on neither Vert.x contexts nor real time, so
 * the simulator runs the same code.
 */
public final class NodeRuntime
    implements RaftNode, BoundedCommands, CallObservers.Source, Purgeable {
  private final StateMachine stateMachine;
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final NodeCalls calls;
  private final NodeLifecycle life;
  private final ClientRequests clientRequests;
  private final LocalSender sender;
  private final LeaderTasks leaderTasks;
  private final ReplicaControl control;

  /**
   * Creates a node that is not started.
   *
   * @param options the options, which are validated and copied
   * @param stateMachine the application's state machine
   * @param stateMachineContext the context on which the state machine runs
   * @param storage the durable storage
   * @param transport the transport to the other members
   * @param scheduler the clock and the node's serial context
   * @param probe the hook for tests; {@link Probe#NONE} in production
   */
  public NodeRuntime(
      RaftOptions options,
      StateMachine stateMachine,
      StateMachineContext stateMachineContext,
      RaftStorage storage,
      Transport transport,
      RaftScheduler scheduler,
      Probe probe) {
    this(
        options,
        stateMachine,
        stateMachineContext,
        storage,
        transport,
        scheduler,
        probe,
        HostServices.NONE);
  }

  /** Creates a replica of a host, which is not started. */
  public NodeRuntime(
      RaftOptions options,
      StateMachine stateMachine,
      StateMachineContext stateMachineContext,
      RaftStorage storage,
      Transport transport,
      RaftScheduler scheduler,
      Probe probe,
      HostServices shared) {
    this.options = new RaftOptions(options).validate();
    this.scheduler = scheduler;
    this.calls =
        new NodeCalls(
            scheduler,
            this.options,
            probe,
            shared,
            batch -> member().propose(batch),
            batch -> member().read(batch));
    this.life =
        new NodeLifecycle(
            this.options,
            Objects.requireNonNull(stateMachine, "stateMachine"),
            stateMachineContext,
            Objects.requireNonNull(storage, "storage"),
            Objects.requireNonNull(transport, "transport"),
            scheduler,
            probe,
            calls,
            this::serve);
    calls.admin(request -> AdminRequests.execute(this, this::checkSettings, request));
    requireValidVersion(stateMachine);
    if (shared.isHosted() && features().isWitness()) {
      throw new IllegalArgumentException(
          format(
              "the state machine of group '%s' is StateMachine.witness(), but hosts support no witnesses: return one with a state",
              options.getGroupId()));
    }
    this.stateMachine = stateMachine;
    calls
        .proposals()
        .validator(Objects.requireNonNull(stateMachine.commandValidator(), "commandValidator"));
    this.clientRequests = new ClientRequests(this.options, scheduler, calls);
    this.sender = new LocalSender(clientRequests, this::member, this.options.getCommandBytesMax());
    this.leaderTasks = new LeaderTasks(this.options, scheduler, calls.readiness());
    this.control = new ReplicaControl(scheduler, life);
  }

  /** Returns the operations that only a host needs. */
  public ReplicaControl control() {
    return control;
  }

  /** Returns the gate for reads on their callers' threads, or null; thread-safe. */
  public ReadGate gate() {
    return sender.gate();
  }

  /** Returns the state machine, for a host that reads an internal group. */
  public StateMachine stateMachine() {
    return stateMachine;
  }

  /** Returns what the state machine offers beyond its public interface. */
  public StateFeatures features() {
    return life.features();
  }

  /** Returns the {@linkplain ObservedState#notice notice} of the member's status, or null. */
  public String notice() {
    String ofState = features().observed().notice();
    GroupMember running = member();
    return running == null ? ofState : running.systems().identity().copy().notice(ofState);
  }

  /** Returns the text of an alarm that concerns no peer, or null; may be called on any thread. */
  public String alarmText(String code) {
    GroupMember running = member();
    return running == null ? null : running.parts().alarms().textOf(code);
  }

  /** Returns the backlog that this leader reports, or null; may be called on any thread. */
  public BacklogReport backlog() {
    return calls.proposals().backlog();
  }

  private static void requireValidVersion(StateMachine stateMachine) {
    int version = stateMachine.applicationVersion();
    if (version < 0 || version > StateMachine.APPLICATION_VERSION_MAX) {
      throw new IllegalArgumentException(
          format(
              "the state machine's applicationVersion is %d: return 0 to %d",
              version, StateMachine.APPLICATION_VERSION_MAX));
    }
    int formatVersion = stateMachine.formatVersion();
    if (formatVersion < 0 || formatVersion > StateMachine.FORMAT_VERSION_MAX) {
      throw new IllegalArgumentException(
          format(
              "the state machine's formatVersion is %d: return 0 to %d",
              formatVersion, StateMachine.FORMAT_VERSION_MAX));
    }
  }

  private Subsystems systems() {
    return member().systems();
  }

  private GroupMember member() {
    return life.member();
  }

  // --- for observers on the node's context ------------------------------------------------------

  /** Returns the consensus core, or null before the node has started. */
  public RaftCore core() {
    return member() == null ? null : member().core();
  }

  /** Returns the node's context, on which {@link #core()} may be used; thread-safe. */
  public RaftScheduler scheduler() {
    return scheduler;
  }

  /** Returns the number of commands that were accepted and are still in flight. */
  public int proposalsInFlight() {
    return calls.proposals().inFlight();
  }

  /** Returns whether the node has failed permanently. */
  public boolean hasFailed() {
    return life.state() == NodeState.FAILED;
  }

  /** Returns whether the node has been closed. */
  public boolean hasStopped() {
    return life.state() == NodeState.STOPPED;
  }

  /** Returns the entry at which the state machine has failed, or null. */
  public StuckEntry stuckEntry() {
    return member() == null ? null : systems().admin().stuckEntry();
  }

  /** Returns whether the node has failed or {@link #close} was called. */
  public boolean hasEnded() {
    return life.hasEnded();
  }

  /** Returns the lease state without marking the lease as used. */
  public LeaderLease lease() {
    return member() == null
        ? new LeaderLease()
        : StatusBuilder.lease(systems().reads().lease(), scheduler.nanoTime());
  }

  // --- the API ----------------------------------------------------------------------------------

  @Override
  public String nodeId() {
    return options.getNodeId();
  }

  @Override
  public Future<Void> start() {
    return onContext(scheduler, life::start);
  }

  @Override
  public Future<Void> whenReady() {
    return onContext(scheduler, calls.readiness()::future);
  }

  @Override
  public Future<Buffer> apply(Buffer command) {
    return clientRequests.apply(command, 0, 0);
  }

  @Override
  public Future<Buffer> apply(Buffer command, ApplyOptions applyOptions) {
    return clientRequests.apply(
        command, applyOptions.getTimeoutMs(), applyOptions.getExpectedTerm());
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands) {
    return applyAll(commands, new ApplyOptions());
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands, ApplyOptions applyOptions) {
    ClientRequest request =
        ClientRequest.commands(
            true, 0, 0, 0, applyOptions.getTimeoutMs(), JoinedBuffers.of(commands));
    return clientRequests
        .execute(request.inTerm(applyOptions.getExpectedTerm()))
        .map(JoinedBuffers::split);
  }

  @Override
  public Future<CommandFate> resolve(long term, long index) {
    return clientRequests
        .execute(ClientRequest.resolve(term, index, 0))
        .map(name -> CommandFate.valueOf(name.toString()));
  }

  @Override
  public Future<RaftSession> session(SessionOptions sessionOptions) {
    SessionOptions valid = new SessionOptions(sessionOptions).validate();
    return onContext(
        scheduler,
        () -> ClientSession.open(scheduler, sender, valid, calls.questions()).map(this::adopt));
  }

  /** Returns {@link RaftOptions#getCommandBytesMax} without copying the options. */
  public int commandBytesMax() {
    return sender.commandBytesMax();
  }

  @Override
  public RaftClient client(SessionOptions sessionOptions) {
    NetworkClient client = new NetworkClient(scheduler, sessionOptions, sender, this::adopt);
    scheduler.execute(() -> calls.add(client));
    if (scheduler instanceof VertxScheduler) {
      CloseHook.addToCallingVerticle(
          CloseHook.finishingCalls(client::close, client::abandon, client.ended()), client.ended());
    }
    return client;
  }

  @Override
  public LeaderTask whileLeader(
      Function<Long, Deployable> verticleOfTerm, DeploymentOptions deploymentOptions) {
    return leaderTasks.add(verticleOfTerm, deploymentOptions);
  }

  private RaftSession adopt(ClientSession session) {
    calls.add(session);
    if (hasEnded()) {
      session.abandon(options.getNodeId() + " no longer serves requests");
    }
    return session;
  }

  @Override
  public Future<ClientReply> serve(ClientRequest request) {
    long group = groupIdentity();
    if (request.group() != 0 && request.group() != group) {
      return CallerFutures.bind(
          scheduler, Future.succeededFuture(otherGroup(request.group(), group)));
    }
    CallStages stages = CallStages.begin(scheduler);
    return clientRequests
        .execute(request, stages, gate())
        .transform(
            done ->
                Future.succeededFuture(
                    (done.succeeded()
                            ? Replies.ok(leaderId(), done.result(), stages)
                            : Replies.failed(leaderId(), done.cause(), stages))
                        .ofGroup(groupIdentity())));
  }

  /** A member without an identity refuses too, because it may be about to get another one. */
  private ClientReply otherGroup(long wanted, long own) {
    String text =
        own == 0
            ? format(
                "the client has used group '%s' with identity %s, and %s does not know its own yet:"
                    + " retry, or correct the client's list of members",
                options.getGroupId(), Origin.text(wanted), options.getNodeId())
            : format(
                "the client has used another group '%s' (identity %s), this one has identity %s:"
                    + " correct the client's list of members",
                options.getGroupId(), Origin.text(wanted), Origin.text(own));
    return ClientReply.refused(text).ofGroup(own);
  }

  /** Returns the group's identity, or 0 if it is unknown; may be called on any thread. */
  private long groupIdentity() {
    GroupMember running = member();
    return running == null ? 0 : running.groupIdentity();
  }

  @Override
  public CallObservers callObservers() {
    return sender.callObservers();
  }

  /** Returns the leader's id, or null if it is unknown; may be called on any thread. */
  private String leaderId() {
    GroupMember running = member();
    return running == null ? null : running.leaderId();
  }

  @Override
  public CommandStream commandStream(CommandStreamOptions streamOptions) {
    return CommandStreamImpl.over(this, streamOptions);
  }

  @Override
  public void whenRoom(Runnable call) {
    calls.proposals().whenRoom(call);
  }

  @Override
  public Executor callerContext() {
    return Contexts.ofStream(scheduler);
  }

  /** Needs no sequencing, because commands submitted from one context keep their order. */
  @Override
  public InOrder inOrder(ApplyOptions each) {
    long timeoutMs = each.getTimeoutMs();
    long term = each.getExpectedTerm();
    return command -> clientRequests.apply(command, timeoutMs, term);
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query) {
    return calls.reads().offer(consistency, query);
  }

  @Override
  public LeaderLease leaderLease() {
    GroupMember running = member();
    if (running == null) {
      return new LeaderLease();
    }
    running.systems().reads().useLease();
    return StatusBuilder.lease(running.systems().reads().lease(), scheduler.nanoTime());
  }

  @Override
  public Future<Void> transferLeadership(String nodeId) {
    Objects.requireNonNull(nodeId, "nodeId");
    return whileRunning(
        Rejected.Reason.NOT_LEADER, () -> systems().admin().transfers().request(nodeId));
  }

  @Override
  public Future<Void> transferLeadership() {
    return whileRunning(
        Rejected.Reason.NOT_LEADER, () -> systems().admin().transfers().request(null));
  }

  @Override
  public MemberAdmin admin(String nodeId) {
    Objects.requireNonNull(nodeId, "nodeId");
    return new AdminRequests(
        request ->
            whileTakingPart(
                () -> {
                  if (nodeId.equals(nodeId())) {
                    return AdminRequests.execute(this, this::checkSettings, request);
                  }
                  return isMember(nodeId)
                      ? systems().admin().send(nodeId, request)
                      : Future.failedFuture(notMember(nodeId));
                }));
  }

  private IllegalArgumentException notMember(String nodeId) {
    return new IllegalArgumentException(
        format("'%s' is not a member of group '%s'", nodeId, options.getGroupId()));
  }

  @Override
  public Future<Boolean> bootstrap() {
    return whileTakingPart(() -> systems().admin().bootstrap().run());
  }

  @Override
  public Future<Void> triggerElection() {
    return whileRunning(() -> systems().admin().triggerElection());
  }

  @Override
  public RaftOptions options() {
    synchronized (options) {
      return new RaftOptions(options);
    }
  }

  @Override
  public Future<Void> reconfigure(JsonObject changes) {
    JsonObject copy = changes.copy();
    return whileRunning(
        () -> {
          synchronized (options) {
            RuntimeOptions.change(options, copy, calls.shared().isHosted());
          }
          member().optionsChanged();
          return Future.succeededFuture();
        });
  }

  /** Fails as {@link #reconfigure} would, but changes only a copy of the options. */
  private Future<Void> checkSettings(JsonObject changes) {
    return whileRunning(
        () -> {
          RuntimeOptions.change(options(), changes, calls.shared().isHosted());
          return Future.succeededFuture();
        });
  }

  @Override
  public Future<Void> setReadOnly(boolean readOnly) {
    // Not published when the entry is applied, because every replay of the log would repeat it.
    return submitReadOnly(readOnly)
        .onSuccess(
            done ->
                scheduler.execute(
                    () -> {
                      if (life.takesPart()) {
                        member().readOnlyChanged(readOnly);
                      }
                    }));
  }

  /**
   * Switches read-only mode without publishing an event. The simulator's plans use it, because the
   * event would change the traces of recorded seeds.
   */
  public Future<Void> submitReadOnly(boolean readOnly) {
    // Submitted like a command, so that it keeps its place among the caller's commands.
    return calls.proposals().offer(Envelope.readOnly(readOnly), 0, 0).mapEmpty();
  }

  @Override
  public Future<Map<String, String>> purge() {
    return beginPurge()
        .compose(index -> whileRunning(() -> systems().admin().purges().onAllMembers(index)));
  }

  /** Purges only this replica, for a host, which then scrubs the shared storage once. */
  public Future<Void> purgeReplica() {
    return beginPurge().compose(index -> whileRunning(() -> systems().snapshots().purge(index)));
  }

  /** Discards the group's cached replies, and returns the index of that entry. */
  private Future<Long> beginPurge() {
    return calls.proposals().offer(Envelope.purge(), 0, 0).map(index -> index.getLong(0));
  }

  @Override
  public Future<Integer> finalizeUpgrade() {
    return whileRunning(() -> member().finalizeUpgrade());
  }

  @Override
  public Future<SnapshotResult> snapshot() {
    return whileRunning(() -> systems().snapshots().save());
  }

  @Override
  public Future<Backup> backup(Consistency consistency) {
    Executor reader = callerContext();
    // Resolving a log position waits until a ReadIndex is applied, and needs no query.
    Future<?> current =
        consistency.getLevel() == Consistency.Level.LOCAL
            ? CallerFutures.bind(scheduler, Future.succeededFuture())
            : calls.reads().offer(new Read.Place(1, 1));
    return current.compose(applied -> whileRunning(() -> systems().snapshots().backup(reader)));
  }

  @Override
  public Future<List<ReplicaResult>> checkReplicas() {
    return whileRunning(() -> systems().replicas().check());
  }

  @Override
  public Future<String> repairReplica() {
    return whileRunning(() -> systems().replicas().repair(null));
  }

  @Override
  public Future<String> repairReplica(String sourceId) {
    Objects.requireNonNull(sourceId, "sourceId");
    return whileRunning(() -> systems().replicas().repair(sourceId));
  }

  @Override
  public Future<List<LogRecord>> readLog(long fromIndex, int entriesMax, int bytesMax) {
    return whileTakingPart(() -> calls.feeds().page(fromIndex, entriesMax, bytesMax))
        .map(LogRecords::of);
  }

  @Override
  public Future<Void> skipEntry(long index, long term) {
    return whileTakingPart(() -> systems().admin().skips().ask(index, term));
  }

  /** Runs a call that needs only the log, and so is allowed after the state machine has failed. */
  private <T> Future<T> whileTakingPart(Supplier<Future<T>> call) {
    return onContext(
        scheduler,
        () ->
            life.takesPart()
                ? call.get()
                : Future.failedFuture(
                    new Rejected(
                        Rejected.Reason.SHUTTING_DOWN, nodeId() + " is " + life.state(), null)));
  }

  private <T> Future<T> whileRunning(Supplier<Future<T>> call) {
    return whileRunning(Rejected.Reason.SHUTTING_DOWN, call);
  }

  private <T> Future<T> whileRunning(Rejected.Reason otherwise, Supplier<Future<T>> call) {
    return onContext(
        scheduler,
        () ->
            life.state() == NodeState.RUNNING
                ? call.get()
                : Future.failedFuture(
                    new Rejected(otherwise, nodeId() + " is " + life.state(), null)));
  }

  @Override
  public Future<RaftStatus> status() {
    return onContext(scheduler, () -> Future.succeededFuture(life.status()));
  }

  @Override
  public void advertise(String name, String value) {
    life.attributes().put(name, value);
  }

  @Override
  public Future<RaftStatus> memberStatus(String nodeId) {
    if (nodeId.equals(options.getNodeId())) {
      return status();
    }
    return onContext(
        scheduler,
        () ->
            !isMember(nodeId)
                ? Future.failedFuture(notMember(nodeId))
                : life.state() == NodeState.RUNNING
                    ? systems().health().askStatus(nodeId)
                    : Future.failedFuture(
                        new Unknown(
                            Unknown.Reason.NODE_STOPPED, nodeId() + " is " + life.state(), null)));
  }

  private boolean isMember(String id) {
    List<Member> members =
        member() == null ? options.getMembers() : CurrentMembers.of(options, member().core());
    return members.stream().anyMatch(member -> member.getNodeId().equals(id));
  }

  @Override
  public Future<Membership> membership() {
    return whileTakingPart(() -> member().membership().describe());
  }

  @Override
  public Future<MembershipReport> changeMembership(MembershipChange change) {
    return whileTakingPart(() -> member().membership().change(change));
  }

  @Override
  public Future<Void> cancelMembershipChange() {
    return whileTakingPart(() -> member().membership().cancel());
  }

  @Override
  public Future<List<RaftEvent>> history() {
    return onContext(
        scheduler,
        () ->
            Future.succeededFuture(
                member() == null ? List.of() : member().parts().events().history().all()));
  }

  @Override
  public ReadStream<RaftEvent> events() {
    return calls.events().subscribe(callerContext());
  }

  @Override
  public ReadStream<Command> committed(long fromIndex) {
    return ChangeFeed.committed(calls.feeds().open(), callerContext(), fromIndex);
  }

  @Override
  public ReadStream<StateUpdate> follow(Buffer query) {
    return ChangeFeed.follow(calls.feeds().open(), callerContext(), query);
  }

  @Override
  public ReadStream<WatchUpdate> watch(Buffer query) {
    return ChangeFeed.watch(calls.feeds().open(), callerContext(), query);
  }

  @Override
  public ReadStream<WatchUpdate> watch(Buffer query, long fromIndex) {
    return ChangeFeed.watch(calls.feeds().open(), callerContext(), query, fromIndex);
  }

  @Override
  public Future<Void> close() {
    return onContext(scheduler, () -> leaderTasks.close().compose(stopped -> life.close()));
  }

  /**
   * Returns whether a stop may transfer the leadership early. With a leader task it must wait for
   * {@link #close}, so that the task's verticle stops before its successor starts.
   */
  public boolean mayTransferEarly() {
    return !leaderTasks.hasTasks();
  }

  /** Completes when the node is closed. */
  Future<Void> closed() {
    return life.closed();
  }
}
