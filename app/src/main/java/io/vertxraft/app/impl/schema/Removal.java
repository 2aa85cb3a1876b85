package io.vertxraft.app.impl.schema;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import java.util.Locale;

/**
 * A step in the removal of a component; see {@code RaftModel.retire} and {@code discard}.
 *
 * @param replacement the component of the same class that takes its place, or null
 */
public record Removal(Step step, Class<?> owner, String component, String replacement) {
  /** Each step takes one release. */
  public enum Step {
    RETIRE,
    DISCARD;

    /** Returns the name of the model's method. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Checks the names. */
  public Removal {
    requireNonNull(owner, "owner");
    requireName(step, requireNonNull(component, "component"));
    if (replacement != null) {
      requireName(step, replacement);
    }
    if (component.equals(replacement)) {
      throw new IllegalArgumentException(
          format("%s replaces '%s' by itself: pass the new name last", step, component));
    }
  }

  private static void requireName(Step step, String name) {
    if (!name.matches("[^.\\[(=]+")) {
      throw new IllegalArgumentException(
          format("%s names '%s': pass the name of one component, and its own class", step, name));
    }
  }
}
