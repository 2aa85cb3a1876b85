package io.vertxraft.cluster;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.SessionOptions;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.host.ClientVertx;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.coordination.impl.state.CoordinationStateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Three voters in this process that serve clients on loopback. */
public final class Voters implements AutoCloseable {
  private static final int COUNT = 3;

  /** Voters and clients share a clock, so a pause causes no election and ends no session. */
  private final Vertx vertx = PausingClock.install(ClientVertx.acquire());

  private final List<Member> members = new ArrayList<>();
  private final Map<String, RaftStorage> storages = new HashMap<>();
  private final Map<String, Running> running = new ConcurrentHashMap<>();
  private final Path directory;
  private final long electionTimeoutMs;
  private final long eventBytesMax;

  private record Running(RaftNode node, Transport transport) {}

  /**
   * Starts the voters.
   *
   * @param directory null to keep their data in memory
   * @param eventBytesMax how far a feed may fall behind before it skips events
   */
  public Voters(Path directory, long electionTimeoutMs, long eventBytesMax) {
    this.eventBytesMax = eventBytesMax;
    this.directory = directory;
    this.electionTimeoutMs = electionTimeoutMs;
    for (int i = 1; i <= COUNT; i++) {
      members.add(new Member("n" + i, "127.0.0.1", FreePorts.next()));
    }
    members.forEach(member -> start(member.getNodeId()));
    Await.until("a leader is elected", () -> leader() != null);
  }

  /** Starts a voter, with the data that it had when it was stopped. */
  public void start(String id) {
    RaftOptions options =
        Voter.raftOptions(
            new RaftOptions()
                .setBootstrap(Bootstrap.AUTO)
                .setNodeId(id)
                .setMembers(members)
                .setElectionTimeoutMs(electionTimeoutMs)
                .setStorageStallMs(60_000));
    RaftStorage storage =
        storages.compute(
            id,
            (same, old) ->
                directory != null
                    ? LevelDbStorage.create(
                        new LevelDbOptions().setDirectory(directory.resolve(id).toString()))
                    : old instanceof InMemoryStorage memory
                        ? memory.reopen()
                        : new InMemoryStorage());
    Promise<Running> started = Promise.promise();
    Contexts.newEventLoop(vertx)
        .runOnContext(
            ignored -> {
              Transport transport =
                  GrpcTransport.create(
                      vertx, Voter.transportOptions(new GrpcTransportOptions(), options));
              RaftNode node =
                  RaftNode.create(
                      vertx,
                      options,
                      new CoordinationStateMachine(electionTimeoutMs, eventBytesMax),
                      storage,
                      transport);
              node.start().map(new Running(node, transport)).onComplete(started);
            });
    running.put(id, Outcomes.await(started.future()));
  }

  public void stop(String id) {
    Running voter = running.remove(id);
    Outcomes.await(voter.node.close());
    Outcomes.await(voter.transport.close());
    Outcomes.await(storages.get(id).close());
  }

  /** Returns the leader, or null. */
  public RaftNode leader() {
    return running.values().stream()
        .map(Running::node)
        .filter(node -> Outcomes.await(node.status()).getRole() == RaftRole.LEADER)
        .findAny()
        .orElse(null);
  }

  /** Returns the number of records in the state, of all clusters. */
  public long records() {
    Query.Summary query = new Query.Summary();
    RaftNode any = running.values().iterator().next().node;
    RaftClient client = any.client(new SessionOptions());
    Buffer answer =
        Outcomes.await(
            client.read(Consistency.LINEARIZABLE, query.encode(null)).eventually(client::close));
    return Page.decode(query, answer).first().records();
  }

  /** Returns the options of a client of a new, empty cluster. */
  public CoordinationOptions newCluster() {
    return new CoordinationOptions()
        .setMembers(members)
        .setClusterName(UUID.randomUUID().toString())
        .setNodeName("test")
        .setSessionTimeoutMs(60_000)
        .setStopTimeoutMs(3_000);
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
    ClientVertx.release();
  }
}
