package io.vertxraft.app.testkit.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.ProductSources;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulation of a model notices each bug in idempotency keys, expiry and tasks. */
class ServiceBugsTest {
  private static final long SEEDS_MAX = 40;

  static final ProductSources SOURCES =
      name -> {
        String module = name.startsWith("io.vertxraft.app.") ? "app" : "core";
        return ProductSources.directory(Path.of("..", module, "src", "main", "java")).find(name);
      };

  static Stream<Named<PlantedBug>> bugs() {
    return ServiceBugs.all().stream().map(bug -> Named.of(bug.name(), bug));
  }

  /** Reports stale bugs at once, while the other tests run only in some builds. */
  @Test
  void eachSnippetOccursOnceInItsSource() {
    assertThat(ServiceBugs.all())
        .allSatisfy(bug -> assertThat(BugPlanter.edit(SOURCES, bug)).isNotEmpty());
  }

  @Tag("search")
  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(PlantedBug bug) throws ReflectiveOperationException {
    Object report =
        new BugPlanter(SOURCES)
            .plant(bug)
            .loader()
            .loadClass(ServiceSimulation.class.getName())
            .getMethod("run", long.class, String.class)
            .invoke(null, SEEDS_MAX, bug.profile().name());

    assertThat((String) report).contains(bug.rule());
  }

  @Tag("search")
  @ParameterizedTest
  @ValueSource(strings = {"SNAPSHOTS", "CLOCK"})
  void withoutABugTheSeedsPass(String profile) {
    assertThat(ServiceSimulation.run(Long.getLong("sim.seeds", 4), profile)).isEmpty();
  }
}
