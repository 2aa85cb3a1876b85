package io.vertxraft.testkit.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.linearizability.FencedLockModel.Acquire;
import io.vertxraft.testkit.linearizability.FencedLockModel.Input;
import io.vertxraft.testkit.linearizability.FencedLockModel.Release;
import java.util.List;
import org.junit.jupiter.api.Test;

class FencedLockModelTest {

  /** The first holder has token 5 from time 1 on; the second is granted the lock at time 20. */
  private static Verdict verdict(long trustedUntil, long releasedAt, long secondToken) {
    List<Operation<Input, Boolean>> history =
        List.of(
            new Operation<>(1, "lock", new Acquire(5), true, 0, 1),
            new Operation<>(1, "lock", new Release(5), true, trustedUntil, releasedAt),
            new Operation<>(2, "lock", new Acquire(secondToken), true, 2, 20));
    return new LinearizabilityChecker().add(new FencedLockModel(), history).check().verdict();
  }

  @Test
  void lockPassesOnAfterReleaseOrLoss() {
    assertThat(verdict(10, 30, 6)).isEqualTo(Verdict.LINEARIZABLE);
    assertThat(verdict(10, Operation.UNKNOWN, 6)).isEqualTo(Verdict.LINEARIZABLE);
  }

  @Test
  void overlappingHoldersAreViolation() {
    assertThat(verdict(21, 30, 6)).isEqualTo(Verdict.NOT_LINEARIZABLE);
    assertThat(verdict(21, Operation.UNKNOWN, 6)).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void tokenThatDoesNotRiseIsViolation() {
    assertThat(verdict(10, 30, 5)).isEqualTo(Verdict.NOT_LINEARIZABLE);
    assertThat(verdict(10, 30, 4)).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }
}
