package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A small deterministic state machine with a register, list or counter per key ({@link KeyModel})
 * and a hash of all applied commands. Replies include the log index and state hash, for the oracles
 * to compare. A snapshot has one file per partition of the keys, so some files stay the same
 * between snapshots.
 */
public final class SimStateMachine implements StateMachine {
  private final Map<Integer, Long> numbers = new HashMap<>();
  private final Map<Integer, List<Long>> lists = new HashMap<>();
  private final RaftScheduler scheduler;
  private final SimRandom random;
  private final long batchNanosMean;
  private long stateHash = ChainHash.EMPTY;
  private long lastIndex;

  /** Applies each batch at once. */
  public SimStateMachine() {
    this(null, null, 0);
  }

  /**
   * Takes its time for each batch.
   *
   * @param scheduler provides the time
   * @param random draws it
   * @param batchNanosMean mean time per batch, exponentially distributed
   */
  public SimStateMachine(RaftScheduler scheduler, SimRandom random, long batchNanosMean) {
    this.scheduler = scheduler;
    this.random = random;
    this.batchNanosMean = batchNanosMean;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>(batch.size());
    for (Command command : batch) {
      try {
        replies.add(apply(command));
      } catch (SimCommand.UnreadableException e) {
        // The earlier commands of the batch are already applied, which the API allows.
        return Future.failedFuture(new CommandFailedException(command, e));
      }
    }
    if (batchNanosMean == 0) {
      return Future.succeededFuture(replies);
    }
    Promise<List<Buffer>> promise = Promise.promise();
    scheduler.schedule(random.exponential(batchNanosMean), () -> promise.complete(replies));
    return promise.future();
  }

  /** Reads a key, as {@link SimCommand.Operation#GET} does through the log. */
  @Override
  public Future<Buffer> query(Buffer query) {
    SimCommand decoded = SimCommand.decode(query);
    if (decoded.operation() != SimCommand.Operation.GET) {
      return Future.failedFuture(notFor(decoded));
    }
    SimReply reply =
        KeyModel.of(decoded.key()) == KeyModel.LIST
            ? operateOnList(decoded)
            : new SimReply(lastIndex, stateHash, operateOnNumber(decoded), List.of());
    return Future.succeededFuture(reply.encode());
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return SimState.save(writer, lastIndex, stateHash, numbers, lists);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return SimState.load(reader)
        .map(
            state -> {
              restore(state);
              return null;
            });
  }

  /** Replaces the state. */
  void restore(SimState state) {
    lastIndex = state.lastIndex();
    stateHash = state.stateHash();
    numbers.clear();
    numbers.putAll(state.numbers());
    lists.clear();
    state.lists().forEach((key, values) -> lists.put(key, new ArrayList<>(values)));
  }

  /** A copy of the state. */
  SimState state() {
    Map<Integer, List<Long>> copies = new HashMap<>();
    lists.forEach((key, values) -> copies.put(key, List.copyOf(values)));
    return new SimState(lastIndex, stateHash, new HashMap<>(numbers), copies);
  }

  private Buffer apply(Command command) {
    Buffer payload = command.payload();
    SimCommand decoded = SimCommand.decode(payload);
    lastIndex = command.index();
    stateHash = ChainHash.link(stateHash, lastIndex);
    stateHash = ChainHash.link(stateHash, ChainHash.bytes(payload.getBytes()));
    if (KeyModel.of(decoded.key()) == KeyModel.LIST) {
      return operateOnList(decoded).encode();
    }
    return new SimReply(lastIndex, stateHash, operateOnNumber(decoded), List.of()).encode();
  }

  private long operateOnNumber(SimCommand command) {
    int key = command.key();
    long before = number(key);
    return switch (command.operation()) {
      case GET -> before;
      case PUT -> {
        numbers.put(key, command.value());
        yield before;
      }
      case CAS -> {
        if (before == command.expected()) {
          numbers.put(key, command.value());
        }
        yield before;
      }
      case ADD -> {
        numbers.put(key, before + command.value());
        yield before + command.value();
      }
      case APPEND -> throw notFor(command);
    };
  }

  private SimReply operateOnList(SimCommand command) {
    List<Long> list = lists.computeIfAbsent(command.key(), key -> new ArrayList<>());
    return switch (command.operation()) {
      case GET -> new SimReply(lastIndex, stateHash, list.size(), list);
      case APPEND -> {
        list.add(command.value());
        yield new SimReply(lastIndex, stateHash, list.size(), List.of());
      }
      case PUT, CAS, ADD -> throw notFor(command);
    };
  }

  private static IllegalArgumentException notFor(SimCommand command) {
    KeyModel model = KeyModel.of(command.key());
    return new IllegalArgumentException(
        format(
            "%s: key %d is a %s and takes %s", command, command.key(), model, model.operations()));
  }

  /** Returns the value of a register or counter; 0 at first. */
  public long number(int key) {
    return numbers.getOrDefault(key, 0L);
  }

  /** Returns the elements of a list; none at first. */
  public List<Long> list(int key) {
    return List.copyOf(lists.getOrDefault(key, List.of()));
  }

  /** Returns the index of the last command applied, 0 if none. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the hash over all commands applied. */
  public long stateHash() {
    return stateHash;
  }
}
