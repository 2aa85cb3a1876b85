package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Out;

/**
 * The position of a record. Records sort by cluster, table, name and {@code sub}, which is a map
 * key, a lock's kind, a place in a queue or a consumer.
 */
record Key(String cluster, Table table, String name, Bytes sub) implements Comparable<Key> {
  /** The kinds of record. The order is part of the snapshot format. */
  enum Table {
    NODE,
    SUBSCRIBER,
    LOCK,
    WAITER,
    COUNTER,
    MAP,
    ENTRY,
    JOB,
    /** See {@link Revisions}. This and the following tables exist since format version 1. */
    GAP,
    QUOTA,
    /** See {@link Generations}. */
    GENERATION,
    LATER_ENTRY,
    GARBAGE;

    /** Returns whether the records belong to maps or counters. */
    boolean isData() {
      return this == COUNTER || this == MAP || this == ENTRY || this == LATER_ENTRY;
    }
  }

  static Key of(String cluster, Table table, String name) {
    return new Key(cluster, table, name, Bytes.EMPTY);
  }

  static Key ofLock(String cluster, LockKind kind, String name) {
    return new Key(cluster, Table.LOCK, name, new Out().constant(kind).toBytes());
  }

  /** Returns the key of a map's quota, or of the cluster's if {@code map} is null. */
  static Key ofQuota(String cluster, String map) {
    return new Key(cluster, Table.QUOTA, "", new Out().optionalText(map).toBytes());
  }

  Key withSub(Bytes other) {
    return new Key(cluster, table, name, other);
  }

  /** Returns the kind of a lock or a waiter. */
  LockKind lockKind() {
    return new In(sub).constant(LockKind.values());
  }

  /** Returns the key of the waiter that joined this lock's queue at a revision. */
  Key waiter(long revision) {
    return new Key(cluster, Table.WAITER, name, new Out().raw(sub).fixed(revision).toBytes());
  }

  /** Returns whether this key is in the range of keys whose {@code sub} extends that of another. */
  boolean isBelow(Key prefix) {
    return table == prefix.table
        && name.equals(prefix.name)
        && cluster.equals(prefix.cluster)
        && sub.startsWith(prefix.sub);
  }

  @Override
  public int compareTo(Key other) {
    int order = cluster.compareTo(other.cluster);
    if (order == 0) {
      order = table.compareTo(other.table);
    }
    if (order == 0) {
      order = name.compareTo(other.name);
    }
    return order == 0 ? sub.compareTo(other.sub) : order;
  }

  Out write(Out out) {
    return out.text(cluster).constant(table).text(name).bytes(sub);
  }

  static Key read(In in) {
    return new Key(in.text(), in.constant(Table.values()), in.text(), in.bytes());
  }
}
