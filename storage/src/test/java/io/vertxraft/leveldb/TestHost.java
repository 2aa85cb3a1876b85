package io.vertxraft.leveldb;

import static io.vertxraft.leveldb.TestLog.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HardState;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Uses a storage and its catalogue as a host does, with blocking calls. */
record TestHost(LevelDbStorage storage, GroupCatalog catalog) implements AutoCloseable {
  static final HardState VOTE = new HardState(3, "n2");
  static final byte[] RECORD = "record".getBytes(UTF_8);

  static TestHost start(Path home) throws Exception {
    return start(TestLog.options(home));
  }

  static TestHost start(LevelDbOptions options) throws Exception {
    LevelDbStorage storage = LevelDbStorage.create(options);
    try {
      return new TestHost(storage, await(storage.catalog("c", "n1", Runnable::run)));
    } catch (Exception e) {
      await(storage.close());
      throw e;
    }
  }

  static GroupIdentity identity(String groupId) {
    return new GroupIdentity("c", groupId, "n1");
  }

  GroupStorage open(String groupId) throws Exception {
    return await(storage.open(identity(groupId), Runnable::run));
  }

  long create(String groupId) throws Exception {
    return await(catalog.create(groupId, RECORD)).incarnation();
  }

  /** Gives a group everything that a replica can store, and closes it. */
  void fill(String groupId) throws Exception {
    GroupStorage group = open(groupId);
    await(group.requireVoters(Set.of("n1", "n2")));
    await(group.rememberGroup(77));
    await(group.putMetadata("key", 5));
    await(group.write(new StorageWrite(VOTE, 0, TestLog.entries(identity(groupId), 1, 3, 3, 9))));
    Configuration members = Configuration.of(Set.of("n1", "n2"));
    SnapshotManifest head =
        new SnapshotManifest("c", groupId, 2, 3, 3, members, Buffer.buffer(), 1, List.of());
    SnapshotDraft draft = await(group.snapshots().save(head));
    await(draft.append("state", SnapshotChunk.of(Buffer.buffer("state"))));
    await(draft.publish());
    group.events().append(RECORD);
    group.events().mark(RECORD);
    await(group.events().read());
    await(group.close());
  }

  void assertFilled(String groupId) throws Exception {
    GroupStorage group = open(groupId);
    assertThat(group.recovered().hardState()).isEqualTo(VOTE);
    assertThat(group.recovered().health().damaged()).isFalse();
    assertThat(await(group.read(1, 3, 999)))
        .isEqualTo(TestLog.entries(identity(groupId), 1, 3, 3, 9));
    assertThat(group.groupIdentity()).isEqualTo(77);
    assertThat(group.metadata()).isEqualTo(Map.of("key", 5L));
    assertThat(group.snapshots().list()).hasSize(1);
    await(group.close());
  }

  void assertEmpty(String groupId) throws Exception {
    GroupStorage group = open(groupId);
    assertThat(group.recovered().hardState()).isEqualTo(HardState.INITIAL);
    assertThat(group.recovered().lastIndex()).isZero();
    assertThat(group.recovered().health().damaged()).isFalse();
    assertThat(group.metadata()).isEmpty();
    assertThat(group.snapshots().list()).isEmpty();
    assertThat(await(group.events().read())).isEmpty();
    await(group.close());
  }

  void destroy(String groupId) throws Exception {
    await(catalog.bury(groupId, RECORD));
    await(catalog.delete(groupId));
  }

  List<String> replicas() {
    return catalog.replicas().stream().map(GroupCatalog.Replica::groupId).toList();
  }

  @Override
  public void close() {
    storage.close().toCompletionStage().toCompletableFuture().join();
  }
}
