package io.vertxraft.app.impl.managed;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * How the classes of a write's caller differ from this release's, as the write's decoder has
 * recorded it. Belongs to one call.
 */
public final class CallerClasses {
  private record Component(Class<?> owner, String name) {}

  /** The values that the decoded records have received in place of each missing component. */
  private final Map<Component, Set<Object>> missing = new HashMap<>();

  private final Set<Class<?>> withFurther = new HashSet<>();
  private final Set<String> furtherNames = new HashSet<>();

  /** Records that the caller's class lacks a component, which was decoded as the given value. */
  public void addMissing(Class<?> owner, String component, Object decoded) {
    missing.computeIfAbsent(new Component(owner, component), key -> new HashSet<>()).add(decoded);
  }

  /** Records that the caller's class has a property that the decoder has ignored. */
  public void addFurther(Class<?> owner, String property) {
    withFurther.add(owner);
    furtherNames.add(withoutStyle(property));
  }

  /** Returns what a component's name has in common with its property in any naming strategy. */
  static String withoutStyle(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns whether the caller lacks any component. */
  public boolean lacksAny() {
    return !missing.isEmpty();
  }

  boolean lacks(RecordType owner, String component) {
    return lacksAny() && missing.containsKey(new Component(owner.type(), component));
  }

  /** Returns whether a value is the default that a constructor has given a missing component. */
  boolean isDefault(RecordType owner, String component, Object value) {
    return missing.get(new Component(owner.type(), component)).contains(value);
  }

  /**
   * Returns whether the caller may mean to unset a component that this release lacks: its class of
   * the record has further properties, or another of its classes has one of that name.
   */
  boolean mayUnset(RecordType owner, String component) {
    return !withFurther.isEmpty()
        && (withFurther.contains(owner.type()) || furtherNames.contains(withoutStyle(component)));
  }
}
