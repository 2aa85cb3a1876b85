package io.vertxraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.VertxOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.leveldb.ForcedMembers;
import io.vertxraft.leveldb.SnapshotImport;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "copies the locked files of a running voter")
class CopiedClusterTest {
  private final List<TestNode> nodes = new ArrayList<>();
  @TempDir Path directory;

  @AfterEach
  void close() {
    nodes.forEach(node -> Outcomes.await(node.vertx.close()));
    nodes.clear();
  }

  /** Starts a cluster of one node, at a new address. */
  private TestNode start(String name, long sessionTimeoutMs) {
    return start(options(name, sessionTimeoutMs));
  }

  private CoordinationOptions options(String name, long sessionTimeoutMs) {
    CoordinationOptions options =
        new CoordinationOptions()
            .addMember(new Member("n1", "127.0.0.1", FreePorts.next()))
            .setVoterId("n1")
            .setSessionTimeoutMs(sessionTimeoutMs)
            .setDirectory(directory.resolve(name).toString());
    options.getStorage().setFreeSpaceBytesMin(0);
    options.getRaft().setBootstrap(Bootstrap.AUTO);
    return options;
  }

  private TestNode start(CoordinationOptions options) {
    TestNode node = new TestNode(options, new VertxOptions());
    nodes.add(node);
    return node;
  }

  /** Copies the directory of a running cluster that has a consumer and a map. */
  private void copyCluster(long sessionTimeoutMs) {
    TestNode original = start("original", sessionTimeoutMs);
    Outcomes.await(original.consume("orders").completion());
    Outcomes.await(original.vertx.sharedData().getAsyncMap("m").compose(map -> map.put("k", "v")));
    Outcomes.await(original.host.voter().compose(RaftNode::snapshot));
    original
        .vertx
        .fileSystem()
        .copyRecursiveBlocking(directory + "/original", directory + "/copy", true);
  }

  private static void assertIsAlone(TestNode copy) {
    assertThat(copy.manager.getNodes()).containsExactly(copy.id());
    assertThat(copy.consumersOf("orders")).isEmpty();
    Object value =
        Outcomes.await(copy.vertx.sharedData().getAsyncMap("m").compose(m -> m.get("k")));
    assertThat(value).isEqualTo("v");
  }

  @Test
  void aNodeWithAVoterDoesNotSeeTheOriginal() {
    copyCluster(4_000);

    assertIsAlone(start("copy", 30_000));
  }

  @Test
  void aNodeWithoutAVoterDoesNotSeeTheOriginal() {
    copyCluster(4_000);
    CoordinationOptions group = options("copy", 30_000);
    CoordinationHost voter = CoordinationHost.create(group, false);
    try {
      voter.start();
      Outcomes.await(voter.voter());

      assertIsAlone(start(new CoordinationOptions().setMembers(group.getMembers())));
    } finally {
      close();
      Outcomes.await(voter.close());
    }
  }

  private CoordinationOptions copyBy(CopyCause cause) throws IOException {
    CoordinationOptions copied = options(cause == CopyCause.RESTORE ? "restored" : "copy", 30_000);
    Path data = directory.resolve("copy");
    String group = copied.getRaft().getGroupId();
    if (cause == CopyCause.RESTORE) {
      Path backup = directory.resolve("backup.zip");
      try (SnapshotInspector storage = SnapshotInspector.open(data)) {
        storage.export(storage.snapshots().get(0), backup);
      }
      copied.getRaft().setClusterId("restored");
      GroupIdentity identity = new GroupIdentity("restored", group, "n1");
      SnapshotImport.run(backup, directory.resolve("restored"), identity, Set.of("n1"));
    } else if (cause == CopyCause.RECOVERY) {
      Survivor survivor;
      try (StorageInspector storage = StorageInspector.open(data)) {
        survivor = storage.survivor(group);
      }
      int port = copied.getMembers().get(0).getPort();
      ForcedMembers.force(data, survivor, new PeerAddress("n1", "127.0.0.1", port));
    }
    return copied;
  }

  @ParameterizedTest
  @EnumSource
  void everyStartFailsWhileTheSessionsOfTheOriginalLast(CopyCause cause) throws IOException {
    copyCluster(600_000);
    CoordinationOptions copied = copyBy(cause).setJoinTimeoutMs(3_000);

    // At the second start, the voter has its own address in the log.
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> start(copied)).hasMessageContaining("inherited sessions");
    }
  }
}
