package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.MembershipEntry;
import org.junit.jupiter.api.Test;

/** A member whose log ends with the entry of its own forced recovery. */
class GapAheadTest {
  private final DrivenCore n1 = new DrivenCore();

  private long gapEnd() {
    MembershipEntry alone = DrivenCore.voters(1);
    n1.startWith(alone.beginningAnew(6, 7, alone.member("n1"), IndexGap.INDEXES_MIN));
    return n1.core.snapshots().gapEnd();
  }

  @Test
  void theSurvivorSkips() {
    assertThat(gapEnd()).isEqualTo(IndexGap.INDEXES_MIN);
  }

  @Test
  void aSurvivorThatReplaysTheLogOfAGroupWhichNeverSkippedDoesNot() {
    n1.damaged = true;

    assertThat(gapEnd()).isZero();
  }
}
