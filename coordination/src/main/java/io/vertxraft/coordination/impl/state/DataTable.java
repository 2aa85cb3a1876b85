package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.function.BiConsumer;

/** Maps and counters. An empty map and a counter of 0 have no record. */
final class DataTable {
  private final Store store;
  private final Generations generations;
  private final BiConsumer<String, Event> events;

  DataTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.generations = new Generations(store);
    this.events = events;
  }

  long counter(String cluster, String name) {
    return store.number(Key.of(cluster, Key.Table.COUNTER, name));
  }

  Reply add(String cluster, Op.Add op) {
    long before = counter(cluster, op.name());
    return set(cluster, op.name(), before, before + op.delta());
  }

  Reply compareAndSet(String cluster, Op.CompareAndSet op) {
    long before = counter(cluster, op.name());
    return before == op.expected()
        ? set(cluster, op.name(), before, op.value())
        : new Reply(Status.UNMET, before, before, null);
  }

  private Reply set(String cluster, String name, long before, long after) {
    if (after != before) {
      Key key = Key.of(cluster, Key.Table.COUNTER, name);
      requireCapacity(cluster, null, before == 0 ? Store.cost(key) : 0);
      store.nextRevision();
      if (after == 0) {
        store.remove(key);
      } else {
        store.put(key, new Item.Counter(after));
      }
    }
    return new Reply(Status.OK, after, before, null);
  }

  private void requireCapacity(String cluster, String map, long growth) {
    if (growth <= 0) {
      return;
    }
    generations.reclaim(cluster, growth);
    if (Protocol.HA_INFO.equals(map)) {
      store.requireCapacity(growth);
      return;
    }
    store.requireBelowLimit(growth);
    if (store.first(cluster, Key.Table.QUOTA) == null) {
      return;
    }
    requireQuota(cluster, null, store.dataBytes(cluster) + growth);
    if (map != null) {
      Item.MapSize size = store.get(Key.of(cluster, Key.Table.MAP, map), Item.MapSize.class);
      requireQuota(
          cluster,
          map,
          growth
              + (size == null ? 0 : size.bytes() + size.entries() * Store.RECORD_OVERHEAD_BYTES));
    }
  }

  private void requireQuota(String cluster, String map, long bytes) {
    long quota = store.number(Key.ofQuota(cluster, map));
    if (quota > 0 && bytes > quota) {
      throw new CoordinationException(
          Reason.STATE_FULL,
          format(
              "%s '%s' has reached its quota of %d bytes: remove entries, or raise it",
              map == null ? "cluster" : "map", map == null ? cluster : map, quota));
    }
  }

  Reply setQuota(Op.SetQuota op) {
    Key key = Key.ofQuota(op.cluster(), op.map());
    if (op.bytesMax() == 0) {
      store.remove(key);
    } else {
      store.put(key, new Item.Counter(op.bytesMax()));
    }
    return Reply.of(Status.OK, store.nextRevision());
  }

  /** Writes an entry, which ends with the session {@code owner} unless that is 0. */
  Reply put(String cluster, Op.Put op, long owner) {
    if (Capability.PUBLISHED_LEADERS.isIn(store.formatVersion())
        && op.map().equals(Protocol.LEADERS)) {
      throw new CoordinationException(Reason.INVALID, "this map name is reserved: choose another");
    }
    Key key = generations.entries(cluster, op.map()).withSub(op.key());
    Item.Entry old = store.get(key, Item.Entry.class);
    if (!holds(op.condition(), old)) {
      return reply(Status.UNMET, 0, old, op);
    }
    long growth = op.value().length() - (old == null ? 0L : old.value().length());
    requireCapacity(cluster, op.map(), old == null ? growth + Store.cost(key) : growth);
    long version = store.nextRevision();
    long dueMs = op.ttlMs() == 0 ? Item.NEVER : store.timeMs + op.ttlMs();
    store.put(key, new Item.Entry(op.value(), version, dueMs, owner));
    resize(key, old == null ? 1 : 0, old == null ? growth + op.key().length() : growth);
    events.accept(cluster, new Event.EntryChanged(version, op.map(), op.key(), op.value()));
    return reply(Status.OK, version, old, op);
  }

  Reply remove(String cluster, Op.Remove op) {
    Key key = generations.entries(cluster, op.map()).withSub(op.key());
    Item.Entry old = store.get(key, Item.Entry.class);
    if (old == null || !holds(op.condition(), old)) {
      return reply(Status.UNMET, 0, old, op);
    }
    removeEntry(key);
    return reply(Status.OK, store.revision, old, op);
  }

  void removeEntry(Key key) {
    Item.Entry old = store.get(key, Item.Entry.class);
    store.remove(key);
    String map = Generations.mapOf(key);
    if (!key.isBelow(generations.entries(key.cluster(), map))) {
      return;
    }
    resize(key, -1, -((long) key.sub().length() + old.value().length()));
    events.accept(
        key.cluster(), new Event.EntryChanged(store.nextRevision(), map, key.sub(), null));
  }

  Reply clear(String cluster, String map) {
    Key key = Key.of(cluster, Key.Table.MAP, map);
    Item.MapSize size = store.get(key, Item.MapSize.class);
    if (store.remove(key)) {
      events.accept(cluster, new Event.MapCleared(store.nextRevision(), map));
      generations.clear(cluster, map);
    }
    return Reply.of(Status.OK, size == null ? 0 : size.entries());
  }

  private void resize(Key entry, long moreEntries, long moreBytes) {
    if (moreEntries == 0 && moreBytes == 0) {
      return;
    }
    Key key = Key.of(entry.cluster(), Key.Table.MAP, Generations.mapOf(entry));
    Item.MapSize size = store.get(key, Item.MapSize.class);
    if (size == null) {
      store.put(key, new Item.MapSize(moreEntries, moreBytes));
    } else if (size.entries() + moreEntries == 0) {
      store.remove(key);
      generations.resetIfEmpty(key.cluster(), key.name());
    } else {
      store.put(key, new Item.MapSize(size.entries() + moreEntries, size.bytes() + moreBytes));
    }
  }

  private static boolean holds(Condition condition, Item.Entry entry) {
    return entry == null
        ? condition.holds(0, null)
        : condition.holds(entry.revision(), entry.value());
  }

  private static Reply reply(Status status, long version, Item.Entry old, Op op) {
    return old == null
        ? Reply.of(status, version)
        : new Reply(status, version, old.revision(), op.returnsValue() ? old.value() : null);
  }
}
