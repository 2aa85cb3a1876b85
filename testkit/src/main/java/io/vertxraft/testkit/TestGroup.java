package io.vertxraft.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The members {@code n1}, {@code n2}, ... of a group in one process, with storage and network in
 * memory and short timeouts. They are closed with Vert.x. Thread-safe.
 *
 * <p>A pause causes no election: the members' clock stops for up to 10 s while the event loop of
 * any of them is blocked or gets no CPU. Members and clients that are created later on the same
 * Vert.x share this clock. To cause a failover, close or {@linkplain LocalNetwork#isolate isolate}
 * the leader.
 */
public final class TestGroup {
  private static final long ELECTION_TIMEOUT_MS = 300;

  private final Vertx vertx;
  private final Supplier<? extends StateMachine> stateMachines;
  private final LocalNetwork network = new LocalNetwork();
  private final List<Member> members = new ArrayList<>();
  private final Map<String, MemoryStorage> disks = new TreeMap<>();
  private final Map<String, RaftNode> nodes = new TreeMap<>();
  private Consumer<RaftOptions> configuration = options -> {};

  /**
   * Creates a group whose members are not started.
   *
   * @param size the number of members, at least 1
   * @param stateMachines returns a new state machine for each start of a member
   */
  public TestGroup(Vertx vertx, int size, Supplier<? extends StateMachine> stateMachines) {
    if (size < 1) {
      throw new IllegalArgumentException(format("size is %d; expected at least 1", size));
    }
    this.vertx = PausingClock.install(vertx);
    this.stateMachines = stateMachines;
    for (int i = 1; i <= size; i++) {
      // The network finds members by id, so nothing listens on this address.
      members.add(new Member("n" + i, "localhost", i));
      disks.put("n" + i, new MemoryStorage());
    }
  }

  /** Adjusts the options of each member that is started afterwards. */
  public synchronized TestGroup configure(Consumer<RaftOptions> adjust) {
    configuration = configuration.andThen(adjust);
    return this;
  }

  /** Returns the network, to partition members. */
  public LocalNetwork network() {
    return network;
  }

  /**
   * Starts all members, and returns them in order once the group exists. Its creation needs all of
   * them, so partition the network only afterwards. After a restart there may be no leader yet.
   */
  public Future<List<RaftNode>> startAll() {
    return Future.all(members.stream().map(member -> start(member.getNodeId())).toList())
        .map(all -> all.<RaftNode>list())
        .compose(started -> started.get(0).bootstrap().map(started));
  }

  /** Starts a member with the data that it had. If it is running, it is closed first. */
  public synchronized Future<RaftNode> start(String nodeId) {
    if (!disks.containsKey(nodeId)) {
      throw new IllegalArgumentException(
          format("there is no member '%s': choose from %s", nodeId, disks.keySet()));
    }
    RaftNode earlier = nodes.get(nodeId);
    MemoryStorage disk = disks.get(nodeId);
    return (earlier == null ? Future.<Void>succeededFuture() : earlier.close())
        .compose(closed -> disk.close())
        .compose(closed -> create(nodeId, disk.reopen()));
  }

  private synchronized Future<RaftNode> create(String nodeId, MemoryStorage disk) {
    RaftOptions options =
        new RaftOptions()
            .setNodeId(nodeId)
            .setMembers(members)
            .setBootstrap(Bootstrap.AUTO)
            .setElectionTimeoutMs(ELECTION_TIMEOUT_MS)
            .setHeartbeatIntervalMs(ELECTION_TIMEOUT_MS / 10);
    configuration.accept(options);
    disks.put(nodeId, disk);
    RaftNode node = RaftNode.create(vertx, options, stateMachines.get(), disk, network.transport());
    nodes.put(nodeId, node);
    return node.start().map(node);
  }
}
