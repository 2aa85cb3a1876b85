package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.oracle.SnapshotContent;
import java.util.List;
import java.util.Objects;

/**
 * Wraps any state machine and reports what it applies, saves and loads: index, term, command hash,
 * and a running hash of all commands and replies. That hash differs as soon as two members reply
 * differently. It is stored in each snapshot and restored on load.
 */
public final class RecordingStateMachine extends DelegatingStateMachine implements LibraryWrapper {
  /** Files of the state machine itself are below this directory. */
  private static final String DIRECTORY = "application/";

  /** Receives applied commands and snapshot events. */
  public interface Listener {
    /** A command was applied. Called in log order, when the batch has been applied. */
    void applied(long index, long term, long payloadHash, long stateHash);

    /** The state machine has failed on a command, and its state is no longer valid. */
    default void failed(long index, long term) {}

    /** The state is to be saved, as that at {@code index}. */
    void saving(long index, long term, long stateHash);

    /** A saved state was loaded. */
    void loaded(long index, long term, long stateHash);
  }

  private final Listener listener;
  private long stateHash = ChainHash.EMPTY;

  /** Wraps the state machine of one life of a node. */
  public RecordingStateMachine(StateMachine delegate, Listener listener) {
    super(delegate);
    this.listener = listener;
  }

  /** Resumes from the durable state at an index; see {@link #stateHash}. */
  void resume(long index, long term, long keptHash) {
    stateHash = keptHash;
    listener.loaded(index, term, keptHash);
  }

  /** Returns the hash over all commands and replies so far. */
  long stateHash() {
    return stateHash;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return super.apply(batch)
        .onSuccess(replies -> record(batch, replies))
        .onFailure(
            cause -> {
              if (cause instanceof CommandFailedException failed) {
                listener.failed(failed.command().index(), failed.command().term());
              }
            });
  }

  @Override
  public Future<Long> stateChecksum() {
    long history = stateHash;
    return super.stateChecksum().map(own -> own == null ? history : history ^ own);
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Buffer hash = Buffer.buffer().appendLong(stateHash);
    listener.saving(writer.lastIndex(), writer.lastTerm(), stateHash);
    return super.saveSnapshot(new PartialWriter(writer, DIRECTORY))
        .compose(done -> writer.write(SnapshotContent.HASH_FILE, hash));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return super.loadSnapshot(new PartialReader(reader, DIRECTORY))
        .compose(
            done ->
                reader.load(
                    SnapshotContent.HASH_FILE,
                    hash -> {
                      stateHash = hash.getLong(0);
                      listener.loaded(reader.lastIndex(), reader.lastTerm(), stateHash);
                    }));
  }

  private void record(List<Command> batch, List<Buffer> replies) {
    long entryHash = 0;
    for (int i = 0; i < batch.size() && i < replies.size(); i++) {
      Command command = batch.get(i);
      if (command.isNotification()) {
        // No client has sent it, and its reply is ignored. Its effects show in later replies.
        continue;
      }
      Buffer reply = Objects.requireNonNullElseGet(replies.get(i), Buffer::buffer);
      long payloadHash = ChainHash.bytes(command.payload().getBytes());
      stateHash =
          ChainHash.link(stateHash, command.index() ^ payloadHash ^ command.formatVersion());
      stateHash = ChainHash.link(stateHash, ChainHash.bytes(reply.getBytes()));
      boolean begins =
          i == 0
              || batch.get(i - 1).index() != command.index()
              || batch.get(i - 1).isNotification();
      boolean ends = i + 1 == batch.size() || batch.get(i + 1).index() != command.index();
      entryHash = begins ? payloadHash : ChainHash.link(entryHash, payloadHash);
      if (ends) {
        listener.applied(command.index(), command.term(), entryHash, stateHash);
      }
    }
  }
}
