package io.vertxraft.testkit.impl.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.Configuration;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Rules of commands that are skipped because they stop every state machine. */
class SkippedEntriesTest {
  private final FakeNode n1 = new FakeNode("n1");
  private final FakeNode n2 = new FakeNode("n2");
  private final FakeNode n3 = new FakeNode("n3");
  private long now;
  private final OracleSuite suite =
      new OracleSuite(1, () -> now, List.of(n1, n2, n3), Configuration.of(Set.of("n1", "n2", "n3")))
          // The scenario appoints leaders without elections.
          .addAll(oracle -> !(oracle instanceof ElectedByMajority));

  private void step(FakeNode... nodes) {
    now++;
    for (FakeNode node : nodes) {
      suite.afterStep(node);
    }
  }

  /** n1 leads term 1 with three entries, at the second of which its state machine has failed. */
  private void stuck() {
    step(n1.leads(1).appends(1, 10, 11, 12), n2.follows(1).appends(1, 10, 11, 12));
    suite.stuck(n1, 2, 1);
    step(n1);
  }

  private static void breaks(String what, ThrowingCallable story) {
    assertThatThrownBy(story)
        .isInstanceOf(Violation.class)
        .hasMessageContaining("I6")
        .hasMessageContaining(what);
  }

  @Test
  void aLeaderSkipsTheEntryThatHasStoppedIt() {
    stuck();

    assertThatCode(() -> step(n1.leads(2).skips(2, 2, 1), n2.follows(2).skips(2, 2, 1)))
        .doesNotThrowAnyException();
    step(n1.commits(4));

    assertThat(suite.ledger().isSkipped(2)).isTrue();
    assertThat(suite.ledger().isCommand(2)).isFalse();
    assertThat(suite.ledger().isCommand(3)).isTrue();
  }

  @Test
  void aLeaderSkipsNoOtherEntry() {
    stuck();

    breaks(
        "was not appended by a leader whose state machine had failed on that command",
        () -> step(n1.leads(2).skips(2, 1, 1)));
  }

  @Test
  void aDecisionIsTheFirstEntryOfItsTerm() {
    stuck();

    breaks("is not the first of its term", () -> step(n1.skips(1, 2, 1)));
  }

  @Test
  void aMemberWithTheDecisionInItsLogDoesNotApplyTheEntry() {
    stuck();
    step(n1.leads(2).skips(2, 2, 1));
    n1.restarts();
    step(n1);

    now++;
    suite.stuck(n1, 2, 1);

    breaks("n1 applied the command at index 2, which entry 4 of its log skips", () -> step(n1));
  }

  @Test
  void noSnapshotIsTakenBetweenTheEntryAndTheDecision() {
    stuck();
    step(n1.leads(2).skips(2, 2, 1), n2.follows(2).skips(2, 2, 1));
    step(n2);

    suite.snapshotSaving(n2, 3, 1, 0);

    assertThatThrownBy(() -> step(n2)).isInstanceOf(Violation.class);
  }
}
