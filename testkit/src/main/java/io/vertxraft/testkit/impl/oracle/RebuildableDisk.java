package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.snapshot.SnapshotDirectory;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;

/**
 * Recoverable Disk: at every instant, each disk durably holds either a log that starts at 1,
 * or an intact snapshot and the log that follows it. Compaction requires two such snapshots, unless
 * the disk has a budget. Injected snapshot corruption excuses a disk until it has a new snapshot. A
 * member cannot know of corruption that it has not encountered, so a corrupt snapshot counts as the
 * second one.
 */
public final class RebuildableDisk implements DiskOracle {
  private final OracleContext context;
  private final PerNode<Seen> seen = new PerNode<>(Seen::new);

  /** Creates the oracle for a run. */
  public RebuildableDisk(OracleContext context) {
    this.context = context;
  }

  private static final class Seen {
    long version;
    long firstIndex = 1;
    long truncations;
  }

  @Override
  public String id() {
    return "R-23";
  }

  @Override
  public void afterDiskStep(NodeProbe node) {
    SnapshotShelf shelf = node.snapshots();
    LogChain log = node.disk().log();
    Seen before = seen.of(node);
    if (before.version == shelf.version() && before.firstIndex == log.firstIndex()) {
      return;
    }
    boolean cut = log.firstIndex() > before.firstIndex && log.truncations() == before.truncations;
    before.version = shelf.version();
    before.firstIndex = log.firstIndex();
    before.truncations = log.truncations();
    if (log.firstIndex() == 1) {
      return;
    }
    int good = 0;
    int damaged = 0;
    for (SnapshotDirectory directory : shelf.published()) {
      if (directory.manifest().lastIndex() >= log.firstIndex() - 1) {
        good += directory.isWhole() ? 1 : 0;
        damaged += directory.isWhole() ? 0 : 1;
      }
    }
    boolean lost = good == 0 && !shelf.isDamaged();
    if (lost || (cut && good + damaged < 2 && !node.hasDiskBudget())) {
      throw context.violation(
          id(),
          "the log of %s %s %d, and of its snapshots %s %s intact and recent enough to"
              + " cover the removed entries",
          node.nodeId(),
          cut ? "was compacted before" : "starts at",
          log.firstIndex(),
          shelf.list().stream().map(manifest -> manifest.lastIndex()).toList(),
          good == 0 ? "none is" : "only one is");
    }
  }
}
