package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The members {@code n1}, {@code n2}, ... of an application in one process, with storage and
 * network in memory. As a JUnit 5 extension it is started before each test and closed after it:
 *
 * <pre>{@code
 * @RegisterExtension final TestCluster cluster = TestCluster.of(3, BANK);
 *
 * @Test
 * void survivesAFailover() {
 *   cluster.client().apply(new Deposit("a", 5)).await();
 *   cluster.killLeader();
 *   assertThat(cluster.client().read(new Balance("a")).await()).isEqualTo(5);
 * }
 * }</pre>
 *
 * <p>The methods block until their effect is complete, and throw an {@link AssertionError} after a
 * minute. Call them from the test's thread.
 *
 * <p>A pause causes no election: the clock of members and clients stops for up to 10 s while the
 * event loop of any of them is blocked or gets no CPU. Members and clients that are created later
 * on the same Vert.x share this clock. To cause a failover, kill or partition the leader.
 */
public final class TestCluster implements BeforeEachCallback, AfterEachCallback, AutoCloseable {
  private static final long WAIT_SECONDS = 60;
  private static final long POLL_MS = 10;
  private static final long ELECTION_TIMEOUT_MS = 300;
  private static final int MEMBERS_MAX = 9;

  /** A member with its disk, which outlives its process. */
  private static final class Slot {
    RaftModel<?> model;
    MemoryStorage disk = new MemoryStorage();
    String deploymentId;

    /** Null while the member is down. */
    volatile RaftApp<?> app;
  }

  private final int size;
  private final RaftModel<?> model;
  private final Map<String, Slot> slots = new ConcurrentSkipListMap<>();
  private final List<RemoteApp> clients = new ArrayList<>();
  private Consumer<RaftAppOptions> configuration = options -> {};
  private Consumer<RaftApp<?>> preparation = app -> {};
  private Consumer<Slot> workers = slot -> {};
  private Vertx vertx;
  private boolean ownsVertx;
  private LocalNetwork network;
  private volatile Set<String> partitioned = Set.of();

  private TestCluster(int size, RaftModel<?> model) {
    if (size < 1 || size > MEMBERS_MAX) {
      throw new IllegalArgumentException(format("size is %d; expected 1 to %d", size, MEMBERS_MAX));
    }
    this.size = size;
    this.model = Model.of(model);
  }

  /** Creates a cluster that is not started yet. */
  public static TestCluster of(int size, RaftModel<?> model) {
    return new TestCluster(size, model);
  }

  /** Starts a cluster and waits for a leader. It is closed by {@link #close} or with Vert.x. */
  public static TestCluster start(Vertx vertx, int size, RaftModel<?> model) {
    return of(size, model).start(vertx);
  }

  /** Adjusts the options of each member, and of clients, at each start. */
  public TestCluster configure(Consumer<RaftAppOptions> adjust) {
    configuration = configuration.andThen(adjust);
    return this;
  }

  /** Passes each member to {@code prepare} before it is deployed, to call {@code whileLeader}. */
  public TestCluster beforeDeploy(Consumer<RaftApp<?>> prepare) {
    preparation = preparation.andThen(prepare);
    return this;
  }

  /** Calls {@link #worker(Class, WorkerOptions, TaskWorker)} with default options. */
  public <T> TestCluster worker(Class<T> type, TaskWorker<T> worker) {
    return worker(type, new WorkerOptions(), worker);
  }

  /**
   * Adds a {@linkplain RaftApp#worker worker} to each member whose model has the task: at once if
   * it runs, and at each start.
   */
  public <T> TestCluster worker(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    WorkerOptions copy = new WorkerOptions(options);
    Consumer<Slot> add =
        slot -> {
          if (Model.of(slot.model).all().stream().anyMatch(each -> each.type() == type)) {
            slot.app.worker(type, copy, worker);
          }
        };
    slots.values().stream().filter(slot -> slot.app != null).forEach(add);
    workers = workers.andThen(add);
    return this;
  }

  /** Starts the members and waits for a leader. */
  public TestCluster start(Vertx newVertx) {
    if (vertx != null) {
      throw new IllegalStateException("the cluster is already started: close it first");
    }
    vertx = PausingClock.install(Objects.requireNonNull(newVertx, "vertx"));
    network = new LocalNetwork();
    for (int i = 0; i < size; i++) {
      deploy(newSlot());
    }
    awaitVersion();
    return this;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (vertx == null) {
      ownsVertx = true;
      start(Vertx.vertx());
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    close();
  }

  // --- members and clients ----------------------------------------------------------------------

  /** Returns the Vert.x instance that runs the members. */
  public Vertx vertx() {
    if (vertx == null) {
      throw new IllegalStateException(
          "the cluster is not started: call start(vertx), or annotate its field with"
              + " @RegisterExtension");
    }
    return vertx;
  }

  /** Returns a client that is not a member, so it survives the failure of any member. */
  public AppClient client() {
    if (clients.isEmpty()) {
      clients.add(newClient(model));
    }
    return clients.get(0);
  }

  /** Returns a further client, with a session of its own and possibly a newer model. */
  public RemoteApp connect(RaftModel<?> clientModel) {
    client();
    clients.add(newClient(clientModel));
    return clients.get(clients.size() - 1);
  }

  private RemoteApp newClient(RaftModel<?> clientModel) {
    DirectChannel channel =
        new DirectChannel(() -> reachable().stream().map(RaftApp::node).toList());
    RaftClient client = RaftClient.create(vertx(), options("n1").getClient(), channel);
    return new ModelClient(vertx, Model.of(clientModel), client);
  }

  /** Returns the ids of all members, including those that are down. */
  public List<String> nodeIds() {
    return List.copyOf(slots.keySet());
  }

  /** Returns a running member. */
  public RaftApp<?> member(String nodeId) {
    RaftApp<?> app = slot(nodeId).app;
    if (app == null) {
      throw new IllegalStateException(format("%s is down: call restart(\"%1$s\")", nodeId));
    }
    return app;
  }

  /** Waits for a leader that serves, outside a {@linkplain #partition partition}. */
  public RaftApp<?> leader() {
    return poll("a leader", this::currentLeader);
  }

  /** Returns a running member that does not lead, outside a {@linkplain #partition partition}. */
  public RaftApp<?> follower() {
    RaftApp<?> leader = leader();
    return reachable().stream()
        .filter(app -> app != leader)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("only the leader is running"));
  }

  private RaftApp<?> currentLeader() {
    RaftApp<?> leader = null;
    long term = 0;
    for (RaftApp<?> app : reachable()) {
      RaftStatus status = await(app.node().status());
      if (status.getTerm() > term) {
        term = status.getTerm();
        leader = null;
      }
      if (status.getTerm() == term
          && status.getRole() == RaftRole.LEADER
          && status.isLeaderReady()) {
        leader = app;
      }
    }
    return leader;
  }

  private List<RaftApp<?>> reachable() {
    List<RaftApp<?>> apps = new ArrayList<>();
    slots.forEach(
        (nodeId, slot) -> {
          RaftApp<?> app = slot.app;
          if (app != null && !partitioned.contains(nodeId)) {
            apps.add(app);
          }
        });
    return apps;
  }

  /** Waits until the leader applies writes under the highest version that all members support. */
  public void awaitVersion() {
    int common =
        slots.values().stream()
            .mapToInt(slot -> Model.of(slot.model).version())
            .min()
            .orElseThrow();
    poll(
        "version " + common,
        () ->
            await(leader().node().status()).getEffectiveApplicationVersion() >= common
                ? this
                : null);
  }

  // --- faults -----------------------------------------------------------------------------------

  /** Crashes the leader and returns its id. Calls then wait for the next leader. */
  public String killLeader() {
    String nodeId = leader().node().nodeId();
    kill(nodeId);
    return nodeId;
  }

  /** Crashes a member: it neither transfers its leadership nor closes its session. */
  public void kill(String nodeId) {
    member(nodeId);
    Slot slot = slot(nodeId);
    network.isolate(nodeId);
    slot.app = null;
    await(vertx.undeploy(slot.deploymentId));
    applyPartition();
  }

  /** Starts a member again with its data. A running member is first stopped gracefully. */
  public RaftApp<?> restart(String nodeId) {
    return restart(nodeId, slot(nodeId).model);
  }

  /** Like {@link #restart(String)} with another model: one step of a rolling upgrade. */
  public RaftApp<?> restart(String nodeId, RaftModel<?> newModel) {
    Slot slot = slot(nodeId);
    if (slot.app != null) {
      slot.app = null;
      await(vertx.undeploy(slot.deploymentId));
    }
    await(slot.disk.close());
    slot.disk = slot.disk.reopen();
    slot.model = newModel;
    return deploy(nodeId);
  }

  /**
   * Separates these members from the others and from the clients, instead of an earlier partition.
   * They still reach each other.
   */
  public void partition(String... nodeIds) {
    List.of(nodeIds).forEach(this::slot);
    partitioned = Set.copyOf(List.of(nodeIds));
    applyPartition();
  }

  /** Ends the partition. */
  public void heal() {
    partition();
  }

  /**
   * Sets how far a member's wall clock is ahead of the real time, or behind it if negative, also
   * after its restarts. That changes {@code ctx.now()} and its part in the expiry of rows.
   */
  public void skewClock(String nodeId, Duration ahead) {
    slot(nodeId);
    PausingClock.skew(vertx, nodeId, ahead.toMillis());
  }

  private void applyPartition() {
    network.heal();
    for (String inside : partitioned) {
      for (String outside : slots.keySet()) {
        if (!partitioned.contains(outside)) {
          network.cut(inside, outside);
          network.cut(outside, inside);
        }
      }
    }
  }

  /** Starts a new member with the leader's model, and waits until it is a voter. */
  public RaftApp<?> addMember() {
    RaftModel<?> current = slot(leader().node().nodeId()).model;
    String nodeId = newSlot();
    slot(nodeId).model = current;
    applyPartition();
    RaftApp<?> app = deploy(nodeId);
    MembershipChange change = new MembershipChange().add(address(nodeId));
    return poll("the addition of " + nodeId, () -> isDone(leader().node(), change) ? app : null);
  }

  private boolean isDone(RaftNode leader, MembershipChange change) {
    return await(
        leader
            .changeMembership(change)
            .transform(
                done ->
                    done.succeeded() || isTransient(done.cause())
                        ? Future.succeededFuture(done.succeeded())
                        : Future.failedFuture(done.cause())));
  }

  private static boolean isTransient(Throwable cause) {
    return cause instanceof RaftException.Unknown
        || (cause instanceof RaftException.Rejected rejected
            && rejected.reason() == RaftException.Rejected.Reason.NOT_LEADER);
  }

  /** Stops the members and clients, and Vert.x if the extension has created it. Idempotent. */
  @Override
  public void close() {
    if (vertx == null) {
      return;
    }
    try {
      slots.keySet().forEach(nodeId -> skewClock(nodeId, Duration.ZERO));
      Future<?> closed = ownsVertx ? vertx.close() : stopAll();
      await(closed);
    } finally {
      slots.clear();
      clients.clear();
      partitioned = Set.of();
      ownsVertx = false;
      vertx = null;
    }
  }

  private Future<?> stopAll() {
    List<Future<?>> stopped = new ArrayList<>();
    clients.forEach(RemoteApp::close);
    for (Slot slot : slots.values()) {
      if (slot.app != null && vertx.deploymentIDs().contains(slot.deploymentId)) {
        stopped.add(vertx.undeploy(slot.deploymentId));
      }
    }
    return Future.join(stopped);
  }

  // --- deployment -------------------------------------------------------------------------------

  private String newSlot() {
    String nodeId = "n" + (slots.size() + 1);
    Slot slot = new Slot();
    slot.model = model;
    slots.put(nodeId, slot);
    return nodeId;
  }

  private Slot slot(String nodeId) {
    vertx();
    Slot slot = slots.get(nodeId);
    if (slot == null) {
      throw new IllegalArgumentException(
          format("there is no member '%s': choose from %s", nodeId, slots.keySet()));
    }
    return slot;
  }

  private RaftApp<?> deploy(String nodeId) {
    Slot slot = slot(nodeId);
    RaftApp<?> app = new RaftApp<>(slot.model, options(nodeId), slot.disk, network.transport());
    preparation.accept(app);
    requireTestThread();
    slot.deploymentId = await(vertx.deployVerticle(app));
    slot.app = app;
    workers.accept(slot);
    return app;
  }

  private RaftAppOptions options(String nodeId) {
    RaftAppOptions options = new RaftAppOptions();
    options
        .getRaft()
        .setNodeId(nodeId)
        .setElectionTimeoutMs(ELECTION_TIMEOUT_MS)
        .setHeartbeatIntervalMs(ELECTION_TIMEOUT_MS / 10);
    for (int i = 1; i <= size; i++) {
      options.getRaft().addMember(address("n" + i));
    }
    if (address(nodeId).getPort() > size) {
      Member own = address(nodeId);
      options.getRaft().setAddress(own.getHost() + ":" + own.getPort());
    } else {
      options.getRaft().setBootstrap(Bootstrap.AUTO);
    }
    options.getClient().setRetryDelayMaxMs(100).setAttemptTimeoutMs(2_000);
    configuration.accept(options);
    return options;
  }

  /** The in-memory network finds members by id, so nothing listens on this address. */
  private static Member address(String nodeId) {
    return new Member(nodeId, "localhost", Integer.parseInt(nodeId.substring(1)));
  }

  private <T> T poll(String what, Supplier<T> attempt) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
    T result;
    while ((result = attempt.get()) == null) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(format("waited %d s for %s:%s", WAIT_SECONDS, what, describe()));
      }
      await(vertx().timer(POLL_MS));
    }
    return result;
  }

  private String describe() {
    StringBuilder text = new StringBuilder();
    slots.forEach(
        (nodeId, slot) -> {
          RaftStatus status = slot.app == null ? null : await(slot.app.node().status());
          String state =
              status == null
                  ? "down"
                  : Objects.requireNonNullElse(status.getFailure(), status.getRole().name());
          String where = partitioned.contains(nodeId) ? " (partitioned)" : "";
          text.append(format("%n  %s: %s%s", nodeId, state, where));
        });
    return text.toString();
  }

  private static void requireTestThread() {
    if (Context.isOnVertxThread()) {
      throw new IllegalStateException(
          "TestCluster blocks, but was called on a Vert.x thread: call it from the test's thread");
    }
  }

  private static <T> T await(Future<T> future) {
    requireTestThread();
    try {
      return future.await(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError(format("the cluster did not respond in %d s", WAIT_SECONDS), e);
    }
  }
}
