package io.vertxraft.testkit.impl.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ShelvedSnapshotsTest {
  private static final int STEPS_PER_PUBLICATION = 5;

  private final Stepwise medium = new Stepwise();

  @Test
  void aSaveAndADownloadAreBothPublishedInEveryInterleaving() {
    for (int lead = 0; lead < STEPS_PER_PUBLICATION; lead++) {
      for (int order = 0; order < 1 << (2 * STEPS_PER_PUBLICATION); order++) {
        ShelvedSnapshots snapshots = new ShelvedSnapshots(new SnapshotShelf(), medium);
        Future<SnapshotDraft> saved = snapshots.save(head(42));
        Future<SnapshotDraft> received = snapshots.receive(head(50));
        medium.finish(0);

        Future<SnapshotManifest> first = received.result().publish();
        for (int step = 0; step < lead; step++) {
          medium.pending.removeFirst().run();
        }
        Future<SnapshotManifest> second = saved.result().publish();
        medium.finish(order);

        assertThat(Future.all(first, second).succeeded()).isTrue();
        assertThat(snapshots.list())
            .as("lead %d, order %d", lead, order)
            .extracting(SnapshotManifest::lastIndex)
            .containsExactly(50L, 42L);
      }
    }
  }

  private static SnapshotManifest head(long lastIndex) {
    Configuration voters = Configuration.joint(Set.of("n1"), Set.of(), Set.of());
    return new SnapshotManifest(
        "cluster", "group", lastIndex, 1, 1, voters, Buffer.buffer(), 0, List.of());
  }

  /** A medium whose steps end when the test runs them. */
  private static final class Stepwise implements SnapshotMedium {
    private final Deque<Runnable> pending = new ArrayDeque<>();

    /** Ends all steps. Each bit of {@code order} chooses the oldest or the newest one. */
    void finish(int order) {
      for (int bits = order; !pending.isEmpty(); bits >>= 1) {
        ((bits & 1) == 0 ? pending.removeFirst() : pending.removeLast()).run();
      }
    }

    @Override
    public <T> Future<T> call(Supplier<Future<T>> operation) {
      return operation.get();
    }

    @Override
    public <T> Future<T> carryOut(Step step, long bytes, Work<T> work) {
      Promise<T> promise = Promise.promise();
      pending.add(() -> promise.complete(work.all()));
      return promise.future();
    }

    @Override
    public StorageException refusal() {
      return null;
    }

    @Override
    public boolean keepsUnsure() {
      return false;
    }
  }
}
