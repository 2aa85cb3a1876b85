package io.vertxraft.runtime;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Counts commands like a revision, and replies with the new count. */
public final class Counter implements StateMachine {
  public long count;

  /** The index of the last command or snapshot in the state. */
  public long index;

  public final List<String> applied = new ArrayList<>();

  /** Whether the state outlives a crash. */
  public boolean isDurable;

  public boolean hasSnapshots = true;
  public int version;

  /** Decides the outcome of a save; null to write the state. */
  public Supplier<Future<Void>> saving;

  /** The message with which every batch fails; null if they succeed. */
  public String failure;

  /** Completes when the next batch may be applied. */
  public Supplier<Future<Void>> delay = Future::succeededFuture;

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    if (failure != null) {
      throw new IllegalStateException(failure);
    }
    return delay.get().map(due -> batch.stream().map(this::apply).toList());
  }

  private Buffer apply(Command command) {
    applied.add(command.payload().toString());
    index = command.index();
    count++;
    return state();
  }

  private Buffer state() {
    return Buffer.buffer().appendLong(count);
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    return Future.succeededFuture(state());
  }

  @Override
  public Future<Long> durableAppliedIndex() {
    return isDurable ? Future.succeededFuture(index) : NOTHING_DURABLE;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    if (saving != null) {
      return saving.get();
    }
    return hasSnapshots ? writer.write(state()) : StateMachine.super.saveSnapshot(writer);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(
        bytes -> {
          count = bytes.getLong(0) + reader.skippedIndexes();
          index = reader.lastIndex();
        });
  }

  @Override
  public int applicationVersion() {
    return version;
  }

  @Override
  public Future<Long> stateChecksum() {
    return Future.succeededFuture(count);
  }
}
