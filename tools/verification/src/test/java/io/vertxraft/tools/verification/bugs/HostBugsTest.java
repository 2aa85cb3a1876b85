package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.bugs.HostBugs.HostBug;
import io.vertxraft.tools.verification.host.HostScenarios;
import java.util.List;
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

  static List<HostBug> bugs() {
    String only = System.getProperty("hosts.bug");
    return only == null
        ? Quarter.of(HostBugs.all())
        : HostBugs.all().stream().filter(bug -> bug.script().equals(only)).toList();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theProductPassesTheScript(HostBug bug) {
    assertThat(HostScenarios.play(bug.script())).as(bug.toString()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theScriptFindsTheBug(HostBug bug) throws ReflectiveOperationException {
    Class<?> scenarios = PLANTER.plant(bug.bug()).loader().loadClass(HostScenarios.class.getName());

    List<?> found = (List<?>) scenarios.getMethod("play", String.class).invoke(null, bug.script());

    assertThat(found).as(bug.toString()).isNotEmpty();
    assertThat(found.get(0)).as(bug + ": " + found.get(1)).isEqualTo(bug.bug().rule());
  }
}
