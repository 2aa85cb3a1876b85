package io.vertxraft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a leader finds out how fast a follower's clock runs. */
class ClockDriftTest {
  private static final long WINDOW = 1_000;

  private final ClockDrift watch = new ClockDrift(WINDOW, 10);

  @Test
  void aClockIsTrustedOnlyAfterItWasWatchedForLongEnough() {
    watch.sample(0, 10, 5_000);
    watch.sample(500, 510, 5_500);
    assertThat(watch.isTrusted()).isFalse();

    watch.sample(1_100, 1_110, 6_100);
    assertThat(watch.isTrusted()).isTrue();
  }

  @Test
  void aClockThatRunsTooFastIsSuspectedUntilItRunsRightAgain() {
    watch.sample(0, 1, 0);
    watch.sample(1_100, 1_101, 1_300);
    assertThat(watch.isSuspect()).isTrue();
    assertThat(watch.isTrusted()).isFalse();

    watch.sample(2_200, 2_201, 2_400);
    assertThat(watch.isSuspect()).isFalse();
    assertThat(watch.isTrusted()).isTrue();
  }

  @Test
  void aSlowClockIsSafeAndTrusted() {
    watch.sample(0, 1, 0);
    watch.sample(1_100, 1_101, 300);
    assertThat(watch.isTrusted()).isTrue();
  }

  @Test
  void anAnswerThatTookTooLongDecidesNothingAndALaterOneDoes() {
    watch.sample(0, 1, 0);
    // 1,250 of the follower's: between 1,100 and 2,001 of ours may have passed.
    watch.sample(1_100, 2_001, 1_250);
    assertThat(watch.isTrusted()).isFalse();
    assertThat(watch.isSuspect()).isFalse();

    watch.sample(3_000, 3_001, 3_050);
    assertThat(watch.isTrusted()).isTrue();
  }

  @Test
  void theClockOfANewProcessIsWatchedAgain() {
    watch.sample(0, 1, 1_000_000);
    watch.sample(1_100, 1_101, 7);
    assertThat(watch.isTrusted()).isFalse();
    assertThat(watch.isSuspect()).isFalse();

    watch.sample(2_200, 2_201, 1_107);
    assertThat(watch.isTrusted()).isTrue();
  }

  @ParameterizedTest(name = "the follower's clock advances by {0}")
  @CsvSource({
    "0, true, false",
    "1500, true, false",
    "1501, false, false",
    "3000, false, false",
    "3001, false, true"
  })
  void theBoundOnDriftIsInclusive(long advance, boolean trusted, boolean suspect) {
    ClockDrift lenient = new ClockDrift(WINDOW, 50);
    lenient.sample(0, 0, 0);

    // Between 1,000 and 2,000 have passed on the leader's clock.
    lenient.sample(1_000, 2_000, advance);

    assertThat(lenient.isTrusted()).isEqualTo(trusted);
    assertThat(lenient.isSuspect()).isEqualTo(suspect);
  }
}
