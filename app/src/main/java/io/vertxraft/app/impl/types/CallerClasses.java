package io.vertxraft.app.impl.types;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * How the classes of a write's caller differ from this release's, as the write's decoder has
 * recorded it. Empty for a caller of this release. Belongs to one call.
 */
public final class CallerClasses {
  private record Component(Class<?> owner, String name) {}

  /** The values that the decoded records have received in place of each missing component. */
  private final Map<Component, Set<Object>> missing = new HashMap<>();

  /** The records of the write that lack a component. */
  private final Set<Object> records = Collections.newSetFromMap(new IdentityHashMap<>(2));

  private final Set<Class<?>> withFurther = new HashSet<>();
  private final Set<String> furtherNames = new HashSet<>();

  /** Records that a record of the write lacks a component, which was decoded as the given value. */
  public void addMissing(Object record, String component, Object decoded) {
    Component key = new Component(record.getClass(), component);
    missing.computeIfAbsent(key, first -> new HashSet<>()).add(decoded);
    records.add(record);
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

  /** Returns whether the decoder has ignored any property. */
  public boolean hasFurther() {
    return !withFurther.isEmpty();
  }

  /** Returns whether the caller lacks any component. */
  public boolean lacksAny() {
    return !missing.isEmpty();
  }

  public boolean lacks(RecordType owner, String component) {
    return lacksAny() && missing.containsKey(new Component(owner.type(), component));
  }

  /**
   * Returns whether a component of a built record is unset only because the caller lacks it. That
   * holds for a record of the write. Any other may be a copy of one, unless the handler has read
   * the row: it has then seen the stored value, and decides on it.
   *
   * <p>If the caller's {@code User(city)} lacks {@code nick}, that holds for {@code write.user()}
   * and for {@code new User(city, null)}, but not for {@code new User(city, "ada")}.
   */
  public boolean leavesUnset(RecordType owner, Object record, String component, boolean isRowRead) {
    if (!lacks(owner, component)) {
      return false;
    }
    Object value = owner.get(record, component);
    Set<Object> defaults = missing.get(new Component(owner.type(), component));
    boolean mayBeFromCaller = records.contains(record) || !isRowRead;
    boolean isUnset = owner.typeOf(component).isAbsent(value) || defaults.contains(value);
    return mayBeFromCaller && isUnset;
  }

  /**
   * Returns whether the caller may mean to unset a component that this release lacks: its class of
   * the record has further properties, or another of its classes has one of that name.
   *
   * <p>If this release lacks {@code User.nick}, that holds for a caller that sends {@code
   * User(city, nick)} or {@code Move(city, nick)} with a null nick.
   */
  public boolean mayUnset(RecordType owner, String component) {
    return !withFurther.isEmpty()
        && (withFurther.contains(owner.type()) || furtherNames.contains(withoutStyle(component)));
  }
}
