package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.run.Profile;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoverageTest {
  private final Coverage nothingReached = new Coverage();

  @Test
  void rareElectionsAreRequiredOfTheDefaultProfileButNotOfSnapshots() {
    String[] marks = {"LEARNER_CAMPAIGNED"};

    assertThat(nothingReached.missed(Profile.DEFAULT)).contains(marks);
    assertThat(nothingReached.missed(Profile.SNAPSHOTS)).doesNotContain(marks);
  }

  @Test
  void everyRequiredMarkExistsAndIsListedOnce() {
    for (Profile profile : Profile.values()) {
      assertThat(RequiredMarks.of(profile))
          .as("the marks of %s", profile)
          .doesNotHaveDuplicates()
          .isSubsetOf(nothingReached.counts().keySet());
    }
  }

  @Test
  void eitherOutcomeOfAnUnsyncedRenameSuffices() {
    String[] outcomes = {"SNAPSHOT_NAME_KEPT", "SNAPSHOT_NAME_LOST"};
    assertThat(nothingReached.missed(Profile.SNAPSHOTS)).contains(outcomes);

    for (String outcome : outcomes) {
      Coverage coverage = new Coverage();
      coverage.add(outcome, 1);

      assertThat(coverage.missed(Profile.SNAPSHOTS)).doesNotContain(outcomes);
    }
  }

  @Test
  void theProfilesOfCiRequireEveryMarkThatIsNotLeftToScriptedScenarios() {
    Set<String> optional = new TreeSet<>(nothingReached.counts().keySet());
    Stream.of(
            Profile.DEFAULT,
            Profile.SNAPSHOTS,
            Profile.OPERATIONS,
            Profile.ROLLBACKS,
            Profile.WITNESSES,
            Profile.EVALUATIONS)
        .flatMap(profile -> nothingReached.missed(profile).stream())
        .forEach(optional::remove);

    assertThat(optional)
        .as("the marks that RequiredMarks lists for no profile of CI")
        .containsExactlyInAnyOrder(
            "OLD_GROUP_IDENTIFIED",
            "SECOND_FOUNDING_REFUSED",
            "SNAPSHOT_OF_LATER_TERM",
            "SNAPSHOT_OVER_CONFLICT",
            "TERM_OF_LEARNER_TAKEN_OVER");
  }
}
