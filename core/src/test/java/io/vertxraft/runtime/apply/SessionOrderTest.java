package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.Envelope.Kind;
import io.vertxraft.protocol.Envelope.SessionTerms;
import org.junit.jupiter.api.Test;

/** Which commands of a session a leader takes that are to follow each other. */
class SessionOrderTest {
  private static final long SESSION = 5;

  private final SessionOrder order = new SessionOrder();
  private final SessionTable table = new SessionTable();

  SessionOrderTest() {
    settle(SESSION, Envelope.openSession(new SessionTerms(60_000, 10, 1_000)));
  }

  private void settle(long index, byte[] entry) {
    table.settle(table.admit(index, Envelope.ofUnsealed(entry)), null);
  }

  private static byte[] command(long sequence, long after) {
    byte[] entry = Envelope.allocate(Kind.COMMAND, false, false, SESSION, sequence, 1, 0);
    Envelope.follow(entry, after);
    return entry;
  }

  private boolean admits(long term, long sequence, long after) {
    return order.admits(command(sequence, after), term, table, SESSION);
  }

  @Test
  void aCommandWhosePredecessorWasRefusedIsRefusedToo() {
    assertThat(admits(1, 1, 1)).isTrue();
    assertThat(admits(1, 3, 2)).as("2 has not come").isFalse();
    assertThat(admits(1, 4, 3)).isFalse();
    assertThat(admits(1, 2, 1)).isTrue();
    assertThat(admits(1, 3, 2)).isTrue();
  }

  @Test
  void twoRowsOfASessionDoNotVouchForEachOther() {
    assertThat(admits(1, 1, 1)).isTrue();
    assertThat(admits(1, 2, 2)).isTrue();
    assertThat(admits(1, 4, 2)).isTrue();
    assertThat(admits(1, 5, 3)).as("3 of the first row has not come").isFalse();
  }

  @Test
  void aNewLeaderKnowsWhatIsAppliedAndNothingElse() {
    assertThat(admits(1, 1, 1)).isTrue();
    assertThat(admits(2, 2, 1)).isFalse();
    settle(6, command(1, 0));
    assertThat(admits(2, 2, 1)).isTrue();
  }

  /** It has come up lately, and applies its log while it leads already. */
  @Test
  void aLeaderThatHasNotAppliedTheOpeningOfASessionTakesNothingForApplied() {
    SessionTable behind = new SessionTable();

    assertThat(order.admits(command(2, 1), 1, behind, SESSION - 1)).isFalse();
    assertThat(order.admits(command(2, 1), 1, behind, SESSION)).as("the session is gone").isTrue();
  }

  @Test
  void unorderedCommandsAreNeverRefused() {
    assertThat(admits(1, 7, 0)).isTrue();
    assertThat(admits(1, 8, 7)).as("nor does it count as there before it is applied").isFalse();
  }
}
