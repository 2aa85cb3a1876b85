package io.vertxraft.coordination.impl.state;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ChangeBuffer;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandValidator;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.rows.RetainedRows;
import io.vertxraft.impl.state.PresenceState;
import java.util.ArrayList;
import java.util.List;

/** The state machine of a coordination voter. One instance serves one life of one node. */
public final class CoordinationStateMachine implements StateMachine, PresenceState {
  private static final long EVENT_BYTES_MAX = 8L * 1024 * 1024;

  private static final long ENTRY_EVENT_BYTES_MAX = 2L * Protocol.VALUE_BYTES_MAX;

  /** What a buffered event costs on the heap beyond its encoding. */
  private static final int EVENT_OVERHEAD_BYTES = 128;

  private record Buffered(String cluster, Event event) {}

  private final long electionTimeoutMs;
  private final ChangeBuffer<Buffered> events;
  private final RetainedRows<Store.Image> retained;
  private Store store;
  private Operations operations;
  private long index;

  /** Creates an empty state; clients check their session timeout against the election timeout. */
  public CoordinationStateMachine(long electionTimeoutMs) {
    this(electionTimeoutMs, EVENT_BYTES_MAX);
  }

  /** Creates an empty state that keeps this many bytes of the newest events for feeds. */
  public CoordinationStateMachine(long electionTimeoutMs, long eventBytesMax) {
    this(electionTimeoutMs, eventBytesMax, RetainedRows.bytesMaxOfMember());
  }

  CoordinationStateMachine(long electionTimeoutMs, long eventBytesMax, long retainedBytesMax) {
    this.retained = new RetainedRows<>(retainedBytesMax);
    this.electionTimeoutMs = electionTimeoutMs;
    this.events = new ChangeBuffer<>(eventBytesMax);
    use(new Store());
  }

  private void use(Store newStore) {
    store = newStore;
    newStore.reportTo(retained);
    operations = new Operations(newStore, this::publish);
  }

  private void publish(String cluster, Event event) {
    events.add(index, new Buffered(cluster, event), encode(event).length() + EVENT_OVERHEAD_BYTES);
  }

  private static Out encode(Event event) {
    Out out = new Out();
    event.write(out);
    return out;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return retained.whenWithinLimit(store.bytes()).compose(within -> applyNow(batch));
  }

  private Future<List<Buffer>> applyNow(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>(batch.size());
    for (Command command : batch) {
      index = command.index();
      operations.advance(command.timeMs(), command.term(), command.formatVersion());
      if (command.isSessionEnd()) {
        operations.endSession(command.sessionId());
      }
      replies.add(command.isNotification() ? null : execute(command));
    }
    return Future.succeededFuture(replies);
  }

  private Buffer execute(Command command) {
    List<Op> ops;
    try {
      ops = Protocol.decode(command.payload());
    } catch (IllegalArgumentException e) {
      if (command.isValidated()) {
        // The leader could decode it, so other voters apply it: skipping it would diverge.
        throw new CommandFailedException(command, e);
      }
      return new CommandRefusedException(Reason.INVALID.name(), e.getMessage()).toReply();
    }
    Out out = new Out();
    for (Op op : ops) {
      operations.apply(command.sessionId(), op).write(out);
    }
    return out.toBuffer();
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    try {
      return Future.succeededFuture(new Queries(store, electionTimeoutMs).answer(query));
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    if (!(Query.read(new In(query)) instanceof Query.Feed feed)) {
      throw new IllegalArgumentException("only a feed query can be watched");
    }
    Changes changes =
        events.changes(
            fromIndex,
            bytesMax,
            buffered ->
                feed.wants(buffered.event) && buffered.cluster.equals(feed.cluster())
                    ? encode(buffered.event).toBuffer()
                    : null);
    if (changes.isGone()) {
      return changes;
    }
    long bytes = changes.events().stream().mapToLong(change -> change.data().length()).sum();
    // The events of one log entry cannot be split, but a mass expiry may not fit into a message.
    return bytes > Math.max(bytesMax, ENTRY_EVENT_BYTES_MAX) ? Changes.GONE : changes;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Store.Image image = store.image();
    RetainedRows<Store.Image>.Hold hold = retained.holdForSnapshot(image, store.bytes(), writer);
    return SnapshotFormat.save(image, writer, hold::advance).andThen(ended -> hold.release());
  }

  /** Releases the current state before loading, because the heap may not hold two states. */
  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    use(new Store());
    return SnapshotFormat.load(reader)
        .map(
            loaded -> {
              loaded.revision += reader.skippedIndexes();
              use(loaded);
              events.reset(reader.lastIndex());
              return null;
            });
  }

  /** Returns the bytes that a snapshot of the current state would have. For tests. */
  public Buffer snapshotBytes() {
    Buffer file = Buffer.buffer();
    SnapshotFormat.chunks(store.image()).forEachRemaining(file::appendBuffer);
    return file;
  }

  /** Creates a state machine from {@link #snapshotBytes()}. For tests. */
  public static CoordinationStateMachine restore(Buffer snapshot, long electionTimeoutMs) {
    SnapshotFormat.Parser parser = new SnapshotFormat.Parser();
    parser.accept(snapshot);
    CoordinationStateMachine restored = new CoordinationStateMachine(electionTimeoutMs);
    restored.use(parser.end());
    return restored;
  }

  @Override
  public long wakeAtMs() {
    Store.Due due = store.nextDue();
    return due == null ? Long.MAX_VALUE : due.timeMs();
  }

  @Override
  public boolean wantsSessionEnds() {
    return true;
  }

  @Override
  public int applicationVersion() {
    return Protocol.APPLICATION_VERSION;
  }

  @Override
  public int formatVersion() {
    return Capability.FORMAT_VERSION;
  }

  /** Only the nodes of a Vert.x cluster send each other messages. */
  @Override
  public boolean joins(Buffer command) {
    try {
      return Protocol.decode(command).stream()
          .anyMatch(op -> op instanceof Op.Hello hello && hello.clustered());
    } catch (IllegalArgumentException refusedWhenApplied) {
      return false;
    }
  }

  @Override
  public CommandValidator commandValidator() {
    return Protocol::validate;
  }

  @Override
  public Future<Long> stateChecksum() {
    return Future.succeededFuture(store.checksum());
  }
}
