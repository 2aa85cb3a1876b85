package io.vertxraft.leveldb.impl.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The context can delete a snapshot between any two calls of a publication of its index. */
class PublishedSnapshotsTest {
  private static final SnapshotManifest SNAPSHOT =
      new SnapshotManifest(
          "c", "g1", 42, 3, 3, Configuration.of(Set.of("n1")), Buffer.buffer(), 0, List.of());

  private final PublishedSnapshots registry = new PublishedSnapshots(bytes -> {});

  @Test
  void aDeletionAfterAReservationWaitsForThePublication() {
    registry.put(SNAPSHOT);

    assertThat(registry.reserve(42).pinned()).isSameAs(SNAPSHOT);

    assertThat(registry.unlist(42)).as("deleted at once").isFalse();
    assertThat(registry.release(42)).as("deleted after the publication").isTrue();
  }

  @Test
  void aReservationAfterADeletionWaitsForTheRemoval() {
    registry.put(SNAPSHOT);
    assertThat(registry.unlist(42)).isTrue();

    assertThat(registry.reserve(42)).isNull();

    registry.gone(42);
    assertThat(registry.reserve(42).pinned()).isNull();
  }

  @Test
  void aReservationCancelsADeferredDeletion() {
    registry.put(SNAPSHOT);
    registry.hold(42);
    registry.unlist(42);

    assertThat(registry.reserve(42).pinned()).isSameAs(SNAPSHOT);

    assertThat(registry.release(42)).isFalse();
    assertThat(registry.release(42)).isFalse();
    assertThat(registry.list()).containsExactly(SNAPSHOT);
  }
}
