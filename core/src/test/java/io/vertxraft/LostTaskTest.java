package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.runtime.context.CallContext;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.tools.harness.Await;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A member or host whose event loop has lost a task, or has ended, fails instead of hanging. */
class LostTaskTest {
  private static final Member SELF = new Member("n1", "127.0.0.1", 1);
  private static final Runnable EXHAUSTS =
      () -> {
        throw new OutOfMemoryError("Java heap space");
      };

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Promise<Void> applying = Promise.promise();
  private final Promise<List<Buffer>> replies = Promise.promise();

  /** The context that was last passed to the storage. */
  private volatile VertxScheduler scheduler;

  private boolean hasLostEventLoop;

  @AfterEach
  void close() {
    replies.tryComplete(List.of(Buffer.buffer()));
    Future<Void> closed = vertx.close();
    // A close needs all event loops to complete.
    Await.until("the close", () -> hasLostEventLoop || closed.isComplete());
  }

  private RaftStorage storage() {
    RaftStorage real = new InMemoryStorage();
    return (RaftStorage)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RaftStorage.class},
            (proxy, method, arguments) -> {
              if (arguments != null
                  && arguments[arguments.length - 1] instanceof VertxScheduler context) {
                scheduler = context;
              }
              return method.invoke(real, arguments);
            });
  }

  private Future<List<Buffer>> applyLater(List<Command> batch) {
    applying.tryComplete();
    return replies.future();
  }

  private RaftNode startNode() {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId("n1")
            .setApplyTimeoutMs(600_000)
            .addMember(SELF);
    RaftNode node =
        RaftNode.create(
            vertx, options, this::applyLater, storage(), new InMemoryNetwork().transport());
    node.start().await();
    Await.until("a leader", () -> node.status().await().isLeaderReady());
    return node;
  }

  private Future<Buffer> pendingCall(RaftNode node) {
    Future<Buffer> call = node.apply(Buffer.buffer("a"));
    applying.future().await();
    return call;
  }

  private static void assertFailed(RaftNode node, Future<Buffer> pending, String cause) {
    Await.until("the failure", () -> node.status().await().getState() == NodeState.FAILED);
    assertThat(node.status().await().getFailure()).contains(cause, "restart the process");
    assertThatThrownBy(pending::await).isInstanceOf(RaftException.class);
    assertThatThrownBy(node.apply(Buffer.buffer("b"))::await)
        .isInstanceOf(RaftException.Fatal.class);
  }

  @Test
  void aTaskThatRunsOutOfMemoryFailsTheMemberAndItsCalls() {
    RaftNode node = startNode();
    Future<Buffer> pending = pendingCall(node);

    scheduler.execute(EXHAUSTS);

    assertFailed(node, pending, "OutOfMemoryError");
  }

  @Test
  void aTimerThatRunsOutOfMemoryFailsTheMember() {
    RaftNode node = startNode();
    Future<Buffer> pending = pendingCall(node);

    scheduler.schedule(1, EXHAUSTS);

    assertFailed(node, pending, "OutOfMemoryError");
  }

  @Test
  void aTaskOfTheStateMachinesContextThatRunsOutOfMemoryFailsTheMember() {
    RaftNode node = startNode();
    Future<Buffer> pending = pendingCall(node);
    CallContext context = new CallContext(Runnable::run, VertxScheduler.vitalsOf(scheduler));

    assertThatThrownBy(() -> context.execute(EXHAUSTS)).isInstanceOf(OutOfMemoryError.class);

    assertFailed(node, pending, "OutOfMemoryError");
  }

  @Test
  void anEventLoopThatHasEndedFailsTheMember() {
    RaftNode node = startNode();
    Future<Buffer> pending = pendingCall(node);

    hasLostEventLoop = true;
    ((ContextInternal) scheduler.context())
        .nettyEventLoop()
        .shutdownGracefully(0, 0, TimeUnit.SECONDS)
        .syncUninterruptibly();

    assertFailed(node, pending, "an event loop has ended");
  }

  @Test
  void anotherExceptionOfATaskLeavesTheMemberRunning() {
    RaftNode node = startNode();

    scheduler.execute(
        () -> {
          throw new IllegalStateException("a caller's mistake");
        });

    assertThat(node.status().await().getState()).isEqualTo(NodeState.RUNNING);
  }

  @Test
  void aTaskOfAReplicaThatRunsOutOfMemoryFailsItsHost() {
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId("n1")
            .addNode(SELF);
    RaftHost host =
        RaftHost.create(
            vertx,
            options,
            storage(),
            new InMemoryNetwork().transport(),
            groupId -> new HostGroup.Counter());
    host.start().await();
    host.createGroup("g", new GroupOptions().setReplicas("n1")).await();
    assertThat(host.status().await().state()).isEqualTo(NodeState.RUNNING);

    scheduler.execute(EXHAUSTS);

    Await.until("the failure", () -> host.status().await().state() == NodeState.FAILED);
    assertThat(host.status().await().failure()).contains("OutOfMemoryError", "-Xmx");
  }
}
