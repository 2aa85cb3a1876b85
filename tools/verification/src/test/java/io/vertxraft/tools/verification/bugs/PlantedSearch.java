package io.vertxraft.tools.verification.bugs;

import java.lang.reflect.Method;
import java.util.List;

/** Runs a simulation with an injected bug, through its static {@code run(seed, variant)}. */
final class PlantedSearch {
  private static final int SEEDS = 60;

  private PlantedSearch() {}

  /** Returns the id of the first invariant that a seed violates, or null. */
  static Object firstViolation(String name, SourceEdit edit, Class<?> simulation, Enum<?> variant)
      throws ReflectiveOperationException {
    PlantedBug bug = new PlantedBug(name, "classic", name, List.of(edit), null, "any");
    Method run =
        new BugPlanter()
            .plant(bug)
            .loader()
            .loadClass(simulation.getName())
            .getMethod("run", long.class, String.class);
    for (long seed = 1; seed <= SEEDS; seed++) {
      List<?> found = (List<?>) run.invoke(null, seed, variant.name());
      if (!found.isEmpty()) {
        return found.get(0);
      }
    }
    return null;
  }
}
