package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleServer;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.FreePorts;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A verticle that fails to start releases its directory and ports, so that a retry succeeds. */
class FailedDeploymentTest {
  private static final String HOST = "127.0.0.1";
  private static final String LATE_FAILURE = "the HTTP port is in use";
  private static final Buffer JOB = Buffer.buffer("job");

  private final Vertx vertx = Vertx.vertx();
  private final RaftOptions options =
      new RaftOptions()
          .setBootstrap(Bootstrap.AUTO)
          .setNodeId("n1")
          .addMember(new Member("n1", HOST, FreePorts.next()));
  private final HttpServerOptions consoleAddress =
      new HttpServerOptions().setHost(HOST).setPort(FreePorts.next());
  private volatile RaftStorage storage;
  private volatile Transport transport;
  private volatile RaftConsole console;
  @TempDir Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void createResources() {
    storage = LevelDbStorage.create(new LevelDbOptions().setDirectory(directory.toString()));
    transport = GrpcTransport.create(vertx);
  }

  private Future<RaftNode> deployMember() {
    RaftVerticle member =
        new RaftVerticle(options, StateMachine.of(Command::payload), storage, transport);
    return vertx.deployVerticle(member).map(id -> member.node());
  }

  private Future<RaftNode> createMember() {
    RaftNode node =
        RaftNode.create(vertx, options, StateMachine.of(Command::payload), storage, transport);
    return node.start().map(node);
  }

  private Future<?> serve(Supplier<Future<RaftNode>> member) {
    createResources();
    return member
        .get()
        .compose(
            node -> {
              console = RaftConsole.create(vertx, node);
              return RaftConsoleServer.create(vertx, consoleAddress)
                  .show("/", console)
                  .listen()
                  .compose(v -> node.whenReady())
                  .compose(v -> node.apply(JOB));
            });
  }

  private void fails(Deployable verticle, ThreadingModel threading) {
    DeploymentOptions deployment = new DeploymentOptions().setThreadingModel(threading);
    assertThatThrownBy(() -> vertx.deployVerticle(verticle, deployment).await())
        .hasMessage(LATE_FAILURE);
  }

  private static Future<?> failLate(Future<?> start) {
    return start.compose(done -> Future.failedFuture(LATE_FAILURE));
  }

  /** Deploys the application again, and undeploys it without closing anything. */
  private void retrySucceeds() {
    vertx.undeploy(vertx.deployVerticle(context -> serve(this::deployMember)).await()).await();
  }

  @Test
  void aFailedStartWithAChildVerticleCanBeRetriedAtOnce() {
    fails(context -> failLate(serve(this::deployMember)), ThreadingModel.EVENT_LOOP);

    assertThatThrownBy(() -> console.bundle("test").await()).hasMessageContaining("closed");
    retrySucceeds();
    retrySucceeds();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aFailedStartWithItsOwnNodeCanBeRetriedAtOnce(ThreadingModel threading) {
    fails(context -> failLate(serve(this::createMember)), threading);

    retrySucceeds();
  }

  @Test
  void aStartThatFailsWhileItsMemberIsStillDeployingCanBeRetriedAtOnce() {
    Promise<RaftNode> started = Promise.promise();
    Promise<Void> parentFailed = Promise.promise();
    Deployable child =
        context -> createMember().onComplete(started).compose(node -> parentFailed.future());

    fails(
        context -> {
          createResources();
          vertx.deployVerticle(child);
          return failLate(started.future())
              .onComplete(done -> vertx.timer(20).<Void>mapEmpty().onComplete(parentFailed));
        },
        ThreadingModel.EVENT_LOOP);

    retrySucceeds();
  }

  @Test
  void resourcesOutliveTheirVerticleWhileAnotherVerticleUsesThem() {
    String creator =
        vertx
            .deployVerticle(context -> Future.succeededFuture().onSuccess(v -> createResources()))
            .await();
    RaftNode node = deployMember().await();

    Future<Void> undeployed = vertx.undeploy(creator);
    node.whenReady().await();
    for (int i = 0; i < 5; i++) {
      assertThat(node.apply(JOB).await()).isEqualTo(JOB);
    }
    node.close().await();
    undeployed.await();

    retrySucceeds();
  }

  @Test
  void resourcesCreatedOutsideTheVerticleStayOpenForTheRetry() {
    createResources();
    fails(context -> failLate(deployMember()), ThreadingModel.EVENT_LOOP);

    RaftNode node = deployMember().await();

    node.whenReady().await();
    node.close().await();
    storage.close().await();
  }
}
