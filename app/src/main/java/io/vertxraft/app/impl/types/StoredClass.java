package io.vertxraft.app.impl.types;

import java.util.Set;

/**
 * A record in the keys or values of a state.
 *
 * @param discarded the names of its removed components whose values are no longer needed
 */
public record StoredClass(Components components, Set<String> discarded) {
  /** Returns whether a JSON property stands for a discarded component, in any naming strategy. */
  public boolean discards(String property) {
    return discarded.stream().anyMatch(name -> isNamed(name, property));
  }

  /** Like {@link #discards}, for a component that the class has. */
  public boolean has(String property) {
    return components.names().stream().anyMatch(name -> isNamed(name, property));
  }

  private static boolean isNamed(String component, String property) {
    return CallerClasses.withoutStyle(component).equals(CallerClasses.withoutStyle(property));
  }
}
