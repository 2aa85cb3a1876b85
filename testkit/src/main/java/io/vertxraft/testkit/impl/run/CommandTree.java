package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * All histories of a group. Commands are increasing numbers from 1, and each has the command that
 * was applied before it as its parent, so a state is a path from the root 0. A command with two
 * parents shows that a log has mixed two histories (I4).
 */
final class CommandTree {
  private static final String FILE = "last";

  private final SimLoop loop;
  private final Map<Long, Long> parents = new HashMap<>();
  private final Map<Long, Long> indexes = new HashMap<>(Map.of(0L, 0L));

  CommandTree(SimLoop loop) {
    this.loop = loop;
  }

  /** Returns the log index of a command that has been applied. */
  long indexOf(long command) {
    return indexes.get(command);
  }

  /** Returns whether the history of a command includes another. */
  boolean includes(long command, long ancestor) {
    long at = command;
    while (indexOf(at) > indexOf(ancestor)) {
      at = parents.get(at);
    }
    return at == ancestor;
  }

  /** Returns whether two commands belong to one history. */
  boolean agree(long one, long other) {
    return includes(one, other) || includes(other, one);
  }

  /** Returns a state machine whose state is its last command, which it reports at each change. */
  StateMachine newStateMachine(String nodeId, LongConsumer changed) {
    return new Replica(nodeId, changed);
  }

  private final class Replica implements StateMachine {
    private final String nodeId;
    private final LongConsumer changed;
    private long last;

    Replica(String nodeId, LongConsumer changed) {
      this.nodeId = nodeId;
      this.changed = changed;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      for (Command command : batch) {
        long next = command.payload().getLong(0);
        long parent = parents.computeIfAbsent(next, first -> last);
        indexes.putIfAbsent(next, command.index());
        if (parent != last) {
          loop.fail(
              "I4",
              format(
                  "%s applies command %d after %d, and another member after %d",
                  nodeId, next, last, parent),
              null);
        }
        last = next;
      }
      changed.accept(last);
      return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer()).toList());
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(FILE, Buffer.buffer().appendLong(last));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader
          .read(FILE)
          .onSuccess(
              bytes -> {
                last = bytes.getLong(0);
                changed.accept(last);
              })
          .mapEmpty();
    }
  }
}
