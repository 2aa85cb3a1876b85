package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.SimWorld;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Hosts named n1, n2, … that run the production code in virtual time. The safety invariants of
 * every group are checked after each step, so any method that lets time pass may throw a {@link
 * Violation}. A run is determined by its seed and the calls made.
 *
 * <pre>{@code
 * SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions()).startAll();
 * hosts.create("g", "n1", "n2", "n3");
 * hosts.require(() -> hosts.isQuiescent("g"), 5_000, "g becomes quiescent");
 * hosts.leader("g").host().kill();
 * hosts.require(() -> hosts.leader("g") != null, 2_000, "g has a new leader");
 * }</pre>
 */
public final class SimHosts {
  /** The rule that {@link #require} and {@link #await} report: progress of hosted groups. */
  public static final String PROGRESS = "L4";

  private static final long NANOS_PER_MS = 1_000_000;
  private static final long AWAIT_MS = 120_000;
  private static final long MEMORY_BYTES = 256L << 20;
  private static final int REPLICAS_SHOWN_MAX = 15;

  /** The identity of the latest group of an earlier release; its trace has 1. */
  private long earlierIdentity = 1;

  private final SimWorld world;
  private final Map<String, SimHost> hosts = new LinkedHashMap<>();
  private final HostTraffic traffic = new HostTraffic();
  private final HostOracles oracles;
  private final DeletionOracle deletions;
  private BiFunction<String, String, StateMachine> stateMachines;
  private Predicate<Throwable> tolerated = cause -> cause instanceof StorageException;
  private long commands;

  /**
   * Creates nodes that are all down.
   *
   * @param options the hosts' options, without node id and nodes. Defaults that depend on the JVM
   *     are replaced by two event loops and 256 MiB
   */
  public SimHosts(long seed, int size, RaftHostOptions options) {
    RaftHostOptions shared = new RaftHostOptions(options).setNodes(List.of());
    shared.getGroupDefaults().setBootstrap(Bootstrap.AUTO);
    if (shared.getEventLoops() == 0) {
      shared.setEventLoops(2);
    }
    if (shared.getMemoryBytesMax() == 0) {
      shared.setMemoryBytesMax(MEMORY_BYTES);
    }
    List<String> ids = new ArrayList<>();
    for (int i = 1; i <= size; i++) {
      ids.add("n" + i);
      shared.addNode(new Member("n" + i, "sim", i));
    }
    world = new SimWorld(seed, ids);
    oracles = new HostOracles(world.loop(), ids);
    deletions = new DeletionOracle(oracles, world.loop());
    world.machines().forEach(m -> hosts.put(m.nodeId(), new SimHost(this, m, shared)));
    oracles.onNewGroup(group -> deletions.begun(group, hosts()));
    world.loop().onStep(owner -> oracles.afterStep());
  }

  /** Replaces {@link Tally} by state machines that are made from node id and group id. */
  public SimHosts stateMachines(BiFunction<String, String, StateMachine> factory) {
    stateMachines = factory;
    return this;
  }

  /** Accepts further causes of a replica's failure. By default, only the storage may fail one. */
  public SimHosts tolerate(Predicate<Throwable> causes) {
    tolerated = tolerated.or(causes);
    return this;
  }

  /** Turns the invariants off, which large runs cannot afford. Call it before the first start. */
  public SimHosts withoutOracles() {
    oracles.disable();
    return this;
  }

  /**
   * Leaves a trace of an earlier release on each disk, so that only a finalization builds the
   * registry. Call it before the first start.
   */
  public SimHosts withoutRegistry() {
    byte[] tombstone =
        JsonObject.of("version", 1, "identity", 1, "threading", "EVENT_LOOP").toBuffer().getBytes();
    for (SimHost host : hosts()) {
      edit(
          host,
          catalog ->
              catalog
                  .create("former", new byte[0])
                  .compose(created -> catalog.bury("former", tombstone))
                  .compose(buried -> catalog.delete("former")));
    }
    return this;
  }

  /**
   * Stores a group as an earlier release has created it without a registry, before any of its
   * founders has started it. Call it while they are down.
   */
  public SimHosts withEarlierGroup(String groupId, String... founderIds) {
    GroupCharter charter = prepareEarlierGroup(groupId, founderIds);
    for (String nodeId : founderIds) {
      decideEarlierGroup(groupId, charter, nodeId);
    }
    return this;
  }

  /** Stores the prepared replicas of such a creation, and returns the charter that binds them. */
  public GroupCharter prepareEarlierGroup(String groupId, String... founderIds) {
    List<Member> founders =
        host(founderIds[0]).options().getNodes().stream()
            .filter(node -> List.of(founderIds).contains(node.getNodeId()))
            .toList();
    GroupCharter charter = GroupCharter.of(++earlierIdentity, founders, new JsonObject());
    byte[] prepared = ReplicaRecord.prepared(charter, 1).encode();
    for (String nodeId : founderIds) {
      long incarnation =
          edit(host(nodeId), catalog -> catalog.create(groupId, prepared)).incarnation();
      charter = charter.with(nodeId, incarnation);
    }
    return charter;
  }

  /** Stores on one founder that such a creation is committed. */
  public void decideEarlierGroup(String groupId, GroupCharter charter, String nodeId) {
    edit(host(nodeId), catalog -> catalog.update(groupId, ReplicaRecord.founder(charter).encode()));
  }

  /** Changes the catalogue of a host that is down. */
  public <T> T edit(SimHost host, Function<GroupCatalog, Future<T>> change) {
    SimMachine.Life life = host.machine().boot();
    T result =
        await(
            life.storage()
                .catalog(host.options().getClusterId(), host.nodeId(), life.scheduler())
                .compose(change));
    host.crash();
    return result;
  }

  /** Starts every node that is down, and waits until they have started. */
  public SimHosts startAll() {
    await(Future.all(hosts().stream().filter(host -> !host.isUp()).map(SimHost::start).toList()));
    return this;
  }

  /** Returns the node with an id. */
  public SimHost host(String nodeId) {
    SimHost host = hosts.get(nodeId);
    if (host == null) {
      throw new IllegalArgumentException(format("there is no node '%s'", nodeId));
    }
    return host;
  }

  /** Returns all nodes. */
  public List<SimHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /** Returns the running host of a node. */
  public RaftHost api(String nodeId) {
    return host(nodeId).api();
  }

  /** Returns the event loop, with the time and the trace. */
  public SimLoop loop() {
    return world.loop();
  }

  /** Returns the network, with its partitions and the latency, loss and duplication of links. */
  public SimNetwork network() {
    return world.network();
  }

  /** Returns the message counters and filters. */
  public HostTraffic traffic() {
    return traffic;
  }

  /** Returns the virtual time. */
  public long nowMs() {
    return loop().nowNanos() / NANOS_PER_MS;
  }

  /** Runs for a span of virtual time. */
  public void run(long ms) {
    loop().runFor(ms * NANOS_PER_MS);
  }

  /** Runs until a condition holds or the time is up, and returns whether it holds. */
  public boolean runUntil(BooleanSupplier condition, long limitMs) {
    return loop().runUntil(condition, limitMs * NANOS_PER_MS);
  }

  /**
   * Runs until a condition holds.
   *
   * @throws Violation of {@link #PROGRESS}, with the state of the replicas, if it does not in time
   */
  public void require(BooleanSupplier condition, long limitMs, String expectation) {
    if (!runUntil(condition, limitMs)) {
      StringBuilder text = new StringBuilder(format("not within %d ms: %s", limitMs, expectation));
      hosts().stream()
          .flatMap(host -> host.replicas().stream())
          .limit(REPLICAS_SHOWN_MAX)
          .forEach(replica -> text.append("\n  ").append(replica));
      throw violation(PROGRESS, text.toString());
    }
  }

  /** Runs until a future has completed, and returns its result or throws its failure. */
  public <T> T await(Future<T> future) {
    Throwable cause = failureOf(future);
    if (cause != null) {
      throw cause instanceof RuntimeException e ? e : new IllegalStateException(cause);
    }
    return future.result();
  }

  /** Runs until a future has completed, and returns its failure, or null if it has succeeded. */
  public Throwable failureOf(Future<?> future) {
    require(future::isComplete, AWAIT_MS, "a call completes");
    return future.cause();
  }

  /** Creates a group through its first initial member, and waits until it has converged. */
  public void create(String groupId, String... founders) {
    await(api(founders[0]).createGroup(groupId, new GroupOptions().setReplicas(founders)));
    require(() -> hasConverged(groupId), AWAIT_MS, groupId + " converges");
  }

  /** Starts a destruction through a node, which may also end a group that has committed nothing. */
  public Future<Void> destroy(String nodeId, String groupId) {
    deletions.destructionRequested(groupId);
    return api(nodeId).destroyGroup(groupId);
  }

  /** Applies a new command through a node, and returns the reply of the {@link Tally}. */
  public Tally.Reply write(String nodeId, String groupId) {
    return Tally.Reply.of(await(api(nodeId).group(groupId).apply(nextCommand())));
  }

  /** Reads the {@link Tally} through a node. */
  public Tally.Reply read(String nodeId, String groupId, Consistency consistency) {
    return Tally.Reply.of(await(api(nodeId).group(groupId).read(consistency, Buffer.buffer("?"))));
  }

  /** Returns a command that differs from all earlier ones. */
  public Buffer nextCommand() {
    return Buffer.buffer().appendLong(++commands);
  }

  /** Returns the running replicas of a group. */
  public List<SimReplica> replicas(String groupId) {
    List<SimReplica> replicas = new ArrayList<>();
    for (SimHost host : hosts.values()) {
      SimReplica replica = host.replica(groupId);
      if (replica != null) {
        replicas.add(replica);
      }
    }
    return replicas;
  }

  /** Returns a group's running leader of the highest term, or null. */
  public SimReplica leader(String groupId) {
    return replicas(groupId).stream()
        .filter(replica -> replica.core().isLeader())
        .max(Comparator.comparingLong(replica -> replica.core().term()))
        .orElse(null);
  }

  /** Returns whether all running replicas of a group follow one leader and have applied its log. */
  public boolean hasConverged(String groupId) {
    SimReplica leader = leader(groupId);
    if (leader == null) {
      return false;
    }
    long end = leader.core().log().lastIndex();
    return replicas(groupId).stream()
        .map(SimReplica::core)
        .allMatch(
            core ->
                leader.nodeId().equals(core.leaderId())
                    && core.term() == leader.core().term()
                    && core.log().lastIndex() == end
                    && core.appliedIndex() == end);
  }

  /** Returns whether a group has a leader, and all its running replicas are quiescent. */
  public boolean isQuiescent(String groupId) {
    return leader(groupId) != null && replicas(groupId).stream().allMatch(SimReplica::isQuiescent);
  }

  /** Returns a violation of a rule at the current instant. */
  public Violation violation(String rule, String text) {
    return oracles.violation(rule, text);
  }

  /** Checks the final invariants. */
  public void finish() {
    oracles.finish();
  }

  HostOracles oracles() {
    return oracles;
  }

  DeletionOracle deletions() {
    return deletions;
  }

  void failed(SimHost host, String groupId, Throwable cause) {
    if (!tolerated.test(cause)) {
      loop().fail("SELF", format("%s on %s failed: %s", groupId, host.nodeId(), cause), cause);
    }
  }

  StateMachine stateMachine(SimHost host, String groupId) {
    return stateMachines == null
        ? new Tally(() -> host.lastRun(groupId).identity())
        : stateMachines.apply(host.nodeId(), groupId);
  }
}
