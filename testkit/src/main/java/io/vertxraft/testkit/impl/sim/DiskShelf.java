package io.vertxraft.testkit.impl.sim;

import io.vertxraft.testkit.impl.snapshot.SnapshotDirectory;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;

/** One group's snapshots on a disk, under power loss and corruption. */
final class DiskShelf {
  final SnapshotShelf shelf;

  DiskShelf(SnapshotShelf shelf) {
    this.shelf = shelf;
  }

  /**
   * Published snapshots survive. A received draft keeps a random prefix of each file, possibly with
   * zeros in its last pages. A local draft is unusable.
   */
  void powerCut(SimRandom random, SimLoop loop) {
    shelf.dropSaving();
    if (shelf.isUnsure()) {
      boolean kept = random.chance(0.5);
      loop.reached(kept ? WorldMark.SNAPSHOT_NAME_KEPT : WorldMark.SNAPSHOT_NAME_LOST);
      shelf.settle(kept);
    }
    SnapshotDirectory draft = shelf.received();
    if (draft != null && !draft.isSynced()) {
      draft.names().forEach(name -> lose(draft, name, random));
      if (draft.bytes() > 0) {
        loop.reached(WorldMark.SNAPSHOT_DRAFT_LEFT);
      }
    }
    for (SnapshotDirectory files : shelf.published()) {
      if (files.seemsSynced()) {
        files.names().forEach(name -> lose(files, name, random));
        shelf.noteDamage();
        loop.reached(WorldMark.SNAPSHOT_SYNC_LOST);
      }
    }
  }

  private static void lose(SnapshotDirectory draft, String name, SimRandom random) {
    long bytes = draft.bytes(name);
    if (bytes == 0 || random.chance(0.3)) {
      return;
    }
    long kept = random.below(bytes + 1);
    if (random.chance(0.2)) {
      draft.zero(name, kept);
    } else {
      draft.cut(name, kept);
    }
  }

  /** Written data stays in the page cache until a power loss. */
  void processExit() {
    shelf.dropSaving();
  }

  /** The next life has recovered the written data and made it durable. */
  void opened() {
    shelf.settle(true);
  }

  /** Returns whether there is no snapshot to corrupt. */
  boolean isEmpty() {
    return shelf.published().isEmpty();
  }

  /** Flips a bit of a published snapshot or its manifest, and returns the snapshot's last index. */
  long flipBit(SimRandom random) {
    List<SnapshotDirectory> published = shelf.published();
    SnapshotDirectory directory = published.get((int) random.below(published.size()));
    long bit = random.below(8 * (directory.bytes() + 1));
    for (String name : directory.names()) {
      long bits = 8 * directory.bytes(name);
      if (bit >= 0 && bit < bits) {
        directory.flip(name, bit);
      }
      bit -= bits;
    }
    if (bit >= 0) {
      directory.loseManifest();
    }
    shelf.noteDamage();
    return directory.manifest().lastIndex();
  }
}
