package io.vertxraft.coordination.impl.codec;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A read. The answer is a {@link Page} of items in a fixed order. Where a cluster or a name is
 * optional, null selects all.
 *
 * @param <T> the item type
 */
public sealed interface Query<T> {
  /** Writes the kind and the fields. */
  void write(Out out);

  T readItem(In in);

  /** Encodes the request for the page at a cursor, or for the first page if that is null. */
  default Buffer encode(Bytes cursor) {
    Out out = new Out().u8(Protocol.VERSION);
    write(out);
    return out.optionalBytes(cursor).toBuffer();
  }

  /** Reads a query up to its cursor. */
  static Query<?> read(In in) {
    int kind = in.version().u8();
    return switch (kind) {
      case 1 -> new Get(in.text(), in.text(), in.bytes());
      case 2 -> new Entries(in.text(), in.text(), in.bytes(), in.flag());
      case 3 -> new Counter(in.text(), in.text());
      case 4 -> new Address(in.text(), in.text());
      case 5 -> new Nodes(in.optionalText(), in.optionalText());
      case 6 -> new Holders(in.optionalText(), in.optionalText());
      case 7 -> new Maps(in.optionalText(), in.optionalText());
      case 8 -> new Jobs(in.optionalText(), in.optionalText());
      case 9 -> new Grants(in.number());
      case 10 -> new Summary();
      case 11 ->
          new Feed(
              in.text(),
              in.number(),
              in.flag(),
              in.flag(),
              in.list(Feed.PREFIXES_MAX, each -> new Feed.Prefix(in.text(), in.bytes())));
      case 12 -> new History(in.number());
      case 13 -> new Counters(in.optionalText());
      case 14 -> new Quotas(in.optionalText());
      case 15 -> new Runs(in.optionalText(), in.optionalText());
      case 16 -> new Owners();
      case 17 -> new Inspect(new Get(in.text(), in.text(), in.bytes()));
      // 18 is reserved: some clients send it when they stop, and accept a refusal.
      default -> throw in.malformed("unknown query " + kind);
    };
  }

  /** The entry with a key, if there is one. */
  record Get(String cluster, String map, Bytes key) implements Query<Views.Entry> {
    @Override
    public void write(Out out) {
      out.u8(1).text(cluster).text(map).bytes(key);
    }

    @Override
    public Views.Entry readItem(In in) {
      return Views.Entry.read(in);
    }
  }

  /** The entries whose keys start with a prefix, by key. */
  record Entries(String cluster, String map, Bytes prefix, boolean keysOnly)
      implements Query<Views.Entry> {
    @Override
    public void write(Out out) {
      out.u8(2).text(cluster).text(map).bytes(prefix).flag(keysOnly);
    }

    @Override
    public Views.Entry readItem(In in) {
      return Views.Entry.read(in);
    }
  }

  /** The value of a counter, as the only item. */
  record Counter(String cluster, String name) implements Query<Long> {
    @Override
    public void write(Out out) {
      out.u8(3).text(cluster).text(name);
    }

    @Override
    public Long readItem(In in) {
      return in.number();
    }
  }

  /** The consumers of an event bus address. */
  record Address(String cluster, String address) implements Query<Views.Subscriber> {
    @Override
    public void write(Out out) {
      out.u8(4).text(cluster).text(address);
    }

    @Override
    public Views.Subscriber readItem(In in) {
      return Views.Subscriber.read(in);
    }
  }

  /** The nodes, clustered or not; both fields are optional. */
  record Nodes(String cluster, String nodeId) implements Query<Views.Node> {
    @Override
    public void write(Out out) {
      out.u8(5).optionalText(cluster).optionalText(nodeId);
    }

    @Override
    public Views.Node readItem(In in) {
      return Views.Node.read(in);
    }
  }

  /** The locks, elections and singletons that are not free; both fields are optional. */
  record Holders(String cluster, String name) implements Query<Views.Holder> {
    @Override
    public void write(Out out) {
      out.u8(6).optionalText(cluster).optionalText(name);
    }

    @Override
    public Views.Holder readItem(In in) {
      return Views.Holder.read(in);
    }
  }

  /** The maps that are not empty; both fields are optional. */
  record Maps(String cluster, String name) implements Query<Views.MapSize> {
    @Override
    public void write(Out out) {
      out.u8(7).optionalText(cluster).optionalText(name);
    }

    @Override
    public Views.MapSize readItem(In in) {
      return Views.MapSize.read(in);
    }
  }

  /** The jobs; both fields are optional. */
  record Jobs(String cluster, String name) implements Query<Views.Job> {
    @Override
    public void write(Out out) {
      out.u8(8).optionalText(cluster).optionalText(name);
    }

    @Override
    public Views.Job readItem(In in) {
      return Views.Job.read(in);
    }
  }

  /** The locks that a session holds, by request. */
  record Grants(long sessionId) implements Query<Views.Grant> {
    @Override
    public void write(Out out) {
      out.u8(9).number(sessionId);
    }

    @Override
    public Views.Grant readItem(In in) {
      return Views.Grant.read(in);
    }
  }

  /** The totals of the state, as the only item. */
  record Summary() implements Query<Views.Summary> {
    @Override
    public void write(Out out) {
      out.u8(10);
    }

    @Override
    public Views.Summary readItem(In in) {
      return Views.Summary.read(in);
    }
  }

  /**
   * The filter of a session's feed, which always includes the session's own locks. As a query it
   * returns an empty page, whose revision is where the feed starts.
   *
   * @param nodes whether to include the events of nodes and registrations
   */
  record Feed(String cluster, long sessionId, boolean nodes, boolean jobs, List<Prefix> prefixes)
      implements Query<Event> {
    public static final int PREFIXES_MAX = 64;

    /** The keys of a map that start with a prefix; all maps if {@code map} is {@link #ALL}. */
    public record Prefix(String map, Bytes prefix) {
      /** A client that watches more than a filter can name receives the changes of every map. */
      public static final Prefix ALL = new Prefix("", Bytes.EMPTY);
    }

    @Override
    public void write(Out out) {
      out.u8(11).text(cluster).number(sessionId).flag(nodes).flag(jobs);
      out.list(prefixes, (prefix, same) -> same.text(prefix.map).bytes(prefix.prefix));
    }

    @Override
    public Event readItem(In in) {
      return Event.read(in);
    }

    /** Returns whether the filter selects an event of its cluster. */
    public boolean wants(Event event) {
      if (event instanceof Event.Granted granted) {
        return granted.sessionId() == sessionId;
      } else if (event instanceof Event.EntryChanged changed) {
        return watches(changed.map(), changed.key());
      } else if (event instanceof Event.MapCleared cleared) {
        return watches(cleared.map(), null);
      }
      return event instanceof Event.JobIdle ? jobs : nodes;
    }

    private boolean watches(String map, Bytes key) {
      for (Prefix each : prefixes) {
        if (each.equals(Prefix.ALL)
            || (each.map.equals(map) && (key == null || key.startsWith(each.prefix)))) {
          return true;
        }
      }
      return false;
    }
  }

  /** Whether the group has skipped a revision, as the only item. */
  record History(long revision) implements Query<Views.History> {
    @Override
    public void write(Out out) {
      out.u8(12).number(revision);
    }

    @Override
    public Views.History readItem(In in) {
      return Views.History.read(in);
    }
  }

  /** The counters that are not 0; the cluster is optional. */
  record Counters(String cluster) implements Query<Views.Amount> {
    @Override
    public void write(Out out) {
      out.u8(13).optionalText(cluster);
    }

    @Override
    public Views.Amount readItem(In in) {
      return Views.Amount.read(in);
    }
  }

  /** The limits of clusters and maps; the cluster is optional. */
  record Quotas(String cluster) implements Query<Views.Amount> {
    @Override
    public void write(Out out) {
      out.u8(14).optionalText(cluster);
    }

    @Override
    public Views.Amount readItem(In in) {
      return Views.Amount.read(in);
    }
  }

  /** The schedule and the last runs of each job; both fields are optional. */
  record Runs(String cluster, String job) implements Query<Views.Runs> {
    @Override
    public void write(Out out) {
      out.u8(15).optionalText(cluster).optionalText(job);
    }

    @Override
    public Views.Runs readItem(In in) {
      return Views.Runs.read(in);
    }
  }

  /** The nodes of all clusters, with the entries that end with their sessions. */
  record Owners() implements Query<Views.Owner> {
    @Override
    public void write(Out out) {
      out.u8(16);
    }

    @Override
    public Views.Owner readItem(In in) {
      return Views.Owner.read(in);
    }
  }

  /** Like {@link Get}, with the entry's owner. */
  record Inspect(Get get) implements Query<Views.OwnedEntry> {
    @Override
    public void write(Out out) {
      out.u8(17).text(get.cluster()).text(get.map()).bytes(get.key());
    }

    @Override
    public Views.OwnedEntry readItem(In in) {
      return Views.OwnedEntry.read(in);
    }
  }
}
