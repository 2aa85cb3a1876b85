package io.vertxraft.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoverageTest {
  private final Coverage nothingReached = new Coverage();

  @Test
  void rareElectionsAreRequiredOfTheDefaultProfileButNotOfSnapshots() {
    String[] marks = {"SECOND_FOUNDING_REFUSED", "LEARNER_CAMPAIGNED"};

    assertThat(nothingReached.missed(Profile.DEFAULT)).contains(marks);
    assertThat(nothingReached.missed(Profile.SNAPSHOTS)).doesNotContain(marks);
  }

  @Test
  void theProfilesOfCiRequireEveryMarkThatIsNotLeftToScriptedScenarios() {
    Set<String> optional = new TreeSet<>(nothingReached.counts().keySet());
    Stream.of(
            Profile.DEFAULT,
            Profile.SNAPSHOTS,
            Profile.OPERATIONS,
            Profile.ROLLBACKS,
            Profile.WITNESSES)
        .flatMap(profile -> nothingReached.missed(profile).stream())
        .forEach(optional::remove);

    assertThat(optional)
        .containsExactlyInAnyOrder(
            "OLD_GROUP_IDENTIFIED",
            "SNAPSHOT_OF_LATER_TERM",
            "SNAPSHOT_OVER_CONFLICT",
            "TERM_OF_LEARNER_TAKEN_OVER");
  }
}
