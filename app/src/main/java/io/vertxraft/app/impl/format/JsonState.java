package io.vertxraft.app.impl.format;

/**
 * The state of {@code RaftModel.json}, which releases up to 0.0.9 have saved. This release only
 * recognizes it, because its JSON lacks the classes, orders and shared objects of the state.
 */
public final class JsonState {
  /** The file that every snapshot of such a state has, and no other. */
  public static final String FILE = "raft-app-state.json";

  /** The steps that make its data readable. */
  public static final String STEPS =
      "with vertx-raft 0.0.9, convert the state to rows or give it its own snapshots, take two"
          + " snapshots on every member and a new backup, and then upgrade; see \"Migrating a JSON"
          + " state\" in UPGRADING.md";

  private JsonState() {}
}
