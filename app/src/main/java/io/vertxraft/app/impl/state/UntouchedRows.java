package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The rows of an earlier state in a container that a conversion has not written, although the later
 * state has one of the same name.
 *
 * @param position that of the container in the later state
 * @param changedPath a path whose values the later types cannot hold, or null
 */
public record UntouchedRows(ManagedState<?> later, int position, Table rows, String changedPath) {
  /**
   * Finds them after the conversion, in a time that does not depend on the number of rows.
   *
   * @param earlier a fork that only the conversion has used
   * @param isInUse whether the group has had writes. An empty container that the conversion has not
   *     even read then counts too, because it may get rows before the switch
   */
  public static List<UntouchedRows> find(
      ManagedState<?> earlier, ManagedState<?> later, boolean isInUse) {
    List<UntouchedRows> found = new ArrayList<>();
    for (int i = 0; i < earlier.schema().containers().size(); i++) {
      String name = earlier.container(i).name();
      int position = later.schema().positionOf(name);
      boolean matters = !earlier.table(i).rows().isEmpty() || (isInUse && earlier.use(i) == null);
      if (position >= 0 && later.use(position) != ManagedState.Use.REPLACE && matters) {
        String changed = changedPath(name, earlier.schema().kinds(), later.schema().kinds());
        found.add(new UntouchedRows(later, position, earlier.table(i), changed));
      }
    }
    return found;
  }

  private static String changedPath(String name, Map<String, String> from, Map<String, String> to) {
    return from.keySet().stream()
        .filter(path -> Schema.isWithin(path, name))
        .filter(path -> !Schema.holds(to.getOrDefault(path, ""), from.get(path)))
        .findFirst()
        .orElse(null);
  }

  /** Shares the rows with the later state, if it has the same types or wider ones. */
  public void keep() {
    if (changedPath == null) {
      later.replace(position, rows);
    }
  }

  /** Returns why the later classes cannot keep the rows, or null. Decodes all of them. */
  public String obstacle() {
    if (changedPath != null) {
      return format("the type of %s has changed", changedPath);
    }
    try {
      rows.rows()
          .forEach(row -> later.container(position).requireReadable(row.getKey(), row.getValue()));
      return null;
    } catch (RuntimeException e) {
      return format("a row cannot be read (%s)", Container.reason(e));
    }
  }

  /** Returns the name of the container. */
  public String name() {
    return later.container(position).name();
  }
}
