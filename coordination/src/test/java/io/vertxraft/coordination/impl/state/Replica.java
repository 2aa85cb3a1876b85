package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.util.List;

/** Feeds commands to a state machine, without a group. */
final class Replica {
  private static final EntryCodec ENTRIES = new EntryCodec("test");

  final CoordinationStateMachine machine;
  long timeMs;
  long index;
  long term = 1;
  int formatVersion;

  Replica() {
    this(new CoordinationStateMachine(1_000));
  }

  Replica(CoordinationStateMachine machine) {
    this.machine = machine;
  }

  /** Returns a replica that starts from this one's snapshot. */
  Replica restored() {
    Replica copy = new Replica(CoordinationStateMachine.restore(machine.snapshotBytes(), 1_000));
    copy.timeMs = timeMs;
    copy.index = index;
    copy.term = term;
    copy.formatVersion = formatVersion;
    return copy;
  }

  private LogEntry entry() {
    return ENTRIES.encode(++index, term, EntryType.COMMAND, new byte[0]);
  }

  private Future<List<Buffer>> deliver(Command command) {
    Future<List<Buffer>> replies =
        machine.apply(List.of(command.withFormatVersion(formatVersion).withTimeMs(timeMs)));
    // Throws the cause of a failure.
    return replies.failed() ? Future.succeededFuture(replies.await()) : replies;
  }

  Future<List<Buffer>> submit(long session, Buffer command) {
    return deliver(new Command(entry(), command.getBytes(), 0, command.length(), session));
  }

  Buffer raw(long session, Buffer command) {
    return submit(session, command).result().get(0);
  }

  Reply apply(long session, Op op) {
    return Protocol.decodeReplies(raw(session, Protocol.encode(List.of(op)))).get(0);
  }

  Replica hello(long... sessions) {
    for (long session : sessions) {
      assertThat(apply(session, new Op.Hello("c", "node" + session, "name", true)).isOk()).isTrue();
    }
    return this;
  }

  void endSession(long session) {
    deliver(Command.sessionEnded(entry(), session));
  }

  void wakeUp(long atMs) {
    timeMs = atMs;
    deliver(Command.wakeUp(entry()));
  }

  <T> Page<T> page(Query<T> query, Bytes cursor) {
    return Page.decode(query, machine.query(query.encode(cursor)).result());
  }

  <T> List<T> read(Query<T> query) {
    return Page.<T>all(cursor -> Future.succeededFuture(page(query, cursor))).result().items();
  }

  Views.Summary summary() {
    return read(new Query.Summary()).get(0);
  }
}
