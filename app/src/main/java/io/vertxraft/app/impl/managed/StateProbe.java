package io.vertxraft.app.impl.managed;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Observes how calls use the rows, for the release check. It can withhold one part of the state, as
 * a leader does whose release lacks that part. Not thread-safe.
 */
public final class StateProbe {
  /**
   * A change that a handler has asked for, whether or not it has had an effect.
   *
   * @param keys the key or the bounds of a range
   * @param row {@link Json#NONE} for a removal
   */
  record Change(Container container, String keys, Json row) {}

  /** What one call has done with the rows. */
  public static final class Access {
    private final Set<String> reads = new TreeSet<>();
    final List<Change> changes = new ArrayList<>();

    private Access() {}

    /** Returns whether the call has looked into a container without maintaining it. */
    boolean onlyReads(String container) {
      return reads.contains(container)
          && changes.stream().noneMatch(change -> change.container().name().equals(container));
    }

    /** Returns whether another call has made the same changes, apart from a part or null. */
    public boolean hasSameChanges(Access other, StatePart ignored) {
      return changes.equals(other.changes)
          || (ignored != null && ignored.without(changes).equals(ignored.without(other.changes)));
    }
  }

  private final StatePart withheld;
  private Access access = new Access();

  /** Creates a probe that never stores a part; null withholds nothing. */
  public StateProbe(StatePart withheld) {
    this.withheld = withheld;
  }

  /** Returns the use of the rows since this method was last called. */
  public Access take() {
    Access taken = access;
    access = new Access();
    return taken;
  }

  void read(Container container) {
    access.reads.add(container.name());
  }

  /** Returns the row to store instead, or null for none. */
  byte[] put(Container container, byte[] key, byte[] row) {
    access.changes.add(new Change(container, hex(key), Json.of(row)));
    return withheld == null ? row : withheld.without(container, row);
  }

  /** Notes the removal of one key, or of the range between two bounds. */
  void remove(Container container, byte[] low, byte[] high) {
    access.changes.add(new Change(container, hex(low) + ".." + hex(high), Json.NONE));
  }

  private static String hex(byte[] key) {
    return key == null ? "" : HexFormat.of().formatHex(key);
  }
}
