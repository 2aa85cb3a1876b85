package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each scenario finds its injected bug, and passes without it. The property {@code tests.quarter}
 * selects a {@link Quarter} of the bugs.
 */
class BugBankTest {
  private static final BugPlanter PLANTER = new BugPlanter();

  static List<PlantedBug> plantable() {
    return Quarter.of(BugBank.plantable());
  }

  static List<PlantedBug> notInjectedByBugHuntTest() {
    return Quarter.of(
        BugBank.plantable().stream().filter(bug -> !BugHuntTest.injects(bug)).toList());
  }

  @ParameterizedTest
  @MethodSource("notInjectedByBugHuntTest")
  @Tag("search")
  void itsScenarioFindsTheBug(PlantedBug bug) {
    requireThatTheScenarioFindsTheBug(PLANTER.plant(bug));
  }

  static void requireThatTheScenarioFindsTheBug(PlantedProduct product) {
    PlantedBug bug = product.bug();

    assertThat(product.playScenario())
        .as(bug.name() + ": " + bug.description())
        .map(Finding::rule)
        .contains(bug.rule());
  }

  @ParameterizedTest
  @MethodSource("plantable")
  @Tag("search")
  void withoutTheBugNothingGoesWrongInTheScenario(PlantedBug bug) {
    bug.scenario().play();
  }

  @Test
  void theBankIsLargeAndItsNamesAreUnique() {
    List<String> names = BugBank.all().stream().map(PlantedBug::name).toList();

    assertThat(names).doesNotHaveDuplicates();
    assertThat(BugBank.plantable()).hasSizeGreaterThanOrEqualTo(18);
  }

  @Test
  void anUnknownNameIsAnsweredWithTheNamesThatExist() {
    assertThatThrownBy(() -> BugBank.find("no-such-bug"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'no-such-bug'")
        .hasMessageContaining("no-check-quorum");
  }
}
