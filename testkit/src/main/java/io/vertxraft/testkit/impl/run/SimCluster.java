package io.vertxraft.testkit.impl.run;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Message;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.oracle.NodeProbe;
import io.vertxraft.testkit.impl.oracle.Oracle;
import io.vertxraft.testkit.impl.oracle.OracleSuite;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.SimClients;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.SimStateMachine;
import io.vertxraft.testkit.impl.sim.SimWorld;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A group of real nodes in a simulation, with clients and all oracles. A run is determined by its
 * seed and the calls made on the cluster.
 */
public final class SimCluster {
  private static final long NANOS_PER_MS = 1_000_000;
  private static final int CLIENTS = 3;

  private final SimWorld world;
  private final List<SimNode> nodes = new ArrayList<>();
  private final OracleSuite oracles;
  private final SimClients clients;
  private Function<SimNode, Probe> probes = node -> Probe.NONE;
  private Function<String, StateMachine> stateMachines = nodeId -> new SimStateMachine();
  private Set<String> servedNodes;
  private long acknowledgedIndex;
  private SimNetwork.SendListener sendListener = (from, to, message) -> {};
  private Consumer<SimNode> stepListener = node -> {};
  private Consumer<SimNode> bootListener = node -> {};

  /**
   * Creates a cluster whose nodes are all down. They start with {@link Bootstrap#AUTO}.
   *
   * @param seed seed of everything random
   * @param size number of members, named n1, n2, …
   * @param options the members' options, without node id and members
   */
  public SimCluster(long seed, int size, RaftOptions options) {
    this(seed, Collections.nCopies(size, Member.DEFAULT_PRIORITY), options);
  }

  /**
   * Creates a cluster whose nodes are all down.
   *
   * @param seed seed of all randomness
   * @param priorities the election priority of each member; members are named n1, n2, …
   * @param options the members' options, without node id and members
   */
  public SimCluster(long seed, List<Integer> priorities, RaftOptions options) {
    this(seed, priorities, priorities.size(), options);
  }

  /**
   * Creates a cluster whose nodes are all down, and some of which are not members yet.
   *
   * @param seed seed of all randomness
   * @param size number of nodes, named n1, n2, …
   * @param founders number of initial members, counted from n1
   * @param options the nodes' options, without node id and members
   */
  public SimCluster(long seed, int size, int founders, RaftOptions options) {
    this(seed, Collections.nCopies(size, Member.DEFAULT_PRIORITY), founders, options);
  }

  SimCluster(long seed, List<Integer> priorities, int founders, RaftOptions options) {
    this(seed, priorities, founders, options, id -> "sim");
  }

  /**
   * @param hosts gives the host in an initial member's address
   */
  SimCluster(
      long seed,
      List<Integer> priorities,
      int founders,
      RaftOptions options,
      Function<String, String> hosts) {
    int size = priorities.size();
    List<String> ids = new ArrayList<>();
    RaftOptions shared =
        new RaftOptions(options).setMembers(List.of()).setBootstrap(Bootstrap.AUTO);
    for (int i = 1; i <= size; i++) {
      ids.add("n" + i);
      if (i <= founders) {
        shared.addMember(new Member("n" + i, hosts.apply("n" + i), i, priorities.get(i - 1)));
      }
    }
    world = new SimWorld(seed, ids);
    for (SimMachine machine : world.machines()) {
      SimRandom pace = world.loop().random("snapshots of " + machine.nodeId());
      nodes.add(new SimNode(machine, world.network(), shared, pace));
    }
    List<NodeProbe> probes = new ArrayList<>(nodes);
    Configuration configuration = Configuration.of(new TreeSet<>(ids.subList(0, founders)));
    oracles = new OracleSuite(seed, world.loop()::nowNanos, probes, configuration).addAll();
    world.machines().forEach(m -> m.disk().chains(oracles.ledger()::chainOfSnapshot));
    world.loop().onStep(this::afterStep);
    world.network().onSend(this::sent);
    clients = new SimClients(world, CLIENTS, this::target).onAcknowledged(this::acknowledged);
  }

  /** Lets no node request the bootstrap in its next lives. */
  public SimCluster withoutBootstrap() {
    nodes.forEach(node -> node.nextOptions().setBootstrap(Bootstrap.NEVER));
    return this;
  }

  private void acknowledged(long index, long payloadHash) {
    acknowledgedIndex = Math.max(acknowledgedIndex, index);
    oracles.acknowledged(index, payloadHash);
  }

  /** Returns the highest index of a command that was acknowledged to a client. */
  long acknowledgedIndex() {
    return acknowledgedIndex;
  }

  /** Adds an oracle after the standard ones. */
  void check(Oracle oracle) {
    oracles.add(oracle);
  }

  private void afterStep(int owner) {
    SimNode node = owner >= 0 && owner < nodes.size() ? nodes.get(owner) : null;
    if (node != null) {
      stepListener.accept(node);
    }
    oracles.afterStep(node);
  }

  private void sent(String from, String to, Message message) {
    oracles.sent(from, to, message);
    sendListener.sent(from, to, message);
  }

  /** Adds a listener that is called after each event of a node, before the oracles. */
  public void afterEachStep(Consumer<SimNode> listener) {
    stepListener = stepListener.andThen(listener);
  }

  /** Adds a listener that is called after each start of a node. */
  public void afterEachBoot(Consumer<SimNode> listener) {
    bootListener = bootListener.andThen(listener);
  }

  /** Adds a listener for the messages that nodes send. */
  void onEachSend(SimNetwork.SendListener listener) {
    SimNetwork.SendListener earlier = sendListener;
    sendListener =
        (from, to, message) -> {
          earlier.sent(from, to, message);
          listener.sent(from, to, message);
        };
  }

  /** Returns a violation of a rule at the current instant. */
  public Violation violation(String rule, String text) {
    return new Violation(rule, text, world.loop().seed(), world.loop().nowNanos(), null);
  }

  /** Returns the client endpoint of a node, or null if it is down or closed to clients. */
  SimClients.Target target(String nodeId) {
    SimNode node = node(nodeId);
    boolean served = servedNodes == null || servedNodes.contains(nodeId);
    return served && node.machine().isUp() && !node.isStranger()
        ? new NodeTarget(node.runtime())
        : null;
  }

  /** Makes clients send their commands through sessions, over a separate network. */
  public void useSessions() {
    clients.useSessions(
        nodeId -> target(nodeId) instanceof NodeTarget target ? target.node() : null);
  }

  private record NodeTarget(RaftNode node) implements SimClients.Target {
    @Override
    public Future<Buffer> apply(Buffer command) {
      return node.apply(command);
    }

    @Override
    public Future<Buffer> read(Consistency consistency, Buffer query) {
      return node.read(consistency, query);
    }
  }

  /** Returns the simulated environment. */
  public SimWorld world() {
    return world;
  }

  /** Returns the network. */
  public SimNetwork network() {
    return world.network();
  }

  /** Returns all nodes, in id order. */
  public List<SimNode> nodes() {
    return nodes;
  }

  /** Returns the node with the given id. */
  public SimNode node(String nodeId) {
    for (SimNode node : nodes) {
      if (node.nodeId().equals(nodeId)) {
        return node;
      }
    }
    throw new IllegalArgumentException("there is no node '" + nodeId + "'");
  }

  /** Returns the clients. */
  public SimClients clients() {
    return clients;
  }

  /** Makes these nodes witnesses, also among the initial members. Call before any node starts. */
  public SimCluster witnesses(Set<String> nodeIds) {
    nodes.forEach(node -> node.witnesses(nodeIds));
    return this;
  }

  /** Returns a node as a membership change names it, whether it exists or not. */
  public Member member(String nodeId) {
    Member member = new Member(nodeId, "sim", Integer.parseInt(nodeId.substring(1)));
    return nodes.stream().anyMatch(node -> node.nodeId().equals(nodeId) && node.isWitness())
        ? member.asWitness()
        : member;
  }

  /** Sets the probe factory, which is called at each later start of a node. */
  public SimCluster probes(Function<SimNode, Probe> newProbes) {
    this.probes = newProbes;
    return this;
  }

  /** Sets the state machine factory, which is called at each later start of a node. */
  public SimCluster stateMachines(Function<String, StateMachine> newStateMachines) {
    this.stateMachines = newStateMachines;
    return this;
  }

  /**
   * Lets leaders evaluate the key-value commands from an application version on. Call before any
   * node starts.
   */
  public SimCluster evaluateFrom(int applicationVersion) {
    evaluate(applicationVersion);
    return this;
  }

  /** Like {@link #evaluateFrom}, and returns the oracle for the replies of further clients. */
  EvaluatedEntries evaluate(int version) {
    SimRandom random = world.loop().random("handlers");
    stateMachines =
        nodeId -> new EvaluatingStateMachine(new SimStateMachine(), world.loop(), random, version);
    ledger().hashCommandsWith(SimEffects::commandHash);
    EvaluatedEntries entries = new EvaluatedEntries(ledger(), world.loop());
    clients.onReply((command, reply) -> entries.replied(command.payloadHash(), reply));
    afterEachStep(node -> entries.count());
    return entries;
  }

  /**
   * Returns whether a node's disk can be rolled back without data loss, even if no better-informed
   * member is reachable. A majority of the others must hold all its entries, also in the
   * configuration of any member that missed a membership change, and no election in which it may
   * have voted may be open. A node that has lost entries may have acknowledged more than it holds.
   *
   * @param fragile other members that may lose their data
   */
  boolean canDoWithout(SimNode node, Set<String> fragile) {
    LogChain log = node.disk().log();
    long last = log.lastIndex();
    long term = node.disk().hardState().term();
    Predicate<NodeProbe> hasAll =
        other ->
            !fragile.contains(other.nodeId())
                && other != node
                && oracles.isDurable(other, last, log.chainHashAt(last));
    return !node.isBehind(oracles)
        && !node.hasLostEntries()
        && oracles.isQuorum(hasAll)
        && nodes.stream()
            .filter(other -> other.runtime() != null && other.runtime().core() != null)
            .map(SimNode::configuration)
            .filter(known -> known.isVoter(node.nodeId()))
            .allMatch(known -> oracles.isQuorum(known, hasAll))
        && nodes.stream()
            .filter(other -> other != node && oracles.configuration().isMember(other.nodeId()))
            .allMatch(other -> hasPassed(other, term));
  }

  private static boolean hasPassed(SimNode node, long term) {
    HardState state = node.disk().hardState();
    boolean isOpen =
        state.term() == term
            && node.nodeId().equals(state.votedFor())
            && node.isRunning()
            && !node.isLeader();
    return state.term() >= term && !isOpen;
  }

  /** Returns the record of committed entries. */
  public CommitLedger ledger() {
    return oracles.ledger();
  }

  /** Restricts clients to these nodes. */
  public void serveFrom(Collection<String> nodeIds) {
    servedNodes = new TreeSet<>(nodeIds);
  }

  /** Starts every node that is down. */
  public void bootAll() {
    for (SimNode node : nodes) {
      if (!node.machine().isUp()) {
        boot(node);
      }
    }
  }

  /** Starts a node that is down. */
  public void boot(SimNode node) {
    node.boot(oracles, stateMachines.apply(node.nodeId()), probes);
    bootListener.accept(node);
  }

  /** Starts a node that is down, or restarts one that is up but has failed. */
  public void restart(SimNode node) {
    if (node.machine().isUp()) {
      if (!node.hasFailed()) {
        return;
      }
      node.machine().kill();
    }
    boot(node);
  }

  /** Returns the running leader of the highest term, or null. */
  public SimNode leader() {
    return leaderAmong(nodes);
  }

  /** Returns the running leader of the highest term among the given nodes, or null. */
  public SimNode leaderAmong(List<SimNode> members) {
    SimNode leader = null;
    for (SimNode node : members) {
      boolean leads = node.isRunning() && node.isLeader() && !node.isOfSecondGroup();
      if (leads && (leader == null || node.term() > leader.term())) {
        leader = node;
      }
    }
    return leader;
  }

  /**
   * Runs for a span of virtual time.
   *
   * @throws Violation if a safety invariant is violated
   */
  public void run(long ms) {
    world.loop().runFor(ms * NANOS_PER_MS);
  }

  /** Runs until a condition holds or the time is up, and returns whether it holds. */
  public boolean runUntil(BooleanSupplier condition, long limitMs) {
    return world.loop().runUntil(condition, limitMs * NANOS_PER_MS);
  }

  /** Returns whether all nodes are running and have fully applied the same non-empty log. */
  public boolean hasConverged() {
    return hasConverged(nodes);
  }

  /** Returns whether the given nodes have converged and include the leader. */
  public boolean hasConverged(List<SimNode> members) {
    SimNode leader = leaderAmong(members);
    if (leader == null) {
      return false;
    }
    long end = leader.lastIndex();
    for (SimNode node : members) {
      if (!node.isRunning() || node.lastIndex() != end || node.appliedIndex() != end) {
        return false;
      }
    }
    return true;
  }

  /** Ends the run and checks the final invariants. */
  public void finish() {
    oracles.finish();
  }
}
