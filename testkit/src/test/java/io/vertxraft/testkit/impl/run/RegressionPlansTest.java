package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Minimized plans that once violated an invariant, named after the failure. They are written by
 * {@code --shrink --save-plan}.
 */
@Tag("search")
class RegressionPlansTest {
  private static final Path PLANS = Path.of("src", "test", "resources", "plans");

  static Stream<String> plans() throws IOException {
    try (Stream<Path> files = Files.list(PLANS)) {
      List<String> names = files.map(file -> file.getFileName().toString()).sorted().toList();
      assertThat(names).isNotEmpty();
      return names.stream();
    }
  }

  @ParameterizedTest
  @MethodSource("plans")
  void isBorne(String name) {
    JsonObject json = new JsonObject(read(name));
    SimulationPlan plan = SimulationPlan.fromJson(json);
    // The specification does not model snapshots and some faults.
    boolean takesSnapshots = json.getJsonObject("options").containsKey("snapshots");

    requireOk(Simulation.run(plan));
    if (!takesSnapshots) {
      requireOk(Simulation.run(plan, Recording.againstSpecification()));
    }
  }

  private static void requireOk(SimulationResult result) {
    assertThat(result.ok()).as("%s%n%s", result, result.violation()).isTrue();
  }

  private static String read(String name) {
    try {
      return Files.readString(PLANS.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
