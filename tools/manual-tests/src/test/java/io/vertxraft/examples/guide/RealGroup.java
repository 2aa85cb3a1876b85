package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Three members with disks and sockets that may die at any moment, and serve clients on the event
 * bus. Each life has a state machine of its own. Used by one thread, which waits for everything.
 */
final class RealGroup implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  /** The number of commands in a story. */
  static final int COMMANDS = Integer.getInteger("size.commands", 10_000);

  private final Vertx vertx;
  private final Path directory;
  private final Function<String, StateMachine> applications;
  private final Verticles verticles;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, Life> lives = new TreeMap<>();

  /** Makes the verticle that a member lives in. */
  @FunctionalInterface
  interface Verticles {
    RaftVerticle create(
        RaftOptions options, StateMachine application, RaftStorage storage, Transport transport);
  }

  private record Life(
      Application application,
      LevelDbStorage storage,
      Transport transport,
      RaftVerticle verticle,
      String deployment) {}

  /** A state machine of which is known how often it had to take over a snapshot. */
  private static final class Application extends DelegatingStateMachine {
    final StateMachine itself;
    volatile int loads;

    Application(StateMachine itself) {
      super(itself);
      this.itself = itself;
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      loads++;
      return super.loadSnapshot(reader);
    }
  }

  /** A group of which nobody runs; each application is made from the id of its member. */
  RealGroup(Vertx vertx, Path directory, Function<String, StateMachine> applications) {
    this(vertx, directory, applications, RaftVerticle::new);
  }

  RealGroup(
      Vertx vertx,
      Path directory,
      Function<String, StateMachine> applications,
      Verticles verticles) {
    this.vertx = PausingClock.install(vertx);
    this.directory = directory;
    this.applications = applications;
    this.verticles = verticles;
    for (String id : IDS) {
      members.add(new Member(id, "127.0.0.1", FreePorts.next()));
    }
  }

  static <T> T await(Future<T> future) {
    try {
      return future.await(2L * Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("no answer within " + 2L * Await.TIMEOUT_MS + " ms", e);
    }
  }

  void startAll() {
    for (String id : IDS) {
      start(id);
    }
  }

  /** Starts a member, for the first time or from what its disk has. */
  void start(String id) {
    Application application = new Application(applications.apply(id));
    LevelDbStorage storage =
        LevelDbStorage.create(
            new LevelDbOptions().setDirectory(directory.resolve(id).resolve("raft").toString()));
    Transport transport = GrpcTransport.create(vertx);
    RaftVerticle verticle = verticles.create(options(id), application, storage, transport);
    String deployment = await(vertx.deployVerticle(verticle));
    await(RaftService.register(vertx, verticle.node()));
    lives.put(id, new Life(application, storage, transport, verticle, deployment));
  }

  /** Snapshots so often that who is away for a third of a story comes back by one. */
  private RaftOptions options(String id) {
    return new RaftOptions()
        .setBootstrap(Bootstrap.AUTO)
        .setNodeId(id)
        .setMembers(members)
        .setStorageStallMs(60_000)
        .setSnapshots(new SnapshotOptions().setIntervalMs(0).setEntries(COMMANDS / 10));
  }

  RaftNode node(String id) {
    return lives.get(id).verticle().node();
  }

  /** Index of the last entry that the member has applied. */
  long applied(String id) {
    return await(node(id).status()).getAppliedIndex();
  }

  /** Waits until the member has applied so much. */
  void awaitApplied(String id, long index) {
    Await.until(() -> applied(id) >= index);
  }

  /** Waits until the member's log begins after an index: who lacks that entry needs a snapshot. */
  void awaitCut(String id, long index) {
    Await.until(() -> await(node(id).status()).getFirstIndex() > index);
  }

  /** The member that leads and serves, as soon as there is one. */
  String leader() {
    return Await.value(
        "a leader",
        () ->
            IDS.stream()
                .filter(id -> lives.containsKey(id) && await(node(id).status()).isLeaderReady())
                .findFirst()
                .orElse(null));
  }

  /** Ends a life without a farewell: the others hear nothing more, and nothing more is written. */
  void kill(String id) {
    Life life = lives.remove(id);
    await(life.transport().close());
    await(Future.join(life.storage().close(), vertx.undeploy(life.deployment())));
  }

  /**
   * Ends all lives in good order.
   *
   * @return the state machines, which nobody else uses any more
   */
  List<StateMachine> stopAll() {
    List<StateMachine> applications = new ArrayList<>();
    for (Life life : lives.values()) {
      await(vertx.undeploy(life.deployment()));
      await(life.transport().close());
      await(life.storage().close());
      applications.add(life.application().itself);
    }
    lives.clear();
    return applications;
  }

  /** How many snapshots the member's state machine has taken over in this life. */
  int loads(String id) {
    return lives.get(id).application().loads;
  }

  @Override
  public void close() {
    stopAll();
  }
}
