package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.SnapshotFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One wait for a member that can be used. */
class ReadinessTest {
  private final SnapshotFixture fixture = new SnapshotFixture();

  private Future<Void> whenReady() {
    Future<Void> ready = fixture.node.whenReady();
    fixture.run();
    return ready;
  }

  @Test
  void aMemberIsReadyWhenItsStateIsLoadedAndALeaderIsKnown() {
    fixture.diskHas(1, 3);
    fixture.node = fixture.base.create(fixture.options);
    Future<Void> before = whenReady();
    fixture.start();
    Future<Void> started = whenReady();
    Promise<Void> busy = Promise.promise();
    fixture.ledger.heldBatch = busy;
    fixture.commands(4, 4);
    assertThat(started.isComplete()).as("what the log held is not applied").isFalse();
    assertThat(fixture.causes(RaftEventType.READY)).isEmpty();

    busy.complete();
    fixture.run();

    assertThat(started.succeeded()).isTrue();
    assertThat(whenReady().succeeded()).isTrue();
    assertThat(before.isComplete()).as("another node, which was never started").isFalse();
    assertThat(fixture.causes(RaftEventType.READY))
        .containsExactly("the state is loaded, and n2 leads");
  }

  @Test
  void itIsNotReadyWithoutALeaderAndReportsWhenItIsReadyAgain() {
    fixture.start().commands(1, 1);
    fixture.advanceMs(1_999);
    fixture.advanceMs(1_999);
    Future<Void> again = whenReady();
    assertThat(again.isComplete()).isFalse();

    fixture.term = fixture.node.core().term() + 1;
    fixture.base.receiver.receive("n3", new AppendEntries(fixture.term, 1, 1, 1, List.of()));
    fixture.run();

    assertThat(again.succeeded()).isTrue();
    assertThat(fixture.causes(RaftEventType.READY))
        .containsExactly("the state is loaded, and n2 leads", "the state is loaded, and n3 leads");
  }

  @Test
  void aLeaderThatIsReadyAnswersAtOnce() {
    fixture.options.setMembers(fixture.options.getMembers().subList(0, 1));
    fixture.start();
    Future<Void> ready = whenReady();
    for (int i = 0; i < 30 && !ready.isComplete(); i++) {
      fixture.advanceMs(100);
    }

    assertThat(ready.succeeded()).isTrue();
    Future<Buffer> read = fixture.node.read(Consistency.LINEARIZABLE, Buffer.buffer());
    fixture.run();
    assertThat(read.succeeded()).isTrue();
  }

  @Test
  void waitingForAClosedNodeFails() {
    fixture.start();
    Future<Void> waiting = whenReady();

    fixture.node.close();
    fixture.run();

    assertThat(waiting.cause()).isInstanceOf(RaftException.class);
    assertThat(whenReady().cause()).isInstanceOf(RaftException.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000})
  void aRestartedMemberCatchesUpWithTheLeaderHoweverLateTheyMeet(long apartMs) {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3").startAll();
    group.increment("n1");
    group.advance(500);
    group.crash("n3");
    group.increment("n1");
    long acknowledged = group.increment("n1");
    group.partition("n3");
    group.start("n3");
    Future<Long> countWhenReady = group.node("n3").whenReady().map(v -> group.counter("n3").count);
    group.advance(apartMs);

    group.drops = packet -> packet.message() instanceof AppendEntries;
    group.advance(500);
    assertThat(group.node("n3").core().leaderId()).isEqualTo("n1");
    group.heal();

    assertThat(group.await(countWhenReady)).isEqualTo(acknowledged);
  }

  @Test
  void aLeaderThatIsElectedDuringItsHandshakeAcceptsForwardedCommands() {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3", "n4", "n5").startAll();
    group.crash("n2", "n5");
    group.start("n2");
    group.until(() -> group.node("n2").core().isRecovered());
    group.await(group.node("n1").transferLeadership("n2"));
    long now = group.directory("n2").scheduler.nanoTime();
    assertThat(group.node("n2").core().handshake().isOver(now)).isFalse();

    assertThat(group.increment("n3")).isEqualTo(1);
  }
}
