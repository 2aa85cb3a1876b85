package io.vertxraft.tools.benchmark.peer;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Command;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import java.util.Collections;
import java.util.List;

/** Counts commands, and writes the count and a constant state to snapshots. */
public class CountingStateMachine implements StateMachine {
  /** The reply to every command and query. */
  public static final Buffer OK = Buffer.buffer("ok");

  private final Buffer state;
  private volatile long applied;
  private volatile long snapshots;

  /** Creates a state machine with a state of the plan's size. */
  public CountingStateMachine(SnapshotPlan plan) {
    state = Buffer.buffer(plan.newState());
  }

  /** Returns the options with which a member takes snapshots as planned, and no others. */
  public static SnapshotOptions options(SnapshotPlan plan) {
    return new SnapshotOptions().setEntries(plan.commands()).setLogBytes(0);
  }

  /** Returns the number of commands that the state contains. */
  public long applied() {
    return applied;
  }

  /** Returns the number of snapshots written. */
  public long snapshots() {
    return snapshots;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    applied += batch.size();
    return Future.succeededFuture(Collections.nCopies(batch.size(), OK));
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    return Future.succeededFuture(OK);
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    WriteStream<Buffer> file = writer.file(SnapshotWriter.STATE_FILE);
    return file.write(Buffer.buffer().appendLong(applied))
        .compose(written -> file.end(state))
        .onSuccess(ended -> snapshots++);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(content -> applied = content.getLong(0));
  }
}
