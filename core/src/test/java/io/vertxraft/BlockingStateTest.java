package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.layers.StateFiles;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A state machine that asks for a thread on which it may wait for its files. */
class BlockingStateTest {
  private static final Buffer THREAD = Buffer.buffer("thread");
  private static final Buffer MOVE = Buffer.buffer("move");
  private static final Buffer BLOCK = Buffer.buffer("block");
  private static final String LANE = "vertx-raft-state-";
  private static final Member SELF = new Member("n1", "local", 1);

  private final Vertx vertx = Vertx.vertx();
  private final InMemoryStorage storage = new InMemoryStorage();
  private final RaftOptions options = new RaftOptions().setBootstrap(Bootstrap.AUTO);
  private final Semaphore disk = new Semaphore(0);
  private final List<String> snapshotThreads = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    disk.release();
    vertx.close().await();
  }

  private RaftNode start() {
    RaftVerticle verticle =
        new RaftVerticle(
            new RaftOptions(options).setNodeId("n1").setMembers(List.of(SELF)),
            new Layered(),
            storage,
            new InMemoryNetwork().transport());
    vertx.deployVerticle(verticle).await();
    verticle.node().whenReady().await();
    return verticle.node();
  }

  @Test
  void onlyTheCallsAfterTheRequestLeaveTheEventLoop() {
    RaftNode node = start();

    assertThat(node.apply(THREAD).await().toString()).contains("eventloop");
    assertThat(node.apply(MOVE).await().toString()).contains("eventloop");
    assertThat(node.apply(THREAD).await().toString()).startsWith(LANE);
    assertThat(node.read(Consistency.LINEARIZABLE, THREAD).await().toString()).startsWith(LANE);
    node.snapshot().await();
    assertThat(snapshotThreads).singleElement().asString().startsWith(LANE);
  }

  @Test
  void theCallbacksOfALoadFollowAMove() {
    RaftNode node = start();
    node.apply(THREAD).await();
    node.snapshot().await();
    node.close().await();
    snapshotThreads.clear();

    assertThat(start().apply(THREAD).await().toString()).startsWith(LANE);
    assertThat(snapshotThreads).hasSize(2).allMatch(name -> name.startsWith(LANE));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aGroupThatBlocksDelaysNoOtherGroupOfItsHost(ThreadingModel threading) {
    RaftHost host =
        RaftHost.create(
            vertx,
            new RaftHostOptions()
                .setGroupDefaults(options.setStateMachineThreading(threading))
                .setEventLoops(1)
                .setNodeId("n1")
                .addNode(SELF),
            storage,
            new InMemoryNetwork().transport(),
            groupId -> new Layered());
    host.start().await();
    for (String id : List.of("blocked", "large", "small")) {
      host.createGroup(id, new GroupOptions().setReplicas("n1")).await();
    }
    host.group("blocked").apply(MOVE).await();
    host.group("large").apply(MOVE).await();

    Future<Buffer> blocked = host.group("blocked").apply(BLOCK);
    Await.until("the read", disk::hasQueuedThreads);

    assertThat(host.group("small").apply(THREAD).await().toString()).doesNotContain(LANE);
    assertThat(host.group("large").apply(THREAD).await().toString()).startsWith(LANE);
    disk.release();
    assertThat(blocked.await().toString()).startsWith(LANE);
  }

  private final class Layered implements StateMachine, LayeredState {
    private LayeredState.Context context;

    @Override
    public void storeIn(StateFiles files) {}

    @Override
    public void runOn(LayeredState.Context given) {
      context = given;
    }

    private Buffer run(Buffer command) {
      if (command.equals(MOVE)) {
        context.allowBlocking();
      } else if (command.equals(BLOCK)) {
        disk.acquireUninterruptibly();
      }
      return Buffer.buffer(Thread.currentThread().getName());
    }

    private Void noteThread() {
      snapshotThreads.add(Thread.currentThread().getName());
      return null;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(each -> run(each.payload())).toList());
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(run(query));
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(THREAD).map(written -> noteThread());
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader
          .read()
          .compose(
              head -> {
                context.allowBlocking();
                return reader.read();
              })
          .map(rest -> noteThread())
          .compose(noted -> vertx.executeBlocking(() -> THREAD))
          .map(parsed -> noteThread());
    }
  }
}
