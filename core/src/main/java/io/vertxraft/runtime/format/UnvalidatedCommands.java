package io.vertxraft.runtime.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.codec.CommandDecoding;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Makes replays of a typed state machine repeat what it did with commands that no leader has
 * validated, because an earlier release appended them. The log does not say whether such a command
 * took effect or was skipped. The first replay finds out. Later replays skip the same commands and
 * present the others as validated, so that a changed codec cannot change the state.
 *
 * <p>The record is a range of indexes with the skipped commands in it, in the storage's metadata.
 * Its keys are part of the format on disk. Confined to the state machine's context.
 */
public final class UnvalidatedCommands extends DelegatingStateMachine {
  private static final String AFTER = "validAfter";
  private static final String UP_TO = "validUpTo";

  /** Followed by the index, a dot and the position of the command in its entry. */
  private static final String SKIPPED = "skipped.";

  private static final int SKIPPED_MAX = 100;

  /** Limits the extra fsyncs while a leader of an earlier release keeps appending. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Null unless the state machine is a typed one. */
  private final CommandDecoding decoding;

  private final Set<String> skipped = new TreeSet<>();
  private final GroupStorage storage;
  private final RaftScheduler scheduler;
  private final Consumer<Throwable> storageFailed;
  private long after;
  private long upTo;

  /** The index after which this state machine has received every command. */
  private long givenAfter;

  /** Confined to the node's context, as are the fields below. */
  private long wantedUpTo;

  private long storedAfter;
  private boolean storing;
  private boolean stopped;

  /**
   * Wraps a state machine.
   *
   * @param stateIndex the last index in the state machine's own durable state
   */
  public UnvalidatedCommands(
      StateMachine stateMachine,
      long stateIndex,
      GroupStorage storage,
      RaftScheduler scheduler,
      Consumer<Throwable> storageFailed) {
    super(stateMachine);
    this.decoding = stateMachine.commandValidator() instanceof CommandDecoding typed ? typed : null;
    this.storage = storage;
    this.scheduler = scheduler;
    this.storageFailed = storageFailed;
    this.givenAfter = stateIndex;
    Map<String, Long> metadata = storage.metadata();
    this.after = metadata.getOrDefault(AFTER, 0L);
    this.upTo = metadata.getOrDefault(UP_TO, 0L);
    this.storedAfter = after;
    metadata.keySet().stream().filter(key -> key.startsWith(SKIPPED)).forEach(skipped::add);
  }

  /** Stops writing to the storage. */
  public void stop() {
    stopped = true;
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    givenAfter = reader.lastIndex();
    return super.loadSnapshot(reader);
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    if (decoding == null || allValidated(batch)) {
      return super.apply(batch);
    }
    long knownUpTo = upTo;
    List<Command> given = new ArrayList<>(batch.size());
    Map<Integer, Buffer> skippedReplies = new TreeMap<>();
    int position = 0;
    for (int i = 0; i < batch.size(); i++) {
      Command command = batch.get(i);
      long index = command.index();
      Command before = i == 0 ? null : batch.get(i - 1);
      position =
          before == null || before.index() != index || before.isNotification() ? 0 : position + 1;
      if (command.isValidated() || command.isNotification()) {
        given.add(command);
      } else if (isSkipped(command, position, knownUpTo)) {
        skippedReplies.put(i, decoding.skippedReply(index));
      } else {
        given.add(command.validated());
      }
    }
    if (upTo > knownUpTo) {
      long newAfter = after;
      long newUpTo = upTo;
      scheduler.execute(() -> store(newAfter, newUpTo));
    }
    return applyExcept(given, skippedReplies);
  }

  /** Applies commands, and inserts the replies to the skipped ones at their places in the batch. */
  private Future<List<Buffer>> applyExcept(
      List<Command> given, Map<Integer, Buffer> skippedReplies) {
    Future<List<Buffer>> applied =
        given.isEmpty() ? Future.succeededFuture(List.of()) : super.apply(given);
    return applied.map(
        replies -> {
          List<Buffer> all = new ArrayList<>(replies);
          skippedReplies.forEach(all::add);
          return all;
        });
  }

  private static String key(long index, int position) {
    return SKIPPED + index + '.' + position;
  }

  private static boolean allValidated(List<Command> batch) {
    for (Command command : batch) {
      if (!command.isValidated() && !command.isNotification()) {
        return false;
      }
    }
    return true;
  }

  /** Looks a command up in the record, or decides on it and extends the record. */
  private boolean isSkipped(Command command, int position, long knownUpTo) {
    long index = command.index();
    if (!skipped.isEmpty() && skipped.contains(key(index, position))) {
      return true;
    }
    if (index <= knownUpTo) {
      return index <= after && decoding.isSkipped(index, command.payload());
    }
    if (givenAfter > upTo) {
      // The commands in between were not seen here.
      after = givenAfter;
    }
    upTo = index;
    if (!decoding.isSkipped(index, command.payload())) {
      return false;
    }
    if (skipped.size() < SKIPPED_MAX) {
      skipped.add(key(index, position));
      scheduler.execute(() -> put(key(index, position), 1));
    } else {
      after = index;
    }
    return true;
  }

  /** The end of the range is written last, so that the stored range never claims too much. */
  private void store(long newAfter, long newUpTo) {
    if (newAfter != storedAfter) {
      storedAfter = newAfter;
      put(AFTER, newAfter);
    }
    wantedUpTo = newUpTo;
    if (!storing) {
      storeEnd();
    }
  }

  private void storeEnd() {
    long end = wantedUpTo;
    storing = true;
    put(UP_TO, end).onSuccess(stored -> scheduler.schedule(PAUSE_NANOS, () -> pauseEnded(end)));
  }

  private void pauseEnded(long storedUpTo) {
    storing = false;
    if (wantedUpTo > storedUpTo) {
      storeEnd();
    }
  }

  private Future<Void> put(String key, long value) {
    return stopped
        ? Future.failedFuture("the member has stopped")
        : storage.putMetadata(key, value).onFailure(storageFailed::accept);
  }
}
