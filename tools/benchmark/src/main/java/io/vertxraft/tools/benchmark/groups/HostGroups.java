package io.vertxraft.tools.benchmark.groups;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.Member;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.CountingStateMachine;
import io.vertxraft.tools.benchmark.peer.MemberSetup;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A {@link RaftHost} with LevelDB storage, the gRPC transport and default options. */
final class HostGroups implements GroupsNode {
  private static final String PREFIX = "group-";
  private static final Buffer OK = CountingStateMachine.OK;
  private static final int SAMPLE_GROUPS = 4;
  private static final int CREATIONS_IN_FLIGHT = 128;
  private static final long RETRY_MILLIS = 100;
  private static final long WAIT_SECONDS = 60;

  /** The term in which a group is created, before its first election. */
  private static final long FIRST_TERM = 1;

  private final MemberSetup setup;
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
  private final GrpcTransport transport = GrpcTransport.create(vertx);
  private final Map<String, Counting> stateMachines = new ConcurrentHashMap<>();
  private final List<String> nodeIds = new ArrayList<>();
  private final Map<Milestone, Long> milestones = new ConcurrentHashMap<>();
  private final boolean isFirstStart;
  private final RaftHost host;
  private final Future<Void> started;
  private int samples;

  private HostGroups(MemberSetup setup, boolean isFirstStart) {
    this.isFirstStart = isFirstStart;
    this.setup = setup;
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(
                new RaftOptions()
                    .setBootstrap(Bootstrap.AUTO)
                    .setElectionTimeoutMs(MemberSetup.ELECTION_TIMEOUT_MS)
                    .setSnapshots(CountingStateMachine.options(setup.snapshots())))
            .setGroupsMax(Math.max(RaftHostOptions.DEFAULT_GROUPS_MAX, setup.groups()));
    for (int port : setup.ports()) {
      String id = "n" + (nodeIds.size() + 1);
      nodeIds.add(id);
      options.addNode(new Member(id, MemberSetup.HOST, port));
    }
    host =
        RaftHost.create(
            vertx,
            options.setNodeId(nodeIds.get(setup.self())),
            timed(
                LevelDbStorage.create(
                    new LevelDbOptions().setDirectory(setup.directory().toString()))),
            transport,
            groupId ->
                stateMachines.compute(groupId, (id, earlier) -> new Counting(setup.snapshots())));
    reach(Milestone.STARTING);
    started = host.start().onSuccess(done -> reach(Milestone.STARTED));
    if (!isFirstStart) {
      call();
    }
  }

  /** Begins to start a host. After a restart, it calls a sample of the groups at once. */
  static GroupsNode open(MemberSetup setup, boolean isFirstStart) {
    return new HostGroups(setup, isFirstStart);
  }

  /** Records when the storage has listed its replicas. A proxy forwards any version of the SPI. */
  private RaftStorage timed(RaftStorage storage) {
    InvocationHandler forward =
        (proxy, method, arguments) -> {
          Object result = method.invoke(storage, arguments);
          return method.getName().equals("catalog")
              ? ((Future<?>) result).andThen(listed -> reach(Milestone.STORAGE_OPEN))
              : result;
        };
    Class<?> type = storage.getClass();
    return (RaftStorage)
        Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), forward);
  }

  private void reach(Milestone milestone) {
    milestones.putIfAbsent(milestone, System.currentTimeMillis());
  }

  @Override
  public long reached(Milestone milestone) {
    return milestones.getOrDefault(milestone, 0L);
  }

  /** Calls groups that are spread evenly over the ids, and differ between nodes and samples. */
  @Override
  public synchronized void call() {
    int sample = ++samples;
    milestones.remove(Milestone.ANSWERED);
    int steps = SAMPLE_GROUPS * nodeIds.size();
    List<Future<Void>> calls = new ArrayList<>();
    for (int step = setup.self(); step < steps; step += nodeIds.size()) {
      int group = Math.floorMod((step + 1) * setup.groups() / steps - sample, setup.groups());
      Promise<Void> answered = Promise.promise();
      write(PREFIX + group, answered);
      calls.add(answered.future());
    }
    Future.all(calls).onSuccess(all -> answered(sample));
  }

  private synchronized void answered(int sample) {
    if (sample == samples) {
      reach(Milestone.ANSWERED);
    }
  }

  private void write(String groupId, Promise<Void> answered) {
    host.group(groupId)
        .apply(OK)
        .onComplete(
            reply -> answered.complete(),
            failure -> vertx.setTimer(RETRY_MILLIS, timer -> write(groupId, answered)));
  }

  /** At the first start, creates every third group, once the other nodes are up. */
  @Override
  public void startGroups() throws InterruptedException {
    started.toCompletionStage().toCompletableFuture().join();
    if (!isFirstStart) {
      return;
    }
    while (!await(host.status()).nodes().stream().allMatch(NodeInfo::up)) {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    reach(Milestone.CREATING);
    Semaphore slots = new Semaphore(CREATIONS_IN_FLIGHT);
    for (int group = setup.self(); group < setup.groups(); group += nodeIds.size()) {
      slots.acquire();
      create(PREFIX + group, slots::release);
    }
    slots.acquire(CREATIONS_IN_FLIGHT);
    reach(Milestone.CREATED);
  }

  private void create(String groupId, Runnable done) {
    host.createGroup(groupId, new GroupOptions().setReplicas(nodeIds))
        .onComplete(
            created -> done.run(),
            failure -> {
              System.err.println("retrying the creation of " + groupId + ": " + failure);
              vertx.setTimer(RETRY_MILLIS, timer -> create(groupId, done));
            });
  }

  @Override
  public int leaders() {
    return await(host.status()).leaders();
  }

  @Override
  public List<ReplicaState> replicas() {
    return groups().stream()
        .map(
            group ->
                new ReplicaState(
                    Integer.parseInt(group.groupId().substring(PREFIX.length())),
                    Math.max(0, group.term() - FIRST_TERM),
                    leads(group)))
        .toList();
  }

  private boolean leads(GroupInfo group) {
    return host.nodeId().equals(group.leaderId());
  }

  private List<GroupInfo> groups() {
    List<GroupInfo> all = new ArrayList<>();
    if (!started.succeeded()) {
      return all;
    }
    String after = null;
    do {
      GroupFilter filter =
          new GroupFilter().setLocal(true).setLimit(GroupFilter.LIMIT_MAX).setAfter(after);
      GroupPage page = await(host.listGroups(filter));
      all.addAll(page.groups());
      after = page.next();
    } while (after != null);
    return all;
  }

  @Override
  public List<RaftMember> leading() {
    List<RaftMember> leading = new ArrayList<>();
    for (GroupInfo group : groups()) {
      if (leads(group)) {
        RaftNode node = host.replica(group.groupId());
        // The first command wakes the group and reveals the context of its state machine.
        await(node.apply(OK));
        leading.add(new Leader(node, stateMachines.get(group.groupId())));
      }
    }
    return leading;
  }

  @Override
  public long messagesSent() {
    return transport.stats().sent();
  }

  private static <T> T await(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(WAIT_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  /** Also notes its context. */
  private static final class Counting extends CountingStateMachine {
    private volatile Context context;

    Counting(SnapshotPlan plan) {
      super(plan);
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      if (context == null) {
        context = Vertx.currentContext();
      }
      return super.apply(batch);
    }
  }

  /** A leading replica, under one load that runs on the context of its state machine. */
  private static final class Leader implements RaftMember {
    private final RaftNode node;
    private final Counting stateMachine;

    /** A load sends one array again and again; no library is given a copy of it each time. */
    private Buffer wrapped;

    Leader(RaftNode node, Counting stateMachine) {
      this.node = node;
      this.stateMachine = stateMachine;
    }

    @Override
    public boolean isLeader() {
      return await(node.status()).isLeaderReady();
    }

    @Override
    public void apply(byte[] command, Completion completion) {
      if (wrapped == null) {
        wrapped = Buffer.buffer(command);
      }
      node.apply(wrapped).onComplete((reply, failure) -> completion.done(failure));
    }

    @Override
    public Executor loadExecutor() {
      return task -> stateMachine.context.runOnContext(ignored -> task.run());
    }

    @Override
    public long applied() {
      return stateMachine.applied();
    }

    @Override
    public long snapshots() {
      return stateMachine.snapshots();
    }
  }
}
