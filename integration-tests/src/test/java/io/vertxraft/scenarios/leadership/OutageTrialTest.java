package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.outage.OutageTrial;
import io.vertxraft.tools.verification.outage.OutageTrial.Deed;
import io.vertxraft.tools.verification.outage.OutageTrial.Judgement;
import io.vertxraft.tools.verification.outage.OutageTrial.Setting;
import io.vertxraft.tools.verification.outage.OutageTrial.Verdict;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("reports of outages say what was done to the group")
@Tag("search")
class OutageTrialTest {
  /** More with {@code -Doutage.trials=10000}. */
  private static final int TRIALS = Integer.getInteger("outage.trials", 24);

  @Test
  void theyAreRightAndBlameNoInnocent() {
    List<Verdict> verdicts =
        LongStream.rangeClosed(1, TRIALS).parallel().mapToObj(OutageTrial::run).toList();
    assertThat(verdicts.stream().map(Verdict::deed).distinct()).hasSizeGreaterThan(8);
    List<Verdict> notRight =
        verdicts.stream().filter(verdict -> verdict.judgement() != Judgement.RIGHT).toList();
    assertThat(notRight).extracting(Verdict::judgement).doesNotContain(Judgement.INNOCENT_BLAMED);
    assertThat(notRight).as("at most one in twenty").hasSizeLessThanOrEqualTo(TRIALS / 20);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "KILL_LEADER_AND_FOLLOWERS",
        "KILL_ALL",
        "KILL_MAJORITY",
        "FREEZE",
        "FREEZE_MAJORITY",
        "KILL_LEADER_AND_FREEZE_FOLLOWERS"
      })
  void severalFailuresAndLateVotesAreReportedInEverySetting(Deed deed) {
    for (Setting setting : Setting.values()) {
      Verdict verdict = OutageTrial.run(deed.ordinal() + setting.ordinal(), deed, setting);
      assertThat(verdict.judgement()).as("%s", verdict).isEqualTo(Judgement.RIGHT);
    }
  }

  @Test
  void aSeedGivesTheSameTrialAgain() {
    assertThat(OutageTrial.run(7).toString()).isEqualTo(OutageTrial.run(7).toString());
  }
}
