package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.Ledger;
import io.vertxraft.runtime.SnapshotFixture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * State machines on virtual threads await something in the middle of a call, while their context
 * goes on with other tasks. Here a call runs those tasks itself.
 */
class AwaitingStateMachineTest {
  private final SnapshotFixture fixture = new SnapshotFixture();

  /** What {@code Future.await()} does on a virtual thread, and what it gives. */
  private <T> T await(Future<T> future) {
    fixture.run();
    assertThat(future.isComplete()).as("what is awaited comes while it is awaited").isTrue();
    return future.result();
  }

  @Test
  void aQuerySeesOneStateFromBeginToEnd() {
    List<Long> seen = new ArrayList<>();
    List<Future<Buffer>> later = new ArrayList<>();
    fixture.base.stateMachine =
        new StateMachine() {
          private long total;

          @Override
          public Future<List<Buffer>> apply(List<Command> batch) {
            total += batch.size();
            return Future.succeededFuture(batch.stream().map(Command::payload).toList());
          }

          @Override
          public Future<Buffer> query(Buffer query) {
            seen.add(total);
            later.add(fixture.node.apply(Buffer.buffer("while it is asked")));
            await(fixture.node.status());
            seen.add(total);
            return Future.succeededFuture(query);
          }
        };
    fixture.lead();
    fixture.base.apply(fixture.node, "before");

    Future<Buffer> answer = fixture.base.read(fixture.node, Consistency.LOCAL, "?");

    assertThat(seen).containsExactly(1L, 1L);
    assertThat(answer.result()).hasToString("?");
    assertThat(later.get(0).succeeded()).as("it is applied after the query").isTrue();
  }

  /** The disk must not wait for the call to return, for the call waits for the disk. */
  @Test
  void aSnapshotMayBeWrittenByAwaitingEachWrite() {
    fixture.ledger.saving =
        writer -> {
          await(writer.write("first", Buffer.buffer("1")));
          await(writer.write("second", Buffer.buffer("2")));
          return Future.succeededFuture();
        };
    fixture.start().commands(1, 3);

    assertThat(fixture.save().result().getOutcome()).isEqualTo(SnapshotOutcome.TAKEN);
    assertThat(fixture.base.snapshots.isGood(3)).isTrue();
    fixture.commands(4, 4);
    assertThat(fixture.ledger.calls).containsExactly("apply 1..3", "save 3", "apply 4..4");
  }

  @Test
  void nothingIsAppliedWhileASnapshotIsWrittenThatWay() {
    fixture.ledger.saving =
        writer -> {
          fixture.commands(4, 5);
          await(writer.write(fixture.ledger.state()));
          return Future.succeededFuture();
        };
    fixture.start().commands(1, 3);
    fixture.save();

    assertThat(fixture.ledger.calls).containsExactly("apply 1..3", "save 3", "apply 4..5");
    assertThat(fixture.base.snapshots.isGood(3)).isTrue();
  }

  @Test
  void aSnapshotMayBeLoadedByAwaitingEachRead() {
    fixture.ledger.loading =
        reader -> {
          fixture.ledger.commands.addAll(List.of(await(reader.read()).toString().split(",")));
          return Future.succeededFuture();
        };
    fixture.diskHas(1, 5);
    fixture.diskHasSnapshot(3);
    fixture.start();
    fixture.commands(6, 6);

    assertThat(fixture.ledger.state()).isEqualTo(Ledger.stateAt(6));
    assertThat(fixture.ledger.callsWhileLoading).isEmpty();
  }
}
