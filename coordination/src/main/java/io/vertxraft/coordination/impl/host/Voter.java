package io.vertxraft.coordination.impl.host;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.state.CoordinationStateMachine;
import io.vertxraft.grpc.ClientLimits;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.member.MemberAssembly;
import java.util.function.Supplier;

/** A voter inside an application's process, and the options that every voter needs. */
public final class Voter {
  private static final int EVENT_LOOPS = 2;

  private final Promise<RaftNode> started = Promise.promise();
  private final MemberAssembly member;
  private final StopSequence sequence;

  /** Starts the voter that validated options name, on threads of its own. */
  Voter(CoordinationOptions options) {
    RaftOptions raft = raftOptions(options);
    Vertx vertx = PrivateVertx.create(EVENT_LOOPS);
    Context context = Contexts.newEventLoop(vertx);
    member =
        new MemberAssembly(
            context, MemberKind.VOTER, raft, transportOptions(options.getTransport(), raft));
    sequence = StopSequence.closing(vertx);
    context.runOnContext(
        ignored ->
            CallerFutures.guarded(() -> start(context, options, raft))
                .map(done -> member.node())
                .onComplete(started::tryComplete, started::tryFail));
  }

  private Future<Void> start(Context context, CoordinationOptions options, RaftOptions raft) {
    member.open(storageOptions(options));
    Supplier<Future<Void>> start = () -> member.startNode(stateMachine(raft));
    return options.getConsole() == null
        ? start.get()
        : VoterConsole.serve(context, member, options.getConsole(), start);
  }

  /** Creates the state machine for one life of a voter. */
  public static StateMachine stateMachine(RaftOptions options) {
    return new CoordinationStateMachine(options.getElectionTimeoutMs());
  }

  /** Returns a copy with what every voter needs: a full session table must not end a session. */
  public static RaftOptions raftOptions(RaftOptions options) {
    RaftOptions copy = new RaftOptions(options);
    copy.getSessions().setOverflowPolicy(OverflowPolicy.REJECT);
    return copy;
  }

  /** Returns the options of the voter that the coordination options name. */
  public static RaftOptions raftOptions(CoordinationOptions options) {
    return raftOptions(options.getRaft())
        .setNodeId(options.getVoterId())
        .setMembers(options.getMembers());
  }

  /** Returns a copy that serves clients, by default as many as there may be sessions. */
  public static GrpcTransportOptions transportOptions(
      GrpcTransportOptions options, RaftOptions raft) {
    GrpcTransportOptions copy = new GrpcTransportOptions(options).setServeClients(true);
    ClientLimits limits = new ClientLimits(copy.getClientLimits());
    if (limits.getStreamsMax() == ClientLimits.DEFAULT_STREAMS_MAX) {
      limits.setStreamsMax(limits.getStreamsMax() + raft.getSessions().getCountMax());
    }
    return copy.setClientLimits(limits);
  }

  /** Returns the storage options with the voter's directory. */
  public static LevelDbOptions storageOptions(CoordinationOptions options) {
    LevelDbOptions copy = new LevelDbOptions(options.getStorage());
    return options.getDirectory() == null ? copy : copy.setDirectory(options.getDirectory());
  }

  /**
   * Returns the channel options, with the members, the group's ids and {@code certs} unless they
   * have their own. A client cannot fall back to plain text, so it takes no {@code certs} from a
   * transport whose TLS is optional.
   */
  public static GrpcClientChannelOptions channelOptions(CoordinationOptions options) {
    GrpcClientChannelOptions copy = new GrpcClientChannelOptions(options.getClient());
    if (copy.getMembers().isEmpty()) {
      copy.setMembers(options.getMembers());
    }
    if (copy.getCerts() == null && !options.getTransport().isTlsOptional()) {
      copy.setCerts(options.getTransport().getCerts());
    }
    if (RaftOptions.DEFAULT_CLUSTER_ID.equals(copy.getClusterId())) {
      copy.setClusterId(options.getRaft().getClusterId());
    }
    if (RaftOptions.DEFAULT_GROUP_ID.equals(copy.getGroupId())) {
      copy.setGroupId(options.getRaft().getGroupId());
    }
    return copy;
  }

  /** Completes when the node runs, possibly before the group has a leader. */
  Future<RaftNode> started() {
    return started.future();
  }

  /** Stops the node, which first transfers its leadership, and then its threads. Never fails. */
  Future<Void> close() {
    return sequence.run().andThen(closed -> started.tryFail("the voter is closed"));
  }

  /** Reports that the node is not ready, and transfers its leadership. */
  Future<Void> withdraw() {
    return sequence.withdraw();
  }
}
