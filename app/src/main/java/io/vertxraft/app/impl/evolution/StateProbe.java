package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Observes how calls use the rows, for the release check. It can store other values in one part of
 * the state. Not thread-safe.
 */
public final class StateProbe {
  /**
   * A change that a handler has asked for, whether or not it has had an effect.
   *
   * @param keys the key or the bounds of a range
   * @param replaced the row that a put has replaced; otherwise {@link Json#NONE}
   * @param row {@link Json#NONE} for a removal
   */
  record Change(Container container, String keys, Json replaced, Json row) {}

  /** What one call has done with the rows. */
  public static final class Access {
    private final Set<String> reads = new TreeSet<>();
    final List<Change> changes = new ArrayList<>();
    private boolean readsTimeOfDay;

    private Access() {}

    public boolean readsTimeOfDay() {
      return readsTimeOfDay;
    }

    /** Returns whether the call has looked into a container without maintaining it. */
    boolean onlyReads(String container) {
      return reads.contains(container)
          && changes.stream().noneMatch(change -> change.container().name().equals(container));
    }

    /** Returns whether the call has asked for a change. */
    public boolean hasChanges() {
      return !changes.isEmpty();
    }
  }

  private final Optional<Substitution> substitution;
  private Access access = new Access();

  private StateProbe(Optional<Substitution> substitution) {
    this.substitution = substitution;
  }

  /** Returns a probe that stores the rows of the handlers. */
  public static StateProbe observing() {
    return new StateProbe(Optional.empty());
  }

  /** Returns a probe that stores other values in one part. */
  public static StateProbe substituting(Substitution substitution) {
    return new StateProbe(Optional.of(substitution));
  }

  /** Returns whether two calls have made the same changes, apart from the substituted part. */
  public boolean haveSameChanges(Access one, Access other) {
    if (substitution.isEmpty()) {
      return one.changes.equals(other.changes);
    }
    StatePart part = substitution.get().part();
    return part.without(one.changes).equals(part.without(other.changes));
  }

  /** Returns the use of the rows since this method was last called. */
  public Access take() {
    Access taken = access;
    access = new Access();
    return taken;
  }

  public void read(Container container) {
    access.reads.add(container.name());
  }

  public void readTimeOfDay() {
    access.readsTimeOfDay = true;
  }

  /** Returns the row to store instead, or null for none. */
  public byte[] put(Container container, byte[] key, byte[] replaced, byte[] row) {
    Change change = new Change(container, hex(key), Json.of(replaced), Json.of(row));
    access.changes.add(change);
    if (substitution.isEmpty()) {
      return row;
    }
    Json stored = substitution.get().apply(container, change.replaced(), change.row());
    return stored.equals(Json.NONE) ? null : stored.toBytes();
  }

  /** Notes the removal of one key, or of the range between two bounds. */
  public void remove(Container container, byte[] low, byte[] high) {
    access.changes.add(new Change(container, hex(low) + ".." + hex(high), Json.NONE, Json.NONE));
  }

  private static String hex(byte[] key) {
    return key == null ? "" : HexFormat.of().formatHex(key);
  }
}
