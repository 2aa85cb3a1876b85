package io.vertxraft.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.MemorySnapshots;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A save ends, and deletes old snapshots, while an unreadable one is being published again. */
class SnapshotCatalogTest {
  private final ManualScheduler scheduler = new ManualScheduler();
  private final MemorySnapshots storage = new MemorySnapshots(scheduler);
  private SnapshotCatalog catalog;

  @BeforeEach
  void publishAnUnreadableSnapshotAgain() {
    store(10);
    store(20);
    catalog = new SnapshotCatalog(storage, 2, Set.of(20L));
    catalog.publishing(20);
    deleteOld();
  }

  @Test
  void theSnapshotIsUsableOnceItIsPublished() {
    catalog.published(20);

    assertThat(catalog.readable()).map(SnapshotManifest::lastIndex).containsExactly(20L, 10L);
  }

  @Test
  void theSnapshotIsDeletedIfThePublicationFails() {
    catalog.notPublished(20);
    deleteOld();

    assertThat(storage.list()).map(SnapshotManifest::lastIndex).containsExactly(10L);
  }

  private void store(long index) {
    Configuration voters = Configuration.of(Set.of("n1"));
    storage.put(
        new SnapshotManifest("c", "g", index, 1, 1, voters, Buffer.buffer(), 0, List.of()),
        Map.of());
  }

  private void deleteOld() {
    catalog.deleteOld(1);
    scheduler.run();
  }
}
