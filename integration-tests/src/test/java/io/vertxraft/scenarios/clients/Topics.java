package io.vertxraft.scenarios.clients;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ChangeBuffer;
import io.vertxraft.Changes;
import io.vertxraft.Command;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import java.util.ArrayList;
import java.util.List;

/** Every command is an event. A query is a prefix, and its state is the list of all matches. */
final class Topics implements StateMachine {
  private final List<String> all = new ArrayList<>();
  private final ChangeBuffer<String> events;

  /** The number of calls of {@link #changes}. */
  int checks;

  /** While this future is incomplete, no batch completes. */
  Future<Void> gate = Future.succeededFuture();

  Topics(long bufferBytes) {
    events = new ChangeBuffer<>(bufferBytes);
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    for (Command command : batch) {
      all.add(command.payload().toString());
      events.add(command.index(), command.payload().toString(), command.payloadBytes());
    }
    return gate.map(batch.stream().map(Command::payload).toList());
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    List<String> matches = all.stream().filter(text -> text.startsWith(query.toString())).toList();
    return Future.succeededFuture(Buffer.buffer(String.join(",", matches)));
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    checks++;
    String prefix = query.toString();
    if (prefix.equals("throw")) {
      throw new IllegalArgumentException("no such topic");
    }
    return events.changes(
        fromIndex, bytesMax, text -> text.startsWith(prefix) ? Buffer.buffer(text) : null);
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(Buffer.buffer(String.join(",", all)));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    events.reset(reader.lastIndex());
    all.clear();
    return reader.load(state -> all.addAll(List.of(state.toString().split(","))));
  }
}
