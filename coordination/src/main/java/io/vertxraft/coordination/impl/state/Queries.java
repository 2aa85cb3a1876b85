package io.vertxraft.coordination.impl.state;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Answers queries in pages. A cursor is the encoded key of the last item of the previous page. */
final class Queries {
  /** A page ends with the item that reaches this size. */
  static final int PAGE_BYTES = 256 * 1024;

  private final Store store;
  private final long electionTimeoutMs;

  Queries(Store store, long electionTimeoutMs) {
    this.store = store;
    this.electionTimeoutMs = electionTimeoutMs;
  }

  /**
   * Answers a query.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  Buffer answer(Buffer request) {
    In in = new In(request);
    Query<?> query = Query.read(in);
    Bytes cursor = in.optionalBytes();
    in.end();
    Out out = new Out();
    Bytes next = null;
    if (query instanceof Query.Get get) {
      entry(keyOf(get), false, out);
    } else if (query instanceof Query.Inspect inspect) {
      ownedEntry(keyOf(inspect.get()), out);
    } else if (query instanceof Query.Counter counter) {
      out.number(store.number(Key.of(counter.cluster(), Key.Table.COUNTER, counter.name())));
    } else if (query instanceof Query.History history) {
      new Views.History(store.formatVersion(), new Revisions(store).isSkipped(history.revision()))
          .write(out);
    } else if (query instanceof Query.Entries all && all.map().equals(Protocol.LEADERS)) {
      // The prefix is the whole name of one election.
      Key key = Key.ofLock(all.cluster(), LockKind.ELECTION, new In(all.prefix()).text());
      Bytes leader = leader(key);
      if (leader != null) {
        new Views.Entry(all.prefix(), leader, store.get(key, Item.Lock.class).revision() + 1)
            .write(out);
      }
    } else if (query instanceof Query.Summary) {
      new Views.Summary(
              store.revision,
              store.bytes(),
              store.size(),
              store.sessionCount(),
              store.limits,
              electionTimeoutMs)
          .write(out);
    } else if (query instanceof Query.Grants grants) {
      next = grants(store.session(grants.sessionId()), cursor, out);
    } else if (!(query instanceof Query.Feed)) {
      next = list(query, cursor == null ? null : Key.read(new In(cursor)), out);
    }
    return Page.encode(store.revision, store.timeMs, out, next);
  }

  private Bytes list(Query<?> query, Key after, Out out) {
    if (query instanceof Query.Entries all) {
      Key entries = new Generations(store).entries(all.cluster(), all.map());
      Range range = new Range(all.cluster(), entries.table(), entries.name(), all.prefix());
      // The cursor may be of an earlier generation.
      return page(
          range,
          after == null ? null : entries.withSub(after.sub()),
          out,
          key -> entry(key, all.keysOnly(), out));
    } else if (query instanceof Query.Address address) {
      Range range = Range.of(address.cluster(), Key.Table.SUBSCRIBER, address.address());
      return page(range, after, out, key -> subscriber(key).write(out));
    } else if (query instanceof Query.Nodes nodes) {
      Range range = Range.of(nodes.cluster(), Key.Table.NODE, nodes.nodeId());
      return page(range, after, out, key -> store.get(key, Item.Node.class).view(key).write(out));
    } else if (query instanceof Query.Owners) {
      return page(Range.of(null, Key.Table.NODE, null), after, out, key -> owner(key).write(out));
    } else if (query instanceof Query.Holders holders) {
      Range range = Range.of(holders.cluster(), Key.Table.LOCK, holders.name());
      return page(range, after, out, key -> holder(key).write(out));
    } else if (query instanceof Query.Counters counters) {
      Range range = Range.of(counters.cluster(), Key.Table.COUNTER, null);
      return page(range, after, out, key -> amount(key, key.name()).write(out));
    } else if (query instanceof Query.Quotas quotas) {
      Range range = Range.of(quotas.cluster(), Key.Table.QUOTA, null);
      return page(
          range, after, out, key -> amount(key, new In(key.sub()).optionalText()).write(out));
    } else if (query instanceof Query.Runs runs) {
      Range range = Range.of(runs.cluster(), Key.Table.JOB, runs.job());
      return page(range, after, out, key -> runs(key).write(out));
    } else if (query instanceof Query.Maps maps) {
      Range range = Range.of(maps.cluster(), Key.Table.MAP, maps.name());
      return page(range, after, out, key -> mapSize(key).write(out));
    }
    Query.Jobs jobs = (Query.Jobs) query;
    Range range = Range.of(jobs.cluster(), Key.Table.JOB, jobs.name());
    return page(range, after, out, key -> job(key).write(out));
  }

  /** The records of a table; a null cluster or name selects all. */
  private record Range(String cluster, Key.Table table, String name, Bytes prefix) {
    static Range of(String cluster, Key.Table table, String name) {
      return new Range(cluster, table, name, Bytes.EMPTY);
    }

    Key startIn(String inCluster) {
      return new Key(inCluster, table, name == null ? "" : name, prefix);
    }

    boolean contains(Key key) {
      return key.table() == table
          && (cluster == null || cluster.equals(key.cluster()))
          && (name == null || name.equals(key.name()))
          && key.sub().startsWith(prefix);
    }
  }

  private Bytes page(Range range, Key after, Out out, Consumer<Key> item) {
    Key start = range.startIn(range.cluster == null ? "" : range.cluster);
    Key key = seek(range, after == null ? store.ceiling(start) : store.higher(after));
    while (key != null) {
      item.accept(key);
      Key next = seek(range, store.higher(key));
      if (next != null && out.length() >= PAGE_BYTES) {
        return key.write(new Out()).toBytes();
      }
      key = next;
    }
    return null;
  }

  /** Returns the first key of a range at or after a key, or null. */
  private Key seek(Range range, Key from) {
    Key key = from;
    while (key != null && !range.contains(key)) {
      if (range.cluster != null) {
        return null;
      }
      Key start = range.startIn(key.cluster());
      key = store.ceiling(key.compareTo(start) < 0 ? start : range.startIn(key.cluster() + '\0'));
    }
    return key;
  }

  private Bytes grants(Store.Session session, Bytes cursor, Out out) {
    if (session == null) {
      return null;
    }
    Map<Long, Key> requests =
        cursor == null
            ? session.requests
            : session.requests.tailMap(new In(cursor).number(), false);
    for (Map.Entry<Long, Key> request : requests.entrySet()) {
      if (request.getValue().table() == Key.Table.LOCK) {
        store.get(request.getValue(), Item.Lock.class).grant().write(out);
        if (out.length() >= PAGE_BYTES) {
          return new Out().number(request.getKey()).toBytes();
        }
      }
    }
    return null;
  }

  /** The entries of a cleared generation are still stored. */
  private boolean isCurrentEntry(Key key) {
    return (key.table() == Key.Table.ENTRY || key.table() == Key.Table.LATER_ENTRY)
        && key.isBelow(new Generations(store).entries(key.cluster(), Generations.mapOf(key)));
  }

  private void entry(Key key, boolean keyOnly, Out out) {
    Item.Entry entry = store.get(key, Item.Entry.class);
    if (entry != null) {
      new Views.Entry(key.sub(), keyOnly ? Bytes.EMPTY : entry.value(), entry.revision())
          .write(out);
    }
  }

  private Key keyOf(Query.Get get) {
    return new Generations(store).entries(get.cluster(), get.map()).withSub(get.key());
  }

  private void ownedEntry(Key key, Out out) {
    Item.Entry entry = store.get(key, Item.Entry.class);
    if (entry != null) {
      new Views.OwnedEntry(
              new Views.Entry(key.sub(), entry.value(), entry.revision()), nodeName(entry))
          .write(out);
    }
  }

  private Views.Owner owner(Key key) {
    Item.Node node = store.get(key, Item.Node.class);
    Set<String> maps = new TreeSet<>();
    long entries = 0;
    for (Key owned : store.session(node.sessionId()).others) {
      if (isCurrentEntry(owned)) {
        entries++;
        maps.add(Generations.mapOf(owned));
      }
    }
    return new Views.Owner(
        node.view(key), entries, maps.stream().limit(Views.Owner.MAPS_MAX).toList());
  }

  private Views.Subscriber subscriber(Key key) {
    Item.Subscriber subscriber = store.get(key, Item.Subscriber.class);
    return new Views.Subscriber(nodeId(subscriber), subscriber.seq());
  }

  private Views.Holder holder(Key key) {
    Item.Lock lock = store.get(key, Item.Lock.class);
    return new Views.Holder(
        key.cluster(),
        key.lockKind(),
        key.name(),
        nodeId(lock),
        nodeName(lock),
        lock.revision(),
        lock.sinceMs(),
        lock.waiting(),
        lock.revoking());
  }

  /** Returns the value of an election in {@link Protocol#LEADERS}, or null. */
  Bytes leader(Key key) {
    Item.Lock lock = store.get(key, Item.Lock.class);
    if (lock == null || lock.sessionId() == 0) {
      return null;
    }
    Out out = new Out();
    holder(key).write(out);
    return out.toBytes();
  }

  private Views.Amount amount(Key key, String name) {
    return new Views.Amount(key.cluster(), name, store.number(key));
  }

  private Views.MapSize mapSize(Key key) {
    Item.MapSize size = store.get(key, Item.MapSize.class);
    return new Views.MapSize(key.cluster(), key.name(), size.entries(), size.bytes());
  }

  private Views.Job job(Key key) {
    Item.Job job = store.get(key, Item.Job.class);
    return new Views.Job(
        key.cluster(),
        key.name(),
        job.doneMs(),
        job.claimedMs(),
        nodeId(job),
        nodeName(job),
        job.token(),
        job.sinceMs());
  }

  private Views.Runs runs(Key key) {
    JobDetails job = store.get(key, Item.Job.class).details();
    return new Views.Runs(key.cluster(), key.name(), job.schedule(), job.requestedMs(), job.runs());
  }

  private String nodeId(Item owned) {
    return owned.sessionId() == 0 ? null : store.session(owned.sessionId()).nodeId();
  }

  private String nodeName(Item owned) {
    return owned.sessionId() == 0
        ? null
        : store.get(store.session(owned.sessionId()).node, Item.Node.class).name();
  }
}
