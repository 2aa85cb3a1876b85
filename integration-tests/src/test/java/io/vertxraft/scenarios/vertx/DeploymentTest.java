package io.vertxraft.scenarios.vertx;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members on real Vert.x contexts that are deployed, undeployed, and deployed again. */
class DeploymentTest {
  private static final int JDK_WITH_VIRTUAL_THREADS = 21;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final MemoryStorage storage = new MemoryStorage();
  private final RaftOptions options =
      new RaftOptions()
          .setBootstrap(Bootstrap.AUTO)
          .setNodeId("n1")
          .setMembers(List.of(new Member("n1", "local", 1)));

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  /** A counter that waits in each of its calls. */
  private static class Counter implements StateMachine {
    long total;

    /** An optional wait in a call. */
    Consumer<Future<?>> waiting = future -> {};

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      waiting.accept(soon());
      return Future.succeededFuture(batch.stream().map(this::add).toList());
    }

    private Buffer add(Command command) {
      total += command.payload().getInt(0);
      return Buffer.buffer().appendLong(total);
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      long before = total;
      waiting.accept(soon());
      return total == before
          ? Future.succeededFuture(Buffer.buffer().appendLong(total))
          : Future.failedFuture(format("the state has changed from %d to %d", before, total));
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      Future<Void> written = writer.write(Buffer.buffer().appendLong(total));
      waiting.accept(written);
      return written;
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      Future<Buffer> state = reader.read();
      waiting.accept(state);
      return state.onSuccess(read -> total = read.getLong(0)).mapEmpty();
    }

    private static Future<Long> soon() {
      Vertx owner = Vertx.currentContext().owner();
      return owner.timer(1, TimeUnit.MILLISECONDS).map(done -> 0L);
    }
  }

  private static Buffer number(int value) {
    return Buffer.buffer().appendInt(value);
  }

  /** Applies as soon as there is a leader. */
  private static long add(RaftNode node, int value) throws Exception {
    while (true) {
      try {
        return node.apply(number(value)).await().getLong(0);
      } catch (RaftException.Rejected noLeaderYet) {
        node.status().await();
      }
    }
  }

  private String deploy(RaftVerticle verticle) throws Exception {
    return vertx.deployVerticle(verticle).await();
  }

  private void undeploy(String deployment) throws Exception {
    vertx.undeploy(deployment).await();
  }

  @Test
  void aVerticleThatIsDeployedAgainBeginsWithANewStateMachine() throws Exception {
    RaftVerticle verticle =
        new RaftVerticle(options, () -> new Counter(), storage, network.transport());
    String first = deploy(verticle);
    assertThat(add(verticle.node(), 5)).isEqualTo(5);
    undeploy(first);

    deploy(verticle);
    assertThat(add(verticle.node(), 1)).isEqualTo(6);
  }

  @Test
  void aMemberIsNotDeployedOnWorkersAndNamesTheRemedy() {
    RaftVerticle verticle = new RaftVerticle(options, new Counter(), storage, network.transport());

    assertThatThrownBy(
            () ->
                vertx
                    .deployVerticle(
                        verticle, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
                    .await())
        .hasMessageContaining("'n1' needs an event loop")
        .hasMessageContaining("RaftOptions.setStateMachineThreading(ThreadingModel.WORKER)");
  }

  @Test
  void aMemberIsNotDeployedSeveralTimesAndNamesTheRemedy() {
    assertThatThrownBy(
            () ->
                vertx
                    .deployVerticle(
                        () ->
                            new RaftVerticle(options, new Counter(), storage, network.transport()),
                        new DeploymentOptions().setInstances(2))
                    .await())
        .hasMessageContaining("deployed with 2 instances")
        .hasMessageContaining("deploy one instance");
  }

  @Test
  void aClassThatIsMissingFailsTheDeployment() {
    Transport transport =
        new Transport() {
          @Override
          public Future<Endpoint> join(
              GroupIdentity identity,
              List<PeerAddress> members,
              Executor context,
              Receiver receiver) {
            throw new NoClassDefFoundError("io/vertx/grpc/server/GrpcServer");
          }

          @Override
          public Future<Void> close() {
            return Future.succeededFuture();
          }
        };
    RaftVerticle verticle = new RaftVerticle(options, new Counter(), storage, transport);

    assertThatThrownBy(() -> deploy(verticle))
        .isInstanceOf(NoClassDefFoundError.class)
        .hasMessageContaining("GrpcServer");
  }

  @Test
  void aNodeThatAWorkerMakesLivesOnAnEventLoopAndEndsWithTheWorker() throws Exception {
    Promise<RaftNode> made = Promise.promise();
    VerticleBase worker =
        new VerticleBase() {
          @Override
          public Future<?> start() {
            RaftNode node =
                RaftNode.create(vertx, options, new Counter(), storage, network.transport());
            made.complete(node);
            return node.start();
          }
        };
    String deployment =
        vertx
            .deployVerticle(
                worker, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
            .await();
    RaftNode node = made.future().await();

    assertThat(add(node, 7)).isEqualTo(7);

    undeploy(deployment);
    assertThat(node.status().await().getState()).isEqualTo(NodeState.STOPPED);
  }

  @Test
  void aVerticleWithOneStateMachineReportsWhyItCannotBeDeployedAgain() throws Exception {
    RaftVerticle verticle = new RaftVerticle(options, new Counter(), storage, network.transport());
    String first = deploy(verticle);
    add(verticle.node(), 5);
    undeploy(first);

    assertThatThrownBy(() -> deploy(verticle))
        .hasMessageContaining("Counter still has the state of an earlier start");
  }

  @ParameterizedTest
  @EnumSource(
      value = ThreadingModel.class,
      names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  @Tag("long")
  void undeployingCompletesAfterTheLastCall(ThreadingModel threading) throws Exception {
    assumeTrue(
        threading != ThreadingModel.VIRTUAL_THREAD
            || Runtime.version().feature() >= JDK_WITH_VIRTUAL_THREADS);
    Queue<String> story = new ConcurrentLinkedQueue<>();
    Promise<Void> called = Promise.promise();
    Promise<Void> held = Promise.promise();
    StateMachine slow =
        batch -> {
          called.tryComplete();
          return held.future()
              .map(
                  done -> {
                    story.add("applied");
                    return batch.stream().map(Command::payload).toList();
                  });
        };
    RaftVerticle verticle =
        new RaftVerticle(
            options.setStateMachineThreading(threading), slow, storage, network.transport());
    String deployment = deploy(verticle);
    Await.until("a leader", () -> verticle.node().status().await().isLeaderReady());
    Future<Buffer> command = verticle.node().apply(number(1));
    called.future().await();

    Future<Void> undeployed =
        vertx.undeploy(deployment).onComplete(done -> story.add("undeployed"));
    // Longer than the member waits for outcomes.
    vertx.setTimer(2 * options.getElectionTimeoutMs() + 3_000, late -> held.complete());
    undeployed.await();

    assertThat(story).containsExactly("applied", "undeployed");
    assertThat(command.isComplete()).isTrue();
  }

  @Test
  void onVirtualThreadsEveryCallMayAwait() throws Exception {
    assumeTrue(Runtime.version().feature() >= JDK_WITH_VIRTUAL_THREADS);
    options
        .setStateMachineThreading(ThreadingModel.VIRTUAL_THREAD)
        .setSnapshots(new SnapshotOptions().setEntries(20));
    RaftVerticle verticle =
        new RaftVerticle(
            options,
            () -> {
              Counter counter = new Counter();
              counter.waiting = future -> future.await();
              return counter;
            },
            storage,
            network.transport());
    String first = deploy(verticle);
    for (int i = 1; i <= 100; i++) {
      Future<Buffer> read = verticle.node().read(Consistency.LOCAL, Buffer.buffer());
      assertThat(add(verticle.node(), 1)).isEqualTo(i);
      if (i > 1) {
        assertThat(read.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS).getLong(0))
            .isBetween(i - 1L, (long) i);
      }
    }
    assertThat(verticle.node().status().await().getSnapshots().getSaved()).isPositive();
    undeploy(first);

    deploy(verticle);
    assertThat(add(verticle.node(), 1)).isEqualTo(101);
  }
}
