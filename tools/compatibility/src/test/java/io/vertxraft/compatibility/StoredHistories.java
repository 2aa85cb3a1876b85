package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.StorageOwner;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.spi.GroupIdentity;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the lineages and commit marks of plain members. A member starts without them too, and then
 * only checks less, so no test of a running group would notice that they are ignored.
 */
final class StoredHistories {
  static final String FILE = "histories.json";

  private StoredHistories() {}

  /** Unpacks an archive of members into a new directory, and describes each of them. */
  static JsonObject read(Path archive, Path directory) throws IOException {
    Cluster.unzip(archive, directory);
    JsonObject members = new JsonObject();
    for (String id : Cluster.INITIAL_MEMBERS) {
      Path home = directory.resolve(id);
      members.put(id, JsonObject.of("lineages", lineages(home), "commitMark", commitMark(home)));
    }
    return members;
  }

  private static JsonObject lineages(Path home) throws IOException {
    JsonObject bySnapshot = new JsonObject();
    try (SnapshotInspector inspector = SnapshotInspector.open(home)) {
      for (SnapshotInspector.Snapshot snapshot : inspector.snapshots()) {
        JsonArray terms = new JsonArray();
        for (Lineage.Term term : snapshot.manifest().lineage().terms()) {
          terms.add(line(term.firstIndex(), term.term(), term.id()));
        }
        bySnapshot.put(Long.toString(snapshot.lastIndex()), terms);
      }
    }
    return bySnapshot;
  }

  private static String commitMark(Path home) throws IOException {
    StorageOwner owner = StorageOwner.of(home);
    GroupIdentity identity =
        new GroupIdentity(owner.clusterId(), owner.groups().get(0).groupId(), owner.nodeId());
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(home.toString()));
    try {
      CommitMark mark = result(storage.open(identity, Runnable::run)).commitMark();
      return line(mark.index(), mark.term(), mark.termId());
    } finally {
      result(storage.close());
    }
  }

  private static String line(long index, long term, long termId) {
    return "index " + index + " of term " + term + " with id " + termId;
  }
}
