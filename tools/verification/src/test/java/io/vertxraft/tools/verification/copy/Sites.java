package io.vertxraft.tools.verification.copy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimWorld;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Real members on simulated machines, whose host names are a site and a node id: prod-n1. */
final class Sites {
  static final int PORT = 7100;
  static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

  private static final long NANOS_PER_MS = 1_000_000;
  private static final long PATIENCE_MS = 120_000;

  final SimLoop loop;

  /** Creates the state machine for each start of a node. */
  Function<Node, StateMachine> stateMachines = node -> new Recorder(node.applied);

  private final SimWorld world;
  private final AddressedNetwork network;
  private final List<Node> all = new ArrayList<>();
  private int writes;

  Sites(long seed, AddressedNetwork.Observer observer) {
    this.world = new SimWorld(seed, List.of());
    this.loop = world.loop();
    this.network = new AddressedNetwork(observer);
  }

  static Member member(String site, String id) {
    return new Member(id, site + "-" + id, PORT);
  }

  /** Returns the founders at a site. */
  static List<Member> members(String site) {
    return FOUNDERS.stream().map(id -> member(site, id)).toList();
  }

  /** Adds a node that is down, and lists the founders of its site. */
  Node add(String site, String id) {
    Node node = new Node(site, id);
    all.add(node);
    return node;
  }

  /** Makes a node the leader. A voter drops its first request if they have not compared logs. */
  void lead(Node node, List<Node> group) {
    await(
        "the leadership of " + node.host,
        () -> {
          requireService(List.of(node));
          String leader = await(node.runtime.status()).getLeaderId();
          if (node.id().equals(leader)) {
            return true;
          }
          group.stream()
              .filter(each -> each.id().equals(leader))
              .forEach(each -> await(each.runtime.transferLeadership(node.id()).otherwiseEmpty()));
          return false;
        });
  }

  /** Returns the nodes that are up. */
  List<Node> running() {
    return all.stream().filter(node -> node.machine.isUp()).toList();
  }

  /** Starts the founders of a new group. */
  List<Node> found(String site, boolean isEarlierRelease) {
    List<Node> nodes = new ArrayList<>(FOUNDERS.stream().map(id -> add(site, id)).toList());
    for (Node node : nodes) {
      node.isEarlierRelease = isEarlierRelease;
      node.options.setBootstrap(Bootstrap.AUTO);
      node.start();
      node.options.setBootstrap(Bootstrap.NEVER);
    }
    requireService(nodes);
    return nodes;
  }

  void run(long ms) {
    loop.runFor(ms * NANOS_PER_MS);
  }

  void await(String what, BooleanSupplier condition) {
    for (long waited = 0; !condition.getAsBoolean(); waited += 100) {
      require(waited < PATIENCE_MS, "L2", what + " does not happen");
      run(100);
    }
  }

  <T> T await(Future<T> future) {
    await("the end of a call", future::isComplete);
    require(future.succeeded(), "L2", "a call fails: " + future.cause());
    return future.result();
  }

  /** Waits until each node has applied a write of its own. */
  void requireService(List<Node> nodes) {
    for (Node node : nodes) {
      int before = node.acknowledged.size();
      await(
          "a write on " + node.host,
          () -> {
            node.write();
            return node.acknowledged.size() > before;
          });
    }
  }

  void require(boolean holds, String rule, String otherwise) {
    if (!holds) {
      throw new Violation(rule, otherwise, loop.seed(), loop.nowNanos(), null);
    }
  }

  /** A machine, and the settings of its next start. */
  final class Node {
    final SimMachine machine;
    final RaftOptions options;
    final List<String> acknowledged = new ArrayList<>();
    String host;
    boolean isEarlierRelease;
    NodeRuntime runtime;

    /** The commands that the present process has applied. */
    Set<String> applied;

    private Node(String site, String id) {
      machine = world.addMachine(site + "-" + id);
      options =
          new RaftOptions()
              .setNodeId(id)
              .setMembers(members(site))
              .setBootstrap(Bootstrap.NEVER)
              .setElectionTimeoutMs(200)
              .setHeartbeatIntervalMs(50);
      moveTo(site);
    }

    String id() {
      return options.getNodeId();
    }

    boolean hasIdOf(Node other) {
      return id().equals(other.id());
    }

    /** Cuts the node off from all others, or connects it again. */
    void partition(boolean isCut) {
      network.partition(host, isCut);
    }

    /** Lets the node reach others only by further names, which map to their hosts. */
    void reachOnly(Map<String, String> names) {
      network.splitHorizon(host, names);
    }

    /** Changes the node's own address, and nothing else. */
    void moveTo(String site) {
      host = site + "-" + id();
      options.setAddress(host + ":" + PORT);
    }

    void start() {
      SimMachine.Life life = machine.boot();
      applied = new HashSet<>();
      runtime =
          new NodeRuntime(
              new RaftOptions(options),
              stateMachines.apply(this),
              StateMachineContext.of(life.scheduler()),
              life.storage(),
              network.listen(host, life.scheduler(), isEarlierRelease),
              life.scheduler(),
              Probe.NONE);
      runtime.start();
    }

    /** Sends a unique command that begins with the node's host, if the node is up. */
    void write() {
      String command = host + " " + ++writes;
      if (machine.isUp()) {
        runtime.apply(Buffer.buffer(command)).onSuccess(reply -> acknowledged.add(command));
      }
    }

    /** Returns the hosts in the node's log. */
    Stream<String> recordedHosts() {
      return await(runtime.status()).getMembers().stream().map(Member::getHost);
    }
  }

  private record Recorder(Set<String> applied) implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      batch.forEach(command -> applied.add(command.payload().toString()));
      return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer()).toList());
    }
  }
}
