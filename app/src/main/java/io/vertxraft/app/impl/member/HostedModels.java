package io.vertxraft.app.impl.member;

import io.vertx.core.Vertx;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.impl.rows.RetainedRows;
import java.util.function.Function;

/** Creates the state machines of a host's groups, which share a few worker threads. */
public final class HostedModels implements Function<String, StateMachine> {
  /** As many as a host saves and installs snapshots at once by default. */
  private static final int THREADS = 4;

  private final Model<?> model;
  private final WorkerThreads threads;

  /** Creates the factory. Its threads start on demand. */
  public HostedModels(Vertx vertx, Model<?> model, RaftOptions options) {
    this.model = model;
    this.threads = WorkerThreads.open(vertx, "", THREADS, options);
  }

  @Override
  public ModelStateMachine<?> apply(String groupId) {
    return new ModelStateMachine<>(model, threads.newWorker())
        .retaining(RetainedRows.bytesMaxOfReplica());
  }
}
