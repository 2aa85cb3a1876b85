package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.TypedStateMachine;

class Stock implements TypedStateMachine<Integer, Long> {
  private long left;

  Stock(long left) {
    this.left = left;
  }

  /** Validates the command before changing the state. */
  @Override
  public Long apply(Integer wanted, long index) {
    if (wanted < 1) {
      throw new CommandRefusedException("INVALID_AMOUNT", "the amount must be positive: " + wanted);
    }
    if (wanted > left) {
      throw new CommandRefusedException("SOLD_OUT", left + " are left");
    }
    left -= wanted;
    return left;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(Buffer.buffer().appendLong(left));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(state -> left = state.getLong(0));
  }
}
