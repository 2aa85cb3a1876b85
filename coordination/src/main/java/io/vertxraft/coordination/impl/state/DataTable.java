package io.vertxraft.coordination.impl.state;

import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import java.util.function.BiConsumer;

/** Maps and counters. An empty map and a counter of 0 have no record. */
final class DataTable {
  private final Store store;
  private final BiConsumer<String, Event> events;

  DataTable(Store store, BiConsumer<String, Event> events) {
    this.store = store;
    this.events = events;
  }

  long counter(String cluster, String name) {
    Item.Counter counter = store.get(Key.of(cluster, Key.Table.COUNTER, name), Item.Counter.class);
    return counter == null ? 0 : counter.value();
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
      store.requireCapacity(before == 0 ? Store.cost(key) : 0);
      store.nextRevision();
      if (after == 0) {
        store.remove(key);
      } else {
        store.put(key, new Item.Counter(after));
      }
    }
    return new Reply(Status.OK, after, before, null);
  }

  Reply put(String cluster, Op.Put op) {
    Key key = new Key(cluster, Key.Table.ENTRY, op.map(), op.key());
    Item.Entry old = store.get(key, Item.Entry.class);
    if (!holds(op.condition(), old)) {
      return reply(Status.UNMET, 0, old, op);
    }
    long growth = op.value().length() - (old == null ? 0L : old.value().length());
    store.requireCapacity(old == null ? growth + Store.cost(key) : growth);
    long version = store.nextRevision();
    long dueMs = op.ttlMs() == 0 ? Item.NEVER : store.timeMs + op.ttlMs();
    store.put(key, new Item.Entry(op.value(), version, dueMs));
    resize(key, old == null ? 1 : 0, old == null ? growth + op.key().length() : growth);
    events.accept(cluster, new Event.EntryChanged(version, op.map(), op.key(), op.value()));
    return reply(Status.OK, version, old, op);
  }

  Reply remove(String cluster, Op.Remove op) {
    Key key = new Key(cluster, Key.Table.ENTRY, op.map(), op.key());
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
    resize(key, -1, -((long) key.sub().length() + old.value().length()));
    events.accept(
        key.cluster(), new Event.EntryChanged(store.nextRevision(), key.name(), key.sub(), null));
  }

  Reply clear(String cluster, String map) {
    Key entries = Key.of(cluster, Key.Table.ENTRY, map);
    long count = 0;
    for (Key key = store.firstBelow(entries); key != null; key = store.firstBelow(entries)) {
      store.remove(key);
      count++;
    }
    if (store.remove(Key.of(cluster, Key.Table.MAP, map))) {
      events.accept(cluster, new Event.MapCleared(store.nextRevision(), map));
    }
    return Reply.of(Status.OK, count);
  }

  private void resize(Key entry, long moreEntries, long moreBytes) {
    if (moreEntries == 0 && moreBytes == 0) {
      return;
    }
    Key key = Key.of(entry.cluster(), Key.Table.MAP, entry.name());
    Item.MapSize size = store.get(key, Item.MapSize.class);
    if (size == null) {
      store.put(key, new Item.MapSize(moreEntries, moreBytes));
    } else if (size.entries() + moreEntries == 0) {
      store.remove(key);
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
