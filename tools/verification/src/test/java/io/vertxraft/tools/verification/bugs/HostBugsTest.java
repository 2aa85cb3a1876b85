package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.host.HostScenarios;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each injected bug of hosts is found by its script, and the product passes all scripts. The
 * property {@code tests.quarter} selects a {@link Quarter} of the bugs.
 */
@Tag("search")
class HostBugsTest {
  private static final BugPlanter PLANTER = new BugPlanter();

  static List<Named<PlantedBug>> bugs() {
    String only = System.getProperty("hosts.bug");
    return (only == null ? Quarter.of(HostBugs.all()) : HostBugs.all())
        .stream()
            .filter(bug -> only == null || bug.name().equals(only))
            .map(bug -> Named.of(bug.name(), bug))
            .toList();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theProductPassesTheScript(PlantedBug bug) {
    assertThat(HostScenarios.play(bug.name())).as(bug.name()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theScriptFindsTheBug(PlantedBug bug) throws ReflectiveOperationException {
    Class<?> scenarios = PLANTER.plant(bug).loader().loadClass(HostScenarios.class.getName());

    List<?> found = (List<?>) scenarios.getMethod("play", String.class).invoke(null, bug.name());

    assertThat(found).as(bug.name()).isNotEmpty();
    assertThat(found.get(0)).as(bug.name() + ": " + found.get(1)).isEqualTo(bug.rule());
  }
}
