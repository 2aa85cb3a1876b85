package io.vertxraft.testkit.impl.oracle;

/** An invariant about disks, which must also hold while their node is down. */
interface DiskOracle extends Oracle {
  /**
   * Called after an event of a node or its disk, before the other callbacks, even if the node is
   * down.
   */
  void afterDiskStep(NodeProbe node);
}
