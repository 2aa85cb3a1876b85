package io.vertxraft.tools.verification.bugs;

/** Factories for edits of the product's classes. */
final class SourceEdits {
  private static final String CONSENSUS = "io.vertxraft.consensus.";
  private static final String RUNTIME = "io.vertxraft.runtime.";
  private static final String STORAGE = "io.vertxraft.testkit.impl.sim.SimStorage";

  private SourceEdits() {}

  /** An edit of a class of the consensus core. */
  static SourceEdit consensus(String simpleName, String snippet, String replacement) {
    return new SourceEdit(CONSENSUS + simpleName, snippet, replacement);
  }

  /** An edit of a class of the node's runtime, as {@code apply.Applier}. */
  static SourceEdit runtime(String name, String snippet, String replacement) {
    return new SourceEdit(RUNTIME + name, snippet, replacement);
  }

  /** Creates an edit of the simulated storage. */
  static SourceEdit storage(String snippet, String replacement) {
    return new SourceEdit(STORAGE, snippet, replacement);
  }
}
