package io.vertxraft;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.WitnessState;
import java.util.List;

/** The state machine of a witness. It receives no commands, and its snapshots have no files. */
final class EmptyState implements StateMachine, WitnessState {
  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return Future.failedFuture(
        new IllegalStateException(
            "a witness applies no commands: pass StateMachine.witness() to the node without a wrapper"));
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return Future.succeededFuture();
  }
}
