package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.SessionOptions;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader keeps the order of commands that wait or that it rejects. */
class CommandOrderTest {
  private static final int IDLE_SESSIONS = 500;
  private static final int SLOTS_EACH = 1_000;

  /** Returns a session table whose idle sessions 1, 2, ... occupy all slots. */
  private static Buffer fullTable() {
    ByteBuffer out = ByteBuffer.allocate(25 + IDLE_SESSIONS * (36 + 20 * SLOTS_EACH));
    out.put((byte) 1).putLong(0).putInt(10_000).putLong(1 << 20).putInt(IDLE_SESSIONS);
    for (int session = 1; session <= IDLE_SESSIONS; session++) {
      out.putLong(session).putLong(600_000).putLong(0).putLong(0).putInt(SLOTS_EACH);
      for (int sequence = 1; sequence <= SLOTS_EACH; sequence++) {
        out.putLong(sequence).putLong(session).putInt(-1);
      }
    }
    return Buffer.buffer(out.array());
  }

  @Test
  void aSlotThatBecomesFreeDoesNotLetACommandOvertakeItsRefusedPredecessor() {
    DirectoryGroup group = new DirectoryGroup("n1");
    group.restore(DirectoryGroup.backup(IDLE_SESSIONS, fullTable()), "n1");
    NodeRuntime node = group.startAll().node("n1");
    CommandStream stream = group.await(node.session(new SessionOptions())).commandStream();
    stream.handler(reply -> {});
    NodeFixture directory = group.directory("n1");
    directory.diskIsStuck = true;
    group.submit("n1", "plain");

    stream.write(Buffer.buffer("first"));
    group.run();
    Future<ClientReply> closed = node.serve(ClientRequest.closeSession(1, 0));
    group.run();
    stream.write(Buffer.buffer("second"));
    group.run();
    directory.diskIsStuck = false;
    directory.sync();

    group.await(closed);
    group.await(stream.end());
    assertThat(group.counter("n1").applied).containsExactly("plain", "first", "second");
  }

  @Test
  void commandsKeepTheirOrderAcrossAWriteATransferAndAForward() {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3").startAll();
    group.advance(200);
    group.directory("n1").diskIsStuck = true;
    group.submit("n1", "a");
    group.submit("n1", "b");
    List<DirectoryGroup.Packet> held = new ArrayList<>();
    group.drops = packet -> packet.message() instanceof TimeoutNow && held.add(packet);
    Future<Void> transfer = group.node("n1").transferLeadership("n2");
    group.until(() -> !held.isEmpty());
    group.submit("n1", "c");
    group.directory("n1").diskIsStuck = false;
    group.directory("n1").sync();
    group.submit("n1", "d");
    assertThat(group.counter("n1").applied).containsExactly("a");

    held.forEach(group::deliver);
    group.await(transfer);
    group.await(group.submit("n1", "e"));

    assertThat(group.counter("n2").applied).containsExactly("a", "b", "c", "d", "e");
  }

  @Test
  void commandsWaitBehindAnEntryOnWhichANewLeaderCannotDecideButKeepAlivesPass() {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");
    group.directory("n2").applicationVersion = 1;
    group.directory("n2").validator = command -> command.toString().equals("new") ? 1 : 0;
    group.startAll().advance(200);
    group.crash("n3");
    group.await(group.node("n1").transferLeadership("n2"));
    NodeRuntime leader = group.node("n2");
    group.until(() -> leader.core().isReady());
    long lastIndex = leader.core().log().lastIndex();

    // The leader gives n3 an election timeout to report its application version.
    Future<Buffer> undecided = group.submit("n2", "new");
    group.run();
    Future<Buffer> behind = group.submit("n2", "a");
    group.await(leader.serve(ClientRequest.keepAlive(7, 0, 0)));
    assertThat(leader.core().log().lastIndex()).isEqualTo(lastIndex + 1);
    assertThat(behind.isComplete()).isFalse();

    assertThat(group.failureOf(undecided)).hasMessageContaining("needs application version 1");
    group.await(behind);
  }
}
