package io.vertxraft.testkit.impl.oracle;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.snapshot.SnapshotDirectory;

/**
 * Snapshot Consistency (I13): a snapshot holds exactly the state that results from the committed
 * entries up to its index, and that index is committed. Checked when it is saved, when it appears
 * on a disk, and when it is loaded.
 */
public final class SnapshotContent implements DiskOracle {
  /** The snapshot file that holds the state hash, as eight bytes. */
  public static final String HASH_FILE = "state-hash";

  private final OracleContext context;
  private final PerNode<PerNode.LastSeen> seen = PerNode.numbers();

  /** Creates the oracle for a run. */
  public SnapshotContent(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "I13";
  }

  @Override
  public void snapshotSaving(NodeProbe node, long index, long term, long stateHash) {
    check(node, "saves", index, term, stateHash);
  }

  @Override
  public void snapshotLoaded(NodeProbe node, long index, long term, long stateHash) {
    check(node, "has loaded", index, term, stateHash);
  }

  @Override
  public void afterDiskStep(NodeProbe node) {
    if (!seen.of(node).changesTo(node.snapshots().version())) {
      return;
    }
    for (SnapshotDirectory directory : node.snapshots().published()) {
      SnapshotManifest manifest = directory.manifest();
      boolean recorded = manifest.file(HASH_FILE) != null;
      if (directory.isWhole() && recorded) {
        check(
            node,
            "has on its disk",
            manifest.lastIndex(),
            manifest.lastTerm(),
            directory.read(HASH_FILE, 0, Long.BYTES).getLong(0));
      }
    }
  }

  private void check(NodeProbe node, String does, long index, long term, long stateHash) {
    CommitLedger ledger = context.ledger();
    boolean endsGap = index > 0 && index == ledger.gapAhead();
    if (!endsGap && (index < 1 || index > ledger.lastIndex())) {
      throw failed(node, does, index, "ahead of the commit index " + ledger.lastIndex());
    }
    if (!endsGap && ledger.termAt(index) != term) {
      throw failed(
          node,
          does,
          index,
          format("of term %d, but the entry has term %d", term, ledger.termAt(index)));
    }
    long command = ledger.lastCommandUpTo(index);
    long expected = command == 0 ? ChainHash.EMPTY : ledger.stateHashAt(command);
    if (expected != stateHash) {
      throw failed(
          node,
          does,
          index,
          "whose state differs from the result of the commands up to that index");
    }
  }

  private Violation failed(NodeProbe node, String does, long index, String how) {
    return context.violation(id(), "%s %s a snapshot at %d %s", node.nodeId(), does, index, how);
  }
}
