package io.vertxraft.compatibility;

/** Key-value servers that were restored from a backup, and have saved no snapshot since. */
final class RestoredGroup extends KeyValueGroup {
  RestoredGroup() {
    super("restored/");
  }

  @Override
  void afterSnapshot() throws Exception {
    restoreInPlace();
  }
}
