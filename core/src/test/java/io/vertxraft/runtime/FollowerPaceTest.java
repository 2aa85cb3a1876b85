package io.vertxraft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** While entries keep coming, a follower applies them in batches, unless somebody waits. */
class FollowerPaceTest {
  private static final long MS = 1_000_000;

  private final NodeFixture fixture = new NodeFixture();
  private final List<Integer> batches = new ArrayList<>();
  private NodeRuntime node;

  @BeforeEach
  void fourEntriesComeOfWhichThreeAreCommitted() {
    fixture.stateMachine =
        new StateMachine() {
          @Override
          public Future<List<Buffer>> apply(List<Command> batch) {
            batches.add(batch.size());
            return Future.succeededFuture(batch.stream().map(Command::payload).toList());
          }

          @Override
          public Future<Buffer> query(Buffer query) {
            return Future.succeededFuture(Buffer.buffer(batches.toString()));
          }
        };
    node = fixture.start(NodeFixture.options(3));
    fixture.scheduler.advance(10 * MS);
    for (long index = 1; index <= 4; index++) {
      append(index);
    }
  }

  @Test
  void theFirstIsAppliedAtOnceAndTheOthersTogetherAfterFiveMilliseconds() {
    assertThat(fixture.sent)
        .as("no confirmation waits")
        .contains(AppendEntriesReply.accepted(1, 4));
    fixture.scheduler.advance(4 * MS);
    assertThat(batches).containsExactly(1);

    fixture.scheduler.advance(MS);

    assertThat(batches).containsExactly(1, 2);
  }

  @Test
  void nothingWaitsWhenNothingFollows() {
    receive(new Heartbeat(1, 4, 1, 0, 0));

    assertThat(batches).containsExactly(1, 3);
  }

  @Test
  void aReadReleasesDeferredEntriesImmediately() {
    assertThat(readAt(3).result()).hasToString("[1, 2]");
  }

  @Test
  void entriesThatAReadWaitsForAreNotDeferred() {
    Future<Buffer> read = readAt(4);

    append(5);

    assertThat(read.result()).hasToString("[1, 2, 1]");
  }

  private Future<Buffer> readAt(long index) {
    Future<Buffer> read = fixture.read(node, Consistency.LINEARIZABLE, "batches");
    ReadIndexRequest asked = (ReadIndexRequest) fixture.sent.get(fixture.sent.size() - 1);
    receive(new ReadIndexReply(asked.requestId(), true, index, "n2"));
    return read;
  }

  /** The leader sends an entry, and says that the one before is committed. */
  private void append(long index) {
    LogEntry entry = new EntryCodec("g").encode(index, 1, EntryType.COMMAND, new byte[0]);
    receive(new AppendEntries(1, index - 1, index == 1 ? 0 : 1, index - 1, List.of(entry)));
  }

  private void receive(Message message) {
    fixture.receiver.receive("n2", message);
    fixture.scheduler.run();
  }
}
