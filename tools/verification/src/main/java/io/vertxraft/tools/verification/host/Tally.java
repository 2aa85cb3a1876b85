package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The default state machine of simulated groups. It counts its commands. */
public final class Tally implements StateMachine {
  private static final String FILE = "tally";

  /**
   * The reply to a command or a query.
   *
   * @param identity the identity of the group that replied
   * @param index the index of the last command
   * @param count the number of commands so far
   */
  public record Reply(long identity, long index, long count) {
    /** Decodes a reply. */
    public static Reply of(Buffer bytes) {
      return new Reply(bytes.getLong(0), bytes.getLong(8), bytes.getLong(16));
    }
  }

  private final LongSupplier identity;
  private long index;
  private long count;

  public Tally(LongSupplier identity) {
    this.identity = identity;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>(batch.size());
    for (Command command : batch) {
      index = command.index();
      count++;
      replies.add(reply());
    }
    return Future.succeededFuture(replies);
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    return Future.succeededFuture(reply());
  }

  private Buffer reply() {
    return Buffer.buffer().appendLong(identity.getAsLong()).appendLong(index).appendLong(count);
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(FILE, Buffer.buffer().appendLong(index).appendLong(count));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(
        FILE,
        bytes -> {
          index = bytes.getLong(0);
          count = bytes.getLong(8);
        });
  }
}
