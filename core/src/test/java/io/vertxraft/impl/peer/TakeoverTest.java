package io.vertxraft.impl.peer;

import static io.vertxraft.impl.peer.Takeover.Incumbent.ANSWERS;
import static io.vertxraft.impl.peer.Takeover.Incumbent.GONE;
import static io.vertxraft.impl.peer.Takeover.Incumbent.SILENT;
import static io.vertxraft.impl.peer.Takeover.Verdict.ALLOWED;
import static io.vertxraft.impl.peer.Takeover.Verdict.PENDING;
import static io.vertxraft.impl.peer.Takeover.Verdict.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TakeoverTest {
  private static final long TIMEOUT = 100;

  private final Takeover takeover = new Takeover();
  private long now = -7_000;

  /** Returns the last of the verdicts that are asked for every ten nanoseconds. */
  private Takeover.Verdict during(long nanos, Takeover.Incumbent incumbent) {
    Takeover.Verdict verdict = null;
    for (long passed = 0; passed < nanos; passed += 10) {
      now += 10;
      verdict = takeover.judge(incumbent, TIMEOUT, now);
    }
    return verdict;
  }

  @Test
  void aProcessThatIsGoneIsReplacedAtOnce() {
    assertThat(during(10, GONE)).isEqualTo(ALLOWED);
  }

  @Test
  void aSilentProcessIsReplacedAfterTheTimeout() {
    assertThat(during(TIMEOUT, SILENT)).isEqualTo(PENDING);
    assertThat(during(10, SILENT)).isEqualTo(ALLOWED);
  }

  @Test
  void eachAnswerRestartsTheTimeout() {
    for (int round = 0; round < 3; round++) {
      assertThat(during(10, ANSWERS)).isEqualTo(REFUSED);
      assertThat(during(TIMEOUT - 10, SILENT)).isEqualTo(REFUSED);
    }
    assertThat(during(10, SILENT)).isEqualTo(ALLOWED);
  }

  @Test
  void aFailedConnectionDoesNotAdmitAProcessThatWasRefused() {
    during(10, ANSWERS);

    assertThat(during(TIMEOUT - 10, GONE)).isEqualTo(REFUSED);
    assertThat(during(10, GONE)).isEqualTo(ALLOWED);
  }

  @Test
  void aPauseOfTheJudgeIsNoSilenceOfTheIncumbent() {
    during(10, SILENT);
    now += 100 * TIMEOUT;

    assertThat(during(10, SILENT)).isEqualTo(PENDING);
  }
}
