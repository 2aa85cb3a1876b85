package io.vertxraft.tools.verification.bugs;

import io.vertxraft.testkit.run.Profile;
import java.util.List;

/**
 * An injectable bug.
 *
 * @param name the name that selects it
 * @param source where it was seen: a project and its issue, or "classic"
 * @param description what the mutated product does wrong, in one sentence
 * @param edits the source changes; empty for a pending bug
 * @param scenario a scripted scenario that finds it; null if there are no edits
 * @param rule id of the invariant that the scenario sees violated; for a pending bug, the missing
 *     feature
 * @param profile the fault profile in which random runs search for it
 */
public record PlantedBug(
    String name,
    String source,
    String description,
    List<SourceEdit> edits,
    Scenario scenario,
    String rule,
    Profile profile) {

  /** Makes the list immutable. */
  public PlantedBug {
    edits = List.copyOf(edits);
  }

  /** Creates a bug that random runs search for in the default profile. */
  PlantedBug(
      String name,
      String source,
      String description,
      List<SourceEdit> edits,
      Scenario scenario,
      String rule) {
    this(name, source, description, edits, scenario, rule, Profile.DEFAULT);
  }

  /** Returns a copy with another fault profile. */
  PlantedBug among(Profile otherProfile) {
    return new PlantedBug(name, source, description, edits, scenario, rule, otherProfile);
  }

  /** A bug that the product cannot have before {@code feature} is built. */
  static PlantedBug pending(String name, String source, String feature, String description) {
    return new PlantedBug(name, source, description, List.of(), null, feature);
  }

  /** Returns whether the product cannot have the bug yet. */
  public boolean isPending() {
    return edits.isEmpty();
  }
}
