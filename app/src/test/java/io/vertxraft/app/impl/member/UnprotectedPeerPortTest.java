package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.RaftStorage;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No machine has this member's address, so a start that is allowed fails when it binds. */
class UnprotectedPeerPortTest {
  private static final String SELF = "n1=192.0.2.250:7101";

  record State(StateValue<Long> total) {}

  private enum Start {
    APP,
    GROUPS,
    NODE,
    HOST
  }

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private RaftAppOptions options(Map<String, String> variables) {
    JsonObject json =
        JsonObject.of(
            "nodeId", "n1", "members", SELF, "data", directory.resolve("data").toString());
    return new RaftAppOptions(
        AppOptionSources.loader().add(json).addEnvironment(variables).toJson());
  }

  private Future<?> start(Start how, RaftAppOptions options) {
    RaftModel<State> model = RaftModel.transactional(State.class);
    return switch (how) {
      case APP -> vertx.deployVerticle(new RaftApp<>(model, options));
      case GROUPS -> AppGroups.start(vertx, model, options);
      case NODE, HOST -> startLowLevel(how, options);
    };
  }

  private Future<?> startLowLevel(Start how, RaftAppOptions options) {
    RaftStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(options.getData()));
    GrpcTransport transport = GrpcTransport.create(vertx, options.getTransport());
    RaftHostOptions host = new RaftHostOptions().setNodeId("n1").addNode(Member.parse(SELF));
    Future<Void> started =
        how == Start.NODE
            ? RaftNode.create(vertx, options.getRaft(), command -> null, storage, transport).start()
            : RaftHost.create(vertx, host, storage, transport, group -> null).start();
    return started.eventually(storage::close);
  }

  @ParameterizedTest
  @EnumSource
  void theStartFailsBeforeTheStorageIsOpened(Start how) {
    assertThatThrownBy(() -> start(how, options(Map.of())).await())
        .hasMessageContainingAll("no TLS", "192.0.2.250", "raftctl certs", "unprotected");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @EnumSource
  void aTrustedNetworkAllowsThePort(Start how) {
    assertThatThrownBy(() -> start(how, options(Map.of("RAFT_UNPROTECTED", "true"))).await())
        .hasMessageContaining("cannot listen on 192.0.2.250");
  }

  @Test
  void aMissingFileOfCertsIsNamed() {
    RaftAppOptions options = options(Map.of("RAFT_CERTS", directory.toString()));

    assertThatThrownBy(() -> start(Start.APP, options).await())
        .hasMessageContainingAll("RAFT_CERTS", directory.resolve("ca.crt") + "' is missing");
    assertThat(directory).isEmptyDirectory();
    assertThatThrownBy(() -> options(Map.of("RAFT_CERTS", "")))
        .hasMessageContaining("turns a protection off");
  }
}
