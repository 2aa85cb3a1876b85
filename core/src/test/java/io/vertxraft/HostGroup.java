package io.vertxraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Hosts n1, n2, ... in memory, on real event loops. The default state machine is a counter. */
public final class HostGroup implements AutoCloseable {

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final InMemoryNetwork network = new InMemoryNetwork();
  private final List<Member> nodes = new ArrayList<>();
  private final Map<String, InMemoryStorage> storages = new HashMap<>();
  private final Map<String, RaftHost> hosts = new TreeMap<>();
  private final Consumer<RaftHostOptions> configure;
  private final BiFunction<String, String, StateMachine> stateMachines;

  /** Replies to each command with the number of commands so far, and to each query likewise. */
  public static class Counter implements StateMachine {
    private long count;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(command -> text(++count)).toList());
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(text(count));
    }

    private static Buffer text(long number) {
      return Buffer.buffer(Long.toString(number).getBytes(UTF_8));
    }
  }

  /** Starts hosts with default options. */
  public HostGroup(int count) {
    this(count, options -> {}, (nodeId, groupId) -> new Counter());
  }

  /**
   * Starts hosts.
   *
   * @param stateMachines creates a state machine, given the node id and the group id
   */
  public HostGroup(
      int count,
      Consumer<RaftHostOptions> configure,
      BiFunction<String, String, StateMachine> stateMachines) {
    this.configure = configure;
    this.stateMachines = stateMachines;
    for (int i = 1; i <= count; i++) {
      nodes.add(new Member("n" + i, "127.0.0.1", 7000 + i));
    }
    nodes.forEach(node -> start(node.getNodeId()));
  }

  public Vertx vertx() {
    return vertx;
  }

  public InMemoryNetwork network() {
    return network;
  }

  /** Returns a running host. */
  public RaftHost host(String nodeId) {
    return hosts.get(nodeId);
  }

  /** Returns the running hosts, ordered by id. */
  public List<RaftHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /** Starts a stopped host with the data that it had. */
  public RaftHost start(String nodeId) {
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId(nodeId)
            .setNodes(nodes);
    configure.accept(options);
    InMemoryStorage storage =
        storages.compute(nodeId, (id, old) -> old == null ? new InMemoryStorage() : old.reopen());
    RaftHost host =
        RaftHost.create(
            vertx,
            options,
            storage,
            network.transport(),
            groupId -> stateMachines.apply(nodeId, groupId));
    hosts.put(nodeId, host);
    await(host.start());
    return host;
  }

  /** Closes a host, and keeps its data. */
  public void stop(String nodeId) {
    await(hosts.remove(nodeId).close());
    await(storages.get(nodeId).close());
  }

  /** Deletes the data of a stopped host. */
  public void wipe(String nodeId) {
    storages.remove(nodeId);
  }

  /** Creates a group on the given nodes, through the first running host. */
  public void create(String groupId, String... founders) {
    await(hosts().get(0).createGroup(groupId, new GroupOptions().setReplicas(founders)));
  }

  /** Applies a command exactly once through a host, and returns the reply. */
  public String apply(String nodeId, String groupId, String command) {
    RaftHostClient client = host(nodeId).client(new SessionOptions());
    return await(client.group(groupId).apply(Buffer.buffer(command)).eventually(client::close))
        .toString();
  }

  /** Waits for a future, and throws its failure. */
  public static <T> T await(Future<T> future) {
    return Await.result(future.toCompletionStage());
  }

  @Override
  public void close() {
    await(Future.join(hosts().stream().map(RaftHost::close).toList()));
    await(vertx.close());
  }
}
