package io.vertxraft.tools.benchmark.peer;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A member of this project: gRPC, LevelDB, a Vert.x instance that all groups of a place share. */
public final class VertxRaftMember implements RaftMember {
  private static final long WAIT_SECONDS = 60;

  /** Where the load is made. */
  enum Caller {
    /** The member's event loop, as in a verticle that embeds the member. */
    IN_MEMBER,
    /** An event loop of its own: each command and each answer wakes a thread. */
    ELSEWHERE
  }

  /** A load sends one array again and again; no library is given a copy of it each time. */
  private static final class Wrapped {
    final byte[] bytes;
    final Buffer buffer;

    Wrapped(byte[] bytes) {
      this.bytes = bytes;
      this.buffer = Buffer.buffer(bytes);
    }
  }

  private volatile Wrapped wrapped = new Wrapped(new byte[0]);
  private final Context load;
  private final CountingStateMachine stateMachine;
  private final RaftNode node;

  /** The last known leadership state. Polling the status would burden the member. */
  private volatile boolean leads;

  private VertxRaftMember(Context load, RaftNode node, CountingStateMachine stateMachine) {
    this.load = load;
    this.node = node;
    this.stateMachine = stateMachine;
    node.events()
        .handler(
            event -> {
              switch (event.getType()) {
                case LEADER_READY -> leads = true;
                case ROLE_CHANGED -> leads = false;
                default -> {
                  // Other events do not affect leadership.
                }
              }
            });
    // It may have been elected before.
    RaftStatus status = await(node.status());
    leads = leads || (status.getRole() == RaftRole.LEADER && status.isLeaderReady());
  }

  /** Starts a member of each group and returns once they run. Blocks. */
  public static List<RaftMember> startAll(MemberSetup setup) throws Exception {
    GrpcTransportOptions options = new GrpcTransportOptions().setBindPort(setup.listenPort());
    return startAll(setup, vertx -> GrpcTransport.create(vertx, options), Caller.IN_MEMBER);
  }

  /** Starts the members with a given transport and caller context. */
  static List<RaftMember> startAll(
      MemberSetup setup, Function<Vertx, Transport> factory, Caller caller) throws Exception {
    if (!setup.synced()) {
      throw new UnsupportedOperationException("vertx-raft cannot disable fsync");
    }
    List<Member> members = new ArrayList<>();
    for (int port : setup.ports()) {
      members.add(new Member("n" + (members.size() + 1), MemberSetup.HOST, port));
    }
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(members.get(setup.self()).getNodeId())
            .setMembers(members)
            .setElectionTimeoutMs(MemberSetup.ELECTION_TIMEOUT_MS);
    SnapshotPlan snapshots = setup.snapshots();
    options.setSnapshots(CountingStateMachine.options(snapshots));
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(setup.directory().toString()));
    Transport transport = factory.apply(vertx);
    List<RaftMember> started = new ArrayList<>();
    for (int group = 1; group <= setup.groups(); group++) {
      CountingStateMachine stateMachine = new CountingStateMachine(snapshots);
      Home verticle =
          new Home(
              new RaftOptions(options).setGroupId("group-" + group),
              stateMachine,
              storage,
              transport);
      await(vertx.deployVerticle(verticle));
      // Outside an event loop, Vert.x assigns the next one.
      Context load =
          caller == Caller.IN_MEMBER ? verticle.ownContext() : vertx.getOrCreateContext();
      started.add(new VertxRaftMember(load, verticle.node(), stateMachine));
    }
    return started;
  }

  /** A member's verticle that exposes its context. */
  private static final class Home extends RaftVerticle {
    Home(RaftOptions options, StateMachine stateMachine, RaftStorage storage, Transport transport) {
      super(options, stateMachine, storage, transport);
    }

    Context ownContext() {
      return context;
    }
  }

  @Override
  public boolean isLeader() {
    return leads;
  }

  @Override
  public void apply(byte[] command, Completion completion) {
    Wrapped known = wrapped;
    if (known.bytes != command) {
      known = new Wrapped(command);
      wrapped = known;
    }
    node.apply(known.buffer).onComplete((reply, failure) -> completion.done(failure));
  }

  @Override
  public void read(ReadKind kind, Completion completion) {
    Consistency consistency = kind == ReadKind.LEASE ? Consistency.LEASE : Consistency.LINEARIZABLE;
    node.read(consistency, CountingStateMachine.OK)
        .onComplete(done -> completion.done(done.cause()));
  }

  @Override
  public Executor loadExecutor() {
    return task -> load.runOnContext(ignored -> task.run());
  }

  @Override
  public long snapshots() {
    return stateMachine.snapshots();
  }

  @Override
  public long applied() {
    return stateMachine.applied();
  }

  private static <T> T await(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(WAIT_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
