package io.vertxraft.coordination.impl.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Probe;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.Outcomes;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.coordination.impl.state.CoordinationStateMachine;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Three voters and any number of clients in virtual time. */
final class SimGroup {
  static final List<String> VOTERS = List.of("n1", "n2", "n3");

  /** 2030-01-01T00:00:00Z, the wall-clock time at which a simulation starts. */
  static final long EPOCH_MS = 1_893_456_000_000L;

  private static final long PATIENCE_MS = 120_000;
  private static final long LATENCY_NANOS = 500_000;

  final RaftOptions raft = Voter.raftOptions(new RaftOptions().setBootstrap(Bootstrap.AUTO));
  final CoordinationOptions options = new CoordinationOptions();
  int formatVersion = Capability.FORMAT_VERSION;
  long eventBytesMax = 8L * 1024 * 1024;

  private final SimWorld world;
  private final Map<String, NodeRuntime> nodes = new TreeMap<>();
  private final Map<String, BooleanSupplier> invariants = new TreeMap<>();

  /** A node with a client. */
  final class Node {
    final SimMachine machine;
    final CoordinationClient client;
    final RaftScheduler scheduler;

    /** The commands that it has sent, including retries. */
    final List<ClientRequest> commands = new ArrayList<>();

    boolean requestsLost;
    boolean repliesLost;
    boolean feedLost;
    long clockOffsetMs;

    /** Replaces the reply to the next command; the command is not delivered. */
    ClientReply nextReply;

    private long lastArrivalNanos;

    private Node(String name) {
      machine = world.addMachine(name);
      scheduler = machine.boot().scheduler();
      client =
          new CoordinationClient(
              scheduler,
              () -> EPOCH_MS + nowMs() + clockOffsetMs,
              ClientSettings.of(options, name, true),
              Channel::new);
      scheduler.execute(client::start);
    }

    /** Runs an action on the client's context. */
    <T> T on(Function<CoordinationClient, T> action) {
      Promise<T> done = Promise.promise();
      scheduler.execute(() -> done.complete(action.apply(client)));
      return await(done.future());
    }

    Future<Grant> lock(String name, long timeoutMs) {
      return on(same -> client.lock(LockKind.LOCK, name, timeoutMs, 0).result());
    }

    Future<Reply> submit(Op op) {
      return on(same -> client.submit(op));
    }

    void pause(long ms) {
      machine.freeze(MILLISECONDS.toNanos(ms));
    }

    private final class Channel implements ClientChannel {
      private int turn;

      /** Like a real channel, it stays with one voter until that fails a request. */
      private String choose(String nodeId, Future<ClientReply> answer) {
        String to = nodeId == null ? VOTERS.get(turn) : nodeId;
        answer.onComplete(
            (reply, cause) -> {
              if ((cause != null || reply.isMemberUnavailable()) && to.equals(VOTERS.get(turn))) {
                turn = (turn + 1) % VOTERS.size();
              }
            });
        return to;
      }

      @Override
      public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
        boolean isCommand = request.kind() == ClientRequest.Kind.COMMAND;
        Promise<ClientReply> answer = Promise.promise();
        RaftScheduler.Timer timer =
            scheduler.schedule(
                MILLISECONDS.toNanos(timeoutMs),
                () ->
                    answer.tryFail(
                        new RaftException.Unknown(
                            RaftException.Unknown.Reason.FORWARD_LOST, "no answer", null)));
        Consumer<ClientReply> reply =
            value ->
                world
                    .loop()
                    .after(
                        LATENCY_NANOS,
                        () ->
                            scheduler.execute(
                                () -> {
                                  timer.cancel();
                                  answer.tryComplete(value);
                                }));
        if (isCommand) {
          commands.add(request);
        }
        if (isCommand && nextReply != null) {
          reply.accept(nextReply);
          nextReply = null;
        } else if (!requestsLost) {
          String to = choose(nodeId, answer.future());
          // Requests keep their order, as on a connection.
          long now = world.loop().nowNanos();
          lastArrivalNanos = Math.max(lastArrivalNanos + 1_000, now + LATENCY_NANOS);
          world.loop().after(lastArrivalNanos - now, () -> deliver(nodes.get(to), request, reply));
        }
        return answer.future();
      }

      private void deliver(NodeRuntime voter, ClientRequest request, Consumer<ClientReply> reply) {
        if (voter == null) {
          reply.accept(ClientReply.refused("connection refused"));
          return;
        }
        boolean isFeed = request.kind() == ClientRequest.Kind.WATCH;
        voter
            .serve(request)
            .onSuccess(
                value -> {
                  if (!repliesLost && !(isFeed && feedLost)) {
                    reply.accept(value);
                  }
                });
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    }
  }

  SimGroup() {
    this(7);
  }

  SimGroup(long seed) {
    world = new SimWorld(seed, VOTERS);
    world.network().eachLink(link -> link.ordered(true));
    VOTERS.forEach(id -> raft.addMember(new Member(id, "sim", VOTERS.indexOf(id) + 1)));
  }

  /** Starts a client without waiting for it, and the voters if they have not been started. */
  Node launch(String name) {
    if (nodes.isEmpty()) {
      VOTERS.forEach(this::start);
    }
    return new Node(name);
  }

  /** Starts a client, and waits until it is ready. */
  Node join(String name) {
    Node node = launch(name);
    await(node.on(CoordinationClient::whenReady));
    return node;
  }

  void start(String id) {
    start(id, world.machine(id).boot(), null);
  }

  private void start(String id, SimMachine.Life life, RaftStorage storage) {
    int supported = formatVersion;
    NodeRuntime node =
        new NodeRuntime(
            new RaftOptions(raft).setNodeId(id),
            new DelegatingStateMachine(
                new CoordinationStateMachine(raft.getElectionTimeoutMs(), eventBytesMax)) {
              @Override
              public int formatVersion() {
                return supported;
              }
            },
            StateMachineContext.of(life.scheduler()),
            storage == null ? life.storage() : storage,
            life.transport(),
            life.scheduler(),
            Probe.NONE);
    nodes.put(id, node);
    node.start();
  }

  /** Replaces the group with a new one of the same name. */
  void recreate() {
    VOTERS.forEach(this::crash);
    run(100);
    VOTERS.forEach(id -> start(id, world.machine(id).boot(), new InMemoryStorage()));
  }

  /** Copies the voters' disks, and returns what restarts them from these copies. */
  Runnable snapshotVolumes() {
    Map<String, SimDisk.Copy> copies = new TreeMap<>();
    VOTERS.forEach(id -> copies.put(id, world.machine(id).disk().copy()));
    return () ->
        restart(() -> copies.forEach((id, copy) -> world.machine(id).disk().restore(copy)));
  }

  void restart(Runnable meanwhile) {
    VOTERS.forEach(this::crash);
    run(100);
    meanwhile.run();
    VOTERS.forEach(this::start);
  }

  void crash(String id) {
    nodes.remove(id);
    world.machine(id).crash();
  }

  void pauseVoters(long ms) {
    VOTERS.forEach(id -> world.machine(id).freeze(MILLISECONDS.toNanos(ms)));
  }

  NodeRuntime leader() {
    Supplier<Optional<NodeRuntime>> ready =
        () ->
            nodes.values().stream()
                .filter(node -> node.core() != null)
                .filter(node -> node.core().isLeader() && node.core().isReady())
                .findFirst();
    until(() -> ready.get().isPresent());
    return ready.get().orElseThrow();
  }

  Administration admin() {
    return new Administration(leader());
  }

  <T> List<T> read(Query<T> query) {
    return await(admin().readAll(Consistency.LINEARIZABLE, query)).items();
  }

  /** Fails the test if a condition is false after any step from now on. */
  void always(String rule, BooleanSupplier condition) {
    invariants.put(rule, condition);
  }

  long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(world.loop().nowNanos());
  }

  <T> T await(Future<T> future) {
    until(future::isComplete);
    assertThat(future.cause()).isNull();
    return future.result();
  }

  /** Returns the message of a failure that must have this reason. */
  String failure(Future<?> future, CoordinationException.Reason reason) {
    until(future::isComplete);
    return Outcomes.failure(future, reason);
  }

  void run(long ms) {
    long end = nowMs() + ms;
    world.loop().after(MILLISECONDS.toNanos(ms), () -> {});
    assertThat(advance(() -> nowMs() >= end, ms + 1)).isTrue();
  }

  /** Runs until a condition holds, and returns how many milliseconds that took. */
  long until(BooleanSupplier condition) {
    long start = nowMs();
    assertThat(advance(condition, PATIENCE_MS)).as("the condition holds in time").isTrue();
    return nowMs() - start;
  }

  private boolean advance(BooleanSupplier condition, long limitMs) {
    return world
        .loop()
        .runUntil(
            () -> {
              invariants.forEach(
                  (rule, holds) -> {
                    if (!holds.getAsBoolean()) {
                      throw new AssertionError("violated at " + nowMs() + " ms: " + rule);
                    }
                  });
              return condition.getAsBoolean();
            },
            MILLISECONDS.toNanos(limitMs));
  }
}
