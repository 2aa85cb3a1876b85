package io.vertxraft.coordination.sim;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.coordination.impl.client.LostHistoryWorkload;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation finds each injected bug by the rule that the bug violates. */
@ExtendWith(QuietLog.class)
class InjectedBugsTest {
  private static final int SEEDS = 2_000;
  private static final BugPlanter PLANTER = new BugPlanter(InjectedBug::source);

  @Test
  void everyEditMatchesTheSource() {
    for (InjectedBug bug : InjectedBug.values()) {
      for (SourceEdit edit : bug.edits) {
        assertThat(InjectedBug.source(edit.className()))
            .as("the source that %s edits", bug)
            .containsOnlyOnce(edit.snippet());
      }
    }
  }

  @Tag("search")
  @ParameterizedTest
  @EnumSource(InjectedBug.class)
  void isFound(InjectedBug bug) throws ReflectiveOperationException {
    String rule = bug.rule.name();
    PlantedBug planted =
        new PlantedBug(bug.name(), "classic", bug.name(), bug.edits, null, rule, Profile.DEFAULT);
    Method violatedRule =
        PLANTER
            .plant(planted)
            .loader()
            .loadClass(
                (bug.rule == Rule.HISTORY ? LostHistoryWorkload.class : CoordinationWorkload.class)
                    .getName())
            .getMethod("violatedRule", long.class);
    for (int i = 0; i < SEEDS; i++) {
      long seed = (bug.knownSeed - 1 + i) % SEEDS + 1;
      if (rule.equals(violatedRule.invoke(null, seed))) {
        System.out.println(format("%s violates %s with seed %d", bug, rule, seed));
        return;
      }
    }
    throw new AssertionError(format("%s does not violate %s in %d seeds", bug, rule, SEEDS));
  }
}
