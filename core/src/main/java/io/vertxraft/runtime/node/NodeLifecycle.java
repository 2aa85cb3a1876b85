package io.vertxraft.runtime.node;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.net.PortGuard;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.runtime.FailureSink;
import io.vertxraft.runtime.GroupMember;
import io.vertxraft.runtime.NodeCalls;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.context.StateFeatures;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.events.StatusBuilder;
import io.vertxraft.runtime.peers.ConfirmedAddresses;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.recovery.MemberRecovery;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Manages a node's lifecycle: opens the resources that its member needs, runs the member, and
 * closes them in reverse order. Confined to the node's context, except for {@link #member()}.
 */
final class NodeLifecycle {
  private enum Stage {
    STARTING(NodeState.STARTING),
    RUNNING(NodeState.RUNNING),
    /** The state machine has failed, but the member still replicates and votes. */
    STUCK(NodeState.FAILED),
    FAILED(NodeState.FAILED),
    STOPPED(NodeState.STOPPED);

    private final NodeState state;

    Stage(NodeState state) {
      this.state = state;
    }
  }

  private static final Logger LOG = Logs.of(NodeLifecycle.class);

  private final RaftOptions options;
  private final StateMachine stateMachine;
  private final StateFeatures features;
  private final StateMachineContext stateMachineContext;
  private final RaftStorage storage;
  private final Transport transport;
  private final RaftScheduler scheduler;
  private final Probe probe;
  private final NodeCalls calls;
  private final Function<ClientRequest, Future<ClientReply>> clients;
  private final Vitals vitals;
  private final Consumer<Throwable> onLostTask = this::taskLost;
  private final Attributes attributes = new Attributes();
  private final Promise<Void> started = Promise.promise();
  private final Promise<Void> closed = Promise.promise();

  /** Completes when the node learns that its group has been destroyed. */
  private final Promise<Void> destroyed = Promise.promise();

  /** Completes when the latest attempt to start the member has ended. */
  private Future<Void> startEnded;

  private Stage stage = Stage.STARTING;
  private boolean startCalled;

  /** Whether the replica has never run, and so has no history to compare with its peers. */
  private boolean isNew;

  private boolean closing;
  private String failure;

  /** Whether a failure has been handled to its end, which a lack of memory can prevent. */
  private boolean isFailureHandled;

  private MemberRecovery recovery;
  private Transport.Endpoint endpoint;
  private volatile GroupMember member;

  /**
   * Creates the lifecycle of a node that is not started.
   *
   * @param calls the node's pending calls
   * @param clients serves remote clients
   */
  NodeLifecycle(
      RaftOptions options,
      StateMachine stateMachine,
      StateMachineContext stateMachineContext,
      RaftStorage storage,
      Transport transport,
      RaftScheduler scheduler,
      Probe probe,
      NodeCalls calls,
      Function<ClientRequest, Future<ClientReply>> clients) {
    this.options = options;
    this.stateMachine = stateMachine;
    this.features = StateFeatures.of(stateMachine);
    this.stateMachineContext = stateMachineContext;
    this.storage = storage;
    this.transport = transport;
    this.scheduler = scheduler;
    this.vitals = VertxScheduler.vitalsOf(scheduler);
    this.probe = probe;
    this.calls = calls;
    this.clients = clients;
  }

  StateFeatures features() {
    return features;
  }

  /** Returns the advertised attributes; may be called on any thread. */
  Attributes attributes() {
    return attributes;
  }

  /** Returns the member, or null before recovery has finished; may be called on any thread. */
  GroupMember member() {
    return member;
  }

  NodeState state() {
    return stage == Stage.STARTING && vitals.failure() != null ? NodeState.FAILED : stage.state;
  }

  /** Returns whether the member replicates and votes, even if its state machine has failed. */
  boolean takesPart() {
    return stage == Stage.RUNNING || stage == Stage.STUCK;
  }

  /** Returns whether the node has failed or {@link #close} was called. */
  boolean hasEnded() {
    return state() == NodeState.FAILED || closing;
  }

  // --- start ------------------------------------------------------------------------------------

  /** Starts the node; idempotent. The future completes when the member is running. */
  Future<Void> start() {
    if (stage == Stage.STOPPED || (closing && !startCalled)) {
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.SHUTTING_DOWN,
              options.getNodeId() + " is closed: create a new node",
              null));
    }
    if (!startCalled) {
      startCalled = true;
      open();
    }
    return started.future();
  }

  /** See {@link ReplicaControl#open}. */
  Future<Void> open(boolean hasNeverRun) {
    isNew = hasNeverRun;
    Future<Void> introduced = start();
    return startEnded == null
        ? introduced
        : startEnded.transform(ended -> takesPart() ? Future.succeededFuture() : introduced);
  }

  private GroupIdentity identity() {
    return new GroupIdentity(options.getClusterId(), options.getGroupId(), options.getNodeId());
  }

  private void open() {
    vitals.watch(onLostTask);
    stateMachineContext.whenLeaving(() -> scheduler.execute(this::close));
    recovery =
        new MemberRecovery(
            options, scheduler, storage, stateMachine, features, stateMachineContext);
    run(
        PortGuard.check(transport, CurrentMembers.self(options).getHost())
            .compose(allowed -> recovery.open(identity())));
  }

  private void run(Future<MemberRecovery.Opened> opening) {
    Promise<Void> attempt = Promise.promise();
    startEnded = attempt.future();
    opening
        .compose(this::join)
        .onComplete(done -> scheduler.execute(() -> opened(done.cause()).onComplete(attempt)));
  }

  private Future<Void> join(MemberRecovery.Opened opened) {
    Promise<Void> joined = Promise.promise();
    // Guarded, because a missing class would otherwise leave the future incomplete.
    scheduler.execute(() -> GuardedCalls.guarded(() -> createMember(opened)).onComplete(joined));
    return joined.future();
  }

  private Future<Void> createMember(MemberRecovery.Opened opened) {
    member =
        new GroupMember(
            options,
            scheduler,
            stateMachine,
            features,
            opened,
            calls,
            this::status,
            probe,
            new Failures());
    return transport
        .join(
            identity(),
            addresses(),
            CurrentMembers.resolver(options),
            scheduler,
            new Inbound(
                member,
                calls.shared().fate().servesClients()
                    ? clients
                    : request ->
                        Future.succeededFuture(ClientReply.refused("the group is internal"))))
        .map(
            newEndpoint -> {
              endpoint = newEndpoint;
              return null;
            });
  }

  /**
   * Replaces a member that has left a second group by an empty one, with the same state machine.
   */
  private void rejoin() {
    String why =
        format(
            "%s had bootstrapped a second group, which holds no command, and now rejoins the existing one",
            options.getNodeId());
    LOG.log(
        Logger.Level.WARNING,
        "group ''{0}'': {1}; request a bootstrap only for a new group",
        options.getGroupId(),
        why);
    Rejected interrupted = new Rejected(Rejected.Reason.NOT_LEADER, why + "; retry", null);
    stage = Stage.STARTING;
    member.end(RaftEventType.STOPPED, why, interrupted);
    calls.interrupt(interrupted);
    Transport.Endpoint left = endpoint;
    endpoint = null;
    Promise<Void> closedEndpoint = Promise.promise();
    left.close().onComplete(done -> scheduler.execute(closedEndpoint::complete));
    run(closedEndpoint.future().compose(done -> recovery.reopen(identity())));
  }

  private List<PeerAddress> addresses() {
    List<Member> members = new ArrayList<>(options.getMembers());
    Member self = CurrentMembers.self(options);
    members.removeIf(member -> member.getNodeId().equals(self.getNodeId()));
    members.add(self);
    return members.stream().map(ConfirmedAddresses::of).toList();
  }

  /** Starts the member, or releases the resources if opening has failed or the node was closed. */
  private Future<Void> opened(Throwable thrown) {
    Throwable cause = thrown == null ? vitals.failure() : thrown;
    if (stage == Stage.STOPPED) {
      String why = "node '" + options.getNodeId() + "' was closed during startup";
      return release()
          .onComplete(released -> started.tryFail(cause == null ? new VertxException(why) : cause));
    }
    if (cause != null) {
      Logger.Level level = started.future().isComplete() ? Logger.Level.ERROR : Logger.Level.DEBUG;
      LOG.log(level, "{0} cannot start: {1}", options.getNodeId(), cause);
      failure = cause.getMessage();
      stage = Stage.FAILED;
      calls.fail(new RaftException.Fatal("node could not start: " + failure, cause));
      isFailureHandled = true;
      return release().onComplete(released -> started.tryFail(cause));
    }
    stage = Stage.RUNNING;
    if (isNew) {
      member.core().handshake().skip();
    }
    member.start(endpoint);
    if (stage == Stage.RUNNING) {
      calls.open();
    }
    member.introduced().onComplete(done -> started.tryComplete());
    return Future.succeededFuture();
  }

  // --- failure ----------------------------------------------------------------------------------

  /** Handles the member's fatal failures, which stop this node but not the process. */
  private final class Failures implements FailureSink {
    /** Whether the member has been replaced, in which case its late failures are ignored. */
    private boolean isReplaced;

    @Override
    public void accept(Throwable cause) {
      if (!isReplaced && stage != Stage.STOPPED && stage != Stage.FAILED) {
        if (cause instanceof StorageException e && e.kind() == StorageException.Kind.WRONG_OWNER) {
          started.tryFail(cause);
        }
        endMember(cause);
      }
    }

    @Override
    public RaftException stuck(StuckEntry where, Throwable cause) {
      return fail(Stage.STUCK, where.detail(), cause);
    }

    @Override
    public void rejoin() {
      if (stage == Stage.RUNNING && !closing) {
        isReplaced = true;
        NodeLifecycle.this.rejoin();
      }
    }

    @Override
    public void destroyed() {
      if (takesPart()) {
        markDestroyed();
        calls.proposals().rejectAppended(Rejections.destroyed(options.getGroupId()));
        calls.shared().fate().destroyed(member.groupIdentity());
      }
    }

    @Override
    public void news(String what) {
      failure = what;
      LOG.log(
          Logger.Level.WARNING,
          "group ''{0}'' on node ''{1}'': {2}",
          options.getGroupId(),
          options.getNodeId(),
          what);
    }
  }

  /** Fails the node, because its context or its state machine's has lost a task. */
  private void taskLost(Throwable cause) {
    if (stage == Stage.STARTING) {
      // The attempt to start releases the resources when it ends.
      failure = describe(cause);
      calls.fail(new RaftException.Fatal("node could not start: " + failure, cause));
    } else if (stage != Stage.STOPPED && !isFailureHandled) {
      endMember(cause);
    }
    started.tryFail(cause);
  }

  private void endMember(Throwable cause) {
    if (OutOfMemory.in(cause) != null) {
      // The write whose handler is running would end the next leader too.
      member.systems().writes().evaluation().rejectEvaluating();
    }
    RaftException.Fatal fatal = fail(Stage.FAILED, describe(cause), cause);
    member.end(RaftEventType.FAULT, failure, fatal);
    isFailureHandled = true;
  }

  private static String describe(Throwable cause) {
    return cause instanceof OutOfMemoryError
        ? format(
            "a task of the member has ended with %s: restart the process with more memory (-Xmx);"
                + " acknowledged writes are safe",
            cause)
        : String.valueOf(cause.getMessage());
  }

  /** Marks the node as failed, and fails all calls. */
  private RaftException.Fatal fail(Stage next, String what, Throwable cause) {
    stage = next;
    failure = what;
    // A failure of the start is reported through its future, so it need not be logged as an error.
    Logger.Level level = started.future().failed() ? Logger.Level.DEBUG : Logger.Level.ERROR;
    if (!probe.failed(cause)) {
      LOG.log(
          level,
          () ->
              format(
                  "group '%s' on node '%s' has failed and no longer serves requests: %s",
                  options.getGroupId(), options.getNodeId(), failure),
          cause);
    }
    RaftException.Fatal fatal = new RaftException.Fatal("node failed: " + failure, cause);
    calls.fail(fatal);
    return fatal;
  }

  // --- shutdown ---------------------------------------------------------------------------------

  /** Closes the node; idempotent. */
  Future<Void> close() {
    if (!closing) {
      closing = true;
      OwnAttributes.announceStop(attributes::put);
      leave().onComplete(done -> shutDown());
    }
    return closed.future();
  }

  /** Rejects all further calls, and ends the reads and feeds, which would wait forever. */
  void markDestroyed() {
    if (destroyed.tryComplete()) {
      Rejected why = refuse();
      calls.reads().failAll(why);
      calls.exclude(why);
    }
  }

  /** Completes when the node learns that its group has been destroyed. */
  Future<Void> destroyed() {
    return destroyed.future();
  }

  /** Completes when the node is closed. */
  Future<Void> closed() {
    return closed.future();
  }

  /** Transfers leadership and waits for the calls in flight. Never fails. */
  private Future<Void> leave() {
    return stage == Stage.RUNNING && !destroyed.future().isComplete()
        ? new GracefulShutdown(member, this::refuse).begin()
        : Future.succeededFuture();
  }

  /** Rejects all new calls, so that their callers know that they had no effect. */
  private Rejected refuse() {
    Rejected refusal =
        destroyed.future().isComplete()
            ? Rejections.destroyed(options.getGroupId())
            : new Rejected(
                Rejected.Reason.SHUTTING_DOWN,
                options.getNodeId() + " is closed",
                member == null ? null : member.leaderId());
    calls.refuse(refusal);
    return refusal;
  }

  private void shutDown() {
    boolean starting = startCalled && stage == Stage.STARTING;
    boolean tookPart = takesPart();
    stage = Stage.STOPPED;
    vitals.unwatch(onLostTask);
    Rejected rejected = refuse();
    calls.closeAll(rejected);
    if (tookPart) {
      member.end(RaftEventType.STOPPED, "closed", rejected);
    }
    calls.end(rejected);
    // A node that is still starting releases its resources when the attempt ends.
    if (starting) {
      recovery.abandon(rejected);
    }
    Future<?> released = starting ? startEnded : release();
    released.onComplete(done -> closed.tryComplete());
  }

  /** Closes everything that was opened, in reverse order. */
  private Future<Void> release() {
    Future<Void> left = endpoint == null ? Future.succeededFuture() : endpoint.close();
    return left.transform(
            done -> recovery == null ? Future.succeededFuture() : recovery.release(this::lastCall))
        .otherwiseEmpty();
  }

  private Future<Void> lastCall() {
    return member == null ? Future.succeededFuture() : member.systems().state().lastCall();
  }

  // --- status -----------------------------------------------------------------------------------

  RaftStatus status() {
    RaftStatus status =
        StatusBuilder.identity(options, scheduler)
            .setState(
                stage == Stage.RUNNING ? member.systems().membership().removal().state() : state())
            .setFailure(failure)
            .setAttributes(attributes.all())
            .setProposalsInFlight(calls.proposals().inFlight())
            .setProposalBytesInFlight(calls.proposals().bytesInFlight());
    if (member != null) {
      member.describe(status);
    }
    if (stage != Stage.RUNNING) {
      // Do not report the last role of a member that is not running.
      status
          .setRole(RaftRole.FOLLOWER)
          .setLeaderId(null)
          .setLeaderReady(false)
          .setFollowers(List.of());
    }
    return status;
  }
}
