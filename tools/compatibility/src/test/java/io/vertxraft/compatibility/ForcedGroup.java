package io.vertxraft.compatibility;

import io.vertxraft.leveldb.ForcedMembers;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.spi.Survivor;
import java.util.List;

/** The survivor of a forced recovery, whose newest snapshot is the one that skips the indexes. */
final class ForcedGroup extends KeyValueGroup {
  ForcedGroup() {
    super("forced/");
  }

  @Override
  void afterSnapshot() throws Exception {
    stop(INITIAL_MEMBERS);
    Survivor survivor;
    try (StorageInspector inspector = StorageInspector.open(data("n1"))) {
      survivor = inspector.survivor(inspector.groups().get(0).groupId());
    }
    ForcedMembers.force(data("n1"), survivor, peerAddress("n1"));
    start(data("n1").getParent(), List.of("n1"));
  }
}
