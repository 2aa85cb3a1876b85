package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.RaftEventType;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.Ledger;
import io.vertxraft.runtime.SnapshotFixture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state that outlives the process never gets ahead of the log on its own member's disk. */
class KeptStateTest {
  private final SnapshotFixture fixture = new SnapshotFixture();

  private Future<Void> startFailing() {
    fixture.node = fixture.base.create(fixture.options);
    Future<Void> started = fixture.node.start();
    fixture.run();
    return started;
  }

  private void stateIsAt(long index) {
    fixture.ledger.durableIndex = index;
    fixture.ledger.commands.addAll(List.of(Ledger.stateAt(index).toString().split(",")));
  }

  @Test
  void itIsGivenOnlyWhatItsOwnMemberHasOnDisk() {
    fixture.ledger.keepsState = true;
    fixture.start().commands(1, 1);
    fixture.base.diskIsStuck = true;
    fixture.commands(2, 3);
    assertThat(fixture.node.core().commitIndex()).isEqualTo(3);
    assertThat(fixture.ledger.calls).containsExactly("apply 1..1");

    fixture.base.sync();
    fixture.run();
    assertThat(fixture.ledger.calls).containsExactly("apply 1..1", "apply 2..3");
  }

  @Test
  void aStateThatIsBuiltAgainFromTheLogDoesNotWaitForThatDisk() {
    List<Long> applied = new ArrayList<>();
    fixture.base.stateMachine =
        StateMachine.of(
            (Command command) -> {
              applied.add(command.index());
              return Buffer.buffer();
            });
    fixture.start().commands(1, 1);
    fixture.base.diskIsStuck = true;
    fixture.commands(2, 3);

    assertThat(applied).containsExactly(1L, 2L, 3L);
  }

  /** An earlier version applied what only the others had on disk, and then the power went. */
  @Test
  void aStateThatIsAheadOfTheLogWaitsForItAndIsGivenNothingTwice() {
    fixture.diskHas(1, 3);
    stateIsAt(6);
    fixture.start();
    assertThat(fixture.causes(RaftEventType.DAMAGE_FOUND))
        .containsExactly(
            "the state machine has durably applied up to index 6, but the log ends at 3: the"
                + " leader will replicate the missing entries");
    assertThat(fixture.node.core().eligibility().isDamaged())
        .as("it votes for nobody yet")
        .isTrue();

    fixture.commands(4, 5);
    assertThat(fixture.ledger.calls).isEmpty();
    fixture.commands(6, 8);
    assertThat(fixture.ledger.calls).containsExactly("apply 7..8");
    assertThat(fixture.ledger.state()).isEqualTo(Ledger.stateAt(8));
  }

  @Test
  void aStateThatIsAheadOfSnapshotAndLogIsNotLoadedAgain() {
    fixture.diskHas(1, 3);
    fixture.diskHasSnapshot(5);
    stateIsAt(6);
    fixture.start();
    assertThat(fixture.base.diskFirst).isEqualTo(6);
    assertThat(fixture.base.snapshots.openReaders()).isZero();

    fixture.commands(6, 8);
    assertThat(fixture.ledger.calls).containsExactly("apply 7..8");
  }

  @Test
  void aStateWithoutAnyLogBelongsToAnotherMember() {
    stateIsAt(6);

    assertThat(startFailing().cause())
        .hasMessageContaining("durably applied up to index 6, but the log ends at 0")
        .hasMessageContaining("start this member with a new, empty state machine");
  }

  /** Nobody could give it the rest. */
  @Test
  void theOnlyMemberOfItsGroupDoesNotStartWithAStateThatIsAheadOfItsLog() {
    fixture.options.setMembers(fixture.options.getMembers().subList(0, 1));
    fixture.diskHas(1, 3);
    fixture.diskHasSnapshot(5);
    stateIsAt(6);

    assertThat(startFailing().cause()).hasMessageContaining("durably applied up to index 6");
    assertThat(fixture.base.snapshots.openReaders()).isZero();
    assertThat(fixture.base.diskFirst).as("nothing is changed").isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 1L << 44})
  void aMemberWhoseStateIsAheadOfTheGroupFailsWithoutServing(long ahead) {
    DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");
    group.stateMachines = counter -> counter.isDurable = true;
    group.startAll().increment("n3");
    group.crash("n3");
    group.counter("n3").index += ahead;

    group.start("n3");

    assertThat(group.failureOf(group.node("n3").whenReady()))
        .hasMessageContaining("but the group has committed only")
        .hasMessageContaining("restart this member with an empty one");
    assertThat(group.node("n3").core().eligibility().isDamaged()).isTrue();
    group.await(group.node("n1").whenReady());
    assertThat(group.increment("n1")).isEqualTo(2);
  }

  @Test
  void aMemberIsNotReadyBeforeTheLogHasReachedItsState() {
    fixture.diskHas(1, 3);
    stateIsAt(6);
    fixture.start().commands(4, 5);
    assertThat(fixture.node.core().isRecovered()).isFalse();

    fixture.commands(6, 6);

    assertThat(fixture.node.core().isRecovered()).isTrue();
  }
}
