package io.vertxraft.app.impl.evolution;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

/**
 * A component that was removed on purpose; see {@code RaftModel.discard}.
 *
 * @param replacement the component of the same class that has taken its place, or null
 */
public record Discard(Class<?> owner, String component, String replacement) {
  /** Checks the names. */
  public Discard {
    requireNonNull(owner, "owner");
    requireName(requireNonNull(component, "component"));
    if (replacement != null) {
      requireName(replacement);
    }
    if (component.equals(replacement)) {
      throw new IllegalArgumentException(
          format("discard replaces '%s' by itself: pass the new name last", component));
    }
  }

  private static void requireName(String name) {
    if (!name.matches("[^.\\[(=]+")) {
      throw new IllegalArgumentException(
          format("discard names '%s': pass the name of one component, and its own class", name));
    }
  }
}
